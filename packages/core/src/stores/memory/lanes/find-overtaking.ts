import type { LetterRecord } from "../../../ports/records.ts";
import type { MemoryDatabase } from "../memory-database.ts";

/** See `LaneStore.findOvertakingTypes`. */
export function findOvertakingTypes(
  db: MemoryDatabase,
  { consumer, topic, subject, envelopeId }: LetterRecord,
): readonly string[] {
  const events = db.events.rows().filter((row) => row.topic === topic && row.subject === subject);
  const own = events.findLastIndex(({ id }) => id === envelopeId);
  if (own < 0 || subject === "") return [];
  const undelivered = new Set(
    [
      ...db.deliveries.rows().filter(({ sink }) => sink === consumer),
      ...db.letters
        .rows()
        .filter((row) => row.consumer === consumer && row.resolution !== "replayed"),
    ].flatMap((row) => (row.subject === subject ? [row.envelopeId] : [])),
  );
  const later = events.slice(own + 1).filter(({ id }) => !undelivered.has(id));
  return [...new Set(later.map(({ type }) => type))].sort();
}
