import { readBytesOf } from "../../../kernel/in-flight-bytes.ts";
import { groupFailure } from "../../../operations/failures/failure-group.ts";
import {
  failedChildIn,
  failureIn,
  rootFailureIn,
} from "../../../operations/failures/step-failure.ts";
import { parentOf } from "../../../ports/child-calls.ts";
import type { InstanceKey } from "../../../ports/engine-store.ts";
import { RESTART_EVENT, SAGA_STATES } from "../../../sagas/saga-names.ts";
import { lifeStart } from "../instances/life-sql.ts";
import { readDisplayRedaction } from "../projects/read-redaction.ts";
import type { Sql } from "../sql.ts";
import {
  countFittingSagas,
  FAILED_FAMILY,
  type FailedSaga,
  readFailedSagas,
} from "./read-failed-sagas.ts";

/** Failed sagas grouped per batch, unless their snapshots are large. */
const BATCH = 200;
/** Bounds the walk through a family, in case its links form a cycle. */
const DEPTH_MAX = 100;

/**
 * Lists ungrouped failures newest first, so that failures from a current outage do not wait behind the backlog left by
 * an upgrade.
 */
const LIST_UNGROUPED = `
  SELECT machine_id AS "machineId", subject FROM sagascope.saga_failure
  WHERE fingerprint IS NULL ORDER BY fingerprint DESC, failed_at DESC LIMIT ${BATCH}`;

/**
 * Deletes the failures of the descendants that these sagas stand for. It skips locked rows, like `WRITE_GROUPS`, and
 * returns their roots.
 */
const DELETE_DESCENDANTS = `
  WITH RECURSIVE ${FAILED_FAMILY}, counted AS MATERIALIZED (
    SELECT d.* FROM family d JOIN sagascope.saga_failure USING (machine_id, subject)
    WHERE (d.machine_id, d.subject) <> (d.root_machine_id, d.root_subject)
  ), free AS MATERIALIZED (
    SELECT machine_id, subject FROM counted JOIN sagascope.saga_failure f USING (machine_id, subject) FOR UPDATE OF f SKIP LOCKED
  ), deleted AS (
    DELETE FROM sagascope.saga_failure f USING free WHERE f.machine_id = free.machine_id AND f.subject = free.subject
  )
  SELECT DISTINCT root_machine_id AS "machineId", root_subject AS subject FROM counted
  WHERE (machine_id, subject) NOT IN (SELECT * FROM free)`;

/**
 * When the saga of row `f` first ended since its last step ran. A skipped or resumed compensation ends it again, but is
 * no new failure. Null if this is its first ending.
 */
const FIRST_ENDED_AT = `
  SELECT min(h.at) FROM sagascope.history h
  WHERE h.machine_id = f.machine_id AND h.subject = f.subject AND h.revision < f.revision
    AND h.at >= ${lifeStart("f.machine_id", "f.subject")} AND h.states IN ('{failed}', '{compensationFailed}')
    AND h.revision >= (
      SELECT max(ran.revision) FROM sagascope.history ran
      WHERE ran.machine_id = f.machine_id AND ran.subject = f.subject AND ran.at >= ${lifeStart("f.machine_id", "f.subject")}
        AND (ran.event = '${RESTART_EVENT}' OR ran.states[1] LIKE '${SAGA_STATES.steps}.%'))`;

/**
 * Stores each failure's group. Locked rows are skipped, so that the statement cannot deadlock with a commit or a purge.
 * A row that is given no fingerprint does not belong to a saga.
 */
const WRITE_GROUPS = `
  WITH free AS MATERIALIZED (
    SELECT g.* FROM unnest($1::text[], $2::text[], $3::int[], $4::text[], $5::text[], $6::text[], $7::text[])
      AS g (machine_id, subject, revision, fingerprint, step, reason, error)
    JOIN sagascope.saga_failure f USING (machine_id, subject, revision) FOR UPDATE OF f SKIP LOCKED
  ), grouped AS (
    UPDATE sagascope.saga_failure f SET fingerprint = g.fingerprint, step = g.step, reason = g.reason, error = g.error,
      failed_at = coalesce((${FIRST_ENDED_AT}), f.failed_at)
    FROM free g WHERE f.machine_id = g.machine_id AND f.subject = g.subject AND g.fingerprint IS NOT NULL
  ), others AS (
    DELETE FROM sagascope.saga_failure f
    USING free g WHERE f.machine_id = g.machine_id AND f.subject = g.subject AND g.fingerprint IS NULL
  )
  SELECT count(*)::int AS count FROM free`;

/**
 * Assign one batch of failed sagas to their groups. This needs no project code, so any worker may run it at any time.
 *
 * A failure that has spread through a family counts once. It belongs to the highest saga that it failed, which is the
 * one to restart, and is grouped by the step and error of the deepest.
 *
 * @param bytesMax - the size of the snapshots that one statement reads
 * @returns whether another batch may be waiting
 */
