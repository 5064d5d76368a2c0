// The stored orders of a generated shop, however its events arrive and leave. Events are written by SQL, as by any release.
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import type { ObserverDefinition } from "../../../packages/core/src/projects/project.ts";
import { addListing } from "../../../packages/core/src/receivers/new-addresses.ts";
import { planErasure } from "../../../packages/core/src/stores/postgres/erasure/plan-erasure.ts";
import { runErasure } from "../../../packages/core/src/stores/postgres/erasure/run-erasure.ts";
import { judgeStalls } from "../../../packages/core/src/stores/postgres/incidents/judge-stalls.ts";
import { resolveOvertakenOrders } from "../../../packages/core/src/stores/postgres/incidents/resolve-orders.ts";
import {
  claimSurvey,
  storeSurvey,
} from "../../../packages/core/src/stores/postgres/projects/broker-surveys.ts";
import {
  claimReceiver,
  recordReceiverSample,
} from "../../../packages/core/src/stores/postgres/projects/receiver-readings.ts";
import { registerProject } from "../../../packages/core/src/stores/postgres/projects/register-project.ts";
import { fromPgPool, type SqlPool } from "../../../packages/core/src/stores/postgres/sql.ts";
import { diagnoseSubject } from "../../../packages/core/src/stores/postgres/subjects/diagnose-subject.ts";
import { indexOrders } from "../../../packages/core/src/stores/postgres/traffic/index-orders.ts";
import { listObservedSteps } from "../../../packages/core/src/stores/postgres/traffic/list-observed-steps.ts";
import { listQuietOrders } from "../../../packages/core/src/stores/postgres/traffic/list-quiet-orders.ts";
import { tablesMentioning } from "../../../packages/core/src/testing/fixtures/postgres/tables-mentioning.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../../packages/core/src/testing/fixtures/postgres/test-database.ts";
import { DAY, HOUR, MINUTE, SECOND, shop } from "./shops.ts";

interface ShopEvent {
  readonly subject: string;
  readonly type: string;
  readonly atMs: number;
  readonly data?: object;
  readonly id?: string;
  readonly source?: string;
  readonly hasFailed?: boolean;
}

const NOW_MS = Date.now();
const INSERT = `
  INSERT INTO sagascope.event (id, source, type, subject, topic, correlation_id, direction, envelope, sent_at, has_failed)
  SELECT coalesce(id, gen_random_uuid()::text), coalesce(source, 'shop'), type, subject, 'bus', subject, 'received', envelope::json, to_timestamp("atMs" / 1000), "hasFailed"
  FROM json_to_recordset($1::json) AS e (subject text, type text, "atMs" float8, envelope text, id text, source text, "hasFailed" boolean)`;

let database: TestDatabase;
let sql: SqlPool;
beforeEach(async () => {
  database = await createTestDatabase();
  sql = fromPgPool(database.pool);
});
afterEach(() => database.drop());

const rowsOf = (events: readonly ShopEvent[]): string =>
  JSON.stringify(
    events.map(({ data, ...one }) => ({ ...one, envelope: JSON.stringify({ data }) })),
  );
const store = (events: readonly ShopEvent[]) => database.pool.query(INSERT, [rowsOf(events)]);
const index = () => indexOrders(sql, { renewsAll: true });
const register = (observer: Partial<ObserverDefinition> = {}) =>
  registerProject(
    sql,
    defineProject({
      name: "shop",
      observers: [{ name: "shop", topic: "bus", ...observer }],
      receivers: [
        { name: "warehouse", topic: "bus", types: ["paid"], queue: "inventory_queue" },
        { name: "audit", topic: "bus", types: ["placed", "paid", "picked"] },
      ],
    }),
  );
const quietAfter = async (type: string) =>
  (await listQuietOrders(sql)).groups.find(({ usually }) => usually.after.event === type);
const diagnosisOf = async (subject: string) => (await diagnoseSubject(sql, subject)).diagnosis;

