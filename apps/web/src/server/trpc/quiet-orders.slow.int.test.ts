// Observed orders without documents or a chart, as the console and the CLI compare them.
import { createEnvelope, defineProject } from "@sagascope/core";
import { indexOrders } from "@sagascope/core/internal";
import { fromPgPool } from "@sagascope/core/postgres";
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { postgresIntakeStore } from "../../../../../packages/core/src/stores/postgres/outbox/postgres-intake-store.ts";
import { registerProject } from "../../../../../packages/core/src/stores/postgres/projects/register-project.ts";
import { runHere } from "../../../../worker/src/cli/testing/run-here.ts";
import { openTestDatabase, type WebTestDatabase } from "../testing/open-test-database.ts";
import { seedChart, seedInstance, seedWorker } from "../testing/seed-rows.ts";
import { actorAs, callerAs } from "./testing/caller-as.ts";

const [SECOND, MINUTE, HOUR] = [1_000, 60_000, 3_600_000];
const CARD = "4111 1111 1111 1111";
const NOW_MS = Date.now();
const STEPS = [
  ["sales", "order.placed", 0],
  ["payments", "payment.captured", 2],
  ["stock", "stock.picked", 39],
  ["sales", "order.shipped", 60],
] as const;
/** How many steps an order has taken, if not all. */
const STALLED: Readonly<Record<number, number>> = { 0: 2, 41: 1, 42: 2, 43: 2, 44: 2 };
/** Order 42 began a little over three hours ago. */
const startOf = (order: number): number => NOW_MS - 3 * HOUR - (43 - order) * MINUTE;

let database: WebTestDatabase;
const viewer = () => callerAs("viewer", database);
const limited = () =>
  callerAs("viewer", { ...database, actor: { ...actorAs("viewer"), machines: ["order"] } });
const diagnosisOf = async (order: number, caller = viewer()) =>
  (await caller.subjects.diagnosis({ subject: `order-${order}` })).diagnosis;

const eventOf = (order: number, topic: string, type: string, sentAtMs: number) => ({
  topic,
  // PostgreSQL's JSON operators fail on a NUL.
  envelope: createEnvelope({
    type,
    source: `/${topic}`,
    subject: `order-${order}`,
    data: { [CARD]: `\0${CARD}` },
  }),
  sentAtMs,
});

beforeAll(async () => {
  database = await openTestDatabase();
  const sql = fromPgPool(database.pool);
  const observers = [
    { name: "shop", topic: "sales", finalTypes: ["order.cancelled"] },
    { name: "cashier", topic: "payments" },
    { name: "warehouse", topic: "stock" },
  ];
  await registerProject(sql, defineProject({ name: "shop", observers }));
  const events = Array.from({ length: 45 }, (_, order) =>
    STEPS.slice(0, STALLED[order]).map(([topic, type, seconds]) =>
      eventOf(order, topic, type, startOf(order) + seconds * SECOND),
    ),
  ).flat();
  events.push(eventOf(44, "sales", "order.cancelled", startOf(44) + MINUTE));
  // As from Kafka's history: topic by topic, and here with the newest orders first.
  for (const name of ["stock", "payments", "sales"])
    await postgresIntakeStore(sql).receive(events.filter(({ topic }) => topic === name).reverse());
  await indexOrders(sql);
});
afterEach(() => database.prisma.worker.deleteMany());
afterAll(() => database.drop());

const FACT =
  "order-42 has been quiet for 3 h, since payment.captured; stock.picked (40) or order.cancelled (1) usually follows within 37 s.";
const QUIET = `${FACT} The step has been observed for less than a week, so its service may just be closed.`;

const reportIntake = (report: object) =>
  seedWorker(database.prisma, {
    inputs: [{ kind: "intake", name: "kafka stock", broker: "kafka", queue: "stock", ...report }],
    inputsAt: new Date(),
  });

