import { type CheckCode, checkCodeOf } from "@sagascope/core/internal/reasons";
import { refusalCondition } from "@sagascope/core/internal/sagas";
import { type CheckLine, checkLines } from "@/lib/check-lines.ts";
import type { RouterOutputs } from "@/trpc/react.tsx";

type LetterAnswer = RouterOutputs["deadLetters"]["command"];
type LetterReport = NonNullable<LetterAnswer["report"]>;
type InstanceReport = NonNullable<RouterOutputs["operations"]["command"]["report"]>;

/** A worker's report of a dry or real run, on a dead letter or on an instance. */
export type Report = Omit<LetterReport, "letterId"> &
  Partial<Pick<LetterReport, "letterId"> & Omit<InstanceReport, keyof LetterReport>>;

/** An operator command, with its status and report. */
export interface CommandAnswer extends Omit<LetterAnswer, "kind" | "report"> {
  readonly kind: string;
  readonly report?: Report | undefined;
}

/**
 * Whether the replay is of an `unknown_outcome` dead letter, which calls the step's compensation instead of the step.
 */
export function runsCompensation({ checks }: Pick<Report, "checks">): boolean {
  return checks.some((check) => checkCodeOf(check) === "compensation");
}

/** What has changed, if the command was refused because the facts or the revision that it named no longer hold. */
export function changeOf(report: Pick<Report, "checks"> | undefined): string | undefined {
  const failed = report?.checks.filter(({ ok }) => !ok) ?? [];
  const withCode = (code: CheckCode) => failed.find((check) => checkCodeOf(check) === code);
  return (withCode("target") ?? withCode("revision"))?.detail;
}

const SEVERITY = ["fine", "warning", "refusal"] as const satisfies readonly CheckLine["kind"][];

/** The report's checks by severity, refusals last. */
export function checksOf(
  report: Pick<Report, "checks" | "warnings" | "refusals">,
): readonly CheckLine[] {
  return checkLines(report).toSorted(
    (one, other) => SEVERITY.indexOf(one.kind) - SEVERITY.indexOf(other.kind),
  );
}

/** The instance's states before and after the replay. Undefined if the report has no resulting state. */
export function stateChangeOf(
  report: Report,
):
  | { readonly from: readonly string[]; readonly to: readonly string[]; readonly isDone: boolean }
  | undefined {
  const { before, after } = report;
  if (after === undefined) return undefined;
  return { from: before?.states ?? [], to: after.states, isDone: after.status !== "active" };
}

/** The distinct actions of the transitions taken, in order. */
export function actionsOf({ transitions }: Pick<Report, "transitions">): string[] {
  return [...new Set(transitions.flatMap(({ actions }) => actions))];
}

/** For example, `1 field changed, 2 added`. */
export function describeContextChanges(changes: Report["contextChanges"]): string {
  const count = (kind: string) => changes.filter((change) => change.kind === kind).length;
  const parts = (["changed", "added", "removed"] as const)
    .map((kind) => ({ kind, count: count(kind) }))
    .filter((part) => part.count > 0);
  if (parts.length === 0) return "nothing changed";
  return parts
    .map(({ kind, count: n }, at) =>
      at === 0 ? `${n} ${n === 1 ? "field" : "fields"} ${kind}` : `${n} ${kind}`,
    )
    .join(", ");
}

/** Whether every refusal comes from a check that force overrides. */
export function isForcible(report: Pick<Report, "outcome" | "checks" | "refusals">): boolean {
  const { outcome, checks, refusals } = report;
  if (outcome !== "refused" || refusals.length === 0) return false;
  return refusals.every((refusal) =>
    checks.some(({ forcible, detail }) => forcible && detail === refusal),
  );
}

/** What happens next if the service call succeeds or fails again. */
export interface BranchLine {
  readonly when: string;
  readonly states: readonly string[];
  readonly steps: readonly string[];
}

/** Whether a replay only repeats a compensation that was sent before the step's latest success. */
export function leavesLetterOpen({ checks }: Pick<Report, "checks">): boolean {
  return checks.some((one) => checkCodeOf(one) === "later_success");
}

/**
 * Describes the success and failure branches. If nothing handles the failure, adds that the dead letter reopens.
 */
export function branchLines({
  branches,
  outcome,
  checks = [],
  effects: [call] = [],
}: Pick<Report, "branches" | "outcome"> &
  Partial<Pick<Report, "checks" | "effects">>): BranchLine[] {
  if (outcome !== "retrying") return [];
  if (leavesLetterOpen({ checks }))
    return [{ when: "even if it succeeds,", states: [], steps: ["the dead letter stays open"] }];
  if (runsCompensation({ checks })) {
    return [
      {
        when: "if it succeeds,",
        states: [],
        steps: ["the dead letter is resolved as compensated"],
      },
      { when: "if it fails,", states: [], steps: ["the dead letter stays open"] },
    ];
  }
  const codes = checks.map(checkCodeOf);
  // A cancelled saga does not follow its chart. The check says what happens instead.
  if (codes.includes("cancellation")) return [];
  const canPause = codes.includes("pause");
  // An item of a `forEach` has no transitions, because its step handles its failure.
  if (branches.length === 0 && call?.kind === "invoke" && /\[\d+\]$/.test(call.ref)) {
    const when = `${describeCondition("fails", undefined, [], canPause)},`;
    return [
      { when, states: [], steps: ["the item counts as failed", "the dead letter is resolved"] },
    ];
  }
  const lines = branches.map(({ when, states, status, publications, effects, transitions }) => ({
    when: describeCondition(when, transitions[0]?.guard, branches, canPause),
    states,
    steps: [
      ...publications.map(({ type }) => `publishes ${type}`),
      ...effects.map(({ src }) => `calls ${src}`),
      ...(status === "done" ? ["the instance is done"] : []),
    ],
  }));
  const failureIsHandled = branches.some(
    ({ when, transitions }) => when === "fails" && !refusalCondition(transitions[0]?.guard),
  );
  return failureIsHandled
    ? lines
    : [...lines, { when: "if it fails again", states: [], steps: ["the dead letter reopens"] }];
}

function describeCondition(
  when: "answers" | "fails",
  guard: string | undefined,
  all: Report["branches"],
  canPause: boolean,
): string {
  const fails = canPause ? "if it fails without pausing" : "if it fails again";
  const words = when === "answers" ? "if it succeeds" : fails;
  if (guard !== undefined) return refusalCondition(guard) ?? `${words} and ${guard}`;
  const guards = all.flatMap((other) => (other.when === when && other.transitions[0]?.guard) || []);
  if (guards.length === 0) return words;
  return guards.every(refusalCondition) ? `otherwise, ${words}` : `${words} and no guard passes`;
}

/** Whether the report of a `retry` command is about pending calls alone, so that it only runs their lookups. */
export function asksOnly({ checks }: Report): boolean {
  return checks.some((check) => checkCodeOf(check) === "pending_call");
}
