import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import {
  type Client,
  createClient,
  createEnvelope,
  defineProject,
  defineSaga,
} from "@sagascope/core";
import { createApiToken, revokeApiToken } from "@sagascope/core/internal";
import {
  createTestDatabase,
  eventually,
  freePort,
  publish,
  startTestEngine,
  type TestDatabase,
} from "@sagascope/core/internal/testing";
import { fromPg } from "@sagascope/core/postgres";
import { createMemoryEngine } from "@sagascope/core/testing";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { z } from "zod";
import { instanceProgress } from "./schemas.ts";
import { startWatchConsole, type WatchConsole } from "./testing/watch-console.ts";

const CUSTOMER = "Zelda Quorn";
const input = z.object({ customer: z.string() }).refine(({ customer }) => customer !== CUSTOMER, {
  error: `${CUSTOMER} is banned`,
});
const order = defineSaga("order", { input, startEvent: "order.placed" })
  .waitFor("approval", { event: "APPROVE", timeoutMs: 3_600_000 })
  .machine();
const project = defineProject({
  name: "shop",
  machines: [order],
  routes: [{ topic: "shop", type: "order.placed", machine: "order" }],
});
const WAITING = { value: { status: "active", step: "approval" } };
const COMPLETED = { value: { status: "done", shownStatus: "completed" } };

let database: TestDatabase;
let server: WatchConsole;
let stop: (deadlineMs: number) => Promise<void>;
let writer: Client;
let serial = 0;

const tokenFor = (limits: object = {}) =>
  createApiToken(fromPg(database.pool), {
    ...{ name: `app-${++serial}`, scopes: ["client"], createdBy: "test" },
    ...limits,
  });

function closedAfterTest(client: Client): Client {
  onTestFinished(() => client.close());
  return client;
}

const overHttp = (token: string, port = server.port): Client =>
  closedAfterTest(createClient({ url: `http://127.0.0.1:${port}`, token }));

async function startOrder(): Promise<string> {
  const subject = `order/${++serial} %41`;
  await writer.start(order, subject, { customer: "Ada" });
  return subject;
}

const approve = (subject: string) => writer.send("order", subject, { type: "APPROVE" });
const noStreams = () => eventually("the streams to end", async () => server.streams() === 0);

beforeAll(async () => {
  database = await createTestDatabase();
  server = await startWatchConsole(database.url);
  ({ stop } = await startTestEngine(database, project));
  writer = createClient({ databaseUrl: database.url });
});
afterAll(async () => {
  await writer.close();
  await stop(0);
  await server.close();
  await database.drop();
});

describe.each([
  ["PostgreSQL", async () => closedAfterTest(createClient({ databaseUrl: database.url }))],
  ["a list of databases", async () => closedAfterTest(createClient({ databases: [database.url] }))],
  ["HTTP", async () => overHttp((await tokenFor()).token)],
])("a watch over %s", (_name, open) => {
  async function waitingWatch(signal?: AbortSignal) {
    const [client, subject] = [await open(), await startOrder()];
    const watch = client.watch(order, subject, signal && { signal });
    expect(await watch.next()).toMatchObject(WAITING);
    return { client, subject, watch };
  }

  it("ends at once on return, even while it waits", async () => {
    const { watch } = await waitingWatch();
    const waiting = watch.next();
    await watch.return?.();
    expect(await waiting).toEqual({ done: true, value: undefined });
    await noStreams();
  });

  it("throws the reason of its signal", async () => {
    const controller = new AbortController();
    const { client, subject, watch } = await waitingWatch(controller.signal);
    const waiting = watch.next();
    controller.abort("enough");
    await expect(waiting).rejects.toBe("enough");
    const { signal } = controller;
    await expect(client.watch(order, subject, { signal }).next()).rejects.toBe("enough");
    await noStreams();
  });

  it("throws when its client is closed", async () => {
    const { client, subject, watch } = await waitingWatch();
    const waiting = watch.next().catch((error) => error);
    await client.close();
    expect((await waiting).message).toMatch(/closed/);
    await expect(client.watch(order, subject).next()).rejects.toThrow(/closed/);
    await noStreams();
  });

  it("throws for a dead-lettered start, without quoting its error", async () => {
    const subject = `banned-${++serial}`;
    const thrown = (await open())
      .watch(order, subject)
      .next()
      .catch((error) => error);
    await writer.start("order", subject, { customer: CUSTOMER });
    const { deadLetterId, message } = await writer.result(order, subject).catch((error) => error);
    expect(message).toContain(CUSTOMER);
    expect(await thrown).toMatchObject({ name: "NoResultError", reason: "stuck", deadLetterId });
    expect((await thrown).message).not.toContain(CUSTOMER);
  });

  it("refuses bad arguments, which do not disturb other watches", async () => {
    const { client, subject, watch } = await waitingWatch();
    const waiting = watch.next();
    await expect(client.watch("ordre", "o-1").next()).rejects.toThrow("is not registered");
    await expect(client.watch(order, " ").next()).rejects.toThrow("subject must be");
    await expect(client.watch(order, "o\0").next()).rejects.toThrow("subject must not contain");
    await expect(client.watch(order, "o-1", { timeoutMs: 1 } as never).next()).rejects.toThrow(
      "timeoutMs is not an option of watch",
    );
    await approve(subject);
    expect(await waiting).toMatchObject(COMPLETED);
    expect((await watch.next()).done).toBe(true);
  });
});

