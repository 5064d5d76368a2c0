import { once } from "node:events";
import { createServer, type Server } from "node:http";
import { type AddressInfo, connect } from "node:net";
import { createClient, defineProject, fromXState } from "@sagascope/core";
import { createApiToken } from "@sagascope/core/internal";
import { eventually, startTestEngine } from "@sagascope/core/internal/testing";
import { fromPg } from "@sagascope/core/postgres";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { createMachine } from "xstate";
import { readBody } from "../http/read-body.ts";
import SECURITY_HEADERS from "../http/security-headers.json" with { type: "json" };
import { openTestDatabase, type WebTestDatabase } from "../testing/open-test-database.ts";

const LEFT_TO_NEXT = 418;
const gate = createMachine({
  id: "gate",
  context: ({ input }) => ({ input }),
  initial: "closed",
  states: { closed: { on: { OPEN: "open" } }, open: { type: "final" } },
  output: ({ context }) => context.input,
});

let database: WebTestDatabase;
let stop: () => Promise<void>;
let server: Server;
let url: string;
let token: string;

const newToken = () =>
  createApiToken(fromPg(database.pool), {
    name: "app",
    scopes: ["ingest", "client"],
    createdBy: "test",
  });

async function listen(handle: Parameters<typeof createServer>[1]) {
  const made = createServer(handle).listen(0, "127.0.0.1");
  await once(made, "listening");
  return { made, port: (made.address() as AddressInfo).port };
}

beforeAll(async () => {
  database = await openTestDatabase();
  vi.stubEnv("DATABASE_URL", database.url);
  vi.stubEnv("BETTER_AUTH_SECRET", "a secret of a test that is long enough");
  const topics = ["commands", "events", { name: "audit-trail", onUnknown: "ignore" }] as const;
  ({ stop } = await startTestEngine(
    database,
    defineProject({ name: "yard", topics, machines: [fromXState(gate)] }),
  ));
  ({ token } = await newToken());
  const { serveDirectly } = await import("./serve-directly.ts");
  const { made, port } = await listen((request, response) => {
    if (!serveDirectly(request, response)) response.writeHead(LEFT_TO_NEXT).end();
  });
  server = made;
  url = `http://127.0.0.1:${port}`;
});
afterAll(async () => {
  server.closeAllConnections();
  server.close();
  await stop();
  await (await import("../live/process-hub.ts")).liveHub().listening.stop();
  await (await import("../database/database.ts")).database().pool.end();
  await database.drop();
});

function send(id: string, { bearer = token, query = "", data = "" } = {}) {
  return fetch(`${url}/api/events/audit-trail${query}`, {
    method: "POST",
    headers: { authorization: `Bearer ${bearer}`, "content-type": "application/cloudevents+json" },
    body: JSON.stringify({
      specversion: "1.0",
      id,
      type: "seen",
      source: "/s",
      subject: "k",
      data,
    }),
  });
}

const stored = (prefix: string) =>
  database.prisma.event.count({ where: { id: { startsWith: prefix } } });

/** Send a request over a raw socket and return its status. `fetch` is avoided because it would normalise the path. */
async function statusOf(method: string, path: string) {
  const socket = connect(Number(new URL(url).port), "127.0.0.1");
  socket.write(`${method} ${path} HTTP/1.1\r\nhost: x\r\ncontent-length: 0\r\n\r\n`);
  const [head] = await once(socket, "data");
  socket.destroy();
  return Number(String(head).split(" ")[1]);
}

it("the direct event endpoint responds 202 once the event is stored, with the console's security headers", async () => {
  const response = await send("één");
  expect(await stored("één")).toBe(1);
  expect([response.status, await response.json()]).toEqual([202, { accepted: 1, ids: ["één"] }]);
  expect(Object.fromEntries(response.headers)).toMatchObject({ ...SECURITY_HEADERS });
});

