import type { DeclaredNames } from "../../../kernel/redaction/declared-names.ts";
import { declaredNamesOf } from "../../../sagas/declared-names.ts";
import type { Sql } from "../sql.ts";

const VERSIONS_MAX = 2_000;
const HASH = "machine_id || ' ' || content_hash";
const LIST_VERSIONS = `SELECT ${HASH} AS hash FROM sagascope.machine_version ORDER BY id DESC LIMIT ${VERSIONS_MAX}`;
const READ_CHARTS = `SELECT ${HASH} AS hash, chart FROM sagascope.machine_version WHERE ${HASH} = ANY ($1)`;

/** Keyed by machine and content hash, because chart ids differ between databases. */
const namesByHash = new Map<string, DeclaredNames>();

/** The names that the stored charts declare. They are read from the charts, so they cover what any release deployed. */
export async function readDeclaredNames(sql: Sql): Promise<readonly DeclaredNames[]> {
  const versions = await sql.query<{ hash: string }>("list chart hashes", LIST_VERSIONS);
  if (namesByHash.size > 2 * VERSIONS_MAX) namesByHash.clear();
  const missing = versions.map(({ hash }) => hash).filter((hash) => !namesByHash.has(hash));
  if (missing.length > 0) {
    const rows = await sql.query<{ hash: string; chart: unknown }>("read names", READ_CHARTS, [
      missing,
    ]);
    for (const { hash, chart } of rows) namesByHash.set(hash, declaredNamesOf(chart));
  }
  return versions.flatMap(({ hash }) => namesByHash.get(hash) ?? []);
}