it("names a project that only observes, and hides the pages for machines", async () => {
  const counts = { projects: ["shop"], hasOnlySources: true, hasServices: true };
  expect(await viewer().shell.counts()).toMatchObject(counts);
  expect(await limited().shell.counts()).toMatchObject({ projects: [], hasServices: false });
});

describe("the diagnosis", () => {
  it("says what usually follows, with the status and exit code of any observed order", async () => {
    expect(await diagnosisOf(42)).toMatchObject({
      status: "unknown",
      summary: QUIET,
      causes: [{ problem: { kind: "last-seen", usually: { verdict: "quiet" } } }],
    });
    const path = await viewer().choreography.path({ subject: "order-42" });
    expect(path.diagnosis?.summary).toContain(QUIET);
    expect(await runHere({ DATABASE_URL: database.url }, ["diagnose", "order-42"])).toMatchObject({
      code: 0,
      stdout: expect.stringContaining(FACT),
    });
  });

  it.each([
    [40, "usually nothing follows: none of 40 orders with these events went on in up to 3 h."],
    [
      0,
      "In the last four weeks, 41 of 44 orders with these events went on, to stock.picked (40) or order.cancelled (1).",
    ],
    [44, "No further event is expected, because order.cancelled is listed in finalTypes."],
  ])("does not call order %i quiet", async (order, text) => {
    const { summary } = (await diagnosisOf(order)) ?? {};
    expect(summary).toContain(text);
    expect(summary).not.toMatch(/quiet|finished/);
  });

  it("lists the events in the order in which they were sent", async () => {
    expect((await diagnosisOf(40))?.summary).toMatch(
      /^Seen: order.placed from shop, payment.captured from cashier, stock.picked from warehouse, and order.shipped from shop\./,
    );
  });

  it.each([{ state: "failing" }, { state: "unknown" }, { state: "reading", depth: 501 }])(
    "compares nothing while an intake reports %o",
    async (report) => {
      await reportIntake(report);
      expect((await diagnosisOf(42))?.summary).toMatch(
        /from cashier\. Orders are not compared while the intake 'kafka stock' is not reading or has a backlog\.$/,
      );
    },
  );

  it("compares while a busy intake has a few messages in flight", async () => {
    await reportIntake({ state: "reading", depth: 12 });
    expect((await diagnosisOf(42))?.summary).toContain(QUIET);
  });

  it("shows a limited role nothing of other services' orders", async () => {
    expect(await diagnosisOf(42, limited())).toBeUndefined();
  });
});

describe("the list of quiet orders", () => {
  const listed = async () =>
    (await viewer().choreography.quiet()).groups.map(({ usually, count, orders }) => [
      `${usually.after.event}, then ${usually.next[0]?.event}`,
      count,
      ...orders.map(({ subject }) => subject),
    ]);

  it("has a group for each last event, and lists apart the order that it cannot judge", async () => {
    expect(await listed()).toEqual([
      ["payment.captured, then stock.picked", 2, "order-42", "order-43"],
      ["order.placed, then payment.captured", 1, "order-41"],
    ]);
    expect(await viewer().choreography.quiet()).toMatchObject({
      possible: [{ count: 1, orders: [{ subject: "order-0" }] }],
    });
  });

  it("separates orders with the same last event that lack different ones", async () => {
    const parallel = await openTestDatabase();
    onTestFinished(() => parallel.drop());
    const sql = fromPgPool(parallel.pool);
    const observers = [{ name: "shop", topic: "sales" }];
    await registerProject(sql, defineProject({ name: "shop", observers }));
    const paths = Array.from({ length: 30 }, () => ["placed", "paid", "reserved", "confirmed"]);
    paths.push(["placed", "paid", "reserved"], ["placed", "reserved"]);
    await postgresIntakeStore(sql).receive(
      paths.flatMap((types, order) =>
        types.map((type, at) => eventOf(order, "sales", type, startOf(order) + at * SECOND)),
      ),
    );
    const { groups } = await callerAs("viewer", parallel).choreography.quiet();
    expect(
      groups.map(({ usually, orders }) => [usually.after.event, usually.next[0]?.event, orders]),
    ).toMatchObject([
      ["reserved", "confirmed", [{ subject: "order-30" }]],
      ["reserved", "paid", [{ subject: "order-31" }]],
    ]);
  });

  it("leaves an order that has an instance to its chart", async () => {
    const chart = { id: "order", initial: "idle", states: { idle: {} } };
    const chartId = await seedChart(database.prisma, { machineId: "order", chart });
    await seedInstance(database.prisma, { machineId: "order", subject: "order-43", chartId });
    onTestFinished(async () => void (await database.prisma.instance.deleteMany()));
    await indexOrders(fromPgPool(database.pool), { renewsAll: true });
    expect((await listed()).flat()).not.toContain("order-43");
  });

  it("names the intake that is behind, instead of orders", async () => {
    await reportIntake({ state: "failing" });
    expect(await viewer().choreography.quiet()).toMatchObject({
      groups: [],
      intakeBehind: "kafka stock",
    });
  });

  it("contains none of the events' data, and is refused to a limited role", async () => {
    expect(JSON.stringify(await viewer().choreography.quiet())).not.toContain(CARD);
    await expect(limited().choreography.quiet()).rejects.toMatchObject({ code: "FORBIDDEN" });
  });
});

