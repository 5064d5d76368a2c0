import { once } from "node:events";
import http from "node:http";
import type { AddressInfo } from "node:net";
import { createTestDatabase, eventually } from "@sagascope/core/internal/testing";
import { expect, it, onTestFinished } from "vitest";
import { startWorker } from "../../apps/worker/src/services/worker/testing/start-worker.ts";
import { createClient } from "../../packages/core/src/stores/create-client.ts";
import { PAUSED_DUE_AT } from "../../packages/core/src/stores/paused-due-at.ts";
import { installRelease } from "../compatibility/install-release.ts";

const PROJECT = new URL(
  "../../apps/worker/src/services/worker/testing/busy-project.ts",
  import.meta.url,
);
const SETTINGS = {
  SAGASCOPE_CALLS_MAX: "1",
  SAGASCOPE_STOP_MS: "200",
  SAGASCOPE_SESSION_GRACE_MS: "0",
  SAGASCOPE_HEARTBEAT_MS: "200",
};
const WAIT_MS = 150_000;
const PASS_AN_HOUR = `
  UPDATE sagascope.timer SET due_at = due_at - interval '1 hour', scheduled_at = scheduled_at - interval '1 hour'
  WHERE due_at < '${PAUSED_DUE_AT}'`;

const TAKEOVERS = [
  ["this release", "is killed", "this release"],
  ["0.7.0", "stops", "this release"],
] as const;

it.for(TAKEOVERS)(
  "if a busy worker of %s %s, and one of %s starts an hour later, only the call that was sent has an unknown outcome",
  { timeout: 600_000 },
  async ([before, how, after]) => {
    const requests: string[] = [];
    const server = http.createServer(({ url = "" }, response) => {
      requests.push(url);
      if (url !== "/sent") response.end();
      else if (requests.length > 1) response.destroy();
    });
    await once(server.listen(0, "127.0.0.1"), "listening");
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    const database = await createTestDatabase({ upgraded: true });
    const client = createClient({ databaseUrl: database.url });
    const old = before === after ? undefined : await installRelease("0.7.0");
    old?.dropMigrations();
    await old?.allowOn(database.pool);
    const start = (release: string) =>
      (old && release === "0.7.0" ? old.startWorker : startWorker)(
        database.url,
        url,
        PROJECT,
        SETTINGS,
      );
    let worker = start(before);
    onTestFinished(async () => {
      await Promise.all([worker.kill(), client.close(), old?.remove()]);
      server.close().closeAllConnections();
      await database.drop();
    });
    const select = async (query: string) => (await database.pool.query(`SELECT ${query}`)).rows;
    const until = (count: number, rows: string) =>
      eventually(
        rows,
        async () => (await select(`FROM sagascope.${rows}`)).length === count,
        WAIT_MS,
      );

    await worker.started;
    await client.start("order", "sent", {});
    await eventually("the first request", async () => requests[0], WAIT_MS);
    await client.start("order", "small", {});
    await client.start("order", "large", { lines: "x".repeat(900_000) });
    await client.start("group", "branch", {});
    await client.start("order", "cancelled", {});
    await client.cancel("order", "cancelled", { waitMs: 0 });
    await until(0, "delivery");
    if (how === "stops") worker.terminate();
    await until(5, "effect WHERE leased_by IS NULL AND subject <> 'sent'");
    await worker.kill();
    await database.pool.query(PASS_AN_HOUR);
    worker = start(after);
    await until(0, "instance WHERE status = 'active'");

    expect(await select("json_object_agg(subject, phase) AS of FROM sagascope.instance")).toEqual([
      {
        of: {
          sent: "compensated",
          small: "completed",
          large: "completed",
          branch: "completed",
          cancelled: "cancelled",
        },
      },
    ]);
    expect(await select("subject, reason FROM sagascope.dead_letter")).toEqual([
      { subject: "sent", reason: "unknown_outcome" },
    ]);
    expect(requests.filter((one) => one !== "/sent").sort()).toEqual([
      "/branch",
      "/large",
      "/small",
    ]);
  },
);
