// A call or timer remembers the correlation id of its cause, so that an instance that serves many conversations
// publishes each result in the right one.
import { defaultCorrelationIdOf } from "../client/default-correlation-id.ts";
import { parentOf } from "../ports/child-calls.ts";
import type { InstanceRecord } from "../ports/records.ts";
import type { MachineRuntime } from "./machines/machine-runtime.ts";

interface Correlated {
  readonly correlationId?: string | undefined;
}

/**
 * The cause as a step records it. A client's default id names no conversation, so a saga keeps its own id instead. That
 * includes the default for its parent, which passes the id on when it cancels the saga.
 */
export function withSagaCorrelation<Cause extends { readonly correlationId: string }>(
  { saga }: MachineRuntime,
  instance: InstanceRecord | undefined,
  cause: Cause,
): Cause {
  if (saga === undefined || instance === undefined) return cause;
  if (cause.correlationId === instance.correlationId) return cause;
  const isDefault = [instance, parentOf(instance.snapshot)].some(
    (key) => key !== undefined && defaultCorrelationIdOf(key) === cause.correlationId,
  );
  return isDefault ? { ...cause, correlationId: instance.correlationId } : cause;
}

/**
 * The field to store with a call or timer; undefined if the instance's id applies. A saga is one process, so it keeps
 * its id after an event that belongs to no other conversation, such as an approval without a correlation id.
 */
export function storedCorrelationOf(
  { saga }: MachineRuntime,
  instanceCorrelationId: string,
  { correlationId, causeEventId }: Readonly<Record<"correlationId" | "causeEventId", string>>,
): Correlated | undefined {
  if (correlationId === instanceCorrelationId) return undefined;
  return saga !== undefined && correlationId === causeEventId ? undefined : { correlationId };
}

/** The correlation id of what follows a call or timer. Releases up to 0.7 stored none with their work. */
export function correlationIdOf(
  work: Correlated | undefined,
  instance: Pick<InstanceRecord, "correlationId">,
): string {
  return work?.correlationId ?? instance.correlationId;
}
