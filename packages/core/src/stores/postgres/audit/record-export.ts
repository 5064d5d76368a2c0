import type { JsonObject } from "../../../kernel/json.ts";
import type { SqlPool } from "../sql.ts";
import { appendAudit } from "./append-audit.ts";

/** A download of data. */
export interface ExportRecord {
  readonly actor: string;
  readonly what: "instances" | "dead letters" | "audit log";
  /** The filter, format and extent. Undefined fields are left out, and dates become text. */
  readonly detail: object;
}

/** Audit an export. Call it before any data is released, so that there is no export without an entry. */
export function recordExport(pool: SqlPool, { actor, what, detail }: ExportRecord): Promise<void> {
  const json = JSON.parse(JSON.stringify(detail)) as JsonObject;
  return pool.transaction("audit export", (sql) =>
    appendAudit(sql, [
      { actor, action: "export", target: what, outcome: "exported", detail: json },
    ]),
  );
}
