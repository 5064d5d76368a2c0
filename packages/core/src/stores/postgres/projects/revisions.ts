import type { Sql } from "../sql.ts";

/** One version of a project's configuration, identified by its hash; see `revisionHashOf`. */
export interface Revision {
  readonly project: string;
  readonly hash: string;
}

/** The status of a revision relative to the project's other revisions. */
export interface RevisionStatus {
  /** Whether this revision's routes, relays, feeds and chart versions are the registered ones. */
  readonly isCurrent: boolean;
  /** Time since a worker of a newer revision last renewed its lease; null if none holds one. */
  readonly newerSeenMs: number | null;
}

const INSERT_REVISION = `
  INSERT INTO sagascope.project_revision (project, hash, no)
  SELECT $1, $2, coalesce(max(no), 0) + 1 FROM sagascope.project_revision WHERE project = $1
  ON CONFLICT DO NOTHING`;

const RENEW = `
  WITH own AS (
    SELECT no, is_current FROM sagascope.project_revision WHERE project = $1 AND hash = $2
  ), renewed AS (
    INSERT INTO sagascope.revision_lease (holder, project, revision_no)
    SELECT $3, $1, no FROM own WHERE $3::text IS NOT NULL
    ON CONFLICT (holder) DO UPDATE SET renewed_at = clock_timestamp(), revision_no = excluded.revision_no
  )
  SELECT is_current AS "isCurrent",
         (SELECT extract(epoch FROM clock_timestamp() - max(renewed_at))::float8 * 1000 FROM sagascope.revision_lease
          WHERE project = $1 AND revision_no > own.no) AS "newerSeenMs"
  FROM own`;

const SET_CURRENT = `
  WITH expired AS (
    DELETE FROM sagascope.revision_lease WHERE project = $1 AND renewed_at < clock_timestamp() - interval '1 day'
  )
  UPDATE sagascope.project_revision SET is_current = (hash = $2) WHERE project = $1 AND is_current <> (hash = $2)`;

/** Serializes registrations until the transaction ends, so that workers that start together reach the same result. */
export async function lockRegistry(sql: Sql): Promise<void> {
  await sql.query("lock registry", "SELECT pg_advisory_xact_lock(727073, 3)");
}

/** Assign a number to the revision if it is new. The caller holds the registry lock. */
export async function recordRevision(sql: Sql, { project, hash }: Revision): Promise<void> {
  await sql.query("record revision", INSERT_REVISION, [project, hash]);
}

/** Read a revision's status, and renew the lease of `holder` if given. Undefined if the database does not know the revision. */
export async function renewRevision(
  sql: Sql,
  { project, hash }: Revision,
  holder: string | undefined,
): Promise<RevisionStatus | undefined> {
  const [status] = await sql.query<RevisionStatus>("renew revision", RENEW, [
    project,
    hash,
    holder ?? null,
  ]);
  return status;
}

/** Mark as current the revision whose declarations were just written. */
export async function setCurrentRevision(sql: Sql, { project, hash }: Revision): Promise<void> {
  await sql.query("set current revision", SET_CURRENT, [project, hash]);
}

/** Release a stopping worker's lease. */
export async function releaseRevision(sql: Sql, holder: string): Promise<void> {
  await sql.query("release revision", "DELETE FROM sagascope.revision_lease WHERE holder = $1", [
    holder,
  ]);
}
