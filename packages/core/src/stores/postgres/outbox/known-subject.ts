import { START_EVENT } from "../../../envelope/event-names.ts";
import type { InstanceKey } from "../../../ports/engine-store.ts";

/**
 * SQL for whether an instance exists or its start is pending, as text. It is one expression, so it cannot miss a start
 * that a worker concurrently turns into an instance. `OFFSET 0` is needed because the estimated cost of reading events
 * would otherwise trigger JIT compilation on every call.
 */
export function isKnownSubject(machineId: string, subject: string): string {
  return `coalesce(
    (SELECT true FROM sagascope.instance WHERE machine_id = ${machineId} AND subject = ${subject} LIMIT 1),
    (SELECT true FROM (
       SELECT event_seq, event_at FROM sagascope.delivery
       WHERE hashtext(subject) = hashtext(${subject}) AND subject = ${subject} AND sink = ${machineId} AND kind = 'queue' OFFSET 0) d
     WHERE (SELECT e.type FROM sagascope.event e WHERE e.seq = d.event_seq AND e.recorded_at = d.event_at) = '${START_EVENT}'
     LIMIT 1),
    false)::text`;
}

/**
 * {@link isKnownSubject} for several keys, as an array in key order. Expects {@link keyColumns} in the parameters
 * starting at `$first`.
 */
export function areKnownSubjects(first: number): string {
  return `ARRAY(
    SELECT ${isKnownSubject("k.machine_id", "k.subject")}
    FROM unnest($${first}::text[], $${first + 1}::text[]) WITH ORDINALITY AS k (machine_id, subject, n) ORDER BY k.n)`;
}

/** The two parameters of {@link areKnownSubjects}. */
export function keyColumns(keys: readonly InstanceKey[]): readonly (readonly string[])[] {
  return [keys.map(({ machineId }) => machineId), keys.map(({ subject }) => subject)];
}
