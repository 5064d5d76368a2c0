import { defineProject } from "@sagascope/core";
import { createApiToken, type TokenScope } from "@sagascope/core/internal";
import { stringifyTagged } from "@sagascope/core/internal/json-text";
import { ownSubject } from "@sagascope/core/internal/share";
import { tillProject } from "@sagascope/core/internal/testing";
import { fromPg, fromPgPool, registerProject } from "@sagascope/core/postgres";
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from "vitest";
import { responseOf } from "../http/api-exchange.ts";
import { getEnvelope } from "../reads/envelopes/get-envelope.ts";
import { openTestDatabase, type WebTestDatabase } from "../testing/open-test-database.ts";
import { ingestEvents } from "./ingest-events.ts";
import { refusalOf } from "./serve-events.ts";
import { serveHandshake } from "./serve-handshake.ts";

const EVENT = {
  specversion: "1.0",
  id: "e1",
  type: "order.placed",
  source: "/shop",
  subject: "order-42",
};
const STRUCTURED = "application/cloudevents+json";
const BATCH = "application/cloudevents-batch+json";
const MIB = 1_048_576;

let database: WebTestDatabase;
let token: string;

beforeAll(async () => {
  database = await openTestDatabase();
  await database.prisma.topic.create({ data: { name: "commands", project: "shop" } });
  await database.prisma.subscription.create({
    data: {
      topic: "commands",
      type: "order.placed",
      sink: "fulfil",
      kind: "queue",
      project: "shop",
    },
  });
  token = await tokenWith("ingest");
});
afterAll(() => database.drop());
beforeEach(async () => {
  await database.prisma.delivery.deleteMany();
  await database.prisma.event.deleteMany();
});

async function tokenWith(scope: TokenScope): Promise<string> {
  const sql = fromPg(database.pool);
  return (await createApiToken(sql, { name: scope, scopes: [scope], createdBy: "test" })).token;
}

interface Sent {
  readonly topic?: string;
  readonly type?: string;
  readonly query?: string;
  readonly headers?: Record<string, string>;
}

async function send(
  body: unknown,
  { topic = "commands", type = STRUCTURED, query = "", headers = {} }: Sent = {},
) {
  const request = new Request(`http://x/api/events/commands${query}`, {
    method: "POST",
    body: typeof body === "string" ? body : JSON.stringify(body),
    headers: { authorization: `Bearer ${token}`, "content-type": type, ...headers },
  });
  try {
    const taken = await ingestEvents(fromPg(database.pool), topic, request);
    return { status: 202, ids: taken.map(({ id }) => id) };
  } catch (error) {
    const response = responseOf(refusalOf(error));
    return { status: response.status, ...((await response.json()) as object) };
  }
}

const stored = () => database.prisma.event.count();

