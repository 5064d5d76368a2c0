import { afterAll, beforeAll, beforeEach, expect, it } from "vitest";
import type { AlertStore } from "../../../alerts/alert-store.ts";
import { evaluateAlerts } from "../../../alerts/watch-alerts.ts";
import { silentLogger } from "../../../kernel/logger.ts";
import { generateSealKey, parseSealKeys } from "../../../kernel/seal/seal-key-ring.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../../testing/fixtures/postgres/test-database.ts";
import { fromPgPool, type SqlPool } from "../sql.ts";
import { recordConsoleUrl } from "./deployment.ts";
import { saveChannel, testChannel } from "./edit-alerts.ts";
import { listUndelivered } from "./list-undelivered.ts";
import { postgresAlertStore } from "./postgres-alert-store.ts";

const keys = parseSealKeys(`k1:${generateSealKey()}`);
/** Nothing is sent in this file. */
const url = "http://127.0.0.1/unused";
const routingKey = "the integration key of this test";

let database: TestDatabase;
let sql: SqlPool;
let store: AlertStore;
let pager: string;
let chat: string;

const rows = async (text: string) => (await database.pool.query(text)).rows;
const claim = () => store.claimNotices(20, 60_000);
const claimedIds = async () => (await claim()).map(({ id }) => id).toSorted();
const age = () =>
  rows(
    "UPDATE sagascope.alert_notice SET due_at = due_at - interval '90 s', created_at = created_at - interval '90 s'",
  );

async function queue(channelId: string, kind: string, more: object = {}): Promise<string> {
  const [row] = await sql.query<{ id: string }>(
    "queue",
    "INSERT INTO sagascope.alert_notice (channel_id, channel_name, alert_id, kind, message) VALUES ($1, '', 'a', $2, $3) RETURNING id::text",
    [channelId, kind, JSON.stringify({ kind, ...more })],
  );
  return row?.id ?? "";
}

beforeAll(async () => {
  database = await createTestDatabase();
  sql = fromPgPool(database.pool);
  store = postgresAlertStore(sql, keys);
  const channel = { kind: "pagerduty", routingKey, url } as const;
  pager = await saveChannel(sql, keys, { id: undefined, name: "pager", channel }, "mara");
  chat = await saveChannel(
    sql,
    keys,
    { id: undefined, name: "chat", channel: { kind: "slack", url } },
    "mara",
  );
});
beforeEach(
  async () =>
    void (await rows("TRUNCATE sagascope.alert_notice, sagascope.alert RESTART IDENTITY")),
);
afterAll(() => database.drop());

it("a recovery waits while the earlier message is in flight or retried, but only on that channel", async () => {
  const raised = await queue(pager, "raised");
  const recovered = await queue(pager, "recovered");
  const other = await queue(chat, "recovered");
  expect(await claimedIds()).toEqual([raised, other]);
  await store.settleNotice(other, { kind: "sent" });
  expect(await claimedIds()).toEqual([]);
  await store.settleNotice(raised, { kind: "again", error: "busy", delayMs: 60_000 });
  expect(await claimedIds()).toEqual([]);
  await age();
  expect(await listUndelivered(sql)).toMatchObject([{ channel: "pager", count: 2, error: "busy" }]);
  expect(await claimedIds()).toEqual([raised]);
  await store.settleNotice(raised, { kind: "sent" });
  expect(await claim()).toMatchObject([{ id: recovered, earlier: [{ kind: "raised" }] }]);
});

it("a leader without keys uses no attempt, and another process sends at once", async () => {
  const keyless = postgresAlertStore(sql, undefined);
  const evaluate = (owner: string, own: AlertStore) =>
    evaluateAlerts({ store: own, owner, logger: silentLogger, send: async () => undefined });
  await queue(pager, "raised");
  expect(await evaluate("worker", keyless)).toMatchObject({ leads: true, notices: 1 });
  expect(await evaluate("worker", keyless)).toMatchObject({ notices: 0 });
  await rows("UPDATE sagascope.alert_notice SET created_at = created_at - interval '20 s'");
  expect(await listUndelivered(sql)).toMatchObject([{ error: expect.stringContaining("'k1'") }]);
  expect(await evaluate("console", store)).toMatchObject({ notices: 1 });
  expect(await rows("SELECT outcome, attempts FROM sagascope.alert_notice")).toEqual([
    { outcome: "sent", attempts: 1 },
  ]);
  expect(await listUndelivered(sql)).toEqual([]);
});

it("a message names its deployment, and links to the public console", async () => {
  await queue(chat, "raised", { incident: { path: "/?incident=i" } });
  const [first] = await store.claimNotices(1, 0);
  expect(first?.message.deployment).toBe(`database ${new URL(database.url).pathname.slice(1)}`);
  await recordConsoleUrl(sql, "http://localhost:3000", false);
  await recordConsoleUrl(sql, "https://eu.test/", true);
  await recordConsoleUrl(sql, "http://localhost:3000", false);
  expect(await claim()).toMatchObject([
    { message: { deployment: "eu.test", url: "https://eu.test/?incident=i" } },
  ]);
});

it("a notification keeps its id on a retry, and shares it with no other row of that number", async () => {
  const id = await queue(chat, "raised");
  const [first] = await store.claimNotices(1, 0);
  expect(await claim()).toMatchObject([{ publicId: first?.publicId }]);
  await rows("TRUNCATE sagascope.alert_notice RESTART IDENTITY");
  expect(await queue(chat, "raised")).toBe(id);
  expect((await claim())[0]?.publicId).not.toBe(first?.publicId);
});

it("an open alert's abandoned notification stays reported, and is retried when its channel is saved", async () => {
  await rows(
    "INSERT INTO sagascope.alert (id, rule_id, rule_name, signal, subject, value, summary) VALUES ('a', 'r', 'r', 'overdue', 's', 1, 's')",
  );
  const id = await queue(pager, "raised");
  await store.settleNotice(id, { kind: "gave up", error: "invalid" });
  await store.settleNotice(await testChannel(sql, pager, "mara"), { kind: "sent" });
  expect(await listUndelivered(sql)).toMatchObject([{ count: 1, error: "invalid" }]);
  await saveChannel(
    sql,
    keys,
    { id: pager, name: "pager", channel: { kind: "pagerduty", url } },
    "mara",
  );
  expect(await claim()).toMatchObject([{ id, channel: { routingKey } }]);
  expect(JSON.stringify(await rows("SELECT settings FROM sagascope.alert_channel"))).not.toContain(
    routingKey,
  );
});

it("a past alert's abandoned notification is reported until its channel works again", async () => {
  await store.settleNotice(await queue(chat, "raised"), { kind: "gave up", error: "gone" });
  expect(await listUndelivered(sql)).toHaveLength(1);
  await store.settleNotice(await testChannel(sql, chat, "mara"), { kind: "sent" });
  expect(await listUndelivered(sql)).toEqual([]);
});
