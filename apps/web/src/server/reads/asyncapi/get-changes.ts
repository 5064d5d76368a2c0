import {
  type ChangeClass,
  compareDocuments,
  countChanges,
  type DocumentChange,
  findDocument,
  haveDifferentFormats,
  listDocumentVersions,
} from "@sagascope/core/internal";
import { fromPg } from "@sagascope/core/postgres";
import type pg from "pg";
import { DocumentNotFoundError } from "./errors.ts";
import { type DocumentKey, type VersionView, viewVersion } from "./get-document.ts";

export interface ChangesView {
  /** The version compared against; undefined for the first version. */
  readonly since: VersionView | undefined;
  readonly counts: Readonly<Record<ChangeClass, number>>;
  readonly changes: readonly DocumentChange[];
  /** Whether `changes` is truncated. */
  readonly isCut: boolean;
  /** Set if the versions were generated in different formats, and so were not compared. */
  readonly isOtherFormat?: true;
}

const VERSIONS_MAX = 1_000;
const CHANGES_MAX = 300;
const NONE = { breaking: 0, unclear: 0, compatible: 0 };

/**
 * Compare a version with `sinceId`, or by default with its predecessor.
 *
 * @throws {DocumentNotFoundError}
 */
export async function getChanges(
  pool: pg.Pool,
  { kind, name, documentId, sinceId }: DocumentKey & { readonly sinceId?: number | undefined },
): Promise<ChangesView> {
  const sql = fromPg(pool);
  const versions = await listDocumentVersions(sql, kind, name, VERSIONS_MAX);
  const at = versions.findIndex(({ id }) => documentId === undefined || id === documentId);
  const shown = versions[at];
  if (!shown) throw new DocumentNotFoundError(kind, name, documentId);
  const since =
    sinceId === undefined ? versions[at + 1] : versions.find(({ id }) => id === sinceId);
  if (sinceId !== undefined && !since) throw new DocumentNotFoundError(kind, name, sinceId);
  if (!since) return { since: undefined, counts: NONE, changes: [], isCut: false };
  const [before, after] = await Promise.all([
    findDocument(sql, kind, name, since.id),
    findDocument(sql, kind, name, shown.id),
  ]);
  const documents = [before?.document ?? {}, after?.document ?? {}] as const;
  const isOtherFormat = haveDifferentFormats(...documents);
  const changes = isOtherFormat ? [] : compareDocuments(...documents);
  return {
    ...(isOtherFormat && { isOtherFormat }),
    since: viewVersion(since, versions[0]?.id),
    counts: countChanges(changes),
    changes: changes.slice(0, CHANGES_MAX),
    isCut: changes.length > CHANGES_MAX,
  };
}
