// Generated shops, whose orders know which event caused which, against what the console reads and draws.
import { createEnvelope, defineProject } from "@sagascope/core";
import { groupBy } from "@sagascope/core/internal/group-by";
import { sized } from "@sagascope/core/internal/testing";
import { fromPgPool } from "@sagascope/core/postgres";
import fc from "fast-check";
import { afterAll, beforeAll, beforeEach, expect, it } from "vitest";
import { receivedEventOf } from "../../../../../../packages/core/src/intake/received-event.ts";
import { postgresIntakeStore } from "../../../../../../packages/core/src/stores/postgres/outbox/postgres-intake-store.ts";
import { registerProject } from "../../../../../../packages/core/src/stores/postgres/projects/register-project.ts";
import {
  openTestDatabase,
  type WebTestDatabase,
} from "../../../server/testing/open-test-database.ts";
import { callerAs } from "../../../server/trpc/testing/caller-as.ts";
import { generateOrders, SOURCES, type TrueOrder } from "../testing/generate-orders.ts";
import { chooseDrawing } from "./choose-drawing.ts";
import { foldProcess } from "./fold-process.ts";
import { eventsOf, processGraphOf } from "./process-graph.ts";
import { traceOrder } from "./trace-order.ts";

let database: WebTestDatabase;
const api = () => callerAs("viewer", database).choreography;

beforeAll(async () => {
  database = await openTestDatabase();
  // As `init` writes them, from a sample that missed most types.
  const observers = SOURCES.map((name) => ({ name, topic: "bus", source: name, types: ["t0"] }));
  const receivers = [{ name: "worker_queue", topic: "bus", types: ["t0", "t1"] }];
  await registerProject(
    fromPgPool(database.pool),
    defineProject({ name: "shop", observers, receivers }),
  );
});
beforeEach(() => database.pool.query("DELETE FROM sagascope.event"));
afterAll(() => database.drop());

/** How a retry differs from its original. Without `keepsId`, it has a new id. */
const RETRIES: readonly { keepsId?: true; source?: string; type?: string; header?: string }[] = [
  { keepsId: true },
  { keepsId: true, source: "recovery" },
  { keepsId: true, type: "stock.again", header: "x-death" },
  { header: "x-death" },
  { source: "shop.again", header: "kafka_original-topic" },
  { source: "shop.sales-retry-0", type: "shop.sales-retry-0" },
  { type: "stock.retry" },
];

/**
 * As from Kafka's history: source by source, and with some messages retried. Real repeats and other steps have equal data,
 * and some real steps have a failure header that their service has copied.
 */
async function store(orders: readonly TrueOrder[]): Promise<void> {
  const recordOf = (
    fields: Parameters<typeof createEnvelope>[0],
    timestamp: number,
    header?: string,
  ) => {
    const body = new Uint8Array();
    const rawHeaders = header === undefined ? [] : [[header, "1"] as const];
    const raw = () => ({ body, headers: {}, rawHeaders, properties: { offset: 0, timestamp } });
    return receivedEventOf("bus", {
      envelope: createEnvelope(fields),
      body,
      isStructured: false,
      raw,
    });
  };
  const all = orders.flatMap(({ subject, events }) =>
    events.flatMap(({ type, source, atMs }) => {
      const fields = { type, source, subject, data: { subject, note: "\0" } };
      const isOnly = events.filter((one) => one.type === type).length === 1;
      const hasCopiedHeader = isOnly && atMs % 20 === 19;
      const record = recordOf(fields, atMs, hasCopiedHeader ? "x-death" : undefined);
      if (atMs % 20 >= RETRIES.length) return [record];
      const { keepsId, header, ...changed } = RETRIES[atMs % 20] ?? {};
      const id = keepsId && record.envelope.id;
      return [record, recordOf({ ...fields, id, ...changed }, atMs + 3_000, header)];
    }),
  );
  for (const own of groupBy(all.toReversed(), ({ envelope }) => envelope.source).values())
    await postgresIntakeStore(fromPgPool(database.pool)).receive(own);
}

function trueLines(orders: readonly TrueOrder[]): string[] {
  const uses = orders.flatMap(({ events }) => {
    const own = events.flatMap(({ name, atMs, causes }) =>
      causes.map((cause) => ({ line: `${cause.name} > ${name}`, tookMs: atMs - cause.atMs })),
    );
    return own.filter(({ line }, at) => own.findIndex((one) => one.line === line) === at);
  });
  return [...groupBy(uses, ({ line }) => line)].map(([line, all]) => {
    const times = all.map(({ tookMs }) => tookMs).sort((one, other) => one - other);
    return `${line}: ${all.length}, ${times[Math.ceil(times.length / 2) - 1]}`;
  });
}

