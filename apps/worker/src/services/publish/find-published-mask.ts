import type { Envelope } from "@sagascope/core";
import { type FoundMask, findMasks } from "@sagascope/core/internal/masks";
import type { SqlPool } from "@sagascope/core/postgres";

const MASKED_LETTERS = `
  SELECT subject, event_type AS type, envelope_id AS id, redacted_paths AS paths, envelope
  FROM sagascope.dead_letter
  WHERE event_type = ANY($1::text[]) AND (subject = ANY($2::text[]) OR envelope_id = ANY($3::text[]))`;

type Letter = Pick<Envelope, "id" | "type" | "subject"> & {
  readonly paths: readonly string[] | null;
  readonly envelope: unknown;
};

/**
 * A mask in the data of events that are about to be published. A producer may mask its own data, so it is certain only
 * if a dead letter of the same type, and the same subject or id, shows that mask in that field.
 */
export async function findPublishedMask(
  sql: SqlPool,
  envelopes: readonly Envelope[],
): Promise<(FoundMask & { readonly eventId: string }) | undefined> {
  const found = envelopes.flatMap(({ id, type, subject, data }) =>
    findMasks(data, "/data").map((mask) => ({ ...mask, eventId: id, type, subject })),
  );
  const [first] = found;
  if (first === undefined) return undefined;
  const letters = await sql.query<Letter>(
    "find masked dead letters",
    MASKED_LETTERS,
    (["type", "subject", "eventId"] as const).map((name) => [
      ...new Set(found.map((one) => one[name])),
    ]),
  );
  const shown = new Set(
    letters.flatMap(({ id, type, subject, paths, envelope }) =>
      findMasks(envelope)
        .filter(({ path }) => paths?.includes(path))
        .flatMap(({ path, text }) =>
          [id, subject].map((key) => JSON.stringify([key, type, path, text])),
        ),
    ),
  );
  const copied = found.find(({ eventId, type, subject, path, text }) =>
    [eventId, subject ?? eventId].some((key) => shown.has(JSON.stringify([key, type, path, text]))),
  );
  return { ...(copied ?? first), isCertain: copied !== undefined };
}
