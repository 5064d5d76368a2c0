import { lastErrorText } from "../../../operations/diagnosis/saga-facts.ts";
import { readDisplayRedaction } from "../projects/read-redaction.ts";
import type { Sql } from "../sql.ts";

/** The call of an instance. A `ref` without an index also stands for the items of its `forEach`. */
interface CallKey {
  readonly machineId: string;
  readonly subject: string;
  readonly ref: string;
}

export interface CallError {
  /** Masked. */
  readonly error: string;
  /** Whether the last attempt got no further than its lookup, whose error the other records therefore show. */
  readonly isBehindLookup: boolean;
}

const READ = `
  SELECT (array_agg(x.error ORDER BY is_cancellation, e.id DESC, x.n DESC) FILTER (WHERE NOT is_lookup))[1] AS error,
         (array_agg(is_lookup ORDER BY e.id DESC, x.n DESC))[1] AS "isBehindLookup"
  FROM sagascope.effect e, json_array_elements(e.errors) WITH ORDINALITY AS x (error, n),
       coalesce(x.error ->> 'code' = 'LOOKUP_FAILED', false) AS is_lookup,
       coalesce(x.error ->> 'code' = 'CALL_NOT_MADE' AND x.error -> 'child' IS NULL, false) AS is_cancellation
  WHERE e.machine_id = k.machine_id AND e.subject = k.subject AND k.ref IN (e.ref, split_part(e.ref, '[', 1))`;

const READ_EACH = `
  SELECT k.machine_id AS "machineId", found.*
  FROM unnest($1::text[], $2::text[], $3::text[]) WITH ORDINALITY AS k (machine_id, subject, ref, n), LATERAL (${READ}) found
  ORDER BY k.n`;

/** What each call itself last threw, whatever its lookups or its cancellation added; undefined if it has no error. */
export async function readCallErrors(
  sql: Sql,
  calls: readonly CallKey[],
): Promise<readonly (CallError | undefined)[]> {
  if (calls.length === 0) return [];
  type Row = { machineId: string; error: unknown; isBehindLookup: boolean | null };
  const columns = (["machineId", "subject", "ref"] as const).map((name) =>
    calls.map((call) => call[name]),
  );
  const rows = await sql.query<Row>("read errors of calls", READ_EACH, columns);
  const redaction = await readDisplayRedaction(sql);
  return rows.map(({ machineId, error, isBehindLookup }) => {
    const text = error ? lastErrorText([error], redaction.of(machineId)) : undefined;
    return isBehindLookup === null
      ? undefined
      : { error: text ?? "the call got no response", isBehindLookup };
  });
}
