import { once } from "node:events";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { type Client, createClient, EventRefusedError } from "@sagascope/core";
import { createApiToken } from "@sagascope/core/internal";
import { eventually, startTestEngine } from "@sagascope/core/internal/testing";
import { fromPg } from "@sagascope/core/postgres";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import {
  answersProject,
  describeAnswers,
  WAIT,
} from "../../../../../tests/engine/client/answers.contract.ts";
import { openTestDatabase, type WebTestDatabase } from "../testing/open-test-database.ts";

let database: WebTestDatabase;
let stop: () => Promise<void>;
let server: Server;
let url: string;
let client: Client;
let openResponses = 0;

const tokenWith = async (scope: "client" | "operate") => {
  const grant = { name: scope, scopes: [scope], createdBy: "test" };
  return (await createApiToken(fromPg(database.pool), grant)).token;
};
let token: string;

beforeAll(async () => {
  database = await openTestDatabase();
  vi.stubEnv("DATABASE_URL", database.url);
  vi.stubEnv("BETTER_AUTH_SECRET", "a secret of a test that is long enough");
  ({ stop } = await startTestEngine(database, answersProject));
  const { serveDirectly } = await import("../direct/serve-directly.ts");
  server = createServer((request, response) => {
    openResponses += 1;
    response.once("close", () => (openResponses -= 1));
    serveDirectly(request, response);
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  token = await tokenWith("client");
  client = createClient({ url, token });
});
afterAll(async () => {
  server.closeAllConnections();
  server.close();
  await stop();
  await (await import("../live/process-hub.ts")).liveHub().listening.stop();
  await (await import("../database/database.ts")).database().pool.end();
  await database.drop();
});

const rowsOf = async (text: string, ...values: unknown[]) =>
  (await database.pool.query(text, values)).rows;
const letters = async (subject: string) =>
  (
    await rowsOf(
      "SELECT resolution FROM sagascope.dead_letter WHERE subject = $1 ORDER BY captured_at",
      subject,
    )
  ).map(({ resolution }) => resolution ?? "open");

function post(path: string, body: object, signal: AbortSignal | null = null) {
  return fetch(`${url}/api/v1/machines/door/instances/${path}`, {
    method: "POST",
    headers: { authorization: `Bearer ${token}` },
    body: JSON.stringify(body),
    signal,
  });
}

describeAnswers("the HTTP client", () => ({ client, letters }));

it("responds with 200 if an event is taken, 202 if it is pending and 409 if it is refused", async () => {
  await client.start("door", "codes");
  const event = { type: "KNOCK" };
  const responses = [
    await post("codes/events", { event, ...WAIT }),
    await post("codes/events", { event }),
    await post("codes/cancel", WAIT),
  ];
  expect(responses.map(({ status }) => status)).toEqual([200, 202, 409]);
  expect(await Promise.all(responses.map((response) => response.json()))).toEqual([
    { accepted: true, status: "taken" },
    { accepted: true, status: "pending" },
    { code: "EVENT_REFUSED", reason: "unknown_event", message: expect.stringContaining("door") },
  ]);
});

it("answers an operate token, and audits its request even if that is refused", async () => {
  const operator = createClient({ url, token: await tokenWith("operate") });
  await client.start("door", "audited");
  expect(await operator.send("door", "audited", { type: "KNOCK" }, WAIT)).toEqual({
    status: "taken",
  });
  await expect(operator.cancel("door", "audited", WAIT)).rejects.toThrow(EventRefusedError);
  expect(
    await rowsOf("SELECT action FROM sagascope.audit WHERE action LIKE 'client.%' ORDER BY 1"),
  ).toEqual([{ action: "client.cancel" }, { action: "client.send" }]);
});

it("leaves a refusal's dead letter open if its caller has disconnected", async () => {
  const blocker = await database.pool.connect();
  await blocker.query("BEGIN; LOCK sagascope.dead_letter_occurrence");
  const caller = new AbortController();
  const response = post("gone/cancel", WAIT, caller.signal).catch(() => undefined);
  const stored = "SELECT FROM sagascope.event WHERE subject = 'gone'";
  await eventually("the event", async () => (await rowsOf(stored)).length === 1);
  caller.abort();
  await response;
  await eventually("the disconnection", async () => openResponses === 0);
  await blocker.query("COMMIT").finally(() => blocker.release());
  // Answers are polled together, so a wait for the first would have ended by the time this one does.
  await expect(client.send("door", "gone", { type: "KNOCK" }, WAIT)).rejects.toThrow();
  expect(await letters("gone")).toEqual(["open", "refused"]);
});
