import { hasFailedToCompensate, hasRolledBack, sagaModelOf } from "@sagascope/core/internal/sagas";
import { ACTION_KINDS, type ActionKind } from "@/components/command/actions.ts";
import { CANCEL_EVENT } from "@/lib/event-words.ts";
import {
  callNameOf,
  hasUnstorableResult,
  type Instance,
  lastErrorOf,
  type Moment,
  pivotOf,
} from "../instance.ts";
import { eventChoices } from "./event-choices.ts";

/** Whether a saga has stopped at a failed compensation, which a resume retries and a skip passes over. */
export function hasFailedCompensation({
  instance,
  chart,
}: Pick<Moment, "instance" | "chart">): boolean {
  return (
    instance.status !== "cancelled" &&
    sagaModelOf(chart) !== undefined &&
    hasFailedToCompensate(instance)
  );
}

/** The calls that can be skipped: those that are pending or dead-lettered. */
export function openCalls({ calls }: Pick<Instance, "calls">): Instance["calls"] {
  return calls
    .filter(({ items, status }) => items === undefined || status === "dead")
    .filter(({ kind, status }) => kind === "invoke" && (status === "pending" || status === "dead"));
}

/** A failure that can be resumed: a dead-lettered call, or the dead letter of a step that threw. */
export interface Failure {
  /** The form value: `call:<ref>` or `letter:<id>`. */
  readonly value: string;
  readonly words: string;
}

export function resumableFailures(
  instance: Pick<Instance, "calls" | "letters">,
): readonly Failure[] {
  const calls = instance.calls
    .filter(({ kind, status }) => kind === "invoke" && status === "dead")
    .map((call) => ({
      value: `call:${call.ref}`,
      words:
        hasUnstorableResult(call) || call.errors.some((error) => error.isAfterSuccess)
          ? `${callNameOf(call)} succeeded, but its result was not stored`
          : `${callNameOf(call)} failed: ${lastErrorOf(call) ?? "no error is recorded"}`,
    }));
  const letters = instance.letters
    .filter(
      ({ own, resolvedAt, reason }) => own && resolvedAt === null && reason !== "unknown_outcome",
    )
    .map(({ id, title }) => ({ value: `letter:${id}`, words: `dead letter: ${title}` }));
  return [...calls, ...letters];
}

/** The actions that suit an instance as it is, in display order. Only a dry run says whether one is allowed. */
export function applicableKinds(moment: Moment): readonly ActionKind[] {
  const { instance, chart, isLive } = moment;
  const isActive = instance.status === "active";
  const isSaga = sagaModelOf(chart) !== undefined;
  // An instance whose own work is stuck has no pending call, so a pending call means that it waits for a stuck child saga.
  const awaitsStuckChild =
    instance.shownStatus === "stuck" && instance.calls.some(({ status }) => status === "pending");
  const hasStopped =
    isActive &&
    (instance.shownStatus === "paused" ||
      awaitsStuckChild ||
      resumableFailures(instance).length > 0);
  const events = eventChoices(moment);
  const applies: Record<ActionKind, boolean> = {
    send: isActive && (events.now.some((event) => event !== CANCEL_EVENT) || events.any),
    retry: isRetrying(instance) || hasPendingCall(instance),
    resume: hasStopped || instance.phase === "failed" || hasFailedCompensation(moment),
    skip:
      hasFailedCompensation(moment) ||
      openCalls(instance).some(({ child, status }) => child === undefined || status === "dead"),
    record: instance.shownStatus === "effect_remains",
    compensate:
      instance.phase === "running" &&
      (isSaga ? pivotOf(moment)?.position !== "passed" : events.now.includes(CANCEL_EVENT)),
    undo: isSaga && instance.phase === "completed" && instance.parent === undefined,
    cancel: isActive,
    restart: isSaga && instance.phase === "compensated" && hasRolledBack(instance),
    rewind: !isLive || (!isSaga && instance.shownStatus === "stuck"),
    migrate: isActive && instance.newerVersion !== undefined,
  };
  return ACTION_KINDS.filter((kind) => applies[kind]);
}

/** The action to preselect. None that calls a service as it stands, because that call may move money. */
export function defaultActionKind(moment: Moment): ActionKind | undefined {
  if (!moment.isLive) return "rewind";
  const kinds = applicableKinds(moment);
  if (kinds.includes("resume") || isRetrying(moment.instance)) return undefined;
  return (["retry", "send"] as const).find((kind) => kinds.includes(kind));
}

/** Whether an operator can start a pending retry early. That is not possible while its service is paused. */
export function isRetrying({ retries }: Pick<Instance, "retries">): boolean {
  return (
    retries?.some(({ isExhausted, waitingFor }) => !isExhausted && waitingFor?.kind !== "pause") ===
    true
  );
}

export function hasPendingCall({ calls }: Pick<Instance, "calls">): boolean {
  return calls.some(({ pending }) => pending !== undefined);
}
