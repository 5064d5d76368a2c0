// Services that know nothing of Sagascope, with their own documents, as the console and the CLI describe their orders.
import { defineProject } from "@sagascope/core";
import { importDocument, indexOrders } from "@sagascope/core/internal";
import { fromPgPool } from "@sagascope/core/postgres";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { decodeJson } from "../../../../../packages/core/src/brokers/json-mapping.ts";
import { rabbitMqBroker } from "../../../../../packages/core/src/brokers/rabbitmq/rabbitmq-broker.ts";
import { registerProject } from "../../../../../packages/core/src/stores/postgres/projects/register-project.ts";
import {
  type Channel,
  documentOf,
  importRejected,
} from "../../../../../packages/core/src/testing/fixtures/asyncapi/plain-services.ts";
import { runHere } from "../../../../worker/src/cli/testing/run-here.ts";
import { openTestDatabase, type WebTestDatabase } from "../testing/open-test-database.ts";
import { seedEvent, seedInstance, seedLetter } from "../testing/seed-rows.ts";
import { actorAs, callerAs } from "./testing/caller-as.ts";

const ORDER = { subjectFrom: "/orderId", subjectPrefix: "order-" };
const url = "amqp://127.0.0.1"; // defining a project contacts no broker
const SHOP = {
  name: "shop",
  observers: [{ name: "shop", topic: "bus" }],
  intakes: [
    {
      broker: rabbitMqBroker({ url }),
      from: { exchange: "shop", routingKey: "#" },
      topic: "bus",
      decode: decodeJson({ typeFrom: { property: "routingKey" }, ...ORDER }),
    },
  ],
  deadLetterSources: ["warehouse", "invoicing"].map((name) => ({
    name,
    url,
    queue: `${name}.dlq`,
    ...ORDER,
  })),
};

const sends = (address: string, more: Partial<Channel> = {}): Channel => ({
  action: "send",
  address,
  ...more,
});
const receives = (address: string): Channel => ({ action: "receive", address });
const requiring = (field: string) => ({
  payload: { type: "object", required: [field], properties: { [field]: {} } },
});
const DOCUMENTS = {
  checkout: [sends("order.placed", { messages: [requiring("cart"), requiring("orderId")] })],
  payments: [
    receives("order.placed"),
    sends("payment.captured", { messages: [requiring("currency")] }),
    sends("payment.declined"),
  ],
  warehouse: [receives("payment.captured"), sends("stock.picked")],
  shipping: [receives("stock.*"), sends("shipment.dispatched"), sends("shipment.delivered")],
};

const PAID = ["order.placed", "payment.captured"];
const SENT = [...PAID, "stock.picked", "shipment.dispatched"];
/** Each order's events, the services that rejected its payment.captured, and the state of its chart. */
const ORDERS: Record<number, [string[], string[], string]> = {
  40: [["shipment.delivered"], [], "delivered"],
  41: [[...SENT, "shipment.delivered", "invoice.issued"], [], "delivered"],
  42: [[...PAID, "invoice.issued"], ["warehouse"], "picking"],
  43: [SENT, [], "inTransit"],
  44: [["order.placed", "payment.declined"], [], "declined"],
  45: [[...SENT, "shipment.delivered"], ["invoicing"], "delivered"],
  46: [[...PAID, "invoice.issued"], [], "picking"],
  47: [PAID, ["invoicing", "warehouse"], "picking"],
  48: [SENT.toReversed(), ["invoicing"], "inTransit"],
};

let database: WebTestDatabase;
const viewer = () => callerAs("viewer", database);
const limitedTo = (...machines: string[]) =>
  callerAs("viewer", { ...database, actor: { ...actorAs("viewer"), machines } });
const summaryOf = async (order: number, caller = viewer()) =>
  (await caller.subjects.diagnosis({ subject: `order-${order}` })).diagnosis?.summary;
const subjectsFor = async (text: string, caller = viewer()) =>
  (await caller.search.all({ text })).groups
    .find(({ kind }) => kind === "subject")
    ?.hits.map(({ id }) => id);