/** Each order's stored steps, as its types by then with the time of arrival, and whether it is still there. */
async function storedVisits(): Promise<string[]> {
  const { rows } = await database.pool.query(`
    SELECT (SELECT subject FROM sagascope.event WHERE seq = o.last_seq), s.types, v.arrived_at, v.step_id = o.step_id AS is_last
    FROM sagascope.observed_order o JOIN sagascope.observed_visit v ON v.order_id = o.id JOIN sagascope.observed_step s ON s.id = v.step_id`);
  return rows
    .map(({ subject, types, arrived_at, is_last }) =>
      [
        subject,
        types.map(({ event }: { event: string }) => event).sort(),
        +arrived_at,
        is_last,
      ].join(" "),
    )
    .sort();
}

function visitsIn(events: readonly ShopEvent[]): string[] {
  return events
    .map(({ subject, atMs }) => {
      const own = events.filter((one) => one.subject === subject);
      const types = own.filter((one) => one.atMs <= atMs).map(({ type }) => type);
      return [subject, types.sort(), atMs, types.length === own.length].join(" ");
    })
    .sort();
}

describe("a generated shop, whose order service has been down for two days", () => {
  const TO = 18.5 * DAY;
  const outages = [{ service: "orders", from: TO - 2 * DAY, to: TO + DAY }];
  const { steps } = shop({ seed: 101, perDay: 90, from: 2 * DAY, to: TO, outages });
  const events = steps
    .flatMap(({ type, kind, visits }) =>
      visits.map(({ id, at }) => ({
        ...{ subject: `order-${id}`, type, atMs: Math.round(NOW_MS - 10 * MINUTE - TO + at) },
        // PostgreSQL's JSON operators fail on a NUL.
        data: type === "placed" ? { note: "\0", item: { isDigital: kind === "download" } } : {},
      })),
    )
    .sort((one, other) => one.atMs - other.atMs);
  const expected = visitsIn(events);
  const stalled = steps
    .filter(({ type }) => type === "paid")
    .flatMap(({ visits }) => visits.filter(({ leftAt }) => leftAt > TO));

  it("gets the same rows from before the upgrade as partition by partition, and lists every stall", async () => {
    await store(events);
    await register();
    expect(await listQuietOrders(sql)).toMatchObject({ isIndexing: true, groups: [] });
    while (await indexOrders(sql)) expect((await listObservedSteps(sql)).isIndexing).toBe(true);
    expect(await storedVisits()).toEqual(expected);
    const whole = await quietAfter("paid");
    expect(stalled.length).toBeGreaterThan(100);
    expect(whole).toMatchObject({ count: stalled.length, usually: { verdict: "quiet" } });
    expect(whole?.usually.isUnconfirmed).toBeUndefined();

    await database.pool.query("DELETE FROM sagascope.event");
    await index();
    expect(await tablesMentioning(database.pool, "confirmed")).toEqual([]);
    for (const type of new Set(events.map((one) => one.type).toReversed()))
      for (const partition of [0, 1]) {
        await store(
          events.filter((one) => one.type === type && one.subject.length % 2 === partition),
        );
        await indexOrders(sql);
      }
    await index();
    expect(await storedVisits()).toEqual(expected);
    expect((await quietAfter("paid"))?.orders.map(({ subject }) => subject)).toEqual(
      whole?.orders.map(({ subject }) => subject),
    );
  }, 60_000);

  it("follows retention and erasure, by this release or an earlier one", async () => {
    await register();
    await store(events);
    await index();
    const [own = "", earlier = ""] =
      (await quietAfter("paid"))?.orders.map((one) => one.subject) ?? [];
    const plan = await planErasure(sql, { subjects: [own], actor: "ada" });
    await runErasure(sql, { id: plan.id, hash: plan.hash, actor: "ada", reason: "request 17" });
    expect((await quietAfter("paid"))?.count).toBe(stalled.length - 1);

    await database.pool.query("DELETE FROM sagascope.event WHERE subject = $1", [earlier]);
    expect(await tablesMentioning(database.pool, `${earlier},`)).toEqual([]);
    expect(JSON.stringify(await listQuietOrders(sql))).not.toContain(`"${earlier}"`);
    const cutoffMs = NOW_MS - 9 * DAY;
    await database.pool.query("DELETE FROM sagascope.event WHERE sent_at < $1", [
      new Date(cutoffMs),
    ]);
    await index();
    // An order is kept whole until its last event expires.
    const kept = new Set(events.flatMap(({ subject, atMs }) => (atMs >= cutoffMs ? subject : [])));
    for (const subject of [own, earlier]) kept.delete(subject);
    expect(await storedVisits()).toEqual(
      visitsIn(events.filter(({ subject }) => kept.has(subject))),
    );
  }, 60_000);
});

