import {
  eventually,
  type SubjectStory,
  sized,
  subjectStories,
} from "@sagascope/core/internal/testing";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { type CrashScene, openCrashScene } from "./testing/crash-scene.ts";
import { killAtRandom } from "./testing/kill-at-random.ts";

const SAGAS = sized(160, 320);
/** Maximum number of concurrent sagas. */
const OPEN_MAX = 40;
const WORKERS = sized(2, 4);
const KILLS = sized(3, 10);
const SEED = 20_261_130;
/** The test's timeout. It takes 30 seconds on two idle cores, and several times that on a busy machine. */
const TIMEOUT_MS = 600_000;

/** Six in ten sagas succeed; the rest fail, covering each of the three steps. */
const OUTCOMES = [
  ...["shippable", "shippable", "unshippable", "shippable", "unpayable"],
  ...["shippable", "unshippable", "shippable", "unreservable", "shippable"],
];
const CALLS: Readonly<Record<string, readonly string[]>> = {
  shippable: ["reserve", "charge", "ship"],
  unshippable: ["reserve", "charge", "ship", "refund", "release"],
  unpayable: ["reserve", "charge", "release"],
  unreservable: ["reserve"],
};

let scene: CrashScene;
beforeAll(async () => {
  scene = await openCrashScene();
});
afterAll(() => scene.end());

const outcomeOf = (saga: number) => OUTCOMES[saga % OUTCOMES.length] ?? "";
const subjectsOf = (run: string) =>
  Array.from({ length: SAGAS }, (_saga, at) => `${run}-${at}-${outcomeOf(at)}`);

/** Start the sagas in small batches and wait for them to finish, so that kills hit sagas at every step. */
async function run(name: string, subjects: readonly string[]): Promise<void> {
  for (let at = 0; at < subjects.length; at += OPEN_MAX / 2) {
    const next = subjects.slice(at, at + OPEN_MAX / 2);
    await Promise.all(next.map((subject) => scene.send("xsm.fulfil.START", subject)));
    await eventually(
      `all but ${OPEN_MAX / 2} of ${name} to end`,
      async () => (await endedOf(name)) >= at,
      TIMEOUT_MS,
    );
  }
  await scene.drained(TIMEOUT_MS);
}

async function endedOf(name: string): Promise<number> {
  const [row] = await scene.rows<{ n: number }>(
    "SELECT count(*)::int AS n FROM sagascope.instance WHERE subject LIKE $1 AND status = 'done'",
    [`${name}-%`],
  );
  return row?.n ?? 0;
}

/**
 * Drop the fields that kills may legitimately change: attempt counts, the errors of crashes and dead letters. Everything
 * else must match.
 */
const withoutAttempts = ({ calls, letters: _letters, ...story }: SubjectStory) => ({
  ...story,
  calls: calls.map(({ attempts: _attempts, errors, ...call }) => ({
    ...call,
    errors: ((errors ?? []) as readonly string[][])
      .filter(([name]) => name !== "WorkerDied" && name !== "CallInterrupted")
      .map(([name, message]) => [name, message]),
  })),
});

/** The row counts for one set of sagas (`calm` or `killed`), in the tables where no row may be lost or duplicated. */
async function countsOf(run: string) {
  const [counts] = await scene.rows(
    `SELECT (SELECT count(*)::int FROM sagascope.event WHERE subject LIKE $1) AS events,
            (SELECT count(*)::int FROM sagascope.inbox WHERE scope LIKE '%/' || $1) AS receipts,
            (SELECT count(*)::int FROM sagascope.history WHERE subject LIKE $1) AS steps,
            (SELECT count(*)::int FROM sagascope.effect WHERE subject LIKE $1) AS calls,
            (SELECT count(*)::int FROM sagascope.dead_letter WHERE subject LIKE $1) AS letters`,
    [`${run}-%`],
  );
  return counts;
}

/** The hourly and total work counters, and the same numbers computed from the stored rows. */
async function countedAndDone() {
  const counted = await scene.rows(
    ["hour", "total"].map((grain) => COUNTED.replace("$grain", grain)).join(" UNION ALL "),
  );
  const [done] = await scene.rows(DONE);
  return { counted, done };
}

