import type { ActiveWork, SnapshotCall } from "../../instances/active-work.ts";
import { isCancelAfterTimer } from "../../ports/cancel-after.ts";
import type { EarlierCall, InstanceWork, OpenCall, TimerRecord } from "../../ports/records.ts";
import { isFollowUp } from "./accepted-calls.ts";
import type { StartedCall, WorkChanges } from "./plan-restoration.ts";

/** The triggering event of a restarted call whose earlier row is no longer stored. */
const OPERATOR_EVENT = { type: "operator" };

/** The earlier revision that an instance is restored to. */
export interface Return {
  readonly revision: number;
  readonly standing: ActiveWork;
  /**
   * For each service call in the snapshot, the most recent time it was requested up to that revision, if that row is
   * still stored.
   */
  readonly earlier: readonly EarlierCall[];
}

/**
 * The calls that the snapshot waits for. XState also lists finished calls whose state stayed active, so those are
 * filtered out. So are the items of a `forEach`, which a migration listed before release 0.5.
 */
function waitedFor({ standing, earlier }: Return): readonly SnapshotCall[] {
  return standing.calls.filter(
    (call) => !earlier.some((one) => one.ref === call.ref && (one.wasOver || one.call.forEach)),
  );
}

/** Calls that cannot be made again: an action started them, and their row has been deleted. */
export function unknownCalls({ standing, earlier }: Return): readonly SnapshotCall[] {
  return standing.calls.filter(
    (call) =>
      !earlier.some(({ ref }) => ref === call.ref) &&
      !standing.declared.some(({ id }) => id === call.ref),
  );
}

/**
 * For a rewind, every call and timer of the snapshot restarts, with new idempotency keys, and all work from later steps
 * is cancelled. Side effects requested up to that revision continue, and so do follow-ups.
 */
export function workChangesOfRewind(work: InstanceWork, target: Return): WorkChanges {
  const isSideEffectBefore = (call: OpenCall) =>
    call.kind === "action" && (call.revision <= target.revision || isFollowUp(call));
  const stays = (timer: TimerRecord) =>
    isCancelAfterTimer(timer) || (isRaise(timer) && timer.revision <= target.revision);
  return {
    starts: waitedFor(target).map((call) => startedCall(target, call, false)),
    ends: work.calls.filter((call) => !isSideEffectBefore(call)),
    keeps: work.calls.filter(isSideEffectBefore),
    sets: target.standing.timers,
    endsTimers: work.timers.filter((timer) => !stays(timer)),
    keepsTimers: work.timers.filter(stays),
  };
}

/**
 * For a resume, work that has been open since that revision continues. Finished calls are repeated with the same
 * idempotency key, so that a service that already did the work can detect the repeat. Side effects are not touched.
 */
export function workChangesOfResume(work: InstanceWork, target: Return): WorkChanges {
  const { standing, revision } = target;
  const waited = waitedFor(target);
  const continues = (call: OpenCall) =>
    call.kind === "action" ||
    (call.status === "pending" &&
      call.revision <= revision &&
      waited.some(({ ref, src }) => ref === call.ref && src === call.src));
  const isWanted = (timer: TimerRecord) =>
    isCancelAfterTimer(timer) ||
    (timer.revision <= revision &&
      (isRaise(timer) || standing.timers.some(({ ref }) => ref === timer.ref)));
  const keeps = work.calls.filter(continues);
  const keepsTimers = work.timers.filter(isWanted);
  const isKept = (ref: string) => keeps.some((call) => call.kind === "invoke" && call.ref === ref);
  return {
    starts: waited.filter(({ ref }) => !isKept(ref)).map((call) => startedCall(target, call, true)),
    ends: work.calls.filter((call) => !continues(call)),
    keeps,
    sets: standing.timers.filter(({ ref }) => !keepsTimers.some((timer) => timer.ref === ref)),
    endsTimers: work.timers.filter((timer) => !isWanted(timer)),
    keepsTimers,
  };
}

/** Whether a timer is a delayed `raise`. Such a timer belongs to no state. */
export function isRaise({ label }: { readonly label: string }): boolean {
  return label.startsWith("raise.");
}

function startedCall(target: Return, { ref, src }: SnapshotCall, keepsKey: boolean): StartedCall {
  const earlier = target.earlier.find((call) => call.ref === ref && call.src === src);
  const declared = target.standing.declared.find(({ id }) => id === ref);
  const {
    input = declared?.input ?? null,
    params,
    event = OPERATOR_EVENT,
    actor,
  } = earlier?.call ?? {};
  return {
    kind: "invoke",
    ref,
    src,
    input,
    ...(params === undefined ? {} : { params }),
    event,
    ...(actor === undefined ? {} : { actor }),
    ...(earlier === undefined ? {} : { earlier }),
    keepsKey,
  };
}
