import type { DocumentKind, Passage } from "../../../asyncapi/document-record.ts";
import type { JsonObject } from "../../../kernel/json.ts";
import type { Sql } from "../sql.ts";

const COLUMNS = `
  d.id, d.kind, d.name, d.project, d.chart_id AS "chartId", d.version, d.hidden AS "isHidden", d.actor,
  d.registered_at AS "registeredAt", v.structure_hash AS "structureHash"`;

const FROM = `
  FROM sagascope.asyncapi_document d LEFT JOIN sagascope.machine_version v ON v.id = d.chart_id`;

/**
 * Sorts versions by when they were last current, latest first. Older chart versions that were never current follow, by
 * id.
 */
const ORDER = "d.current_at DESC, d.chart_id DESC, d.id DESC";

/** $1 kind or null, $2 limit, $3 an event type as JSON, or null */
const LIST_CURRENT = `
  SELECT * FROM (
    SELECT DISTINCT ON (d.kind, d.name) ${COLUMNS}, d.document, d.passages ${FROM}
    WHERE ($1::text IS NULL OR d.kind = $1) ORDER BY d.kind, d.name, ${ORDER}
  ) current
  WHERE $3::text IS NULL OR strpos(passages::text, $3) > 0
  ORDER BY kind, name LIMIT $2`;

/** $1 kind, $2 name, $3 limit */
const LIST_VERSIONS = `
  SELECT ${COLUMNS} ${FROM} WHERE d.kind = $1 AND d.name = $2 ORDER BY ${ORDER} LIMIT $3`;

/** $1 kind, $2 name, $3 id or null for the current one */
const FIND = `
  SELECT ${COLUMNS}, d.document, d.passages ${FROM}
  WHERE d.kind = $1 AND d.name = $2 AND ($3::int IS NULL OR d.id = $3) ORDER BY ${ORDER} LIMIT 1`;

/** A stored version of a document, without its content. */
export interface DocumentVersion {
  readonly id: number;
  readonly kind: DocumentKind;
  readonly name: string;
  readonly project: string | null;
  /** The chart version it was generated from. */
  readonly chartId: number | null;
  readonly version: string;
  readonly isHidden: boolean;
  /** Who imported it. */
  readonly actor: string | null;
  readonly registeredAt: Date;
  readonly structureHash: string | null;
}

/** A stored document. */
export interface StoredDocument extends DocumentVersion {
  readonly document: JsonObject;
  readonly passages: readonly Passage[];
}

/** The current version of every document, by kind and name. With `type`, only those that send or receive it. */
export async function listCurrentDocuments(
  sql: Sql,
  filter: { readonly kind?: DocumentKind; readonly type?: string; readonly limit: number },
): Promise<StoredDocument[]> {
  const { kind = null, type, limit } = filter;
  // The text is searched, because PostgreSQL's JSON functions refuse an imported name that contains NUL.
  const values = [kind, limit, type === undefined ? null : JSON.stringify(type)];
  const rows = await sql.query<StoredDocument>("list documents", LIST_CURRENT, values);
  return rows.filter(
    ({ passages }) => type === undefined || passages.some((one) => one.type === type),
  );
}

/** The stored versions of a document, the current one first. */
export function listDocumentVersions(
  sql: Sql,
  kind: DocumentKind,
  name: string,
  limit: number,
): Promise<DocumentVersion[]> {
  return sql.query("list document versions", LIST_VERSIONS, [kind, name, limit]);
}

/** A document's current version, or the version with a given id. */
export async function findDocument(
  sql: Sql,
  kind: DocumentKind,
  name: string,
  id?: number,
): Promise<StoredDocument | undefined> {
  const rows = await sql.query<StoredDocument>("find document", FIND, [kind, name, id ?? null]);
  return rows[0];
}