it("a watch throws if the event that should start the saga became a dead letter, on both stores", async () => {
  const [type, data] = ["order.placed", { customer: CUSTOMER }];
  const memory = createMemoryEngine(project);
  await memory.publish("shop", createEnvelope({ type, subject: "routed", data, source: "/test" }));
  await publish(database.pool, "shop", type, "routed", data);
  for (const client of [writer, memory.client])
    await expect(client.watch(order, "routed").next()).rejects.toMatchObject({ reason: "stuck" });
});

it("a watch waits for the start although an earlier event has become a dead letter", async () => {
  await approve("early");
  await eventually("the dead letter", async () => {
    const { deadLetterId } = await writer
      .result(order, "early", { timeoutMs: 0 })
      .catch((error) => error);
    return deadLetterId;
  });
  const watch = writer.watch(order, "early", { signal: AbortSignal.timeout(1_500) });
  await expect(watch.next()).rejects.toMatchObject({ name: "TimeoutError" });
});

it("a watch throws at once if its client has never reached the server", async () => {
  const port = await freePort();
  await expect(overHttp("token", port).watch(order, "o-1").next()).rejects.toThrow("no response");
  const client = closedAfterTest(createClient({ databaseUrl: `postgres://a@127.0.0.1:${port}/a` }));
  await expect(client.watch(order, "o-1").next()).rejects.toMatchObject({
    code: "STORE_UNAVAILABLE",
  });
});

it("a watch ends with 401 once its token is revoked", async () => {
  const { id, token } = await tokenFor();
  const watch = overHttp(token).watch(order, await startOrder());
  await watch.next();
  await revokeApiToken(fromPg(database.pool), id);
  await expect(watch.next()).rejects.toMatchObject({ status: 401 });
});

it("a token that is limited to other machines cannot watch", async () => {
  const { token } = await tokenFor({ machines: ["other"] });
  await expect(
    overHttp(token)
      .watch(order, await startOrder())
      .next(),
  ).rejects.toMatchObject({
    status: 403,
  });
});

it("the stream holds what the OpenAPI document describes, and asks proxies not to buffer it", async () => {
  const subject = await startOrder();
  await approve(subject);
  await writer.result(order, subject);
  const response = await fetch(
    `http://127.0.0.1:${server.port}/api/v1/machines/order/instances/${encodeURIComponent(subject)}/watch`,
    { headers: { authorization: `Bearer ${(await tokenFor()).token}` } },
  );
  expect(Object.fromEntries(response.headers)).toMatchObject({
    "cache-control": "no-store, no-transform",
    "x-accel-buffering": "no",
  });
  const [, data = ""] = /^:\n\nid: \d+\ndata: (.*)\n\n$/.exec(await response.text()) ?? [];
  expect(instanceProgress.strict().parse(JSON.parse(data))).toEqual({
    status: "done",
    shownStatus: "completed",
    steps: [{ name: "approval", status: "succeeded" }],
  });
});

it("a watch works through a proxy that passes on only whole responses", async () => {
  const proxy = createServer(async (incoming, outgoing) => {
    const left = new AbortController();
    outgoing.on("close", () => left.abort());
    const headers = incoming.headers as Record<string, string>;
    await fetch(`http://127.0.0.1:${server.port}${incoming.url}`, { headers, signal: left.signal })
      .then(async (response) => {
        const [text, type] = [await response.text(), response.headers.get("content-type") ?? ""];
        outgoing.writeHead(response.status, { "content-type": type }).end(text);
      })
      .catch(() => outgoing.destroy());
  });
  await new Promise<void>((resolve) => proxy.listen(0, "127.0.0.1", resolve));
  onTestFinished(() => void proxy.close());
  const subject = await startOrder();
  const client = overHttp((await tokenFor()).token, (proxy.address() as AddressInfo).port);
  const watch = client.watch(order, subject);
  expect(await watch.next()).toMatchObject(WAITING);
  await approve(subject);
  expect(await watch.next()).toMatchObject(COMPLETED);
  await watch.return?.();
});
