import { isCancelOrUndo } from "../../envelope/event-names.ts";
import type { MachineEvent } from "../../instances/machine-events.ts";
import type { JsonObject } from "../../kernel/json.ts";
import type { InstanceRecord } from "../../ports/records.ts";
import { type CarriedKeys, runOf, type SagaRun } from "../../ports/saga-snapshot.ts";
import type { SagaModel } from "../../sagas/saga-model.ts";
import { COMPENSATION_PREFIX } from "../../sagas/saga-names.ts";
import { hasFailedToCompensate } from "../../sagas/saga-state.ts";
import { RESEND_EVENT } from "./paused-request.ts";

/** The events of operator actions that may return a saga to a step that it has already performed. */
const MOVES: readonly string[] = ["operator.rewind", "operator.resume", "operator.migrate"];

/**
 * The run that a saga's next step belongs to.
 *
 * @param carried - given only by a restart
 * @param preStartEvents - the events that arrived before the start, if this step creates the instance
 */
export function runOfStep(
  saga: SagaModel,
  instance: InstanceRecord | undefined,
  cause: { readonly kind: string; readonly id: string; readonly event: string },
  carried: CarriedKeys | undefined,
  preStartEvents: readonly MachineEvent[],
): SagaRun | undefined {
  const revision = (instance?.revision ?? 0) + 1;
  const stored = runOf(instance?.snapshot);
  if (instance === undefined || carried !== undefined) {
    const hasRequests = saga.steps.some(({ kind }) => kind === "request");
    const origin = hasRequests && { origin: stored?.origin ?? cause.id };
    const cancellationId = preStartEvents.find(({ type }) => isCancelOrUndo(type))?.envelopeId;
    return {
      ...(cancellationId && { cancellationId }),
      number: revision,
      revision,
      ...origin,
      ...(carried && { ...carried, isRestarted: true }),
    };
  }
  if (stored?.revision !== instance.revision) return undefined;
  if (MOVES.includes(cause.event))
    return { ...stored, revision, number: revision, ...retriedIn(instance) };
  const resent = saga.steps.find(
    (step) => step.kind === "request" && instance.states.some((one) => one === step.request.paused),
  );
  if (resent && cause.event === RESEND_EVENT) return { ...stored, revision, retried: resent.name };
  const isCancellation = cause.kind === "event" && isCancelOrUndo(cause.event);
  return { ...(isCancellation && { cancellationId: cause.id }), ...stored, revision };
}

/** Set `reliesOnOperator`, so that the saga reads its ledger before each call. Without a `run`, a new one begins at `revision`. */
export function relyingRun(run: SagaRun | undefined, revision: number): SagaRun {
  return { number: revision, ...run, revision, reliesOnOperator: true };
}

function retriedIn(instance: InstanceRecord): Pick<SagaRun, "retried"> {
  const { context } = instance.snapshot as { readonly context?: { readonly error?: JsonObject } };
  const step = hasFailedToCompensate(instance) ? context?.error?.step : undefined;
  return typeof step === "string" ? { retried: COMPENSATION_PREFIX + step } : {};
}

/** The run without the reused keys of the steps in `called`. A key is reused once, because the saga may then undo it. */
export function withoutUsedKeys({ reused = {}, ...run }: SagaRun, called: object): SagaRun {
  const left = Object.entries(reused).filter(([step]) => !Object.hasOwn(called, step));
  return left.length === 0 ? run : { ...run, reused: Object.fromEntries(left) };
}
