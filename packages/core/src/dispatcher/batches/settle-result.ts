import { RelayUnavailableError } from "../../planner/errors.ts";
import type { Work } from "../../planner/work/work.ts";
import type { StepCommit } from "../../ports/step-commit.ts";
import type { EffectCalls } from "../effect-calls.ts";
import { isDelivery } from "../lanes/lane.ts";
import type { Lanes } from "../lanes/lanes.ts";
import type { BatchResult } from "./batch-result.ts";

export interface ResultSettling {
  readonly lanes: Lanes;
  /** Controls service calls in flight. Undefined before the engine has started, when there are none. */
  readonly effects:
    | Pick<EffectCalls, "cancel" | "noteStep" | "noteSettled" | "recordLate">
    | undefined;
  readonly nowMs: number;
  /** Delay before held work is retried. */
  readonly holdMs: number;
}

/** Delay before rereading a lane whose code this worker lacks. Meanwhile other lanes can use its buffer space. */
const MISSING_CODE_RETRY_MS = 5_000;

/**
 * Whether the result drops its lane's buffered deliveries. They are reread in order, so any read in flight must be
 * discarded.
 */
export function dropsLaneBuffer(result: BatchResult): boolean {
  if (!isDelivery(result.work)) return false;
  return result.kind === "gone" || (result.kind === "held" && result.isElsewhere === true);
}

/**
 * Whether the result is held because a relay is paused or its destination is unavailable. The relay's gate already logs
 * an outage, once.
 */
export function isRelayOutage(result: BatchResult): boolean {
  return (
    result.kind === "held" &&
    result.work.kind === "relay-result" &&
    result.work.outcome.kind === "failed" &&
    result.work.outcome.error instanceof RelayUnavailableError
  );
}

/** Leave the lane of an unavailable relay in the store for a while, so that its backlog does not crowd out other work. */
export function shedRelayBacklog(result: BatchResult): BatchResult {
  return result.kind === "held" && isRelayOutage(result)
    ? { ...result, isElsewhere: true }
    : result;
}

/** Apply a result to its lane: finish the work, schedule its retry or abandon it. */
export function settleResult(settling: ResultSettling, result: BatchResult): void {
  const { lanes, effects, nowMs, holdMs } = settling;
  const { work } = result;
  if (result.kind === "gone") {
    lanes.abandon(work);
    if (work.kind === "effect-result") effects?.recordLate(work.effect, work.outcome);
  } else if (result.kind === "committed") {
    settleCommitted(settling, work, result.plan.commit);
  } else if (work.kind === "timer") {
    lanes.dropTimers(work);
  } else if (dropsLaneBuffer(result)) {
    lanes.abandon(work, nowMs + MISSING_CODE_RETRY_MS);
  } else {
    lanes.putBack(work, nowMs + holdMs);
  }
  if (work.kind === "effect-result" && result.kind !== "held") effects?.noteSettled(work.effect);
}

function settleCommitted(
  { lanes, effects, nowMs }: ResultSettling,
  work: Work,
  commit: StepCommit | undefined,
): void {
  const retry = commit?.settlements.find((settlement) => settlement.kind === "delivery-retry");
  if (retry !== undefined && (work.kind === "delivery" || work.kind === "relay-result")) {
    const { attempts, errors, delayMs } = retry;
    lanes.update({ ...work.delivery, attempts, deliveries: attempts, errors });
    lanes.putBack(work, nowMs + delayMs);
    return;
  }
  lanes.finish(work);
  if (commit?.instance !== undefined) effects?.noteStep(commit, commit.instance.revision);
  if (commit !== undefined && commit.cancelledEffects.length > 0) {
    effects?.cancel(commit.machineId, commit.subject, commit.cancelledEffects);
  }
}
