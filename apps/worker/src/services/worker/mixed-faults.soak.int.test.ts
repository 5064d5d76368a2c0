import { env, kill } from "node:process";
import { setTimeout as delay } from "node:timers/promises";
import { sized } from "@sagascope/core/internal/testing";
import fc from "fast-check";
import { expect, it } from "vitest";
import { openLedger } from "./testing/ledger.ts";
import { startReplicatedDatabase } from "./testing/replicated-database.ts";

const SEED = Number(env.SAGASCOPE_TEST_SEED ?? sized(1, Date.now()));
const CYCLES = sized(1, 3);
const ROUND_MS = sized(100, 200);
const FAULTS = ["kill", "freeze", "blackHole", "failover", "lockWait", "deploy"] as const;

/**
 * The fault schedule, in which each cycle has every fault once. In the full-size test, freezes and lock waits outlast
 * the leases and timeouts.
 */
const SCHEDULE = fc.sample(
  fc.shuffledSubarray([...FAULTS], { minLength: FAULTS.length }).chain((faults) =>
    fc.tuple(
      ...faults.map((fault) =>
        fc.record({
          fault: fc.constant(fault),
          isFirst: fc.boolean(),
          ms: fc.integer(sized({ min: 500, max: 1_000 }, { min: 11_000, max: 20_000 })),
          table: fc.constantFrom("instance", "inbox", "history", "effect"),
        }),
      ),
    ),
  ),
  { seed: SEED, numRuns: CYCLES, unbiased: true },
);

it(`no message is lost, duplicated, reordered or dead-lettered under worker kills and freezes, dropped packets, failovers, lock waits and deploys (seed ${SEED})`, {
  timeout: sized(300_000, 1_200_000),
}, async () => {
  const database = await startReplicatedDatabase(CYCLES);
  const ledger = openLedger((await database.endpoint()).url);
  let release = 1;
  const start = async (version: number) => {
    const network = await database.endpoint();
    const url = network.url + sized("?lock_timeout=200", "");
    return { ...(await ledger.startWorker(url, { TEST_RELEASE: String(version) })), network };
  };
  const withTraffic = async <Result>(task: Promise<Result>): Promise<Result> => {
    const done = task.then(
      () => true,
      () => true,
    );
    do await ledger.send(release);
    while (!(await Promise.race([done, delay(ROUND_MS, false)])));
    return task;
  };
  const replace = async (worker: typeof victim, version: number) => {
    worker.terminate();
    expect(await worker.ended, worker.output()).toBe(0);
    return start(version);
  };
  let [victim, other] = await Promise.all([start(release), start(release)]);

  const inject: Record<(typeof FAULTS)[number], (ms: number, table: string) => Promise<void>> = {
    async kill() {
      victim = await withTraffic(victim.kill().then(() => start(release)));
    },
    async freeze(ms) {
      kill(victim.pid, "SIGSTOP");
      await withTraffic(delay(ms));
      kill(victim.pid, "SIGCONT");
    },
    async blackHole(ms) {
      victim.network.blackHole();
      await withTraffic(delay(ms));
    },
    async failover(ms) {
      const replicated = ledger.rounds.length;
      await database.failOver(() => withTraffic(delay(Math.min(2 * ms, 3_000))));
      ledger.rounds.length = replicated;
    },
    async lockWait(ms, table) {
      const client = await ledger.pool.connect();
      await withTraffic(
        client
          .query(
            `BEGIN; LOCK sagascope.${table} IN SHARE MODE; SELECT pg_sleep(${ms / 1_000}); COMMIT`,
          )
          .finally(() => client.release()),
      );
    },
    /** A rolling deploy: events of the new release are sent while a worker of the old release restarts. */
    async deploy() {
      victim = await withTraffic(replace(victim, release + 1));
      release += 1;
      other = await withTraffic(replace(other, release - 1));
      other = await withTraffic(replace(other, release));
    },
  };

  for (const cycle of SCHEDULE) {
    for (const { fault, isFirst, ms, table } of cycle) {
      if (!isFirst) [victim, other] = [other, victim];
      await withTraffic(delay(sized(200, 2_000)));
      await ledger.send(release); // send events just before the fault, so that it hits in-flight work
      await inject[fault](ms, table);
      if (fault !== "failover") continue;
      // Workers that were connected to the old primary must recover by themselves, before a later fault restarts them.
      await withTraffic(delay(1_000));
      await ledger.verify();
      for (const worker of [victim, other]) {
        await expect.poll(worker.output, { timeout: 60_000 }).toContain("discarding cached state");
      }
    }
    await ledger.verify();
  }
  for (const worker of [victim, other]) expect(worker.isRunning(), worker.output()).toBe(true);
});
