import { sentence } from "@/lib/sentence.ts";
import { MutationErrorNote } from "@/trpc/mutation-error-note.tsx";
import { Note } from "@/ui/note.tsx";
import { Time } from "@/ui/time.tsx";
import { changeOf } from "./report-format.ts";
import type { Run } from "./use-run.ts";
import { verdictOf, withRepair } from "./verdict.ts";

const NOTE_KINDS = {
  green: "good",
  teal: "info",
  amber: "warn",
  red: "bad",
  plain: "info",
} as const;

/** A command's real run in one line. Renders nothing before the command is confirmed. */
export function CommandResult(props: {
  readonly run: Run;
  readonly verdictOf?: typeof verdictOf;
  /** What the command was, for a page that no longer shows its form. */
  readonly action?: string | undefined;
}) {
  const titled = (title: string): string => `${title}${props.action ? `: ${props.action}` : ""}.`;
  const { order, answer, isRunning, error } = props.run;
  if (error) return <MutationErrorNote title={titled("The request was rejected")} error={error} />;
  if (answer === undefined) return isRunning && <Note kind="info" title={titled("In progress")} />;
  const { report, status, finishedAt, requestedAt } = answer;
  const time = <Time at={finishedAt ?? requestedAt} className="text-ink-3" />;
  if (order?.kind === "resolve" && status === "done" && report?.outcome !== "refused")
    return (
      <Note kind="good" title={titled(order.answer ? "Recorded" : "Resolved")}>
        {time}
      </Note>
    );
  if (!report && isRunning) {
    return (
      <Note kind="warn" title={titled("Waiting for a worker")}>
        Requested <Time at={requestedAt} show="age" />; it runs as soon as a worker is available.
      </Note>
    );
  }
  if (!report || (status === "failed" && report.outcome === "refused" && !changeOf(report))) {
    return (
      <Note kind="bad" title={titled("The command failed")}>
        {report ? sentence(report.refusals.join("; ")) : "The worker returned no report."}
      </Note>
    );
  }
  const { title, detail, tone } = withRepair((props.verdictOf ?? verdictOf)(report), answer);
  return (
    <Note kind={NOTE_KINDS[tone]} title={titled(title)}>
      {detail} {time}
    </Note>
  );
}
