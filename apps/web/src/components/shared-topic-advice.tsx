import type { SharedTopicFinding } from "@sagascope/core/internal";
import { CommandBlock } from "@/ui/command-block.tsx";

/** Why a project dead-letters other projects' events, and the line that stops it. */
export function SharedTopicAdvice(props: {
  readonly finding: Pick<SharedTopicFinding, "problem" | "advice" | "line">;
}) {
  const { problem, advice, line } = props.finding;
  return (
    <div className="grid gap-1.5 text-12 wrap-anywhere">
      <p>{problem}</p>
      <p className="text-ink-2">{advice}</p>
      <CommandBlock label="Copy the line" command={line} />
    </div>
  );
}
