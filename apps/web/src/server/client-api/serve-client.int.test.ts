import { type Client, createClient, defineProject, fromXState } from "@sagascope/core";
import { createApiToken } from "@sagascope/core/internal";
import { fromPg } from "@sagascope/core/postgres";
import { eventually, startTestEngine } from "@sagascope/core/testing";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { assign, createMachine } from "xstate";
import { HTTP_ROUTES } from "../access/http-routes.ts";
import { getInstance } from "../reads/instances/get-instance.ts";
import { listHistory } from "../reads/instances/list-history.ts";
import { openTestDatabase, type WebTestDatabase } from "../testing/open-test-database.ts";
import { clientOpenApi } from "./openapi-document.ts";

const guest = createMachine({
  id: "guest",
  context: { apiKey: "k-secret" },
  initial: "packing",
  states: { packing: {} },
});
const booking = createMachine({
  id: "booking",
  context: ({ input }) => ({ input }),
  initial: "waiting",
  states: {
    waiting: {
      meta: { defer: ["LEAVE"] },
      invoke: { id: "visitor", src: guest },
      on: {
        APPROVE: { target: "booked", actions: assign({ input: ({ event }) => event }) },
        "sagascope.cancel": { target: "booked", actions: assign({ input: ({ event }) => event }) },
      },
    },
    staying: { on: { LEAVE: "booked", KNOCK: "booked" } },
    booked: { type: "final" },
  },
  output: ({ context }) => context.input,
});

let database: WebTestDatabase;
let stop: () => Promise<void>;
let client: Client;
let token: string;

/** Routes a request as Next does, with its parameters decoded. */
async function serve(url: URL | string, init?: RequestInit) {
  const { serveCancel, serveGet, serveResult, serveSend, serveStart } = await import(
    "./serve-client.ts"
  );
  const [machine = "", , subject = "", action = ""] = new URL(url).pathname
    .split("/")
    .slice(4)
    .map(decodeURIComponent);
  const handler =
    { start: serveStart, events: serveSend, cancel: serveCancel, result: serveResult }[action] ??
    serveGet;
  return handler(new Request(url, init), Promise.resolve({ machine, subject }));
}

beforeAll(async () => {
  database = await openTestDatabase();
  vi.stubEnv("DATABASE_URL", database.url);
  vi.stubEnv("BETTER_AUTH_SECRET", "a secret of a test that is long enough");
  vi.stubGlobal("fetch", serve);
  ({ stop } = await startTestEngine(
    database,
    defineProject({ name: "hotel", machines: [fromXState(booking)] }),
  ));
  ({ token } = await createApiToken(fromPg(database.pool), {
    name: "app",
    scopes: ["client"],
    createdBy: "test",
  }));
  client = createClient({ url: "http://console.test", token });
});
afterAll(async () => {
  await stop();
  await (await import("../live/process-hub.ts")).liveHub().listening.stop();
  await (await import("../database/database.ts")).database().pool.end();
  await database.drop();
});

const post = (path: string, body: string) =>
  serve(`http://console.test/api/v1/machines/booking/instances/${path}`, {
    method: "POST",
    body,
    headers: { authorization: `Bearer ${token}` },
  });

it("starts, reads, sends and awaits over HTTP, with secrets masked", async () => {
  const subject = "заказ/50%25 #1";
  expect(await client.get(booking, subject)).toBeUndefined();
  for (const alreadyKnown of [false, true]) {
    expect(await client.start(booking, subject, { password: "hunter2", nights: 2 })).toEqual({
      alreadyKnown,
    });
  }
  expect(await eventually("the instance", () => client.get(booking, subject))).toEqual({
    ...{ status: "active", value: "waiting", output: undefined },
    context: { input: { password: "***", nights: 2 } },
  });
  await expect(client.result(booking, subject, { timeoutMs: 0 })).rejects.toMatchObject({
    reason: "timeout",
    states: ["waiting"],
  });

  const result = client.result(booking, subject);
  await client.send(booking, subject, { type: "APPROVE", token: "t-secret" });
  expect(await result).toEqual({ type: "APPROVE", token: "***" });
});

it("cancels over HTTP, with the reason", async () => {
  await client.start(booking, "called-off");
  await client.cancel(booking, "called-off", { reason: "ill", id: "c-1", correlationId: "trip" });
  expect(await client.result(booking, "called-off")).toEqual({
    type: "sagascope.cancel",
    reason: "ill",
  });
});

it("keeps the digits of a 64-bit number", async () => {
  await post("long/start", '{"input":{"id":1234567890123456789}}');
  const { context } = await eventually("the instance", () => client.get("booking", "long"));
  expect(context).toEqual({ input: { id: "1234567890123456789" } });
});

it("names what is wrong with a request", async () => {
  await expect(client.start("bokking", "b")).rejects.toMatchObject({ code: "UNKNOWN_MACHINE" });
  await expect(
    createClient({ url: "http://console.test", token: "sgs_no" }).get(booking, "b"),
  ).rejects.toMatchObject({ status: 401 });
  for (const [path, body, message] of [
    ["b/start", "{", "must be JSON"],
    ["b/start", '{"nights":2}', "nights"],
    ["b/events", '{"event":{}}', "event.type"],
    ["b/cancel", '{"reason":5}', "reason"],
    ["%00/start", "{}", "subject"],
  ] as const) {
    const response = await post(path, body);
    expect([response.status, await response.json()]).toEqual([
      400,
      { code: "INVALID_REQUEST", message: expect.stringContaining(message) },
    ]);
  }
});

it("shows the console an instance's child machines, and events that were deferred or had no effect", async () => {
  await client.start(booking, "shown");
  for (const type of ["KNOCK", "LEAVE"]) await client.send(booking, "shown", { type });
  const steps = await eventually("three steps", async () => {
    const found = (await listHistory(database.prisma, "booking", "shown")).steps;
    return found.length === 3 && found;
  });

  expect(steps.map(({ withoutEffect }) => withoutEffect)).toEqual([
    undefined,
    "ignored",
    "deferred",
  ]);
  expect(await getInstance(database.prisma, "booking", "shown")).toMatchObject({
    deferred: ["LEAVE"],
    children: {
      count: 1,
      rows: [{ ref: "visitor", states: ["packing"], context: { value: { apiKey: "***" } } }],
    },
  });
});

it("describes exactly its routes in the OpenAPI document", () => {
  const { paths } = clientOpenApi() as { paths: Record<string, object> };
  const described = Object.entries(paths).map(([path, item]) => `${Object.keys(item)} ${path}`);
  const served = HTTP_ROUTES.filter(({ path }) => path.startsWith("/api/v1/machines/")).map(
    ({ path, methods }) => `${methods.join().toLowerCase()} ${path.replace(/\[(\w+)\]/g, "{$1}")}`,
  );
  expect(described.sort()).toEqual(served.sort());
});
