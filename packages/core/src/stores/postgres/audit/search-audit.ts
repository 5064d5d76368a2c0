import type { JsonValue } from "../../../kernel/json.ts";
import { maskAuditEntry } from "../../../operations/audit/mask-audit.ts";
import { descendantsOf } from "../instances/family-sql.ts";
import type { Sql } from "../sql.ts";
import { AUDIT_COLUMNS, type AuditRow } from "./list-audit.ts";

/** The subject in an entry's detail, as JSON. `detail` is read as text, because JSON operators fail on some escapes. */
const SUBJECT = `substring(detail::text FROM '"subject":("(?:[^"\\\\]|\\\\.)*")')`;

/**
 * The targets of the subject `$3`: its child sagas, and its and their dead letters. A dead letter that has been purged is
 * found through an entry that names its subject.
 */
const SUBJECT_TARGETS = `
  WITH children AS (
    SELECT d.machine_id, d.subject FROM sagascope.instance i CROSS JOIN LATERAL (${descendantsOf("i")}) d WHERE i.subject = $3)
  SELECT 'instance ' || machine_id || '/' || subject FROM children
  UNION ALL SELECT 'dead letter ' || id FROM sagascope.dead_letter WHERE subject = ANY (ARRAY(SELECT subject FROM children) || $3::text)
  UNION ALL SELECT target FROM sagascope.audit_entry
    WHERE target LIKE 'dead letter %' AND position('"subject":' || to_json($3::text)::text IN detail::text) > 0`;

const MATCHES = `
  FROM sagascope.audit_entry a
  WHERE ($1::text IS NULL OR actor = $1) AND ($2::text IS NULL OR action = $2)
    AND ($3::text IS NULL OR position(lower($3) IN lower(concat_ws(' ', target, reason, outcome, ${SUBJECT}))) > 0
      OR target = ANY (ARRAY(${SUBJECT_TARGETS})))
    AND ($4::timestamptz IS NULL OR at >= $4) AND ($5::timestamptz IS NULL OR at < $5)`;

const SEARCH = `SELECT ${AUDIT_COLUMNS} ${MATCHES} AND ($6::bigint IS NULL OR a.seq < $6) ORDER BY a.seq DESC LIMIT $7`;
const COUNT = `SELECT count(*)::int AS count FROM (SELECT ${MATCHES} LIMIT $6) matches`;

/** A filter on the audit log. */
export interface AuditFilter {
  readonly actor?: string;
  readonly action?: string;
  /** A substring of the subject, target, reason or outcome. A whole subject also finds the entries of its child sagas. */
  readonly text?: string;
  readonly from?: Date;
  readonly before?: Date;
}

/** An audit log row for display, with secrets masked. */
export interface AuditView extends Omit<AuditRow, "detail"> {
  readonly detail: JsonValue;
}

/** The rows that match a filter, newest first, optionally before a given row. */
export async function searchAudit(
  sql: Sql,
  filter: AuditFilter,
  page: { readonly beforeSeq?: string; readonly limit: number },
): Promise<readonly AuditView[]> {
  const rows = await findAuditRows(sql, filter, page);
  return rows.map((row) => {
    const shown = maskAuditEntry(row);
    return { ...row, ...shown, detail: shown.detail.value };
  });
}

/** As `searchAudit`, but unmasked. */
export function findAuditRows(
  sql: Sql,
  filter: AuditFilter,
  page: { readonly beforeSeq?: string; readonly limit: number },
): Promise<readonly AuditRow[]> {
  const values = [...valuesOf(filter), page.beforeSeq ?? null, page.limit];
  return sql.query<AuditRow>("search audit", SEARCH, values);
}

/** The number of rows that match a filter, up to `max`. */
export async function countAudit(sql: Sql, filter: AuditFilter, max: number): Promise<number> {
  const [row] = await sql.query<{ count: number }>("count audit", COUNT, [
    ...valuesOf(filter),
    max,
  ]);
  return row?.count ?? 0;
}

function valuesOf({ actor, action, text, from, before }: AuditFilter): (string | null)[] {
  return [actor, action, text, from?.toISOString(), before?.toISOString()].map(
    (value) => value || null,
  );
}