describe("ingestEvents", () => {
  it("stores an event and its deliveries before responding", async () => {
    expect(await send(EVENT)).toEqual({ status: 202, ids: ["e1"] });
    expect(await database.prisma.event.findFirst()).toMatchObject({
      id: "e1",
      subject: "order-42",
      topic: "commands",
      direction: "received",
    });
    expect(await database.prisma.delivery.findFirst()).toMatchObject({
      sink: "fulfil",
      subject: "order-42",
    });
  });

  it("gives the request's trace to each event that has none and has room for it, and ignores an invalid header", async () => {
    const [own, traceparent] = ["1", "2"].map(
      (digit) => `00-${digit.repeat(32)}-${digit.repeat(16)}-01`,
    ) as [string, string];
    const full = { ...EVENT, id: "e3", datacontenttype: "application/json", data: "" };
    full.data = "x".repeat(MIB - JSON.stringify(full).length);
    await send([{ ...EVENT, id: "e2", traceparent: own }, full], {
      type: BATCH,
      headers: { traceparent },
    });
    await send(JSON.stringify(EVENT).replace("}", ',"data":{"n":1.50}}'), {
      headers: { traceparent },
    });
    await send({ ...EVENT, id: "e4" }, { headers: { traceparent: "nonsense" } });
    const { rows } = await database.pool.query(
      "SELECT envelope ->> 'traceparent' AS trace, envelope #>> '{data,n}' AS n FROM sagascope.event ORDER BY id",
    );
    expect(rows.map(({ trace }) => trace)).toEqual([traceparent, own, null, null]);
    expect(rows[0].n).toBe("1.50");
  });

  it("stores any event type on a topic that an observer declares, but still refuses malformed events [DSP-13] [DSP-14]", async () => {
    await registerProject(
      fromPgPool(database.pool),
      defineProject({
        name: "watcher",
        topics: ["events"],
        machines: [],
        routes: [],
        observers: [{ name: "carrier", topic: "parcels" }],
      }),
    );
    const topic = "parcels";
    expect(await send({ ...EVENT, type: "never.heard.of" }, { topic })).toMatchObject({
      status: 202,
    });
    expect(await database.prisma.event.findMany()).toMatchObject([{ topic, id: "e1" }]);
    expect(await database.prisma.delivery.count()).toBe(0);
    expect(await send({ ...EVENT, id: "" }, { topic })).toMatchObject({ status: 400 });
    expect(await send("{", { topic })).toMatchObject({ status: 400 });
    expect(await stored()).toBe(1);
  });

  it("schedules a delayed event, replacing a pending one with the same key [OBX-35]", async () => {
    const query = "?delayMs=60000&key=remind";
    expect(await send(EVENT, { query })).toEqual({ status: 202, ids: ["e1"] });
    expect(await send({ ...EVENT, id: "e2" }, { query })).toEqual({ status: 202, ids: ["e2"] });
    expect(await stored()).toBe(0);
    expect(await database.prisma.scheduledEvent.findMany()).toMatchObject([
      { topic: "commands", key: "remind", id: "e2", direction: "received" },
    ]);
    expect(await send([EVENT, { ...EVENT, id: "e2" }], { type: BATCH, query })).toMatchObject({
      status: 400,
      field: "key",
    });
    expect(await send(EVENT, { query: "?delay=5" })).toMatchObject({ status: 400, field: "delay" });
  });

  it("accepts an event in binary mode", async () => {
    const headers = {
      "ce-specversion": "1.0",
      "ce-id": "e2",
      "ce-type": "order.placed",
      "ce-source": "/shop",
      "ce-subject": "order-42",
    };
    const answer = await send({ total: 3 }, { type: "application/json", headers });
    expect(answer).toEqual({ status: 202, ids: ["e2"] });
  });

  it("stores a batch atomically", async () => {
    const batch = [EVENT, { ...EVENT, id: "e2" }, { ...EVENT, id: "e3", subject: undefined }];
    expect(await send(batch, { type: BATCH })).toMatchObject({
      status: 400,
      field: "subject",
      index: 2,
    });
    expect(await stored()).toBe(0);
    expect(await send(batch.slice(0, 2), { type: BATCH })).toMatchObject({
      status: 202,
      ids: ["e1", "e2"],
    });
  });

  it.each([
    ["no token", {}, 401],
    ["a malformed token", { authorization: "Bearer nonsense" }, 401],
    ["another scheme", { authorization: "Basic dXNlcjpwYXNz" }, 401],
  ])("refuses a request with %s", async (_name, headers, status) => {
    expect(await send(EVENT, { headers: { authorization: "", ...headers } })).toMatchObject({
      status,
    });
    expect(await stored()).toBe(0);
  });

  it("refuses a token without the ingest scope", async () => {
    const headers = { authorization: `Bearer ${await tokenWith("read")}` };
    expect(await send(EVENT, { headers })).toMatchObject({ status: 403 });
  });

  it("returns 404 for an undeclared topic", async () => {
    expect(await send(EVENT, { topic: "comands" })).toEqual({
      status: 404,
      error: "topic 'comands' is not declared",
    });
  });

  it.each([
    ["no subject", { subject: undefined }, 400, "subject"],
    ["a blank subject", { subject: " " }, 400, "subject"],
    ["no id", { id: undefined }, 400, "id"],
    ["another version", { specversion: "0.3" }, 400, "specversion"],
  ])("refuses an event with %s and names the field", async (_name, change, status, field) => {
    expect(await send({ ...EVENT, ...change })).toMatchObject({ status, field });
    expect(await stored()).toBe(0);
  });

  it.each([
    "xstate.done.actor.charge",
    "done.invoke.charge",
    "error.platform.charge",
    "xsm.fulfil.after.5000",
    "*",
  ])("refuses the event type %s, which is reserved for the engine [SEC-04]", async (type) => {
    expect(await send({ ...EVENT, type })).toMatchObject({ status: 400, field: "type" });
    expect(await stored()).toBe(0);
  });

  it("returns 415 for a content type that is not a CloudEvent", async () => {
    expect(await send(EVENT, { type: "text/plain" })).toMatchObject({
      status: 415,
      field: "content-type",
    });
  });

  it.each(["gzip", "deflate", "br", "zstd", "GZIP", "identity, gzip"])(
    "refuses a body with the content encoding %s",
    async (encoding) => {
      const headers = { "content-encoding": encoding };
      expect(await send(EVENT, { headers })).toMatchObject({
        status: 415,
        field: "content-encoding",
      });
      expect(await stored()).toBe(0);
    },
  );

  it("accepts the identity content encoding", async () => {
    const headers = { "content-encoding": "identity" };
    expect(await send(EVENT, { headers })).toMatchObject({ status: 202 });
  });

  it("refuses invalid JSON", async () => {
    expect(await send("{")).toMatchObject({ status: 400, field: "body" });
  });

  it("refuses an event over 1 MiB before parsing it [SEC-01]", async () => {
    expect(await send("x".repeat(MIB + 1))).toMatchObject({ status: 413, field: "body" });
  });

  it("refuses a batch with an event over 1 MiB, and reports its index", async () => {
    const large = { ...EVENT, id: "e2", data: "x".repeat(MIB) };
    expect(await send([EVENT, large], { type: BATCH })).toMatchObject({ status: 413, index: 1 });
    expect(await stored()).toBe(0);
  });

  it("refuses a batch of more than a thousand events", async () => {
    const batch = Array.from({ length: 1_001 }, (_, index) => ({ ...EVENT, id: `e${index}` }));
    expect(await send(batch, { type: BATCH })).toMatchObject({ status: 413 });
  });

  it("answers 503 while the database cannot be reached", () => {
    const refused = Object.assign(new Error("connect"), { code: "ECONNREFUSED" });
    const response = responseOf(refusalOf(refused));
    expect(response.status).toBe(503);
    expect(response.headers.get("retry-after")).not.toBeNull();
  });
});