beforeAll(async () => {
  database = await openTestDatabase();
  const { prisma } = database;
  const sql = fromPgPool(database.pool);
  // The documents come first, because they are matched when they are read.
  for (const [name, channels] of Object.entries(DOCUMENTS))
    await importDocument(sql, { name, document: documentOf(channels, "shop"), actor: "test" });
  const project = defineProject(SHOP);
  await registerProject(sql, project);
  for (const [orderId, [types, rejecting]] of Object.entries(ORDERS)) {
    for (const type of types)
      await seedEvent(prisma, {
        id: `${orderId} ${type}`,
        subject: `order-${orderId}`,
        topic: "bus",
        type,
        data: { orderId },
      });
    for (const name of rejecting) {
      const sent = { address: "payment.captured", exchange: "shop", body: { orderId } };
      const { consumer, subject, eventType, source, reason } = importRejected(
        project,
        { name, ...ORDER },
        sent,
      );
      await seedLetter(prisma, {
        id: `${name}-${orderId}`,
        machineId: null,
        consumer,
        subject,
        eventType,
        source,
        reason,
      });
    }
  }
  await indexOrders(fromPgPool(database.pool), { renewsAll: true });
});
afterAll(() => database.drop());

const FAILED = "warehouse failed on payment.captured (boom).";
const INVOICING = "invoicing has an open dead letter for payment.captured.";
const DELIVERED = "Last seen: shipment.delivered from shipping.";
const DISPATCHED = "Last seen: shipment.dispatched from shipping.";
const INVOICED = "Also seen, but listed by no observer or document: invoice.issued.";
const TOO_FEW = / order-\d+ has had no event for .* what usually follows\. So far, .*?\.(?= |$)/;

describe("without a chart", () => {
  it.each([
    [39, undefined],
    [40, DELIVERED],
    [41, `${DELIVERED} ${INVOICED}`],
    [42, FAILED],
    [43, DISPATCHED],
    [44, "Last seen: payment.declined from payments."],
    [45, `${DELIVERED} ${INVOICING}`],
    [
      46,
      `Nothing has been seen from warehouse, which receives payment.captured. Last seen: payment.captured from payments. ${INVOICED}`,
    ],
    [47, `${FAILED} ${INVOICING}`],
    [48, `${DISPATCHED} ${INVOICING}`],
  ])("describes order %i", async (order, summary) => {
    const said = await summaryOf(order);
    expect(said?.replace(TOO_FEW, "")).toBe(summary);
    expect(TOO_FEW.test(said ?? "")).toBe(summary?.includes("Last seen") === true);
  });

  it("says the same in the CLI, and why an order may have no record", async () => {
    const run = (subject: string) => runHere({ DATABASE_URL: database.url }, ["diagnose", subject]);
    expect(await run("order-43")).toMatchObject({
      code: 0,
      stdout: expect.stringContaining(DISPATCHED),
    });
    const { stdout } = await run("order-45");
    expect(stdout).toContain(INVOICING);
    expect(stdout).not.toMatch(/next:|no instances/);
    expect((await run("43")).stdout).toContain(DISPATCHED);
    expect((await run("39")).stderr).toContain("include it, as in 'order-39'");
    const { code, stderr } = await run("order-39");
    expect(code).not.toBe(0);
    expect(stderr).toMatch(/nothing is recorded for subject 'order-39'.*before it first started/);
  });

  it.each(["order 43", "43", "Order #43", "order-43", "der-43"])(
    "finds a subject that has only events by '%s'",
    async (text) => {
      expect(await subjectsFor(text)).toEqual(["order-43"]);
    },
  );

  it("draws the documented lines with their traffic, and those to the services that rejected an event", async () => {
    const { links } = await viewer().choreography.get();
    expect(
      links
        .map((one) => `${one.from} ${one.to} ${one.type} ${one.count} ${one.openLetters}`)
        .sort(),
    ).toEqual([
      "service:checkout service:payments order.placed 8 0",
      "service:payments service:invoicing payment.captured 7 3",
      "service:payments service:warehouse payment.captured 7 2",
      "service:warehouse service:shipping stock.picked 4 0",
    ]);
    expect(await viewer().shell.counts()).toMatchObject({
      hasOnlySources: true,
      hasServices: true,
    });
  });

  it("puts an order's dead letter on the hop that failed", async () => {
    const { envelopes } = await viewer().choreography.path({ subject: "order-42" });
    expect(
      envelopes.map(({ type, service, consumers }) => [
        type,
        service,
        ...consumers.map((one) => one.letterId),
      ]),
    ).toEqual([
      ["order.placed", "checkout"],
      ["payment.captured", "payments", "warehouse-42"],
      ["invoice.issued", "shop"],
    ]);
  });

  it("names the same senders on an order's timeline", async () => {
    const { entries } = await viewer().subjects.timeline({ subject: "order-46" });
    expect(entries.map(({ actor }) => actor).sort()).toEqual(["checkout", "payments", "shop"]);
  });

  it("shows an event's parties, dead letters, traffic and broken schema under its stored type", async () => {
    expect(await viewer().asyncapi.eventType({ type: "payment.captured" })).toMatchObject({
      producers: [{ name: "payments", topic: "bus" }],
      consumers: [{ name: "warehouse" }],
      openLetters: 5,
      checks: [
        { name: "payments", checked: 7, broken: 7 },
        { name: "warehouse", broken: 0 },
      ],
    });
    const { checks } = await viewer().asyncapi.eventType({ type: "order.placed" });
    expect(checks[0]).toEqual({ name: "checkout", checked: 8, broken: 0 });
    expect(await viewer().asyncapi.traffic({ kind: "import", name: "warehouse" })).toMatchObject({
      types: [
        { type: "payment.captured", count: 7 },
        { type: "stock.picked", count: 4 },
      ],
      letters: [{ type: "payment.captured", open: 2 }],
    });
    expect(await viewer().asyncapi.types()).not.toContain("Message0");
  });

  it("shows a limited role only its own source's dead letters", async () => {
    const warehouse = limitedTo("source:warehouse");
    expect(await summaryOf(47, warehouse)).toBe(
      `${FAILED} Without access to documents, it is unknown whether order-47 depends on warehouse.`,
    );
    for (const subject of ["order-39", "order-46"]) {
      const { diagnosis, unrecorded } = await warehouse.subjects.diagnosis({ subject });
      expect([diagnosis, unrecorded]).toEqual([undefined, { isPartial: true, hasSources: true }]);
      expect(await subjectsFor(subject, warehouse)).toBeUndefined();
    }
    expect(await warehouse.shell.counts()).toMatchObject({ hasServices: false });
  });
});

