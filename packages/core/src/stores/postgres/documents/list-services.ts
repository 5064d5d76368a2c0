import { type MatchedService, matchDocuments } from "../../../asyncapi/match-documents.ts";
import type { JsonObject } from "../../../kernel/json.ts";
import type { Sql } from "../sql.ts";

const DOCUMENTS_MAX = 1_000;

const LIST_CURRENT = `
  SELECT DISTINCT ON (kind, name) id, kind, content_hash AS hash, current_at::text AS at
  FROM sagascope.asyncapi_document WHERE kind IN ('import', 'system')
  ORDER BY kind DESC, name, current_at DESC, id DESC LIMIT ${DOCUMENTS_MAX}`;

const READ = `
  SELECT kind, name, document FROM sagascope.asyncapi_document WHERE id = ANY ($1::int[]) ORDER BY name`;

/** Cached, because the documents are large and change only on an import or when a worker starts. */
let cached: { readonly key: string; readonly services: readonly MatchedService[] } | undefined;

/** The imported services, matched to the projects as they are now. A role that is limited to machines gets none. */
export async function listImportedServices(sql: Sql): Promise<readonly MatchedService[]> {
  const current = await sql.query<{ id: number; kind: string }>("list documents", LIST_CURRENT);
  if (!current.some(({ kind }) => kind === "import")) return [];
  const key = JSON.stringify(current);
  if (cached?.key === key) return cached.services;
  const rows = await sql.query<{ kind: string; name: string; document: JsonObject }>(
    "list documents",
    READ,
    [current.map(({ id }) => id)],
  );
  const services = matchDocuments(
    rows.filter(({ kind }) => kind === "import"),
    rows.flatMap(({ kind, document }) => (kind === "system" ? [document] : [])),
  );
  cached = { key, services };
  return services;
}
