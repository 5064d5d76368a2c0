import { once } from "node:events";
import http from "node:http";
import type { AddressInfo } from "node:net";
import { createTestDatabase, eventually } from "@sagascope/core/internal/testing";
import { expect, it, onTestFinished } from "vitest";
import { createOperator } from "../../apps/worker/src/index.ts";
import { startWorker } from "../../apps/worker/src/services/worker/testing/start-worker.ts";
import { CALL_INTERRUPTED } from "../../packages/core/src/ports/errors.ts";
import { createClient } from "../../packages/core/src/stores/create-client.ts";

const PROJECT = new URL(
  "../../apps/worker/src/services/worker/testing/later-project.ts",
  import.meta.url,
);
const WAIT_MS = 150_000;

/** The rows that a worker leaves if it ends after storing the success, and before reporting it. */
const unreported = (interruption: string) => `
  UPDATE sagascope.effect SET late = '{"output": {"id": "c-1"}, "isFound": true}' WHERE kind = 'invoke' AND status <> 'done';
  UPDATE sagascope.effect SET ${interruption} WHERE accepted_at IS NOT NULL`;

it.for([
  ["was killed", ""],
  ["was killed before its report", unreported("deaths = 1")],
  [
    "was stopped before its report",
    unreported(`errors = $$${JSON.stringify([CALL_INTERRUPTED])}$$`),
  ],
] as const)(
  "a charge that is accepted after the answer no-effect is reported when it succeeds, although its worker %s",
  {
    timeout: 600_000,
  },
  async ([, leftBehind]) => {
    const bank = { found: "nothing", held: [] as (() => unknown)[] };
    const server = http.createServer((request, response) => {
      const answer = () =>
        response.end(JSON.stringify({ found: bank.found, result: { id: "c-1" } }));
      if (request.resume().url === "/charge") bank.held.push(answer);
      else answer();
    });
    await once(server.listen(0, "127.0.0.1"), "listening");
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    const database = await createTestDatabase();
    const client = createClient({ databaseUrl: database.url });
    const operator = createOperator({ databaseUrl: database.url });
    let worker = startWorker(database.url, url, PROJECT);
    onTestFinished(async () => {
      await Promise.all([worker.kill(), client.close(), operator.close()]);
      server.close().closeAllConnections();
      await database.drop();
    });
    const until = (rows: string) =>
      eventually(
        rows,
        async () => (await database.pool.query(`SELECT FROM sagascope.${rows}`)).rows[0],
        WAIT_MS,
      );

    await worker.started;
    await client.start("impatient", "o-1", { order: "o-1", lines: [] });
    await until("dead_letter");
    const actions = (await operator.diagnose("o-1"))?.causes[0]?.actions ?? [];
    for (const action of actions.filter(({ kind }) => kind === "resolve"))
      await operator.apply(action, {
        actor: "operator",
        reason: "no such charge",
        answer: "no-effect",
      });
    await until("dead_letter WHERE resolved_at IS NOT NULL");

    bank.found = "pending";
    (await eventually("the request", async () => bank.held[0], WAIT_MS))();
    await until("effect WHERE accepted_at IS NOT NULL");
    await worker.kill();
    await database.pool.query(leftBehind);
    bank.found = "applied";
    await client.wake("impatient", "o-1");
    worker = startWorker(database.url, url, PROJECT, { TEST_RELEASE: "2" });

    await until("dead_letter WHERE resolved_at IS NULL");
    expect((await operator.diagnose("o-1"))?.summary).toContain("took effect");
    expect(bank.held).toHaveLength(1);
  },
);