describe("an order's history", () => {
  it("has the order and times of the records, on the path, the timeline and the conversation", async () => {
    const sent = STEPS.map(([, type, seconds]) => [type, startOf(7) + seconds * SECOND]);
    const { envelopes } = await viewer().choreography.path({ subject: "order-7" });
    expect(envelopes.map(({ type, atMs }) => [type, atMs])).toEqual(sent);
    const { entries } = await viewer().subjects.timeline({ subject: "order-7" });
    expect(entries.map(({ title, at }) => [title, at.getTime()])).toEqual(sent);
    const key = { correlationId: envelopes[0]?.correlationId ?? "", story: { subject: "order-7" } };
    const { firstAtMs, atMs } = await viewer().conversations.skeleton({ ...key, after: "0" });
    expect(atMs.map((ms) => firstAtMs + ms).sort()).toEqual(sent.map(([, ms]) => ms));
    expect((await viewer().conversations.get(key)).startedAt).toEqual(new Date(startOf(7)));
  });

  it("puts an effect after the cause whose timestamp it has copied", async () => {
    // The effect is stored first, and is first by name.
    const types = ["order.shipped", "stock.picked"];
    const events = ["sales", "stock"].map((topic, at) =>
      eventOf(98, topic, types[at] ?? "", startOf(50)),
    );
    await postgresIntakeStore(fromPgPool(database.pool)).receive(events);
    const subject = "order-98";
    const { envelopes, diagnosis } = await viewer().choreography.path({ subject });
    expect(envelopes.map(({ type }) => type)).toEqual(types.toReversed());
    expect(diagnosis?.summary).toMatch(
      /^Seen: stock.picked .*, and order.shipped .*reached order.shipped /,
    );
    const { entries } = await viewer().subjects.timeline({ subject });
    expect(entries.map(({ title }) => title)).toEqual(types.toReversed());
    const key = { correlationId: envelopes[0]?.correlationId ?? "", story: { subject } };
    const { atMs } = await viewer().conversations.skeleton({ ...key, after: "0" });
    expect(atMs[0]).toBeGreaterThan(atMs[1] ?? 0);
  });

  it("shows no event later than it was stored, and retains it from then", async () => {
    const event = eventOf(99, "other", "clock.ahead", NOW_MS + 9 * HOUR);
    await postgresIntakeStore(fromPgPool(database.pool)).receive([event]);
    const { envelopes } = await viewer().choreography.path({ subject: "order-99" });
    expect(envelopes[0]?.atMs).toBeLessThan(NOW_MS + HOUR);
    const where = { recordedAt: { lt: new Date(NOW_MS - HOUR) } };
    expect(await database.prisma.event.count({ where })).toBe(0);
  });
});