describe("ingesting events of the kinds that real producers send", () => {
  it("stores and shows a 64-bit id exactly", async () => {
    const data = '{"batchId":1234567890123456789}';
    await send(JSON.stringify({ ...EVENT, data: "D" }).replace('"D"', data));
    expect(stringifyTagged((await getEnvelope(database.prisma, "e1")).data.value)).toBe(data);
  });

  it("starts a separate conversation for each event with an empty correlation id", async () => {
    await send(
      ["a", "b"].map((id) => ({ ...EVENT, id, correlationid: "" })),
      { type: BATCH },
    );
    const rows = await database.prisma.event.findMany({ orderBy: { seq: "asc" } });
    expect(rows.map((row) => row.correlationId)).toEqual(["a", "b"]);
  });

  it("accepts a long multi-byte subject within the byte limit, and names an overlong or invalid field when refusing", async () => {
    const wide = (length: number) =>
      String.fromCodePoint(...Array.from({ length }, (_, at) => 0x4e00 + ((at * 7919) % 20_000)));
    expect(await send({ ...EVENT, subject: wide(682) })).toMatchObject({ status: 202 });
    for (const field of ["subject", "id", "correlationid", "causationid"]) {
      expect(await send({ ...EVENT, [field]: wide(1_000) })).toMatchObject({ status: 400, field });
    }
    expect(await send({ ...EVENT, time: "2027-02-30T10:00:00Z" })).toMatchObject({
      status: 400,
      field: "time",
    });
  });

  it("refuses an event without a subject or keyFrom field only if a machine consumes it, and mentions keyFrom in the error", async () => {
    const till = tillProject({ isBroken: false });
    await registerProject(
      fromPgPool(database.pool),
      defineProject({
        ...till,
        name: "keys",
        topics: ["events", "relayed", "plain", { name: "keyed", keyFrom: "partitionkey" }],
        observers: [{ name: "watcher", topic: "watched" }],
        relays: [{ name: "out", topic: "relayed", publish: async () => {} }],
        routes: ["plain", "keyed"].map((topic) => ({
          topic,
          type: EVENT.type,
          machine: "till",
          event: "PAY",
        })),
      }),
    );
    const event = { ...EVENT, subject: undefined };
    for (const topic of ["watched", "relayed"])
      expect(await send(event, { topic })).toMatchObject({ status: 202 });
    for (const topic of ["plain", "keyed"])
      expect(await send(event, { topic })).toMatchObject({
        status: 400,
        error: expect.stringContaining("keyFrom"),
      });
    expect(await send({ ...event, partitionkey: "p" }, { topic: "keyed" })).toMatchObject({
      status: 202,
    });
    expect(await stored()).toBe(3);
  });

  it("answers the CloudEvents webhook validation request (OPTIONS) with the allowed origin and rate", () => {
    const headers = { "WebHook-Request-Origin": "emitter.example.com" };
    const answer = serveHandshake(new Request("http://x/", { method: "OPTIONS", headers }), 120);
    expect(Object.fromEntries(answer.headers)).toEqual({
      allow: "OPTIONS, POST",
      "webhook-allowed-origin": "emitter.example.com",
      "webhook-allowed-rate": "120",
    });
  });
});

it("in a share, refuses a batch with another share's subject, and names the owner", async () => {
  await database.pool.query("INSERT INTO sagascope.share (name) VALUES ('1/2')");
  onTestFinished(async () => void (await database.pool.query("DELETE FROM sagascope.share")));
  const [own, foreign] = [1, 2].map((index) => ({
    ...EVENT,
    subject: ownSubject({ index, count: 2 }, "order"),
  }));
  expect(await send([own, foreign], { type: BATCH })).toEqual({
    status: 409,
    error: "the subject belongs to share 2/2, but this database holds share 1/2",
    field: "subject",
    index: 1,
  });
  expect(await send(foreign, { query: "?delayMs=1000" })).toMatchObject({ status: 409 });
  expect(await database.prisma.event.count()).toBe(0);
  expect(await send(own)).toMatchObject({ status: 202 });
});