export async function groupFailures(sql: Sql, bytesMax: number = readBytesOf()): Promise<boolean> {
  const keys = await sql.query<InstanceKey>("list ungrouped failures", LIST_UNGROUPED);
  if (keys.length === 0) return false;
  const fitting = keys.slice(0, await countFittingSagas(sql, keys, bytesMax));
  const failed = (await readFailedSagas(sql, fitting)).filter(({ isCancelled }) => !isCancelled);
  const highest = await follow(
    sql,
    failed,
    ({ snapshot }) => parentOf(snapshot),
    hasFailedWith,
    bytesMax,
  );
  const ready = await deleteDescendants(sql, [...byKey(highest).values()]);
  const causes = await follow(
    sql,
    ready,
    ({ snapshot, calls }) => failedChildIn(snapshot, calls),
    ({ isCancelled }) => !isCancelled,
    bytesMax,
  );
  const roots = ready.slice(0, causes.length);
  const isCut =
    fitting.length < keys.length || highest.length < failed.length || roots.length < ready.length;
  const redaction = await readDisplayRedaction(sql);
  const groups = roots.map((root, at) => {
    const cause = causes[at] ?? root;
    const failure = rootFailureIn(cause.snapshot, cause.calls);
    const mask = (text: string): string =>
      [...new Set([cause, root])].reduce(
        (masked, one) => redaction.of(one.machineId).redactErrorText(masked, one.snapshot),
        text,
      );
    return failure && groupFailure(root.machineId, failure, mask);
  });
  const [written] = await sql.query<{ count: number }>("group failures", WRITE_GROUPS, [
    roots.map(({ machineId }) => machineId),
    roots.map(({ subject }) => subject),
    roots.map(({ revision }) => revision),
    ...(["fingerprint", "step", "reason", "error"] as const).map((column) =>
      groups.map((group) => group?.[column].replaceAll("\0", "") ?? null),
    ),
  ]);
  return (isCut || keys.length === BATCH) && (written?.count ?? 0) > 0;
}

/**
 * For each saga, the last failed saga that its links lead to. It passes through cancelled sagas that it `accepts`.
 * The result ends before the first saga whose link does not fit in `bytesMax`.
 */
async function follow(
  sql: Sql,
  sagas: readonly FailedSaga[],
  linkOf: (saga: FailedSaga) => InstanceKey | undefined,
  accepts: (next: FailedSaga, from: FailedSaga) => boolean,
  bytesMax: number,
): Promise<readonly FailedSaga[]> {
  let reached = sagas;
  let failed = sagas;
  for (let depth = 0; depth < DEPTH_MAX; depth += 1) {
    const links = reached.map(linkOf);
    const keys = [...byKey(links.flatMap((link) => link ?? [])).values()];
    const [leftOut] = keys.splice(await countFittingSagas(sql, keys, bytesMax));
    if (leftOut !== undefined) {
      const end = links.findIndex((link) => link !== undefined && keyOf(link) === keyOf(leftOut));
      reached = reached.slice(0, end);
      failed = failed.slice(0, end);
    }
    const linked = byKey(await readFailedSagas(sql, keys));
    const next = reached.map((from, at) => {
      const to = links[at] && linked.get(keyOf(links[at]));
      return to && failureIn(to.snapshot) && accepts(to, from) ? to : from;
    });
    if (next.every((saga, at) => saga === reached[at])) break;
    reached = next;
    failed = failed.map((last, at) => (next[at]?.isCancelled === false ? next[at] : last));
  }
  return failed;
}

function hasFailedWith({ children }: FailedSaga, child: InstanceKey): boolean {
  return children.some((one) => one.subject === child.subject && one.machineId === child.machineId);
}

/** @returns the roots that may be grouped now; the others have a locked descendant, and wait for the next batch */
async function deleteDescendants(
  sql: Sql,
  roots: readonly FailedSaga[],
): Promise<readonly FailedSaga[]> {
  const parents = roots.filter(
    ({ children, snapshot }) => children.length > 0 && failureIn(snapshot),
  );
  if (parents.length === 0) return roots;
  const busy = byKey(
    await sql.query<InstanceKey>("delete the failures of child sagas", DELETE_DESCENDANTS, [
      parents.map(({ machineId }) => machineId),
      parents.map(({ subject }) => subject),
    ]),
  );
  return roots.filter((root) => !busy.has(keyOf(root)));
}

function keyOf({ machineId, subject }: InstanceKey): string {
  return JSON.stringify([machineId, subject]);
}

function byKey<Saga extends InstanceKey>(sagas: readonly Saga[]): ReadonlyMap<string, Saga> {
  return new Map(sagas.map((saga) => [keyOf(saga), saga]));
}
