// The set-up that the tests of the stored formats share.
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { afterAll, beforeAll, expect } from "vitest";
import { runHere } from "../../apps/worker/src/cli/testing/run-here.ts";
import {
  startWorker,
  type WorkerProcess,
} from "../../apps/worker/src/services/worker/testing/start-worker.ts";
import { parseChart } from "../../packages/core/src/charts/parse-chart.ts";
import { structureHashOf } from "../../packages/core/src/charts/structure-hash.ts";
import type { Client } from "../../packages/core/src/client/client.ts";
import type { Project } from "../../packages/core/src/projects/define-project.ts";
import { createClient } from "../../packages/core/src/stores/create-client.ts";
import type { TestDatabase } from "../../packages/core/src/testing/fixtures/postgres/test-database.ts";
import { FOR_REAL, restoreDatabase, runCommand, SETTINGS } from "./released-database.ts";

/** A dump ages, so its keys are made two hours old: within the default lifetime, and past those that its project declares. */
const RENEW_KEYS = `
  UPDATE sagascope.effect SET first_started_at = greatest(coalesce(first_started_at, created_at), now() - interval '2 hours')
  WHERE started_at IS NOT NULL AND id IN (SELECT min(id) FROM sagascope.effect GROUP BY machine_id, subject, idempotency_key)`;

export const SOON = { timeout: 50_000 };

/**
 * Restore a format's database before a file's tests, and remove it after them. It is not migrated.
 *
 * @param booksVariable - tells the project's services the file to which they append their calls. That file starts as a copy
 *   of the format's `books.txt`, if it has one.
 */
export function useFormat(format: string, booksVariable?: string) {
  let database: TestDatabase;
  let client: Client;
  let books: string;
  let worker: WorkerProcess | undefined;

  beforeAll(async () => {
    database = await restoreDatabase(format);
    client = createClient({ databaseUrl: database.url });
    books = path.join(mkdtempSync(path.join(os.tmpdir(), "sagascope-books-")), "books.txt");
    const released = new URL(`${format}/books.txt`, import.meta.url);
    writeFileSync(books, existsSync(released) ? readFileSync(released) : "");
  });
  afterAll(async () => {
    await worker?.kill();
    await client.close();
    await database.drop();
    rmSync(path.dirname(books), { recursive: true });
  });

  const rows = async (text: string, ...values: string[]) =>
    (await database.pool.query(text, values)).rows;
  const cli = (...argv: string[]) => runCommand(database, argv);
  const resultOf = (machine: string, subject: string) =>
    client.result(machine, subject, { timeoutMs: SOON.timeout });
  /** An order's lines in the books, or in another such file, without the order. */
  const callsOf = (order: string, file: string | URL = books): string[] =>
    readFileSync(file, "utf8")
      .split(/\r?\n/)
      .filter((line) => line.startsWith(`${order} `))
      .map((line) => line.slice(order.length + 1));

  return {
    get database() {
      return database;
    },
    get client() {
      return client;
    },
    get books() {
      return books;
    },
    rows,
    cli,
    resultOf,
    callsOf,

    /** Start a worker of this release on the format's project. */
    async startWorker(settings: Readonly<Record<string, string>> = {}): Promise<void> {
      await rows(RENEW_KEYS);
      worker = startWorker(database.url, "", new URL(`${format}/project.ts`, import.meta.url), {
        ...SETTINGS,
        ...(booksVariable && { [booksVariable]: books }),
        ...settings,
      });
      await worker.started;
    },

    /** The database has exactly the charts that this release builds of the project. */
    async expectStoredCharts({ machines }: Project): Promise<void> {
      const stored = await rows("SELECT structure_hash AS hash FROM sagascope.machine_version");
      expect(stored.map(({ hash }) => hash).toSorted()).toEqual(
        machines.map(({ chart }) => structureHashOf(parseChart(chart))).toSorted(),
      );
    },

    async letterOf(subject: string): Promise<string> {
      return (await rows("SELECT id FROM sagascope.dead_letter WHERE subject = $1", subject))[0].id;
    },

    /** What is in effect for an order, according to the books. Providers apply a key once, even if it was undone. */
    effectsOf(order: string): string[] {
      const calls = readFileSync(books, "utf8")
        .split(/\r?\n/)
        .map((line) => line.split(" "))
        .filter(([owner]) => owner === order);
      const undone = new Set(calls.map((call) => call[4]));
      const applied = calls.filter(([, , key, undoes]) => undoes === undefined && !undone.has(key));
      return [...new Map(applied.map(([, name = "", key]) => [key, name])).values()].toSorted();
    },

    /** Every call of an order that a provider accepted, including repeats of a key. */
    servicesOf: (order: string) => callsOf(order).map((call) => call.split(" ")[0]),

    async expectFailed(machine: string, subject: string): Promise<void> {
      await expect
        .poll(() => client.get(machine, subject), SOON)
        .toMatchObject({ value: "failed" });
    },

    async restart(machine: string, subject: string): Promise<void> {
      await cli("instances", "restart", `${machine}/${subject}`, ...FOR_REAL);
      await resultOf(machine, subject);
    },

    async expectRefusedRestart(key: string): Promise<void> {
      const env = { ...SETTINGS, DATABASE_URL: database.url };
      const run = await runHere(env, ["instances", "restart", key, "--json", ...FOR_REAL]);
      expect(JSON.parse(run.stdout)).toMatchObject({ outcome: "refused" });
    },

    /** No dead letter remains open, and the audit chain is valid. */
    async expectSettled(): Promise<void> {
      await expect.poll(() => cli("dlq", "list"), SOON).toMatchObject({ dead_letters: [] });
      expect(await cli("audit", "verify")).toMatchObject({ intact: true });
    },
  };
}
