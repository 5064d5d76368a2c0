import type { LetterRecord } from "../../../ports/records.ts";
import type { LetterRow } from "../rows.ts";

/** Convert a row to the record that operator commands use. */
export function toLetterRecord(row: LetterRow): LetterRecord {
  return {
    id: row.id,
    consumer: row.consumer,
    workKey: row.workKey,
    source: row.source,
    reason: row.reason,
    machineId: row.machineId,
    subject: row.subject,
    machineVersion: row.machineVersion,
    structureHash: row.structureHash,
    topic: row.topic,
    eventType: row.eventType,
    envelopeId: row.envelopeId,
    effectId: row.effectId,
    revision: row.revision,
    errorName:
      row.source === "state" || row.reason === "unknown_outcome"
        ? row.errors.at(-1)?.name
        : undefined,
    redactedPaths: row.redactedPaths,
    redactedEnvelope: row.envelope,
    sealed: row.sealed,
    resolution: row.resolution,
    messageKey: row.messageKey,
    occurrences: row.occurrences,
    resolvedAt: row.resolvedAtMs === undefined ? undefined : new Date(row.resolvedAtMs),
    ...(row.edit && { edit: row.edit }),
    ...(row.editedAtMs !== undefined && { editedAt: new Date(row.editedAtMs) }),
  };
}
