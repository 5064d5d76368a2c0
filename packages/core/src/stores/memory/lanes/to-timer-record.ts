import type { TimerRecord } from "../../../ports/records.ts";
import type { TimerRow } from "../rows.ts";

export function toTimerRecord(row: TimerRow): TimerRecord {
  const { machineId, subject, ref, revision, event, label, causeEventId, causeDepth } = row;
  const { correlationId, traceparent, deliveries, attempts } = row;
  return {
    machineId,
    subject,
    ref,
    revision,
    event,
    label,
    causeEventId,
    causeDepth,
    ...(correlationId === undefined ? {} : { correlationId }),
    ...(traceparent === undefined ? {} : { traceparent }),
    deliveries,
    attempts,
  };
}
