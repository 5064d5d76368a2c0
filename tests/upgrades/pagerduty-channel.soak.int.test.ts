import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { createTestDatabase } from "@sagascope/core/internal/testing";
import { expect, it, onTestFinished } from "vitest";
import { createAlertSender } from "../../packages/core/src/alerts/sending/create-sender.ts";
import { evaluateAlerts } from "../../packages/core/src/alerts/watch-alerts.ts";
import { silentLogger } from "../../packages/core/src/kernel/logger.ts";
import {
  generateSealKey,
  parseSealKeys,
} from "../../packages/core/src/kernel/seal/seal-key-ring.ts";
import {
  saveChannel,
  testChannel,
} from "../../packages/core/src/stores/postgres/alerts/edit-alerts.ts";
import { postgresAlertStore } from "../../packages/core/src/stores/postgres/alerts/postgres-alert-store.ts";
import { fromPgPool } from "../../packages/core/src/stores/postgres/sql.ts";
import { installRelease } from "../compatibility/install-release.ts";

const PROJECT = new URL("./shop-project.ts", import.meta.url);
const SETTINGS = {
  SAGASCOPE_SEAL_KEYS: `k1:${generateSealKey()}`,
  SAGASCOPE_ALERT_HOSTS: "127.0.0.1",
};

it("a worker of 0.7.0 sends to Slack, and leaves PagerDuty to a newer process", async () => {
  const previous = await installRelease("0.7.0");
  const database = await createTestDatabase({ upgraded: true });
  const received: unknown[] = [];
  const receiver = createServer((request, response) => {
    received.push(request.url);
    response.writeHead(202).end();
  });
  onTestFinished(async () => {
    await previous.remove();
    receiver.close();
    await database.drop();
  });
  await once(receiver.listen(0, "127.0.0.1"), "listening");
  const origin = `http://127.0.0.1:${(receiver.address() as AddressInfo).port}`;
  const sql = fromPgPool(database.pool);
  const keys = parseSealKeys(SETTINGS.SAGASCOPE_SEAL_KEYS);
  for (const channel of [
    { kind: "pagerduty", url: `${origin}/pagerduty`, routingKey: "k".repeat(32) },
    { kind: "slack", url: `${origin}/slack` },
  ] as const) {
    const id = await saveChannel(sql, keys, { id: undefined, name: channel.kind, channel }, "mara");
    await testChannel(sql, id, "mara");
  }

  previous.dropMigrations();
  await previous.startWorker(database.url, origin, PROJECT, SETTINGS).started;
  await expect.poll(() => received, { timeout: 120_000 }).toEqual(["/slack"]);

  const store = postgresAlertStore(sql, keys);
  await evaluateAlerts({
    store,
    owner: "new",
    send: createAlertSender(["127.0.0.1"]),
    logger: silentLogger,
  });
  expect(received).toEqual(["/slack", "/pagerduty", "/pagerduty"]);
}, 600_000);