/** Orders that began a minute apart, the first `startMs` ago. */
function ordersOf(
  [first, count]: readonly [number, number],
  types: string,
  { startMs = 5 * HOUR, data = (_no: number): object => ({}) } = {},
): ShopEvent[] {
  return Array.from({ length: count }, (_, at) => first + at).flatMap((no) =>
    types.split(" ").map((type, at) => ({
      ...{ subject: `order-${no}`, type, data: at === 0 ? data(no) : {} },
      atMs: NOW_MS - startMs + no * MINUTE + at * 2 * SECOND,
    })),
  );
}

const HEALTHY = ordersOf([0, 30], "placed paid picked");

it("leaves an order at its step, however and however often its message is retried", async () => {
  const observers = ["shop", "recovery"].map((name) => ({ name, topic: "bus", source: name }));
  await registerProject(sql, defineProject({ name: "shop", observers }));
  // Every event of an order has the same data, and the healthy orders use their own id as each message's.
  const withData = (one: ShopEvent): ShopEvent => ({
    ...one,
    id: one.subject,
    data: { order: one.subject },
  });
  const failing = ordersOf([40, 25], "placed").map(withData);
  const ways: readonly Partial<ShopEvent>[] = [
    { source: "recovery" },
    { source: "recovery", id: undefined, hasFailed: true },
    { source: "recovery", type: "later", hasFailed: true },
    { source: "shop-retry-1000", id: undefined },
    { type: "placed.retry", data: { attempt: 2 } },
  ];
  const retries = failing.flatMap((one, no) =>
    Array.from({ length: no === 1 ? 600 : 2 }, (_, at) => ({
      ...{ ...one, ...ways[no % ways.length] },
      atMs: one.atMs + (at + 1) * SECOND,
    })),
  );
  const healthy = ordersOf([0, 40], "placed picked").map(withData);
  await store([...retries, ...healthy, ...failing]);
  await index();
  expect(await storedVisits()).toEqual(visitsIn([...healthy, ...failing]));
  expect(await quietAfter("placed")).toMatchObject({ count: 25 });
  for (const { subject } of failing.slice(0, ways.length))
    expect((await diagnosisOf(subject))?.summary).toMatch(
      / has been quiet .* since placed; picked usually follows/,
    );

  const recovered = withData({ subject: "order-41", type: "picked", atMs: NOW_MS - HOUR });
  await store([recovered]);
  await index();
  expect(await storedVisits()).toEqual(visitsIn([...healthy, ...failing, recovered]));
});

it("words a diagnosis without the package of its types, unless an observer lists one outside it", async () => {
  const types = ["Placed", "Paid", "Picked"].map((name) => `com.example.shop.${name}`);
  await register({ types });
  await store([
    ...ordersOf([0, 25], types.join(" ")),
    ...ordersOf([30, 1], types.slice(0, 2).join(" ")),
  ]);
  await index();
  const { lead, summary, causes } = (await diagnosisOf("order-30")) ?? {};
  expect(summary).toMatch(/since Paid.* Picked usually follows/);
  expect(`${lead} ${summary}`).not.toContain("example");
  expect(causes?.[0]?.problem).toMatchObject({ usually: { after: { event: types[1] } } });

  await register({ types: [...types, "com.example.billing.Paid"] });
  await index();
  expect((await diagnosisOf("order-30"))?.summary).toContain("since shop.Paid");
});

