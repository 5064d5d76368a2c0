import fc from "fast-check";
import { afterAll, beforeAll, expect, it } from "vitest";
import { readEnvelope } from "../../envelope/read-envelope.ts";
import { defineProject } from "../../projects/define-project.ts";
import { instanceKeyOf } from "../../projects/instance-key.ts";
import { publishEvents } from "../../stores/postgres/outbox/publish-events.ts";
import { scheduleEvents } from "../../stores/postgres/outbox/schedule-events.ts";
import { registerProject } from "../../stores/postgres/projects/register-project.ts";
import { fromPg, fromPgPool } from "../../stores/postgres/sql.ts";
import { eventWithData, jsonSamples } from "../../testing/fixtures/inputs/json-samples.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../testing/fixtures/postgres/test-database.ts";
import { startTestEngine } from "../../testing/fixtures/postgres/test-engine.ts";
import { tillProject } from "../../testing/fixtures/sagas/till-project.ts";
import { sized } from "../../testing/fixtures/soak.ts";

const ID = "1234567890123456789";
const relayed: string[] = [];
const fed: string[] = [];
const project = defineProject({
  ...tillProject({ isBroken: false }),
  topics: [{ name: "commands", keyFrom: "partitionkey" }, "events"],
  routes: [
    { topic: "commands", type: "pay", machine: "till", event: "PAY" },
    { topic: "commands", type: "tip", machine: "till", event: "PAY", keyFrom: "/data/till" },
  ],
  relays: [
    {
      name: "out",
      topic: "events",
      publish: async ({ envelope }) => {
        relayed.push(envelope);
      },
    },
  ],
  feeds: [
    {
      name: "log",
      topic: "events",
      sink: async (batch) => {
        fed.push(...batch.map(({ envelope }) => envelope));
      },
    },
  ],
});

let database: TestDatabase;
let engine: Awaited<ReturnType<typeof startTestEngine>>;
beforeAll(async () => {
  database = await createTestDatabase();
  engine = await startTestEngine(database, project);
});
afterAll(async () => {
  await engine.stop(1_000);
  await database.drop();
});

it("relays and feeds deliver event data exactly as sent, for both immediate and scheduled events that have no subject", async () => {
  const texts = fc
    .sample(jsonSamples, { seed: 64, numRuns: sized(40, 400) })
    .map(({ text }) => text);
  const envelopes = texts.map((text, at) =>
    readEnvelope(eventWithData(text, { id: `r${at}`, subject: undefined })),
  );
  const sql = fromPg(database.pool);
  await publishEvents(sql, { topic: "events", envelopes, direction: "received" });
  await scheduleEvents(
    sql,
    envelopes.map((envelope) => ({ topic: "events", envelope, delayMs: 0 })),
    "received",
  );
  for (const seen of [relayed, fed]) {
    await expect.poll(() => seen.length, { timeout: 30_000 }).toBe(2 * texts.length);
    expect(seen.map((text) => text.slice(text.indexOf('"data":') + 7, -1))).toEqual([
      ...texts,
      ...texts,
    ]);
  }
});

it("events with the same key stay in order, whether the key comes from the topic's keyFrom, the route's keyFrom or the subject", async () => {
  const wide = String.fromCodePoint(
    ...Array.from({ length: 682 }, (_, at) => 0x4e00 + ((at * 7919) % 20_000)),
  );
  for (const [key, json] of [
    [ID, ID],
    [wide, `"${wide}"`],
  ]) {
    const ways = [
      { partitionkey: key },
      { type: "tip", partitionkey: "other", subject: undefined },
      { subject: key },
    ];
    const coins = Array.from({ length: 12 }, (_, at) => `${ID}${at}`);
    const envelopes = coins.map((n, at) =>
      readEnvelope(eventWithData(`{"n":${n},"till":${json}}`, { id: n, ...ways[at % 3] })),
    );
    await publishEvents(fromPg(database.pool), {
      topic: "commands",
      envelopes,
      direction: "received",
    });
    const read = async () =>
      (
        await database.pool.query("SELECT snapshot FROM sagascope.instance WHERE subject = $1", [
          key,
        ])
      ).rows[0]?.snapshot.context;
    await expect.poll(read, { timeout: 30_000 }).toEqual({ coins });
  }
});

it.each([
  [ID, ID],
  ["1.50", "1.50"],
  ['"заказ"', "заказ"],
  ['"\\ud83d\\ude00"', "😀"],
  ['"\\\\u0000"', "\\u0000"],
  ...[
    "null",
    "true",
    "{}",
    '" "',
    '"a\\u0000"',
    '"\\udc00"',
    '"\\ud83f\\udffe"',
    `"${"x".repeat(1_025)}"`,
  ].map((json) => [json, undefined]),
])(
  "the SQL function sagascope.event_key extracts the same instance key as instanceKeyOf (case %#)",
  async (json, key) => {
    const text = eventWithData(`{"noise":"\\u0000\\ud800","a/b":[0, ${json} ]}`);
    const { rows } = await database.pool.query(
      "SELECT sagascope.event_key($1, '/data/a~1b/1') AS key",
      [text],
    );
    expect([rows[0].key ?? undefined, instanceKeyOf(text, "/data/a~1b/1")]).toEqual([key, key]);
  },
);

it("only the project that owns a topic may set its keyFrom", async () => {
  const other = defineProject({
    name: "other",
    machines: [],
    routes: [],
    topics: [{ name: "commands", keyFrom: "id" }],
  });
  await expect(registerProject(fromPgPool(database.pool), other)).rejects.toThrow(
    "belongs to project 'shop'",
  );
});
