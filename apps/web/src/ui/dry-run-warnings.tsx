import { formatCount, formatPlural } from "@/lib/format-number.ts";
import { sentence } from "@/lib/sentence.ts";
import { Note } from "./note.tsx";

interface DryRun {
  readonly letters: number;
  readonly sent?: number;
  readonly summary?: {
    readonly letters: number;
    readonly warnings: readonly { readonly text: string; readonly count: number }[];
    readonly moreWarnings: number;
    readonly covered: number;
  };
}

/** The distinct warnings of a bulk dry run, each with the number of dead letters that have it. */
export function DryRunWarnings({
  job,
  className,
}: {
  readonly job: DryRun;
  readonly className?: string;
}) {
  const { summary, letters, sent = 0 } = job;
  if (summary === undefined || summary.warnings.length === 0) return null;
  const isPartial = summary.letters < letters;
  return (
    <Note kind="warn" className={className} title="The dry run has warnings.">
      {summary.warnings.map(({ text, count }) => (
        <span key={text} className="mt-1 block wrap-anywhere">
          {formatCount(count)} of {isPartial && "the first "}
          {formatCount(summary.letters)}: {sentence(text)}.
        </span>
      ))}
      {summary.moreWarnings > 0 && (
        <span className="mt-1 block">
          And {formatPlural(summary.moreWarnings, "other warning")}.
        </span>
      )}
      {summary.covered > 0 && (
        <span className="mt-1 block">
          {isPartial && "At most "}
          {formatPlural(sent - summary.covered, "message")} would be sent for{" "}
          {formatPlural(sent, "dead letter")}.
        </span>
      )}
    </Note>
  );
}