it("resolves two outages at one step separately, and no order that was abandoned outside them", async () => {
  const isLost = (no: number) => (no >= 200 && no < 220) || (no >= 400 && no < 420);
  const abandoned = [270, 320, 470, 599];
  const orderOf = (no: number) =>
    ordersOf([no, 1], isLost(no) || abandoned.includes(no) ? "paid" : "paid picked", {
      startMs: 11 * HOUR,
    });
  const resolve = async (subject: string) => {
    await index();
    await judgeStalls(sql);
    return (await resolveOvertakenOrders(sql, { subject, actor: "ada", reason: "shipped" })).count;
  };
  await register();
  await store(Array.from({ length: 599 }, (_, no) => orderOf(no)).flat());
  expect(await resolve("order-400")).toBe(20);
  // That the newest order is abandoned does not extend the earlier outage.
  await store(orderOf(599));
  expect(await resolve("order-200")).toBe(20);
  expect((await quietAfter("paid"))?.orders.map(({ subject }) => subject)).toEqual(
    abandoned.map((no) => `order-${no}`),
  );
  const { summary } = (await diagnosisOf("order-200")) ?? {};
  expect(summary).toContain("an operator resolved");
  expect(summary).not.toContain("quiet");
  expect((await diagnosisOf("order-270"))?.summary).toContain("has been quiet");
}, 60_000);

it("indexes an event whose transaction commits after a later one", async () => {
  await register();
  const [slow, fast] = [ordersOf([1, 1], "placed"), ordersOf([2, 1], "placed")];
  const connection = await database.pool.connect();
  try {
    await connection.query("BEGIN");
    await connection.query(INSERT, [rowsOf(slow)]);
    await store(fast);
    await index();
    await connection.query("COMMIT");
  } finally {
    connection.release(true);
  }
  await indexOrders(sql);
  expect(await storedVisits()).toEqual(visitsIn([...slow, ...fast]));
});

it("renews a summary soon when history arrives, and reads corrected events again", async () => {
  await register();
  await store(ordersOf([0, 31], "placed paid"));
  await indexOrders(sql);
  expect(await quietAfter("paid")).toBeUndefined();
  await store(HEALTHY.filter(({ type }) => type === "picked"));
  await expect
    .poll(() => indexOrders(sql).then(() => quietAfter("paid")), { timeout: 20_000 })
    .toMatchObject({ count: 1 });

  await database.pool.query(
    "UPDATE sagascope.event SET subject = 'order-30' WHERE subject = 'order-29' AND type = 'picked'",
  );
  expect((await diagnosisOf("order-30"))?.summary).toMatch(/not compared while/);
  await indexOrders(sql);
  expect(await storedVisits()).toContainEqual(
    expect.stringMatching(/^order-29 paid,placed \d+ true$/),
  );
});

it("indexes an order again if an erasure deletes only some of its events", async () => {
  await register({ searchable: ["email"] });
  const emails = ["ada@example.org", "bo@example.org"];
  const events = ordersOf([1, 1], "placed paid").map((one, at) => ({
    ...one,
    data: { email: emails[at] },
  }));
  await store(events);
  await index();
  const plan = await planErasure(sql, { address: "ada@example.org", actor: "ada" });
  await runErasure(sql, { id: plan.id, hash: plan.hash, actor: "ada", reason: "request 18" });
  await indexOrders(sql);
  expect(await storedVisits()).toEqual(visitsIn(events.slice(1)));
});

