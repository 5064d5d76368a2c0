// Runs a project's rounds on PostgreSQL until nothing is due. The clock is the real one, because a stopped clock would
// give an order and the instances that it starts the same age. Nothing waits for it: all timers are hours away, until `expire`.

import { createEnvelope } from "../../../packages/core/src/envelope/create-envelope.ts";
import { systemClock } from "../../../packages/core/src/kernel/clock.ts";
import type { JsonObject } from "../../../packages/core/src/kernel/json.ts";
import { silentLogger as logger } from "../../../packages/core/src/kernel/logger.ts";
import {
  generateSealKey,
  parseSealKeys,
} from "../../../packages/core/src/kernel/seal/seal-key-ring.ts";
import { KEPT_TIMER_EVENT } from "../../../packages/core/src/ports/kept-events.ts";
import type { Project } from "../../../packages/core/src/projects/define-project.ts";
import { runRound } from "../../../packages/core/src/runtime/single-runs/round.ts";
import { createRoundContext } from "../../../packages/core/src/runtime/single-runs/run-once.ts";
import { createTally, isQuiet } from "../../../packages/core/src/runtime/single-runs/run-result.ts";
import { openCheckedPool } from "../../../packages/core/src/stores/postgres/connections/open-pool.ts";
import { openEnginePools } from "../../../packages/core/src/stores/postgres/engine-pools.ts";
import { requestCommand } from "../../../packages/core/src/stores/postgres/operations/request-command.ts";
import { publishEvents } from "../../../packages/core/src/stores/postgres/outbox/publish-events.ts";
import { postgresEngineStores } from "../../../packages/core/src/stores/postgres/postgres-engine-stores.ts";
import { registerProject } from "../../../packages/core/src/stores/postgres/projects/register-project.ts";
import { fromPgPool, type SqlPool } from "../../../packages/core/src/stores/postgres/sql.ts";
import type { Place } from "./company.ts";
import { PARTNER_TOPIC, PROJECT, partnerOf } from "./write-project.ts";

const LEASES = { leaseMs: 3_600_000, effectLeaseMs: 3_600_000 };
const BY = { project: PROJECT, actor: "operator", reason: "the fault is fixed", dryRun: false };
const KEYS = parseSealKeys(`k1:${generateSealKey()}`);

const INSTANCES = `SELECT machine_id AS "machineId", subject, status = 'active' AS "isActive", states FROM sagascope.instance`;
const LETTERS = `SELECT id, consumer AS "machineId", subject, envelope_id AS "envelopeId"
  FROM sagascope.dead_letter WHERE resolved_at IS NULL`;
/** The worker counts as alive however long the orders take to judge. */
const STAY_ALIVE = "UPDATE sagascope.worker SET heartbeat_at = now() + interval '1 day'";
const EXPIRE = "UPDATE sagascope.timer SET due_at = now() WHERE machine_id = $1 AND subject = $2";
/** More than 15 minutes pass between two waves of events, so an event that is still kept after its wave is reported. */
const EXPIRE_KEPT = `UPDATE sagascope.timer SET due_at = now() WHERE event = '${KEPT_TIMER_EVENT}'`;
const CALL_ERRORS = `SELECT error ->> 'message' AS message FROM sagascope.effect, json_array_elements(errors) error
  WHERE machine_id = $1 AND subject = $2`;
const PROJECTS = "SELECT FROM sagascope.project_revision LIMIT 1";
const DUE = "SELECT FROM sagascope.delivery LIMIT 1";

/** A partner's event. It has no correlation id, like most webhooks. */
export interface Message {
  readonly id?: string;
  readonly type: string;
  readonly subject: string;
  readonly data: JsonObject;
  readonly isRepeat?: true;
}

/** The engine's rows, read without any code of the diagnosis. */
export interface Rows {
  readonly instances: readonly (Place & {
    readonly isActive: boolean;
    readonly states: readonly string[];
  })[];
  /** The open dead letters, other than `repeats`. */
  readonly letters: readonly (Place & { readonly id: string; readonly envelopeId?: string })[];
  /** The dead letters of repeated events. */
  readonly repeats: Rows["letters"];
}

export interface Engine {
  readonly sql: SqlPool;
  send(messages: readonly Message[]): Promise<void>;
  request(command: object): Promise<void>;
  /** Make an instance's timers due. */
  expire(place: Place): Promise<void>;
  callErrorsOf(place: Place): Promise<readonly string[]>;
  /** Do all the work that is due, and read the result. */
  settle(): Promise<Rows>;
  close(): Promise<void>;
}

export async function openEngine(url: string, project: Project): Promise<Engine> {
  const pools = openEnginePools(url, () => undefined);
  const pool = openCheckedPool(url, { max: 2, name: "sagascope-judge" }).on(
    "error",
    () => undefined,
  );
  const sql = fromPgPool(pool);
  const close = async (): Promise<void> => void (await Promise.all([pools.close(), pool.end()]));
  // The worker's heartbeat and the partners' events must not reach the records of a real project.
  if ((await pool.query(PROJECTS)).rows.length > 0) {
    await close();
    throw new Error("a generated company needs an empty database, but this one has a project");
  }
  const charts = await registerProject(sql, project);
  const worker = { project: PROJECT, workerId: "w-1", ...LEASES };
  const stores = postgresEngineStores({ ...worker, pools, connectionString: url, logger });
  await stores.workers.register({ host: "test", pid: 0, version: "0", machines: [] });
  const options = { project, charts, stores, clock: systemClock, logger, keys: KEYS };
  const context = createRoundContext(options, () => undefined);
  const repeated = new Set<string>();
  return {
    sql,
    async send(messages) {
      const envelopes = messages.map(({ isRepeat, ...one }) => {
        const envelope = createEnvelope({ ...one, source: `/${partnerOf(one.type)}` });
        if (isRepeat) repeated.add(envelope.id);
        return envelope;
      });
      await publishEvents(sql, { topic: PARTNER_TOPIC, envelopes, direction: "received" });
    },
    async request(command) {
      await requestCommand(sql, { ...BY, ...command } as never);
    },
    async expire({ machineId, subject }) {
      await pool.query(EXPIRE, [machineId, subject]);
    },
    async callErrorsOf({ machineId, subject }) {
      const { rows } = await pool.query(CALL_ERRORS, [machineId, subject]);
      return rows.map(({ message }) => message);
    },
    async settle() {
      for (let isBusy = true; isBusy; ) {
        const tally = createTally();
        await runRound(context, tally);
        isBusy = !isQuiet(tally.result()) || (await pool.query(DUE)).rows.length > 0;
        isBusy ||= (await pool.query(EXPIRE_KEPT)).rowCount !== 0;
      }
      await pool.query(STAY_ALIVE);
      const [instances, letters] = [await pool.query(INSTANCES), await pool.query(LETTERS)];
      return {
        instances: instances.rows,
        letters: letters.rows.filter(({ envelopeId }) => !repeated.has(envelopeId)),
        repeats: letters.rows.filter(({ envelopeId }) => repeated.has(envelopeId)),
      };
    },
    async close() {
      await context.parts.sources.close();
      await close();
    },
  };
}
