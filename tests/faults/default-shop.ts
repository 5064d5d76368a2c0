// Two real workers that read one broker with default settings, and a record of what its producer has sent.

import { randomUUID } from "node:crypto";
import { createTestDatabase, eventually } from "@sagascope/core/internal/testing";
import {
  startWorker,
  type WorkerProcess,
} from "../../apps/worker/src/services/worker/testing/start-worker.ts";
import type { PlainBroker } from "../../packages/core/src/testing/fixtures/brokers/plain-producers.ts";
import { SETTINGS } from "../compatibility/released-database.ts";
import { postgresAccess } from "../engine/simulation/postgres-access.ts";

const PROJECT = new URL("./default-project.ts", import.meta.url);
const WAIT_MS = 180_000;
const ACCOUNTS = ["account-1", "account-2"];
export const DEADLINE_MS = 30_000;

export async function openDefaultShop(broker: PlainBroker) {
  const database = await createTestDatabase();
  const producer = await broker.open(`shop${randomUUID().slice(0, 8)}`);
  const { url, from, proxy } = producer;
  const access = postgresAccess(database.pool);
  const settings = {
    SAGASCOPE_SEAL_KEYS: SETTINGS.SAGASCOPE_SEAL_KEYS,
    // An empty value restores the default, which `startWorker` shortens for other tests.
    SAGASCOPE_HEARTBEAT_MS: "",
    SAGASCOPE_SESSION_GRACE_MS: "",
    TEST_DEFAULT_PROJECT: JSON.stringify({ url, from, deadlineMs: DEADLINE_MS }),
  };
  const workers: WorkerProcess[] = [];
  let creditCount = 0;

  const count = async (rows: string): Promise<number> =>
    (await database.pool.query(`SELECT FROM ${rows}`)).rowCount ?? 0;
  const send = (bodies: readonly { readonly subject: string }[]) =>
    producer.send(bodies.map((body) => ({ key: body.subject, body: JSON.stringify(body) })));
  const creditsOf = async (subject: string): Promise<readonly number[]> =>
    Object((await access.client.get("account", subject))?.context).credits ?? [];

  const shop = {
    ...access,
    count,
    live: () => workers.filter((worker) => worker.isRunning()),
    until: (rows: string, expected: number) =>
      eventually(`${expected} of ${rows}`, async () => (await count(rows)) === expected, WAIT_MS),
    async addWorker(): Promise<void> {
      const worker = startWorker(database.url, "", PROJECT, settings);
      workers.push(worker);
      await worker.started;
    },
    /** Send each type to each order, in this sequence. */
    sendAll: (types: readonly string[], subjects: readonly string[]) =>
      send(types.flatMap((type) => subjects.map((subject) => ({ type, subject })))),
    /** Send the next credits of each account. */
    credit: (length: number) =>
      send(
        Array.from({ length }, () => String(++creditCount)).flatMap((number) =>
          ACCOUNTS.map((subject) => ({ type: "credited", subject, number })),
        ),
      ),
    /** Wait for the last credit of each account, and return their credits beside those that were sent. */
    async readCredits() {
      const read = () => Promise.all(ACCOUNTS.map(creditsOf));
      const haveAll = async () => (await read()).every((one) => new Set(one).size >= creditCount);
      await eventually("every credit", haveAll, WAIT_MS);
      const sent = Array.from({ length: creditCount }, (_, at) => at + 1);
      return { applied: await read(), sent: ACCOUNTS.map(() => sent) };
    },
    /** Let a worker store the next credit only once its connection to the broker is gone. */
    async loseAcknowledgement(): Promise<void> {
      const lock = await database.pool.connect();
      await lock.query("BEGIN; LOCK sagascope.event IN SHARE MODE");
      await shop.credit(1);
      const waiting = `pg_locks JOIN pg_database d ON d.oid = database
        WHERE d.datname = current_database() AND relation = 'sagascope.event'::regclass AND NOT granted`;
      await eventually("a blocked intake", async () => (await count(waiting)) > 0, WAIT_MS);
      proxy.hang(true);
      const stored = await count("sagascope.event");
      await lock.query("ROLLBACK").finally(() => lock.release());
      await eventually(
        "the credit",
        async () => (await count("sagascope.event")) > stored,
        WAIT_MS,
      );
      proxy.cut();
      proxy.hang(false);
    },
    log: () => workers.map((worker) => worker.output()).join("\n"),
    async close(): Promise<void> {
      await Promise.all(workers.map((worker) => worker.kill()));
      await Promise.all([producer.close(), proxy.close(), database.drop()]);
    },
  };
  return shop;
}
