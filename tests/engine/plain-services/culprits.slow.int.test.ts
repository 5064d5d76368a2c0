// Checks which receiver the diagnosis, incidents and list of quiet orders blame, in generated shops whose broken service is known.
import { afterAll, beforeAll, expect, it } from "vitest";
import { comparisonSentences } from "../../../packages/core/src/operations/diagnosis/comparison-text.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import {
  addSample,
  type ReceiverRecord,
} from "../../../packages/core/src/receivers/receiver-record.ts";
import { judgeStalls } from "../../../packages/core/src/stores/postgres/incidents/judge-stalls.ts";
import { listStalls } from "../../../packages/core/src/stores/postgres/incidents/list-stalls.ts";
import { registerProject } from "../../../packages/core/src/stores/postgres/projects/register-project.ts";
import { fromPgPool, type SqlPool } from "../../../packages/core/src/stores/postgres/sql.ts";
import { indexOrders } from "../../../packages/core/src/stores/postgres/traffic/index-orders.ts";
import { listOrdersInProgress } from "../../../packages/core/src/stores/postgres/traffic/list-open-orders.ts";
import { listQuietOrders } from "../../../packages/core/src/stores/postgres/traffic/list-quiet-orders.ts";
import { readKnownServices } from "../../../packages/core/src/stores/postgres/traffic/read-orders.ts";
import { compareSubject } from "../../../packages/core/src/stores/postgres/traffic/read-usually.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../../packages/core/src/testing/fixtures/postgres/test-database.ts";
import { sized } from "../../../packages/core/src/testing/fixtures/soak.ts";
import { MINUTE } from "./shops.ts";
import { FAULTS, MAILER_STOPS, type Topology, topology } from "./topologies.ts";

const SEEDS = Array.from(
  { length: FAULTS.length * MAILER_STOPS.length * sized(1, 10) },
  (_, no) => no,
);

const CLEAR = ["event", "stall", "receiver_reading", "observed_order", "observed_step"]
  .map((table) => `DELETE FROM sagascope.${table}`)
  .join(";");
const INSERT_EVENTS = `
  INSERT INTO sagascope.event (id, source, type, subject, topic, correlation_id, direction, envelope, sent_at, recorded_at)
  SELECT subject || type, source, type, subject, 'bus', subject, 'received', '{}', at, at
  FROM json_to_recordset($1::json) AS e (subject text, type text, source text, "atMs" float8),
    to_timestamp(round("atMs" + $2) / 1000) AS at
  WHERE "atMs" <= 0 ORDER BY at`;
const INSERT_READING = `
  INSERT INTO sagascope.receiver_reading (project, topic, address, claimed_at, record) VALUES ('shop', 'bus', $1, now(), $2)`;

let database: TestDatabase;
let sql: SqlPool;
beforeAll(async () => {
  database = await createTestDatabase();
  sql = fromPgPool(database.pool);
});
afterAll(() => database.drop());

async function observe({ observers, queues, events, retries }: Topology): Promise<void> {
  const nowMs = Date.now();
  await database.pool.query(CLEAR);
  await registerProject(
    sql,
    defineProject({
      name: "shop",
      observers: observers.map((one) => ({ ...one, topic: "bus" })),
      receivers: queues.map(({ name, queue, types }) => ({ name, queue, types, topic: "bus" })),
    }),
  );
  await database.pool.query(INSERT_EVENTS, [JSON.stringify([...events, ...retries]), nowMs]);
  for (const { queue, readings } of queues) {
    let record: ReceiverRecord | undefined;
    for (const { atMs, counts } of readings)
      record = addSample(record, { broker: "rabbitmq", counts }, nowMs + atMs);
    await database.pool.query(INSERT_READING, [queue, JSON.stringify(record)]);
  }
  await indexOrders(sql, { renewsAll: true });
  await judgeStalls(sql);
}

const addressesOf = (receivers: readonly { readonly address: string }[] = []): string[] =>
  receivers.map(({ address }) => address);

