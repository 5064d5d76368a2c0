import { hasFailedToCompensate, hasRolledBack, sagaModelOf } from "@sagascope/core/internal/sagas";
import type { ActionKind } from "@/components/command/actions.ts";
import {
  callNameOf,
  hasUnstorableResult,
  type Instance,
  lastErrorOf,
  type Moment,
} from "../instance.ts";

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

/** The action to preselect: the one that the user most likely wants, given the instance's state and the viewed step. */
export function defaultActionKind({
  instance,
  chart,
  isLive,
}: Pick<Moment, "instance" | "chart" | "isLive">): ActionKind {
  if (!isLive) return "rewind";
  if (instance.phase === "compensated" && hasRolledBack(instance)) return "restart";
  if (hasFailedCompensation({ instance, chart })) return "resume";
  if (openCalls(instance).some(hasUnstorableResult)) return "skip";
  if (openCalls(instance).some(({ status }) => status === "dead")) return "resume";
  if (
    instance.letters.some(
      ({ own, reason, resolvedAt }) => own && reason === "paused" && !resolvedAt,
    )
  )
    return "resume";
  return isRetrying(instance) || hasPendingCall(instance) ? "retry" : "send";
}

export function isRetrying({ retries }: Pick<Instance, "retries">): boolean {
  return retries?.some(({ isExhausted }) => !isExhausted) === true;
}

export function hasPendingCall({ calls }: Pick<Instance, "calls">): boolean {
  return calls.some(({ pending }) => pending !== undefined);
}