it("the direct event endpoint accepts CloudEvents binary mode, and reads query parameters", async () => {
  const attributes = {
    "ce-specversion": "1.0",
    "ce-type": "seen",
    "ce-source": "/s",
    "CE-Subject": "k",
  };
  const response = await fetch(`${url}/api/events/audit%2Dtrail`, {
    method: "POST",
    headers: { ...attributes, "ce-id": "binary", authorization: `Bearer ${token}` },
    body: "plain text",
  });
  expect([response.status, await stored("binary")]).toEqual([202, 1]);
  expect((await send("later", { query: "?delayMs=600000" })).status).toBe(202);
  expect(await stored("later")).toBe(0);
  expect(await (await send("never", { query: "?delay=1" })).json()).toMatchObject({
    field: "delay",
  });
});

it("the direct event endpoint gives each of many concurrent requests its own response", async () => {
  const bearers = Array.from({ length: 40 }, (_one, at) => (at % 4 === 0 ? "sgs_wrong" : token));
  const responses = await Promise.all(bearers.map((bearer, at) => send(`many-${at}`, { bearer })));
  expect(responses.map(({ status }) => status)).toEqual(
    bearers.map((one) => (one === token ? 202 : 401)),
  );
  expect(await stored("many-")).toBe(30);
});

it("the direct event endpoint refuses a token on the first request after it is revoked", async () => {
  const { id, token: bearer } = await newToken();
  expect((await send("before", { bearer })).status).toBe(202);
  await database.prisma.apiToken.update({ where: { id }, data: { revokedAt: new Date() } });
  const refused = await send("after", { bearer });
  expect([refused.status, refused.headers.get("www-authenticate")]).toEqual([
    401,
    'Bearer realm="sagascope"',
  ]);
});

it("the direct event endpoint responds 413 to a body over the size limit, and accepts a large body under the limit", async () => {
  expect((await send("huge", { data: "x".repeat(3_000_000) })).status).toBe(413);
  expect((await send("large", { data: "x".repeat(900_000) })).status).toBe(202);
  expect([await stored("huge"), await stored("large")]).toEqual([0, 1]);
});

it("serveDirectly serves the client API, including subjects that need URL escaping", async () => {
  const client = createClient({ url, token });
  const subject = "a/b 100% ?#";
  await client.start("gate", subject, { n: 1 });
  expect(await eventually("the start", () => client.get("gate", subject))).toMatchObject({
    value: "closed",
  });
  const result = client.result("gate", subject);
  await client.send("gate", subject, { type: "OPEN" });
  expect(await result).toEqual({ n: 1 });
  await client.close();
});

it.each([
  ["OPTIONS", "/api/events/audit-trail"],
  ["GET", "/api/events/audit-trail"],
  ["POST", "/api/events/audit-trail/"],
  ["POST", "/api/events/%E0%A4%A"],
  ["POST", "/api/events/%2e%2E"],
  ["GET", "/api/v1/machines/gate/instances/../result"],
  ["POST", "/api/v1/machines/gate/instances/a"],
  ["GET", "/api/v1/machines/gate/instances/a/start"],
  ["GET", "/api/v1/machines/gate/instances/a/steps/"],
  ["POST", "/api/v1/machines/gate/instances/a/steps/pay"],
  ["GET", "/api/v1/openapi.json"],
  ["GET", "/instances"],
])(
  "serveDirectly passes the request %s %s on to Next.js instead of handling it",
  async (method, path) => {
    expect(await statusOf(method, path)).toBe(LEFT_TO_NEXT);
  },
);

it.each([
  ["stalls", 20, false],
  ["disconnects", 600_000, true],
])(
  "readBody gives up on an incomplete request body when the sender %s",
  async (_what, waitMs, disconnects) => {
    let reading: Promise<unknown> | undefined;
    const { made, port } = await listen((body) => {
      reading = readBody({ body }, 100, waitMs).catch((error: Error) => error.message);
    });
    const socket = connect(port, "127.0.0.1");
    socket.write("POST / HTTP/1.1\r\nhost: x\r\ncontent-length: 10\r\n\r\nhalf");
    await once(made, "request");
    if (disconnects) socket.destroy();
    expect(await reading).toContain("did not arrive");
    socket.destroy();
    made.close();
  },
);