it("stores nothing for a project without observers, or once they are removed", async () => {
  await store(HEALTHY);
  await index();
  expect(await tablesMentioning(database.pool, "picked")).toEqual(["event"]);
  await register();
  await index();
  expect(await storedVisits()).toEqual(visitsIn(HEALTHY));
  await registerProject(
    sql,
    defineProject({ name: "shop", observers: [{ name: "a", topic: "b" }] }),
  );
  await index();
  expect(await tablesMentioning(database.pool, "picked")).not.toContain("observed_step");
  expect(await storedVisits()).toEqual([]);
});

describe("compareBy", () => {
  const kinds = (isDigital: boolean) => ({ data: () => ({ note: "\0", item: { isDigital } }) });
  const mixed = [
    ...ordersOf([0, 90], "placed paid picked", kinds(false)).filter(
      ({ subject }) => !/[123]$/.test(subject),
    ),
    ...ordersOf([0, 90], "placed paid", kinds(true)).filter(({ subject }) =>
      /[123]$/.test(subject),
    ),
    ...ordersOf([100, 2], "placed paid", kinds(false)),
  ];

  it("finds the stalls that a second kind of order hides, also if it is added later", async () => {
    await register();
    await store(mixed);
    await index();
    expect(await quietAfter("paid")).toBeUndefined();
    await register({ compareBy: "item.isDigital" });
    expect(await listQuietOrders(sql)).toMatchObject({ isIndexing: true });
    await index();
    expect((await quietAfter("paid"))?.orders).toMatchObject([
      { subject: "order-100" },
      { subject: "order-101" },
    ]);
    expect((await diagnosisOf("order-100"))?.summary).toContain("has been quiet");
    expect((await diagnosisOf("order-81"))?.summary).toContain("usually nothing follows");
  });

  it("stores no value, and still compares orders if each has its own", async () => {
    await register({ compareBy: "customer" });
    const data = (no: number) => ({ customer: `Ada Lovelace ${no}` });
    await store(ordersOf([0, 150], "placed paid picked", { data }));
    await store(ordersOf([150, 1], "placed paid", { data }));
    await index();
    expect(await tablesMentioning(database.pool, "Lovelace")).toEqual(["event"]);
    expect(await quietAfter("paid")).toMatchObject({ count: 1 });
  });
});