const COLUMNS = [
  ...["started", "completed", "compensated", "steps", "published", "consumed", "calls"],
  "dead_lettered",
];
const COUNTED = `
  SELECT ${COLUMNS.map((column) => `sum(${column})::int AS ${column}`).join(", ")} FROM (
    SELECT ${COLUMNS} FROM sagascope.work_count WHERE grain = '$grain'
    UNION ALL SELECT ${COLUMNS} FROM sagascope.work_entry) AS c`;
/**
 * Computes the expected work counters from the stored rows. It assumes that each saga was started by one envelope, and
 * that the events that the sagas publish have no consumer.
 */
const DONE = `
  SELECT (SELECT count(*) FROM sagascope.instance)::int AS started,
         (SELECT count(*) FROM sagascope.instance WHERE phase = 'completed')::int AS completed,
         (SELECT count(*) FROM sagascope.instance WHERE phase = 'compensated')::int AS compensated,
         (SELECT count(*) FROM sagascope.history)::int AS steps,
         (SELECT count(*) FROM sagascope.event WHERE direction = 'published' AND machine_id IS NOT NULL)::int AS published,
         (SELECT count(*) FROM sagascope.inbox)::int AS consumed,
         (SELECT count(*) FROM sagascope.effect)::int AS calls,
         (SELECT count(*) FROM sagascope.dead_letter)::int AS dead_lettered`;

const INTERRUPTED_FAILURES = `
  SELECT subject, 'unknown_outcome' AS reason FROM sagascope.effect
  WHERE (deaths > 0 OR errors::jsonb @> '[{"name": "CallInterrupted"}]') AND status <> 'done'`;

describe("workers that are killed at random moments and replaced", () => {
  it(
    "produce the same data as an undisturbed run, and make each service call at least once, with one idempotency key [SAG-25] [SAG-30] [TRB-26]",
    async () => {
      const workers = await Promise.all(Array.from({ length: WORKERS }, () => scene.startWorker()));
      const calm = subjectsOf("calm");
      await run("calm", calm);
      const calmCalls = scene.services.calls.length;

      const kills = killAtRandom({ scene, workers, count: KILLS, seed: SEED, calls: calmCalls });
      const killed = subjectsOf("killed");
      await run("killed", killed);
      await kills.done;

      expect(await countsOf("calm")).toMatchObject({ receipts: SAGAS, letters: 0 });
      // A step that fails after a crash interrupted it may have taken effect. Nothing else may become a dead letter.
      const interrupted = await scene.rows(INTERRUPTED_FAILURES);
      const letters = await scene.rows<{ subject: string; reason: string }>(
        "SELECT subject, reason FROM sagascope.dead_letter",
      );
      expect(interrupted).toEqual(expect.arrayContaining(letters));
      const calmCounts = (await countsOf("calm")) as object;
      expect(await countsOf("killed")).toEqual({ ...calmCounts, letters: letters.length });
      const { counted, done } = await countedAndDone();
      expect(counted).toEqual([done, done]);
      const { pool } = scene.database;
      const undisturbed = (await subjectStories(pool, calm)).map(withoutAttempts);
      const stories = (await subjectStories(pool, killed)).map(withoutAttempts);
      for (const [at, story] of stories.entries())
        expect(story, killed[at]).toEqual(undisturbed[at]);

      for (const [at, subject] of killed.entries()) {
        const calls = scene.services.calls.filter((call) => call.subject === subject);
        const keys = new Map(calls.map(({ service, idempotencyKey }) => [idempotencyKey, service]));
        expect([...keys.values()], subject).toEqual(CALLS[outcomeOf(at)]);
        expect(new Set(keys.values()).size, subject).toBe(keys.size);
      }
      // A kill repeats at most the calls that were in flight.
      expect(scene.services.calls.length - 2 * calmCalls).toBeLessThanOrEqual(KILLS * OPEN_MAX);
      const participatingWorkers = await scene.rows(
        "SELECT DISTINCT worker_id FROM sagascope.history WHERE subject LIKE 'killed-%'",
      );
      expect(participatingWorkers.length).toBeGreaterThan(WORKERS);
    },
    TIMEOUT_MS,
  );
});
