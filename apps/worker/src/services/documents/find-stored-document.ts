import {
  type DocumentKind,
  findDocument,
  listDocumentVersions,
  type StoredDocument,
} from "@sagascope/core/internal";
import type { SqlPool } from "@sagascope/core/postgres";
import { NotFoundError } from "../../cli/errors.ts";

const VERSIONS_MAX = 1_000;

/**
 * Find a stored document: the current one by default, the newest with the given `version`, or for `previous` the one
 * before the current.
 *
 * @throws {NotFoundError} if no document matches
 */
export async function findStoredDocument(
  sql: SqlPool,
  kind: DocumentKind,
  name: string,
  version?: string,
): Promise<StoredDocument> {
  const versions = await listDocumentVersions(sql, kind, name, VERSIONS_MAX);
  const wanted =
    version === PREVIOUS
      ? versions[1]
      : versions.find((each) => version === undefined || each.version === version);
  const found = wanted && (await findDocument(sql, kind, name, wanted.id));
  if (found) return found;
  const what = { machine: "machine", system: "project", import: "imported service" }[kind];
  if (versions.length === 0) throw new NotFoundError(`no ${what} '${name}' has a document`);
  const known = [...new Set(versions.map((each) => each.version))].join(", ");
  throw new NotFoundError(
    version === PREVIOUS
      ? `${what} '${name}' has only one version`
      : `${what} '${name}' has no version '${version}'; known versions: ${known}`,
  );
}

/** Selects the version before the current one. */
export const PREVIOUS = "previous";
