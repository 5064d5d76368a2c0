import type {
  ClientStore,
  InstanceReading,
  LetterSummary,
  PendingWork,
} from "../../../client/client-store.ts";
import { UnknownMachineError } from "../../../client/errors.ts";
import { isSaga } from "../../../client/instance-outcome.ts";
import { wrongShareError } from "../../../client/listed-share.ts";
import { InvalidConfigError } from "../../../kernel/errors.ts";
import type { JsonValue } from "../../../kernel/json.ts";
import { readShare, type Share, shareText } from "../../../kernel/share.ts";
import { directTopicOf } from "../../../projects/names.ts";
import { PAUSED_DUE_AT } from "../../paused-due-at.ts";
import { CALL_IS_LIMITED } from "../effects/list-limits.ts";
import { childOfCall, descendantsOf } from "../instances/family-sql.ts";
import { type ChartVersion, readCharts, VERSION_COLUMNS } from "../instances/read-charts.ts";
import { readLedger } from "../instances/read-ledger.ts";
import { IS_CANCELLATION } from "../operations/find-past.ts";
import { insertEvents } from "../outbox/publish-events.ts";
import { sqlStateOf } from "../pg-errors.ts";
import { parseWhole } from "../results/referring-text.ts";
import { findShare, STORED_SHARE } from "../shares/find-share.ts";
import type { Sql } from "../sql.ts";
import { joinTransaction } from "../transactions/transaction.ts";
import { heldBecause } from "../workers/missing-versions.ts";
import { IS_FAILED_START } from "./known-subjects.ts";
import { postgresPendingCalls } from "./pending-calls.ts";
import { hasWorker, postgresAnswerStore } from "./postgres-answer-store.ts";
import { postgresStartStore } from "./postgres-start-store.ts";
import { progressReader } from "./read-progress.ts";
import { stateReader } from "./read-state.ts";

const FIND_MACHINE = "SELECT 1 FROM sagascope.machine WHERE machine_id = $1";
const FIND_MACHINE_AND_SHARE = `SELECT ${STORED_SHARE} AS share FROM sagascope.machine WHERE machine_id = $1`;
const LIST_VERSIONS = `SELECT ${VERSION_COLUMNS} FROM sagascope.machine_version WHERE machine_id = $1 ORDER BY id DESC`;
const UNDEFINED_TABLE = "42P01";
/** An undefined table, column or function. */
const OF_OLDER_SCHEMA = [UNDEFINED_TABLE, "42703", "42883"];

const LETTER = `json_build_object('id', l.id, 'eventType', l.event_type,
  'errorName', l.errors -> -1 ->> 'name', 'message', coalesce(l.errors -> -1 ->> 'message', ''))`;

/** A parent has no dead letter for a failed compensation or an unknown outcome of its descendant. */
const BLOCKER_BELOW = `
  SELECT ${LETTER} FROM (${descendantsOf("i")}) d CROSS JOIN LATERAL (
    SELECT * FROM sagascope.dead_letter
    WHERE machine_id = d.machine_id AND subject = d.subject AND resolved_at IS NULL
      AND (reason = 'unknown_outcome' OR (source = 'state' AND d.phase = 'failed')) OFFSET 0) l
  ORDER BY l.source = 'state' DESC, l.last_seen_at DESC LIMIT 1`;

/** Whether a worker is about to process a cancellation of instance `k`. For `OFFSET 0`, see `PENDING_START`. */
const AWAITS_CANCELLATION = `EXISTS (
  SELECT FROM (
    SELECT event_seq, event_at FROM sagascope.delivery
    WHERE hashtext(subject) = hashtext(k.subject) AND subject = k.subject AND sink = k.machine_id AND kind = 'queue' OFFSET 0) d
  WHERE (SELECT ${IS_CANCELLATION} FROM sagascope.event e WHERE e.seq = d.event_seq AND e.recorded_at = d.event_at))
  AND ${hasWorker("k.machine_id")}`;

/**
 * Reads instances, each with the open dead letter that blocks it, if any. A dead-lettered start does not block while
 * another start is pending, and nothing blocks an active instance whose cancellation is about to be processed.
 * If `$3` is true, only instances that have ended or are blocked are returned.
 */
