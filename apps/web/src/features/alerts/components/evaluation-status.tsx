import { Glyph } from "@/ui/glyph.tsx";
import { Time } from "@/ui/time.tsx";

/** After this long, several evaluations have been missed, so the rules count as not being evaluated. */
const STALE_AFTER_MS = 30_000;

/** Shows which process evaluates the rules, and when it last did. */
export function EvaluationStatus(props: {
  readonly watch: { readonly owner: string | undefined; readonly evaluatedAt: Date | undefined };
  readonly at: Date;
}) {
  const { owner, evaluatedAt } = props.watch;
  if (evaluatedAt === undefined || !isEvaluated(evaluatedAt, props.at)) {
    return (
      <span role="alert" className="flex items-center gap-1.5 text-12 font-medium text-red">
        <Glyph name="alert" size="sm" />
        Rules are not being evaluated
      </span>
    );
  }
  return (
    <span className="text-12 text-ink-3" title={owner}>
      evaluated <Time at={evaluatedAt} show="age" /> by{" "}
      {owner?.startsWith("console:") ? "the console" : "a worker"}
    </span>
  );
}

/** Whether the rules were evaluated recently enough for an empty list of alerts to mean anything. */
export function isEvaluated(evaluatedAt: Date | undefined, now: Date): boolean {
  return evaluatedAt !== undefined && now.getTime() - evaluatedAt.getTime() <= STALE_AFTER_MS;
}