describe("the diagnosis of a stalled order", () => {
  const USUAL = "picked usually follows within 2 s.";
  const report = async (address: string, backlog: number, hasConsumers: boolean, agoMs = 0) => {
    const claim = await claimReceiver(sql, { project: "shop", topic: "bus", address }, -1);
    const counts = { backlog, hasConsumers, isComplete: true };
    if (claim)
      await recordReceiverSample(
        sql,
        { ...claim, atMs: claim.atMs - agoMs },
        { broker: "kafka", counts },
      );
  };
  beforeEach(async () => {
    await register({ types: ["placed", "paid", "picked"] });
    await store([...HEALTHY, ...ordersOf([40, 12], "placed paid")]);
    await index();
  });

  it("lists the candidates, and then names the receiver that has lost its consumer", async () => {
    expect((await diagnosisOf("order-42"))?.summary).toMatch(
      `order-42 has been quiet for 4 h, since paid; ${USUAL} The cause may be inventory_queue, which has not been read from the broker, or audit, which`,
    );
    expect((await quietAfter("paid"))?.usually.isUnconfirmed).toBe(true);
    await report("inventory_queue", 0, true, MINUTE);
    await report("inventory_queue", 12, false);
    await report("audit", 0, true);
    const fact =
      "order-42 (paid, 4 h ago) and 11 other orders are waiting for inventory_queue, which has no consumer.";
    expect(await diagnosisOf("order-42")).toMatchObject({ lead: fact, summary: fact });
    const group = await quietAfter("paid");
    expect(group).toMatchObject({ count: 12, receivers: [{ address: "inventory_queue" }] });
    expect(group?.usually.isUnconfirmed).toBeUndefined();
  });

  it("names neither of two receivers that have stopped together, and counts no finished order", async () => {
    await report("inventory_queue", 12, false);
    await report("audit", 114, false);
    expect((await diagnosisOf("order-42"))?.summary).toMatch(
      /waiting for inventory_queue, which has no consumer, or audit, which has no consumer\.$/,
    );
    expect((await diagnosisOf("order-7"))?.summary).not.toContain("audit");
    await judgeStalls(sql);
    expect(await listQuietOrders(sql)).toMatchObject({ groups: [{ count: 12 }], possible: [] });
  });

  it("counts no cancelled order, although its message waits in the stuck queue", async () => {
    const receivers = [{ name: "warehouse", topic: "bus", types: ["paid", "cancelled"] }];
    const observers = [{ name: "shop", topic: "bus" }];
    await registerProject(sql, defineProject({ name: "shop", observers, receivers }));
    await store(ordersOf([60, 7], "placed cancelled"));
    await index();
    await report("warehouse", 0, true, MINUTE);
    await report("warehouse", 14, false);
    await judgeStalls(sql);
    expect(await listQuietOrders(sql)).toMatchObject({
      groups: [{ count: 12, stall: { isInQueue: true } }],
      possible: [],
    });
    expect((await diagnosisOf("order-66"))?.summary).not.toContain("warehouse");
  });

  it("names a receiver of an earlier event if it sends the next one", async () => {
    const receivers = [{ name: "shop", topic: "bus", types: ["placed"], queue: "early_queue" }];
    const observers = [{ name: "shop", topic: "bus" }];
    await registerProject(sql, defineProject({ name: "shop", observers, receivers }));
    await index();
    await report("early_queue", 12, false);
    expect((await diagnosisOf("order-42"))?.lead).toMatch(
      /^order-42 \(paid, 4 h ago\) .* waiting for early_queue/,
    );
  });

  it("keeps the culprit in the lead, however long the names are", async () => {
    const queue = "warehouse-".repeat(12);
    const receivers = [{ name: "warehouse", topic: "bus", types: ["paid"], queue }];
    const observers = [{ name: "shop", topic: "bus" }];
    await registerProject(sql, defineProject({ name: "shop", observers, receivers }));
    await index();
    await report(queue, 12, false);
    expect((await diagnosisOf("order-42"))?.lead).toContain(`waiting for ${queue}`);
  });

  it("says that the message was consumed, and names a new topic", async () => {
    const receivers = [
      { name: "warehouse", topic: "bus", types: ["paid"], queue: "inventory_queue" },
    ];
    const observers = [{ name: "shop", topic: "bus" }];
    await registerProject(sql, defineProject({ name: "shop", observers, receivers }));
    await index();
    await report("inventory_queue", 0, true);
    const claim = await claimSurvey(sql, { project: "shop", broker: "kafka" }, 0);
    const listing = { atMs: Date.now(), topics: ["bus", "other"] };
    const added = { kind: "topic", name: "stock.v2", isObserved: false } as const;
    if (claim)
      await storeSurvey(
        sql,
        claim,
        addListing(addListing(undefined, [], listing), [added], listing),
      );
    const { summary, lead } = (await diagnosisOf("order-42")) ?? {};
    expect(lead).toMatch(
      /^order-42 has been quiet for 4 h, since paid, and its message was consumed from inventory_queue/,
    );
    expect(summary).toMatch(/new and not observed: topic 'stock.v2'\.$/);
    expect((await listQuietOrders(sql)).newAddresses).toHaveLength(1);
    expect((await diagnosisOf("order-7"))?.summary).not.toMatch(/stock.v2|consumed/);
  });

  it("takes a type that no observer lists as a step like any other", async () => {
    await store([
      ...ordersOf([60, 30], "placed declined cancelled"),
      ...ordersOf([90, 1], "placed declined"),
    ]);
    await index();
    expect((await diagnosisOf("order-90"))?.summary).toMatch(
      /^order-90 has been quiet .* since declined; cancelled usually follows/,
    );
  });
});
