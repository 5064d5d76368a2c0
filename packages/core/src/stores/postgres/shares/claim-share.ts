import { SagascopeError } from "../../../kernel/errors.ts";
import { ownsSubject, type Share, shareOf, shareText } from "../../../kernel/share.ts";
import type { Sql, SqlPool } from "../sql.ts";
import { workerIsAlive } from "../workers/worker-is-alive.ts";
import { findShare } from "./find-share.ts";

/** Keeps workers from registering, and other first starts waiting, until the share is stored. */
const LOCK_WORKERS = "LOCK TABLE sagascope.worker IN SHARE ROW EXCLUSIVE MODE";

const FIND_RUNNING = `SELECT id FROM sagascope.worker w WHERE ${workerIsAlive("clock_timestamp()")} LIMIT 1`;

const DECLARE_INSTANCES =
  "DECLARE instances NO SCROLL CURSOR FOR SELECT machine_id, subject FROM sagascope.instance";
const FETCH_INSTANCES = "FETCH 10000 FROM instances";

/** A worker's share does not fit its database. */
class ShareMismatchError extends SagascopeError {
  readonly code = "SHARE_MISMATCH";
  readonly fault = "caller";
}

/** $1 are the ids of the worker that asks. */
const RELEASE_SHARE = `
  WITH released AS (
    DELETE FROM sagascope.share
    WHERE NOT EXISTS (SELECT FROM sagascope.event) AND NOT EXISTS (SELECT FROM sagascope.instance)
      AND NOT EXISTS (SELECT FROM sagascope.worker w WHERE w.id <> ALL ($1::text[]) AND ${workerIsAlive("clock_timestamp()")})
    RETURNING name
  )
  DELETE FROM sagascope.share_topic WHERE EXISTS (SELECT FROM released)`;

/** Undo {@link claimShare} after a first start that failed, unless the database has been used, so that the share can be corrected. */
export async function releaseShare(pool: SqlPool, ownIds: readonly string[]): Promise<void> {
  await pool.transaction("release share", async (sql) => {
    await sql.query("lock workers", LOCK_WORKERS);
    await sql.query("release share", RELEASE_SHARE, [ownIds]);
  });
}

/**
 * Store a worker's share if the database has none, and otherwise compare the two.
 *
 * @returns whether the database had no share before, and has one now
 * @throws {ShareMismatchError} if they differ, or if the database cannot take the share
 */
export async function claimShare(pool: SqlPool, share: Share | undefined): Promise<boolean> {
  const earlier = await findShare(pool);
  const stored = earlier ?? (share && (await storeShare(pool, share)));
  if (stored === undefined) return false;
  const [held, given] = [shareText(stored), share && shareText(share)];
  if (given === held) return earlier === undefined;
  throw new ShareMismatchError(
    `this database holds share ${held}, but the worker has ${given === undefined ? "none" : `share ${given}`}; a database's share never changes, so check the database's URL, and the option 'share' or SAGASCOPE_SHARE`,
  );
}

/** @returns the database's share, which a concurrent start may have stored */
function storeShare(pool: SqlPool, share: Share): Promise<Share> {
  const refuse = (why: string): never => {
    throw new ShareMismatchError(`this database cannot take share ${shareText(share)}: ${why}`);
  };
  return pool.transaction("store share", async (sql) => {
    await sql.query("lock workers", LOCK_WORKERS);
    const stored = await findShare(sql);
    if (stored !== undefined) return stored;
    const foreign = await findForeignInstance(sql, share);
    if (foreign !== undefined) {
      const owner = shareText({ ...share, index: shareOf(foreign.subject, share.count) });
      refuse(
        `it has an instance of '${foreign.machine_id}' whose subject belongs to share ${owner}; give each share a new database`,
      );
    }
    const [running] = await sql.query<{ id: string }>("find running worker", FIND_RUNNING);
    if (running !== undefined) refuse(`worker '${running.id}' runs without one; stop it first`);
    await sql.query("store share", "INSERT INTO sagascope.share (name) VALUES ($1)", [
      shareText(share),
    ]);
    return share;
  });
}

interface InstanceRow {
  readonly machine_id: string;
  readonly subject: string;
}

async function findForeignInstance(sql: Sql, share: Share): Promise<InstanceRow | undefined> {
  await sql.query("list instances", DECLARE_INSTANCES);
  for (;;) {
    const rows = await sql.query<InstanceRow>("list instances", FETCH_INSTANCES);
    const foreign = rows.find(({ subject }) => !ownsSubject(share, subject));
    if (foreign !== undefined || rows.length === 0) return foreign;
  }
}
