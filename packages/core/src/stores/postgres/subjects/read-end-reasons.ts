import { isJsonObject } from "../../../kernel/json.ts";
import { redactWhatFits } from "../../../kernel/redaction/redact-what-fits.ts";
import type { Redactor } from "../../../kernel/redaction/redactor.ts";
import type { InstanceFacts } from "../../../operations/diagnosis/subject-facts.ts";
import type { Sql } from "../sql.ts";

const REASON_LENGTH_MAX = 500;

const READ_REASONS = `
  SELECT k.seq::text, e.envelope FROM unnest($1::text[], $2::bigint[]) AS k (id, seq) CROSS JOIN LATERAL (
    SELECT envelope FROM sagascope.event WHERE id = k.id AND seq = k.seq LIMIT 1) e
  WHERE sagascope.event_key(e.envelope, '/data/reason') IS NOT NULL`;

/** Add the masked `reason` of each event that has decided the end of one of the subject's instances. */
export async function withEndReasons(
  sql: Sql,
  instances: readonly InstanceFacts[],
  subject: string,
  redactor: Redactor,
): Promise<readonly InstanceFacts[]> {
  const causes = instances.flatMap((one) =>
    one.subject === subject && one.turnedBy?.seq ? one.turnedBy : [],
  );
  if (causes.length === 0) return instances;
  const rows = await sql.query<{ readonly seq: string; readonly envelope: { data?: unknown } }>(
    "read reasons of endings",
    READ_REASONS,
    [causes.map(({ id }) => id), causes.map(({ seq }) => seq)],
  );
  return instances.map((one) => {
    const row = rows.find(({ seq }) => seq === one.turnedBy?.seq);
    // The whole data is masked, because a reason may quote another field.
    const data = row && redactWhatFits(redactor, row.envelope.data).value;
    if (!isJsonObject(data) || typeof data.reason !== "string") return one;
    return { ...one, endReason: [...data.reason].slice(0, REASON_LENGTH_MAX).join("") };
  });
}