const { seed = Date.now() } = fc.readConfigureGlobal();
const SEEDS = Array.from({ length: sized(3, 40) }, (_, at) => seed + at);

it.each(SEEDS)("draws what caused what, and each order as one line (seed %i)", async (shop) => {
  const orders = generateOrders(shop, Date.now() - 3_600_000);
  await store(orders);
  const [map, view] = await Promise.all([api().get(), api().process()]);
  expect(map).toMatchObject({ nodes: [], links: [] });
  expect(view).toMatchObject({ sampled: orders.length, scale: 1 });

  const graph = processGraphOf(view, undefined, []);
  const names = new Map(graph.steps.map(({ id, service, event }) => [id, `${service} ${event}`]));
  const found = graph.lines.map(
    ({ from, to, orders: count, medianMs }) =>
      `${names.get(from)} > ${names.get(to)}: ${count}, ${medianMs}`,
  );
  expect(found.sort()).toEqual(trueLines(orders).sort());
  expect(new Set(graph.steps.map(({ name }) => name)).size).toBe(graph.steps.length);

  const folded = foldProcess(graph, false);
  const reached = new Set(folded.steps.flatMap(({ id, firstOf }) => (firstOf > 0 ? id : [])));
  for (const id of reached)
    for (const { from, to } of folded.lines) if (from === id) reached.add(to);
  expect(reached.size).toBe(folded.steps.length);
  expect(folded.steps.map(({ event }) => event)).not.toContain("rare");
  expect(foldProcess(graph, true)).toEqual({ steps: graph.steps, lines: graph.lines });

  // The first order has the rare event, and the longest has the most repeats.
  const longest = orders.toSorted((one, other) => other.events.length - one.events.length);
  for (const { subject, events } of [...orders.slice(0, 3), ...longest.slice(0, 2)]) {
    const path = await api().path({ subject });
    expect(chooseDrawing(map, path, undefined, {})).toEqual({ shown: "process", hasBoth: false });
    const own = processGraphOf(view, undefined, eventsOf(path, map.process.topics));
    const { scene, marks, traced, lineIds } = traceOrder(own, foldProcess(own, false), path);
    const lines = lineIds
      .slice(1, events.length)
      .map(([id]) => scene.lines.find((one) => one.id === id));
    expect(lines.map((line) => line && [names.get(line.from), names.get(line.to)])).toEqual(
      events.slice(1).map(({ name }, at) => [events[at]?.name, name]),
    );
    const lit = [...marks.arrows].flatMap(([id, mark]) => (mark === "taken" ? id : []));
    expect(new Set(lit)).toEqual(new Set(lines.map((line) => line?.id)));
    expect(traced.steps.map(({ from }) => names.get(from))).toEqual(events.map(({ name }) => name));
    expect(new Set(scene.nodes.flatMap(({ id, places }) => (places ? names.get(id) : [])))).toEqual(
      new Set(events.map(({ name }) => name)),
    );
  }
});

it("estimates a large shop from a sample that favours neither long nor recent orders", async () => {
  // The older half has four events an order, and the newer half two.
  await database.pool.query(`
    INSERT INTO sagascope.event (id, source, type, subject, topic, correlation_id, direction, envelope)
    SELECT o || '-' || e, '${SOURCES[0]}', 't' || e, 'order-' || o, 'bus', 'order-' || o, 'received', '{}'
    FROM generate_series(1, 6000) o, generate_series(0, 3) e WHERE o <= 3000 OR e < 2 ORDER BY o, e`);
  const { sampled, scale, lines } = await api().process();
  expect(scale).toBeGreaterThan(1);
  const estimates = [sampled, ...lines.map(({ orders }) => orders)].map((count) => count * scale);
  expect(estimates.map((count) => Math.round(count / 1_000))).toEqual([6, 6, 3, 3]);
});

it("orders events of equal time by other orders, however they were stored", async () => {
  const atMs = Date.now() - 3_600_000;
  const orders = Array.from({ length: 30 }, (_, no): TrueOrder => {
    const events = SOURCES.map((source, at) => ({
      name: "",
      source,
      type: `t${at}`,
      atMs: atMs + no * 1_000 + (no < 3 ? at : 0),
      causes: [],
    }));
    return { subject: `order-${no}`, events };
  });
  await store(orders);
  const { steps, lines } = await api().process();
  expect(
    lines.map(({ from, to, orders }) => [steps[from]?.event, steps[to]?.event, orders]),
  ).toEqual([
    ["t0", "t1", 30],
    ["t1", "t2", 30],
  ]);
});
