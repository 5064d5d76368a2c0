import type { JsonValue } from "../../../kernel/json.ts";
import { redact } from "../../../kernel/redaction/redactor.ts";
import type { Sql } from "../sql.ts";
import { AUDIT_COLUMNS, type AuditRow } from "./list-audit.ts";

const SEARCH = `
  SELECT ${AUDIT_COLUMNS} FROM sagascope.audit_entry a
  WHERE ($1::text IS NULL OR actor = $1) AND ($2::text IS NULL OR action = $2)
    AND ($3::text IS NULL OR position(lower($3) IN lower(target || ' ' || coalesce(reason, '') || ' ' || outcome)) > 0)
    AND ($4::timestamptz IS NULL OR at >= $4) AND ($5::timestamptz IS NULL OR at < $5)
    AND ($6::bigint IS NULL OR a.seq < $6)
  ORDER BY a.seq DESC LIMIT $7`;

/** A filter on the audit log. */
export interface AuditFilter {
  readonly actor?: string;
  readonly action?: string;
  /** A substring of the target, reason or outcome. */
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
  const rows = await sql.query<AuditRow>("search audit", SEARCH, [
    filter.actor ?? null,
    filter.action ?? null,
    filter.text ?? null,
    filter.from ?? null,
    filter.before ?? null,
    page.beforeSeq ?? null,
    page.limit,
  ]);
  return rows.map((row) => ({
    ...row,
    target: String(redact(row.target).value),
    reason: row.reason == null ? null : String(redact(row.reason).value),
    detail: redact(JSON.parse(row.detail)).value,
  }));
}
