import { SpanStatusCode, trace } from "@opentelemetry/api";
import {
  InMemorySpanExporter,
  NodeTracerProvider,
  SimpleSpanProcessor,
} from "@opentelemetry/sdk-trace-node";
import {
  type Client,
  createClient,
  createEnvelope,
  defineProject,
  defineSaga,
  PendingError,
  RetryPolicy,
} from "@sagascope/core";
import {
  createTestDatabase,
  eventually,
  type TestDatabase,
} from "@sagascope/core/internal/testing";
import { fromPgPool, publishEvents } from "@sagascope/core/postgres";
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from "vitest";
import { runOnce, startWorker, type Worker } from "../../index.ts";

const exporter = new InMemorySpanExporter();
const logger = { debug() {}, info() {}, warn() {}, error() {} };
const pend = (): Promise<null> => Promise.reject(new PendingError());
const spansOfFeed: unknown[] = [];

const order = defineSaga("order")
  .step("charge", { invoke: async () => 1 })
  .machine();
const approval = defineSaga<object, { type: "YES" }>("approval")
  .waitFor("verdict", { event: "YES", timeoutMs: 3_600_000 })
  .machine();
const payment = defineSaga("payment")
  .step("reserve", {
    retry: new RetryPolicy({ maxAttempts: 3, baseMs: 1 }),
    invoke: async ({ attempt }) => (attempt < 3 ? Promise.reject(new Error("socket hang up")) : 1),
  })
  .step("debit", { pendingMs: 600_000, invoke: pend, lookup: async () => ({ found: "pending" }) })
  .machine();
const undeclared = defineSaga("undeclared").step("book", { invoke: pend }).machine();
const project = defineProject({
  name: "shop",
  machines: [order, approval, payment, undeclared],
  topics: [
    { name: "events", onUnknown: "ignore" },
    { name: "audit", onUnknown: "ignore" },
  ],
  feeds: [
    { name: "log", topic: "audit", sink: async () => void spansOfFeed.push(trace.getActiveSpan()) },
  ],
});

let database: TestDatabase;
let worker: Worker;
let client: Client;
let bootstrap: string;

/** Run a function in a new trace, as an instrumented request handler does, and return the trace's id. */
function inRequest(run: () => Promise<unknown>): Promise<string> {
  return trace.getTracer("app").startActiveSpan("request", { root: true }, async (span) => {
    await run();
    return span.spanContext().traceId;
  });
}

/** A subject's spans, once there are this many. */
async function spansOf(subject: string, count: number) {
  const read = () =>
    exporter
      .getFinishedSpans()
      .filter(({ attributes }) => attributes["sagascope.subject"] === subject);
  await eventually(`${count} spans of ${subject}`, async () => read().length >= count);
  return read();
}

async function tracesOf(subject: string, count: number): Promise<readonly string[]> {
  return (await spansOf(subject, count)).map((span) => span.spanContext().traceId);
}

beforeAll(async () => {
  new NodeTracerProvider({ spanProcessors: [new SimpleSpanProcessor(exporter)] }).register();
  database = await createTestDatabase();
  bootstrap = await inRequest(async () => {
    worker = await startWorker(project, { databaseUrl: database.url, logger, env: {} });
  });
  client = createClient({ databaseUrl: database.url });
});
afterAll(async () => {
  await client.close();
  await worker.stop();
  await database.drop();
});

it("a saga continues the trace of client.start: directly, in a transaction and handed to the worker", async () => {
  const [local, transaction] = [createClient({ worker }), await database.pool.connect()];
  const starts = {
    direct: () => client.start(order, "direct", {}),
    handed: () => local.start(order, "handed", {}).finally(local.close),
    async joined() {
      await transaction.query("BEGIN");
      await client.start(order, "joined", {}, { transaction });
      await transaction.query("COMMIT").finally(() => transaction.release());
    },
  };
  for (const [subject, start] of Object.entries(starts)) {
    const id = await inRequest(start);
    expect(await tracesOf(subject, 2)).toEqual([id, id]);
  }
});

it("under another trace, a repeated start reaches no worker and a repeated event is a duplicate", async () => {
  const start = () => client.start(approval, "twice", {});
  const send = () => client.send(approval, "twice", { type: "YES" }, { id: "yes" });
  const cancel = () => client.cancel(approval, "cancelled");
  const ids: string[] = [];
  for (const request of [start, start, send, send]) ids.push(await inRequest(request));
  const spans = await spansOf("twice", 3);
  expect(
    spans.map((span) => [span.spanContext().traceId, span.attributes["sagascope.outcome"]]),
  ).toEqual([
    [ids[0], "processed"],
    [ids[2], "processed"],
    [ids[3], "duplicate"],
  ]);
  await client.start(approval, "cancelled", {});
  const id = await inRequest(cancel);
  expect((await tracesOf("cancelled", 2))[1]).toBe(id);
});

it("a step's attempts are numbered, and a PendingError is an error only without pendingMs", async () => {
  await client.start(payment, "pay", {});
  await client.start(undeclared, "book", {});
  await client.step(payment, "pay", "debit");
  const calls = [...(await spansOf("pay", 5)), ...(await spansOf("book", 2)).slice(0, 2)]
    .filter(({ name }) => name.startsWith("call "))
    .map(({ name, attributes, status }) => [
      name,
      attributes["sagascope.attempt"],
      status.code === SpanStatusCode.ERROR,
    ]);
  expect(calls).toEqual([
    ["call reserve", 1, true],
    ["call reserve", 2, true],
    ["call reserve", 3, false],
    ["call debit", 1, false],
    ["call book", 1, true],
  ]);
});

it("a worker that was started inside a span passes it to no saga and no feed", async () => {
  await client.start(order, "untraced", {});
  expect(await tracesOf("untraced", 2)).not.toContain(bootstrap);
  const envelopes = [createEnvelope({ type: "noted", subject: "a" })];
  await publishEvents(fromPgPool(database.pool), {
    topic: "audit",
    direction: "published",
    envelopes,
  });
  await expect.poll(() => spansOfFeed, { timeout: 20_000 }).toEqual([undefined]);
});

it("the HTTP client sends its caller's trace", async () => {
  const fetch = vi.fn(async (_url: string, _init: RequestInit) => Response.json({}));
  vi.stubGlobal("fetch", fetch);
  onTestFinished(() => void vi.unstubAllGlobals());
  const remote = createClient({ url: "http://console.test", token: "t" });
  const id = await inRequest(() => remote.start(order, "remote", {}));
  await remote.start(order, "remote", {});
  expect(
    fetch.mock.calls.map(([, { headers }]) => new Headers(headers).get("ce-traceparent")),
  ).toEqual([expect.stringMatching(`^00-${id}-[0-9a-f]{16}-01$`), null]);
});

it("runOnce inside a span gives each saga its own trace", async () => {
  await worker.stop();
  for (const subject of ["first", "second"]) await client.start(order, subject, {});
  const id = await inRequest(() =>
    runOnce(project, { databaseUrl: database.url, logger, env: {} }),
  );
  expect(
    new Set([id, ...(await tracesOf("first", 2)), ...(await tracesOf("second", 2))]).size,
  ).toBe(3);
});