describe("with a chart", () => {
  const states = {
    paying: { on: { "payment.captured": "picking", "payment.declined": "declined" } },
    picking: { on: { "stock.picked": "inTransit" } },
    inTransit: { on: { "shipment.delivered": "delivered" } },
    delivered: { type: "final" },
    declined: { type: "final" },
  } as const;

  beforeAll(async () => {
    const types = ["payment.captured", "payment.declined", "stock.picked", "shipment.delivered"];
    const machines = [{ chart: { id: "order", initial: "paying", states }, logic: {} }];
    const routes = types.map((type) => ({ topic: "bus", type, machine: "order" }));
    await registerProject(fromPgPool(database.pool), defineProject({ ...SHOP, machines, routes }));
    const { chartId } = await database.prisma.machine.findFirstOrThrow();
    for (const [order, [, , state]] of Object.entries(ORDERS)) {
      const end = state.startsWith("de") && { status: "done", phase: "completed" };
      await seedInstance(database.prisma, {
        machineId: "order",
        subject: `order-${order}`,
        chartId,
        states: [state],
        ...end,
      });
    }
  });

  const WAITS = "order is waiting for stock.picked from warehouse.";
  it.each([
    [42, `${FAILED} ${WAITS}`],
    [43, "order is waiting for shipping to send shipment.delivered."],
    [44, "order ended in the state declined."],
    [45, `order ended in the state delivered. ${INVOICING}`],
    [46, "order is waiting for warehouse to send stock.picked."],
    [47, `${FAILED} ${WAITS} ${INVOICING}`],
    [48, `order is waiting for shipping to send shipment.delivered. ${INVOICING}`],
  ])("describes order %i", async (order, summary) => {
    expect(await summaryOf(order)).toBe(summary);
  });

  it("keeps the repairs of a finished order's dead letter in its actions", async () => {
    const { diagnosis } = await viewer().subjects.diagnosis({ subject: "order-45" });
    expect(diagnosis?.causes[0]?.actions.map(({ request }) => request)).toEqual(
      ["replay", "resolve"].map((kind) => ({ kind, target: { letterId: "invoicing-45" } })),
    );
  });

  it("draws the chart's events from their documented senders, not from the observer of the whole topic", async () => {
    const { links } = await viewer().choreography.get();
    const senders = links.flatMap(({ from, to }) => (to === "machine:order" ? from : []));
    expect([...new Set(senders)].sort()).toEqual([
      "service:payments",
      "service:shipping",
      "service:warehouse",
    ]);
  });

  it("names no documented service to a limited role", async () => {
    expect(await summaryOf(47, limitedTo("order"))).toBe(
      "order is waiting for stock.picked. No machine that your role can see publishes it.",
    );
  });
});
