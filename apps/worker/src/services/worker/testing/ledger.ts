import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { createEnvelope } from "@sagascope/core";
import { eventually } from "@sagascope/core/internal/testing";
import { fromPg, openPool, publishEvents } from "@sagascope/core/postgres";
import { expect, onTestFinished } from "vitest";
import { startWorker, type WorkerProcess } from "./start-worker.ts";

const PROJECT = new URL("./ledger-project.ts", import.meta.url);
const ACCOUNTS = 12;
const SETTLE_MS = 120_000;
const OPEN_WORK = `
  SELECT FROM sagascope.delivery UNION ALL SELECT FROM sagascope.timer
  UNION ALL SELECT FROM sagascope.effect WHERE status = 'pending' LIMIT 1`;

/**
 * Sends events to the ledger project and starts its workers, keeping the test's own record of the acknowledged events.
 * Everything is closed when the test finishes.
 */
export function openLedger(databaseUrl: string) {
  const folder = mkdtempSync(path.join(os.tmpdir(), "sagascope-ledger-"));
  const feedFile = path.join(folder, "feed");
  writeFileSync(feedFile, "");
  const pool = openPool(databaseUrl);
  const workers: WorkerProcess[] = [];
  onTestFinished(async () => {
    await Promise.all(workers.map((worker) => worker.kill()));
    await pool.end();
    rmSync(folder, { recursive: true });
  });
  const rows = async (text: string) => (await pool.query(text)).rows;
  const publish = (topic: string, type: string, subjects: readonly string[], round: number) => {
    const envelopes = subjects.map((subject) => {
      const id = `${subject}/${round}`;
      return createEnvelope({ id, type, subject, data: { id } });
    });
    return publishEvents(fromPg(pool), { topic, envelopes, direction: "received" });
  };
  const accounts = Array.from({ length: ACCOUNTS }, (_account, at) => `account-${at}`);
  const rounds: number[] = [];
  let lastRound = 0;

  return {
    pool,
    /** The numbers of the acknowledged `send` rounds. A test removes the rounds that a failover lost. */
    rounds,
    async startWorker(url: string, settings: Readonly<Record<string, string>> = {}) {
      const worker = startWorker(url, "", PROJECT, { TEST_FEED_FILE: feedFile, ...settings });
      workers.push(worker);
      await worker.started;
      return worker;
    },
    /** Send one round of events: an entry for each account, and a job with two service calls and a timer. */
    async send(release = 1) {
      lastRound += 1;
      await publish("entries", `entry.v${release}`, accounts, lastRound);
      await publish("jobs", "start", [`job-${lastRound}`], lastRound);
      rounds.push(lastRound);
    },
    /** Wait until all work is done, then check the instances and the feed against the acknowledged `rounds`. */
    async verify() {
      await eventually(
        "all work to finish",
        async () => (await rows(OPEN_WORK)).length === 0,
        SETTLE_MS,
      );
      expect(await rows("SELECT reason, subject FROM sagascope.dead_letter")).toEqual([]);
      const instances = new Map(
        (await rows("TABLE sagascope.instance")).map((row) => [row.subject, row]),
      );
      expect(instances.size).toBe(ACCOUNTS + rounds.length);
      for (const round of rounds)
        expect(instances.get(`job-${round}`)).toMatchObject({ status: "done", revision: 4 });
      for (const account of accounts) {
        const ids = rounds.map((round) => `${account}/${round}`);
        expect(instances.get(account).snapshot.context.entries).toEqual(ids);
        // A feed delivers at least once, so only first occurrences are compared.
        const wanted = new Set(ids);
        const fed = () =>
          [...new Set(readFileSync(feedFile, "utf8").split("\n"))].filter((id) => wanted.has(id));
        await expect.poll(fed, { timeout: SETTLE_MS }).toEqual(ids);
      }
    },
  };
}
