import { SEND_STATUS_STYLES } from "@/lib/send-status-styles.ts";
import { sentence } from "@/lib/sentence.ts";
import type { RouterOutputs } from "@/trpc/react.tsx";
import type { Verdict } from "@/ui/verdict-banner.tsx";

export type CommandAnswer = RouterOutputs["deadLetters"]["dryRun"];
/** The report of a replay or its dry run. */
export type Report = NonNullable<CommandAnswer["report"]>;

export function verdictOf(report: Report): Verdict {
  const { dryRun, outcome } = report;
  const pick = (dry: string, real: string) => (dryRun ? dry : real);
  if (outcome === "processed" && report.delivery) return sentVerdict(dryRun, report.delivery);
  if (runsCompensation(report) && (outcome === "retrying" || outcome === "processed"))
    return compensationVerdict(report);
  switch (outcome) {
    case "processed":
      return {
        title: pick("Would be processed", "Processed"),
        detail: pick(
          report.machineId === undefined
            ? "It can be delivered. The dry run does not predict what its consumer will do."
            : "Checked against the current chart and snapshot. Services were not called.",
          "The dead letter is resolved.",
        ),
        tone: "green",
        glyph: "st-done",
      };
    case "retrying":
      return {
        title: pick("Would be retried", "Retrying"),
        detail: pick(
          `${calledServices(report)} would be called. The next step depends on its result.`,
          `${calledServices(report)} is being called. The outcome appears here.`,
        ),
        tone: "teal",
        glyph: "call",
      };
    case "requested":
      return {
        title: pick("Would request the compensation", "Compensation requested"),
        detail: `${report.publications[0]?.type} ${pick("would be", "was")} published to undo the step. If it has a success reply, the dead letter stays open until that arrives.`,
        tone: "teal",
        glyph: "call",
      };
    case "duplicate":
      return {
        title: pick("Would change nothing", "Changed nothing"),
        detail: "This envelope was processed before.",
        tone: "plain",
        glyph: "info",
      };
    case "ignored":
      return {
        title: pick("Would be ignored", "Ignored"),
        detail: "The chart has no transition for it in this state. The dead letter stays open.",
        tone: "amber",
        glyph: "alert",
      };
    case "failed":
    case "dead_lettered":
      return {
        title: pick("Would fail again", "Failed again"),
        detail: report.error
          ? `${report.error.name}: ${report.error.message}`
          : pick("The dead letter would stay open.", "The dead letter stays open."),
        tone: "red",
        glyph: "st-failed",
      };
    case "cancelled":
      return {
        title: "Cancelled",
        detail:
          "The call was cancelled before the service responded: the instance left the state, or an operator cancelled it.",
        tone: "amber",
        glyph: "alert",
      };
    case "refused":
      return {
        title: pick("Would be refused", "Refused"),
        detail: sentence(report.refusals.join("; ")) || "No reason was given.",
        tone: "red",
        glyph: "st-unreachable",
      };
  }
}

/**
 * Whether the replay is of an `unknown_outcome` dead letter, which calls the step's compensation instead of the step.
 */
export function runsCompensation({ checks }: Pick<Report, "checks">): boolean {
  return checks.some(({ name }) => name === "Compensation");
}

function compensationVerdict(report: Report): Verdict {
  if (report.outcome === "processed") {
    return {
      title: "Compensated",
      detail: "The compensation succeeded. The dead letter is resolved.",
      tone: "green",
      glyph: "st-done",
    };
  }
  return {
    title: report.dryRun ? "Would run the compensation" : "Compensating",
    detail: `${calledServices(report)} ${report.dryRun ? "would be" : "is being"} called to undo the step. The step itself is not retried.`,
    tone: "teal",
    glyph: "call",
  };
}

/**
 * The verdict for sending an imported message. It says only that the message was sent, because the broker's
 * confirmation does not mean that the other service handled it.
 */
function sentVerdict(
  dryRun: boolean,
  { kind, destination }: NonNullable<Report["delivery"]>,
): Verdict {
  const sent = { tone: "green", glyph: "st-done" } as const;
  if (kind === "put-back")
    return { ...sent, title: "Put back", detail: `The message is in ${destination} again.` };
  return dryRun
    ? {
        ...sent,
        title: "Would be sent",
        detail: "The dry run cannot predict what the other service’s handler will do.",
      }
    : {
        ...SEND_STATUS_STYLES.sent,
        title: "Sent",
        detail: `The broker confirmed the message for ${destination}. If it fails again, it is imported again.`,
      };
}

function calledServices({ effects }: Report): string {
  return effects.map(({ src }) => src).join(", ") || "The service";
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

/**
 * Describes the success and failure branches. If the chart does not handle the failure, adds that the dead letter
 * reopens.
 */
export function branchLines({
  branches,
  outcome,
  checks = [],
}: Pick<Report, "branches" | "outcome"> & Partial<Pick<Report, "checks">>): BranchLine[] {
  if (outcome !== "retrying") return [];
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
  const lines = branches.map(({ when, states, status, publications, effects, transitions }) => ({
    when: describeCondition(when, transitions[0]?.guard, branches),
    states,
    steps: [
      ...publications.map(({ type }) => `publishes ${type}`),
      ...effects.map(({ src }) => `calls ${src}`),
      ...(status === "done" ? ["the instance is done"] : []),
    ],
  }));
  const failureIsHandled = branches.some(({ when }) => when === "fails");
  return failureIsHandled
    ? lines
    : [...lines, { when: "if it fails again", states: [], steps: ["the dead letter reopens"] }];
}

function describeCondition(
  when: "answers" | "fails",
  guard: string | undefined,
  all: Report["branches"],
): string {
  const words = when === "answers" ? "if it succeeds" : "if it fails again";
  if (guard !== undefined) return `${words} and ${guard}`;
  const isFallback = all.some((other) => other.when === when && other.transitions[0]?.guard);
  return isFallback ? `${words} and no guard passes` : words;
}