const READ = `
  SELECT k.n::int, coalesce(b.blocker, CASE WHEN i.status <> 'active' AND i.phase <> 'completed' THEN (${BLOCKER_BELOW}) END) AS blocker,
         CASE WHEN i.status IS NOT NULL THEN
           json_build_object('status', i.status, 'phase', i.phase, 'states', i.states) END AS instance, i.snapshot::text
  FROM unnest($1::text[], $2::text[]) WITH ORDINALITY AS k (machine_id, subject, n)
  LEFT JOIN LATERAL (
    SELECT * FROM sagascope.instance WHERE machine_id = k.machine_id AND subject = k.subject LIMIT 1) i ON true
  LEFT JOIN LATERAL (
    SELECT CASE WHEN i.status = 'active' AND ${AWAITS_CANCELLATION} THEN NULL ELSE ${LETTER} END AS blocker
    FROM sagascope.dead_letter l
    WHERE l.machine_id = k.machine_id AND l.subject = k.subject AND l.resolved_at IS NULL AND CASE
      WHEN i.status IS NULL THEN ${IS_FAILED_START}
      WHEN l.reason = 'unknown_outcome' THEN i.phase IN ('compensated', 'cancelled')
      WHEN l.reason = 'paused' AND l.effect_id IS NULL THEN i.status = 'active'
      WHEN l.source = 'effect' THEN EXISTS (
        SELECT 1 FROM sagascope.effect e WHERE e.id = l.effect_id AND e.kind = 'invoke' AND e.status = 'dead')
      ELSE l.source = 'state' AND l.revision = i.revision END
    ORDER BY l.last_seen_at DESC LIMIT 1) b ON true
  WHERE NOT $3::boolean OR i.status <> 'active' OR b.blocker IS NOT NULL`;

const FIND_PENDING = `
  SELECT (SELECT count(*)::int FROM sagascope.delivery WHERE hashtext(subject) = hashtext($2) AND sink = $1 AND subject = $2) AS events,
         (SELECT coalesce(json_agg(c), '[]') FROM (
            SELECT src, errors -> -1 ->> 'message' AS error, CASE WHEN items ? 'total' THEN items END AS items,
                   ${CALL_IS_LIMITED} AND greatest(due_at, leased_until) <= clock_timestamp() AS "waitsForLimit",
                   status = 'dead' AS "isDead", accepted_at IS NOT NULL AS "isAccepted", min(${childOfCall("effect")}::text)::json AS child
            FROM sagascope.effect WHERE machine_id = $1 AND subject = $2 AND kind = 'invoke' AND status IN ('pending', 'dead')
            GROUP BY 1, 2, 3, 4, 5, 6 ORDER BY min(id) LIMIT 5) c) AS calls,
         ARRAY (SELECT label FROM sagascope.timer WHERE machine_id = $1 AND subject = $2 AND due_at < '${PAUSED_DUE_AT}'
                ORDER BY due_at LIMIT 5) AS timers,
         (SELECT ${LETTER} FROM sagascope.dead_letter l WHERE l.machine_id = $1 AND l.subject = $2 AND l.resolved_at IS NULL
          ORDER BY l.last_seen_at DESC LIMIT 1) AS letter,
         ${hasWorker("$1")} AS "hasWorker",
         (SELECT ${heldBecause("i")} FROM sagascope.instance i WHERE i.machine_id = $1 AND i.subject = $2) AS "heldBecause"`;

const MISSING: InstanceReading = { instance: undefined, blocker: undefined };

type Nullable<Fields> = { readonly [Key in keyof Fields]: NonNullable<Fields[Key]> | null };

/**
 * {@link ClientStore} over PostgreSQL. A machine that was found once is not looked up again.
 *
 * @param listed - the share that the database must hold
 */
