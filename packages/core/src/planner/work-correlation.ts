// A call or timer remembers the correlation id of its cause, so that an instance that serves many conversations
// publishes each result in the right one.
import type { InstanceRecord } from "../ports/records.ts";
import type { MachineRuntime } from "./machines/machine-runtime.ts";

interface Correlated {
  readonly correlationId?: string | undefined;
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
