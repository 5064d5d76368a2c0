import { setTimeout as sleep } from "node:timers/promises";
import { generateSealKey, parseSealKeys, type SealKeyRing } from "@sagascope/core";
import { freezeSelection, startReplayJob } from "@sagascope/core/internal";
import { fromPgPool, type SqlPool } from "@sagascope/core/postgres";
import { seal } from "../../packages/core/src/kernel/seal/seal.ts";
import { openBenchEngine } from "../contenders/bench-engine.ts";
import { benchProject, COMMANDS, COUNT_AND_PUBLISH } from "../contenders/bench-project.ts";
import type { ServerCpu } from "../server-cpu.ts";
import { type Timing, timed } from "./timed.ts";

const POLL_MS = 50;
const IS_RUNNING = "SELECT FROM sagascope.replay_job WHERE id = $1 AND state = 'running'";

const WRITE_AT_ONCE = 10_000;

/**
 * Inserts dead letters, with sealed originals, for the same event that the transition benchmark sends. The first `$6`
 * of them share a cause.
 */
const WRITE_LETTERS = `
  INSERT INTO sagascope.dead_letter (id, project, consumer, work_key, source, reason, machine_id, subject, topic,
    event_type, envelope_id, attempts, errors, fingerprint, cause_title, envelope, sealed, seal_key_id, captured_at)
  SELECT 'l-' || n, $4, 'ledger', 'envelope:e-' || n, 'envelope', 'max_attempts', 'ledger',
    envelope::json ->> 'subject', '${COMMANDS}', '${COUNT_AND_PUBLISH}', 'e-' || n, 5, '[]',
    CASE WHEN n <= $6::int THEN 'fixed' ELSE 'open' END, 'the bank is unavailable', envelope::json, sealed, $5,
    clock_timestamp() - interval '1 day' + n * interval '1 millisecond'
  FROM unnest($1::int[], $2::text[], $3::bytea[]) AS l (n, envelope, sealed)`;

const COUNT_WORK = `
  SELECT (SELECT count(*) FROM sagascope.dead_letter WHERE resolution = 'replayed')::int AS resolved,
         (SELECT count(*) FROM sagascope.event WHERE direction = 'published')::int AS published,
         (SELECT count(*) FROM sagascope.audit WHERE action = 'replay' AND outcome = 'processed')::int AS audited`;

/** The size of one bulk replay. */
export interface ReplayTask {
  /** The number of stored dead letters, including those that are not replayed. */
  readonly letters: number;
  readonly replayed: number;
  readonly subjects: number;
  /** The job's concurrency; undefined for the product's default. */
  readonly parallel: number | undefined;
}

/** The timing of each phase of one bulk replay. */
export interface ReplayTimings {
  readonly freeze: Timing;
  readonly start: Timing;
  readonly replay: Timing;
}

/**
 * Replay dead letters on one worker in an empty database. The job has its default canary and failure limit.
 *
 * @throws {Error} unless every dead letter was resolved, audited and published its event
 */
export async function measureReplay(
  databaseUrl: string,
  task: ReplayTask,
  serverCpu: ServerCpu,
): Promise<ReplayTimings> {
  const { replayed, parallel } = task;
  const project = benchProject(async () => {});
  const keys = parseSealKeys(`bench:${generateSealKey()}`);
  const engine = await openBenchEngine(databaseUrl, project, keys);
  try {
    const sql = fromPgPool(engine.pool);
    await writeLetters(sql, project.name, keys, task);
    await engine.pool.query("ANALYZE sagascope.dead_letter");
    const actor = "bench";
    const [freeze, { id: selectionId, hash }] = await timed(serverCpu, () =>
      freezeSelection(sql, { project: project.name, filter: { cause: "fixed" }, actor }),
    );
    const [start, jobId] = await timed(serverCpu, () =>
      startReplayJob(sql, {
        selectionId,
        hash,
        actor,
        reason: "a benchmark",
        dryRun: false,
        ...(parallel === undefined ? {} : { parallel }),
      }),
    );
    const [replay] = await timed(serverCpu, async () => {
      await engine.start();
      await jobEnd(sql, jobId);
    });
    const [done = {}] = await sql.query<Record<string, number>>("count pending work", COUNT_WORK);
    if (Object.values(done).some((count) => count !== replayed)) {
      throw new Error(`${replayed} replays led to ${JSON.stringify(done)}`);
    }
    return { freeze, start, replay };
  } finally {
    await engine.close();
  }
}

async function writeLetters(
  sql: SqlPool,
  project: string,
  keys: SealKeyRing,
  task: ReplayTask,
): Promise<void> {
  for (let from = 1; from <= task.letters; from += WRITE_AT_ONCE) {
    const length = Math.min(WRITE_AT_ONCE, task.letters - from + 1);
    const numbers = Array.from({ length }, (_one, at) => from + at);
    const envelopes = numbers.map((n) =>
      JSON.stringify({
        specversion: "1.0",
        id: `e-${n}`,
        type: COUNT_AND_PUBLISH,
        source: "/bench",
        subject: `s-${n % task.subjects}`,
        data: { n },
      }),
    );
    const sealed = envelopes.map((text, at) => seal(keys, Buffer.from(text), `l-${from + at}`));
    await sql.query("write dead letters", WRITE_LETTERS, [
      numbers,
      envelopes,
      sealed,
      project,
      keys.currentKeyId,
      task.replayed,
    ]);
  }
}

async function jobEnd(sql: SqlPool, jobId: string): Promise<void> {
  while ((await sql.query("poll the job", IS_RUNNING, [jobId])).length > 0) await sleep(POLL_MS);
}