export function postgresClientStore(sql: Sql, listed?: Share): ClientStore {
  const known = new Map<string, Promise<Share | undefined>>();

  const findMachineAndShare = async (machineId: string): Promise<Share | undefined> => {
    type Row = { readonly share?: string | null };
    const [row] = await sql
      .query<Row>("find machine", FIND_MACHINE_AND_SHARE, [machineId])
      .catch((error: unknown) => {
        const isUnmigrated = listed !== undefined && sqlStateOf(error) === UNDEFINED_TABLE;
        throw isUnmigrated ? wrongShareError(listed, undefined, error) : error;
      });
    if (row === undefined) throw new UnknownMachineError(machineId);
    if (listed !== undefined && row.share !== shareText(listed))
      throw wrongShareError(listed, row.share ?? undefined);
    return readShare(row.share);
  };

  const findMachine = async (machineId: string, on: Sql = sql): Promise<void> => {
    const rows = await on.query("find machine", FIND_MACHINE, [machineId]);
    if (rows.length > 0) return;
    if (on === sql) throw new UnknownMachineError(machineId);
    await findMachine(machineId);
    throw new UnknownMachineError(
      machineId,
      "is registered in the client's database, but the transaction does not see it; the transaction is on another database, or began before the registration",
    );
  };

  /** The caller's transaction, if there is one, or else the pool. */
  const connectionFor = async (machineId: string, transaction?: object): Promise<Sql> => {
    if (transaction === undefined) return sql;
    const on = joinTransaction(transaction);
    const share = await known.get(machineId);
    if (share !== undefined) await requireSameShare(on, share);
    return on;
  };

  const readState = stateReader(sql);

  const store: ClientStore = {
    requireMachine(machineId) {
      const found = known.get(machineId) ?? findMachineAndShare(machineId);
      if (!known.has(machineId)) found.catch(() => known.delete(machineId));
      known.set(machineId, found);
      return found;
    },

    ...postgresStartStore(sql, { connectionFor, findMachine }),

    ...postgresAnswerStore(sql),

    async publish(machineId, envelope, transaction) {
      const on = await connectionFor(machineId, transaction);
      const events = [{ topic: directTopicOf(machineId), envelope }];
      const { deliveries } = await insertEvents(on, events, "received");
      // If no delivery was created, the machine may be unknown, in which case `findMachine` throws.
      if (deliveries === 0) await findMachine(machineId, on);
    },

    async read(keys, settledOnly = false) {
      const columns = [keys.map(({ machineId }) => machineId), keys.map(({ subject }) => subject)];
      type Row = Nullable<InstanceReading> & {
        readonly n: number;
        readonly snapshot: string | null;
      };
      const rows = await sql.query<Row>("read instances", READ, [...columns, settledOnly]);
      const readings = keys.map((): InstanceReading => MISSING);
      const snapshots = await parseWhole<JsonValue>(
        sql,
        rows.map(({ snapshot }) => snapshot ?? "null"),
      );
      for (const [at, { n, instance, blocker }] of rows.entries()) {
        const snapshot = snapshots[at] ?? null;
        readings[n - 1] = {
          instance: instance ? { ...instance, snapshot } : undefined,
          blocker: blocker ?? undefined,
        };
      }
      return readings;
    },

    readState: (key) =>
      readState(key).catch(async (error: unknown) => {
        // During a rolling upgrade, a client may run before a migration that the status needs.
        if (!OF_OLDER_SCHEMA.includes(sqlStateOf(error) ?? "")) throw error;
        const instance = (await store.read([key]))[0]?.instance;
        if (instance === undefined) return undefined;
        return (isSaga(instance.snapshot) && (await readLedger(sql, key))) || { instance };
      }),

    readProgress: progressReader(sql),

    ...postgresPendingCalls(sql),

    async listCharts(machineId) {
      const versions = await sql.query<ChartVersion>("list versions", LIST_VERSIONS, [machineId]);
      return [...(await readCharts(sql, versions)).values()].map(({ chart }) => chart);
    },

    readLedger: (key) => readLedger(sql, key),

    async findPending({ machineId, subject }) {
      type Row = PendingWork & { readonly letter: LetterSummary | null };
      const [row] = await sql.query<Row>("find pending work", FIND_PENDING, [machineId, subject]);
      const pending = row as PendingWork;
      return {
        ...pending,
        letter: pending.letter ?? undefined,
        heldBecause: pending.heldBecause ?? undefined,
      };
    },
  };
  return store;
}

/** Every share has the same machines, so nothing else would reveal a transaction on another share's database. */
async function requireSameShare(transaction: Sql, share: Share): Promise<void> {
  const found = await findShare(transaction);
  if (found?.index === share.index && found.count === share.count) return;
  throw new InvalidConfigError(
    "transaction",
    `must be on the database of share ${shareText(share)}, which owns the subject, but its database has ${found ? `share ${shareText(found)}` : "no share"}`,
  );
}
