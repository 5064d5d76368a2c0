import type { BatchResult } from "../../dispatcher/batches/batch-result.ts";
import { decodeForPlan } from "../../planner/work/delivery-work.ts";
import type { DeliveryRecord } from "../../ports/records.ts";

/** The outcome of one envelope. `dead_lettered` includes its reason. */
export type EnvelopeOutcome =
  | "processed"
  | "duplicate"
  | "ignored"
  | "retry"
  | `dead_lettered:${string}`;

/**
 * The outcome of `handle`. `waiting` means that the envelope is stored and will be handled later, because an earlier
 * one in its lane is being retried or another worker holds the lane.
 */
export type HandleOutcome = EnvelopeOutcome | "waiting";

/** The result of a run. The five counts add up to the length of `ordered`. */
export interface RunResult {
  /** Envelopes that were handled successfully. */
  readonly processed: number;
  /** Envelopes that were skipped because they had been handled before. */
  readonly duplicates: number;
  /** Envelopes that became dead letters. */
  readonly deadLettered: number;
  /** Envelopes that will be retried, because they failed or could not run in this worker yet. */
  readonly retried: number;
  /** Envelopes that were recorded on a shared topic and have no consumer in this project. */
  readonly ignored: number;
  /** Envelope id and outcome, in the order in which they were settled. */
  readonly ordered: readonly (readonly [envelopeId: string, outcome: EnvelopeOutcome])[];
  /** Steps not triggered by an envelope: results of service calls and relays, timers, operator commands. */
  readonly steps: number;
}

export const EMPTY_RESULT: RunResult = toResult([], 0);

/** Collects the outcomes of a run. */
export interface Tally {
  add(result: BatchResult): void;
  /** Count a delivery that could not be attempted as retried. */
  putOff(delivery: DeliveryRecord): void;
  ignore(envelopeId: string): void;
  step(): void;
  result(): RunResult;
}

export function createTally(): Tally {
  const ordered: [string, EnvelopeOutcome][] = [];
  let steps = 0;
  return {
    add(result) {
      const { work, kind } = result;
      if (work.kind === "delivery") {
        if (kind !== "gone") ordered.push([envelopeIdOf(work.delivery), outcomeOf(result)]);
        // Do not count held work as a step: a held timer stays due, so no run would ever be idle.
      } else if (kind !== "held") {
        steps += 1;
      }
    },
    putOff: (delivery) => ordered.push([envelopeIdOf(delivery), "retry"]),
    ignore: (envelopeId) => ordered.push([envelopeId, "ignored"]),
    step() {
      steps += 1;
    },
    result: () => toResult(ordered, steps),
  };
}

/** Merge the results of two runs. */
export function joinResults(first: RunResult, second: RunResult): RunResult {
  return toResult([...first.ordered, ...second.ordered], first.steps + second.steps);
}

/** Whether a run found nothing to do. Ignored envelopes do not count as work. */
export function isQuiet(result: RunResult): boolean {
  return result.steps === 0 && result.ordered.length === result.ignored;
}

const OUTCOMES_WORST_FIRST = [
  "dead_lettered",
  "retry",
  "processed",
  "duplicate",
  "ignored",
] as const;

/** An envelope's worst outcome among its consumers, or undefined if it has none yet. */
export function worstOutcome(
  { ordered }: RunResult,
  envelopeId: string,
): EnvelopeOutcome | undefined {
  const rank = (outcome: EnvelopeOutcome) =>
    OUTCOMES_WORST_FIRST.findIndex((prefix) => outcome.startsWith(prefix));
  const outcomes = ordered.filter(([id]) => id === envelopeId).map(([, outcome]) => outcome);
  return outcomes.sort((first, second) => rank(first) - rank(second))[0];
}

function toResult(ordered: RunResult["ordered"], steps: number): RunResult {
  const count = (prefix: string) =>
    ordered.filter(([, outcome]) => outcome.startsWith(prefix)).length;
  return {
    processed: count("processed"),
    duplicates: count("duplicate"),
    deadLettered: count("dead_lettered"),
    retried: count("retry"),
    ignored: count("ignored"),
    ordered,
    steps,
  };
}

function outcomeOf(result: Exclude<BatchResult, { readonly kind: "gone" }>): EnvelopeOutcome {
  if (result.kind === "held") return "retry";
  const { outcome, reason = "unknown" } = result.plan;
  if (outcome === "dead_lettered") return `dead_lettered:${reason}`;
  return outcome === "held" ? "retry" : outcome;
}

/** The id of a delivery's envelope, or one based on the delivery's id if the envelope cannot be decoded. */
function envelopeIdOf(delivery: DeliveryRecord): string {
  const decoded = decodeForPlan(delivery.envelope);
  return decoded.kind === "decoded" ? decoded.envelope.id : `delivery:${delivery.id}`;
}