/** Judges one shop, and returns the queues that are named for its broken service. */
async function judge(shop: Topology, title: string): Promise<readonly string[]> {
  const { fault, broken, held, cancelled } = shop;
  await observe(shop);
  const known = await readKnownServices(sql);
  const textOf = async (subject = "") => {
    const comparison = await compareSubject(sql, known, subject);
    return { ...comparison, ...comparisonSentences(subject, comparison) };
  };
  expect.soft((await textOf(cancelled.at(-1))).isStalled, title).toBe(false);
  const inProgress = await listOrdersInProgress(sql, 200);
  expect
    .soft(
      inProgress.filter(({ subject }) => cancelled.includes(subject)),
      title,
    )
    .toEqual([]);

  const stalls = await listStalls(sql);
  expect.soft(stalls.length, title).toBe(broken === undefined ? 0 : 1);
  const [stall] = stalls;
  if (stall === undefined) return [];
  const named = addressesOf(stall.receiver ? [stall.receiver] : stall.candidates);
  expect.soft(named, title).toContain(broken);
  const { receivers, sentences } = await textOf(held[3]);
  expect.soft(addressesOf(receivers), title).toEqual(named);
  expect.soft(sentences.length, title).toBeLessThanOrEqual(2);

  const { groups, possible } = await listQuietOrders(sql);
  const own = [...groups, ...possible].filter((group) => group.stall?.key === stall.key);
  const listed = own.flatMap(({ orders }) => orders.map(({ subject }) => subject));
  expect
    .soft(
      own.map((group) => addressesOf(group.receivers)),
      title,
    )
    .toEqual([named]);
  expect.soft(listed.length, title).toBe(stall.count);
  expect
    .soft(
      listed.filter((subject) => cancelled.includes(subject)),
      title,
    )
    .toEqual([]);
  // The newest two may not be due yet.
  expect.soft(listed, title).toEqual(expect.arrayContaining(held.slice(0, -2)));

  expect.soft(stall.isOvertaken, title).toBe(fault === "dropped");
  if (fault === "stops") expect.soft(stall.level, title).toBe("page");
  else if (fault === "dropped") expect.soft(stall.level, title).toBe("warning");
  else expect.soft(stall.level, title).not.toBe("new");
  return named;
}

it("names the broken service or lists it among candidates, and never a stopped mailer alone", {
  timeout: sized(900_000, 3_600_000),
}, async () => {
  const results: (Topology & { readonly isNamed: boolean })[] = [];
  for (const seed of SEEDS) {
    const shop = topology(seed);
    const title = `seed ${seed}: ${shop.broken} ${shop.fault}, the mailer stops ${shop.mailerStops}`;
    const named = await judge(shop, title);
    if (shop.broken !== undefined) results.push({ ...shop, isNamed: named.length === 1 });
  }
  const namedShareOf = (isChosen: (shop: Topology) => boolean): number => {
    const chosen = results.filter(isChosen);
    return chosen.filter(({ isNamed }) => isNamed).length / chosen.length;
  };
  const isShownByBroker = ({ fault, mailerStops }: Topology) =>
    ["stops", "crashes"].includes(fault) && mailerStops !== "together";
  expect(namedShareOf(isShownByBroker)).toBeGreaterThanOrEqual(0.95);
  expect(namedShareOf(({ namesAgree }) => namesAgree)).toBeGreaterThanOrEqual(0.9);
  expect(namedShareOf(() => true)).toBeGreaterThanOrEqual(0.55);
});

it("finds a stopped service although a timeout cancels its orders, and blames no mailer for those", {
  timeout: sized(120_000, 900_000),
}, async () => {
  for (const seed of SEEDS) {
    const shop = topology(seed, 12 * MINUTE);
    if (shop.fault === "stops")
      await judge(shop, `seed ${seed}: ${shop.broken}, the mailer stops ${shop.mailerStops}`);
  }
});
