import { compareDocuments } from "../../../asyncapi/compare-documents.ts";
import { hasCurrentFormat } from "../../../asyncapi/document-format.ts";
import type { DocumentRecord } from "../../../asyncapi/document-record.ts";
import type { JsonObject } from "../../../kernel/json.ts";
import type { Sql } from "../sql.ts";

/**
 * Finds the latest stored document for a chart version. Returns nothing if a document with the new content hash is
 * already stored.
 */
const FIND_LATEST = `
  SELECT id, document FROM sagascope.asyncapi_document
  WHERE kind = $1 AND name = $2 AND chart_id IS NOT DISTINCT FROM $3::int
    AND NOT EXISTS (SELECT 1 FROM sagascope.asyncapi_document WHERE kind = $1 AND name = $2 AND content_hash = $4)
  ORDER BY current_at DESC, id DESC LIMIT 1`;

const REHASH = "UPDATE sagascope.asyncapi_document SET content_hash = $2 WHERE id = $1";

/**
 * If an earlier release stored the same API in its own format, give that row the record's hash. `writeDocument` then replaces its
 * text, so an upgrade adds no revision.
 */
export async function upgradeDocument(sql: Sql, record: DocumentRecord): Promise<void> {
  const { kind, name, chartId, contentHash, document } = record;
  const [latest] = await sql.query<{ id: number; document: JsonObject }>(
    "find AsyncAPI document to upgrade",
    FIND_LATEST,
    [kind, name, chartId ?? null, contentHash],
  );
  if (latest === undefined || hasCurrentFormat(latest.document)) return;
  if (compareDocuments(latest.document, document).length > 0) return;
  await sql.query("upgrade AsyncAPI document", REHASH, [latest.id, contentHash]);
}
