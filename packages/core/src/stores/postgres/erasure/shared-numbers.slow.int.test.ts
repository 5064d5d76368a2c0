import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type { Client } from "../../../client/client.ts";
import type { JsonObject } from "../../../kernel/json.ts";
import type { Erasure, ErasureTarget } from "../../../operations/erasure/erasure.ts";
import { defineProject } from "../../../projects/define-project.ts";
import type { MonitoredEngine } from "../../../runtime/engine.ts";
import { sagaBuilder } from "../../../sagas/saga-builder.ts";
import { tablesMentioning } from "../../../testing/fixtures/postgres/tables-mentioning.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../../testing/fixtures/postgres/test-database.ts";
import {
  eventually,
  publish,
  startTestEngine,
} from "../../../testing/fixtures/postgres/test-engine.ts";
import { createClient } from "../../create-client.ts";
import { indexFields } from "../search/index-fields.ts";
import { fromPgPool, type SqlPool } from "../sql.ts";
import { planErasure } from "./plan-erasure.ts";
import { runErasure } from "./run-erasure.ts";

const shipment = sagaBuilder<JsonObject>("shipment")
  .step("label", { invoke: async () => ({}) })
  .machine();
const shipping = (id: string) =>
  sagaBuilder<JsonObject>(id)
    .step("ship", { invoke: shipment, input: ({ context }) => context.input })
    .machine();
const invoice = sagaBuilder<JsonObject>("invoice")
  .step("print", { invoke: async () => ({}) })
  .machine();

const project = defineProject({
  name: "shop",
  topics: ["in", "events"],
  machines: [
    { ...shipping("order"), searchable: ["customer", "email", "product"] },
    shipping("payment"),
    shipment,
    invoice,
  ],
  routes: [
    {
      topic: "in",
      type: "billed",
      machine: "invoice",
      event: "sagascope.start",
      starts: true,
      validate: true,
    },
  ],
  schemas: { billed: { type: "object", required: ["cents"] } },
});

const IS_BUSY =
  "SELECT FROM sagascope.delivery UNION ALL SELECT FROM sagascope.instance WHERE status = 'active'";

let database: TestDatabase;
let sql: SqlPool;
let client: Client;
let engine: MonitoredEngine;

beforeAll(async () => {
  database = await createTestDatabase();
  sql = fromPgPool(database.pool);
  engine = await startTestEngine(database, project);
  client = createClient({ databaseUrl: database.url });
});
afterAll(async () => {
  await client.close();
  await engine.stop(0);
  await database.drop();
});

const actor = "ada";
const tablesWith = (text: string) => tablesMentioning(database.pool, text);
const start = (machine: string, subject: string, input: JsonObject) =>
  client.start(machine, subject, input);
const failStart = (subject: string, data: JsonObject) =>
  publish(database.pool, "in", "billed", subject, data);
const apply = ({ id, hash }: Erasure) => runErasure(sql, { id, hash, actor, reason: "request 17" });
const erasedBy = ({ plan }: Erasure) =>
  plan?.instances.map(({ machineId, subject }) => `${machineId}/${subject}`).sort();

async function dryRun(target: ErasureTarget): Promise<Erasure> {
  const isIdle = async () => (await database.pool.query(IS_BUSY)).rowCount === 0;
  await eventually("an idle engine", isIdle, 60_000);
  await indexFields(sql, "shop");
  return planErasure(sql, { ...target, actor });
}

describe.each([false, true])("under a shared number (includeMentions: %s)", (includeMentions) => {
  const number = (first: number) => String(first + Number(includeMentions));

  it("keeps and names a failed start that only has the customer's product", async () => {
    await start("order", number(80), {
      customer: "Uma Lindgaard",
      product: `Teapot ${number(80)}`,
    });
    await failStart(number(80), { billTo: `Omar ${number(80)}`, line: `Teapot ${number(80)}` });
    const report = await dryRun({ field: "customer", value: "Uma Lindgaard", includeMentions });
    await apply(report);
    expect(await tablesWith(`Omar ${number(80)}`)).toEqual(
      expect.arrayContaining(["dead_letter", "event"]),
    );
    expect(await tablesWith("Lindgaard")).toEqual([]);
    expect(report.words.remains.join("\n")).toContain(`invoice/${number(80)}`);
  });

  it("keeps and names an instance that only has the customer's product, with its child saga", async () => {
    const product = `Kettle ${number(70)}`;
    await start("order", number(70), { email: "kai@example.org", product });
    await start("payment", number(70), { billTo: "Omar Tessaly", line: product });
    const report = await dryRun({ address: "kai@example.org", includeMentions });
    expect(erasedBy(report)).toEqual([
      `order/${number(70)}`,
      `shipment/order/${number(70)}/ship/1`,
    ]);
    expect(report.words.remains.join("\n")).toContain(`payment/${number(70)}`);
    await apply(report);
    expect(await tablesWith("kai@example.org")).toEqual([]);
  });
});

describe("an erasure that leaves something out", () => {
  it("keeps a failed start, even if it mentions the customer", async () => {
    await start("order", "100", { customer: "Rita Solberg" });
    await failStart("100", { billTo: "Gift Giver", line: "for Rita Solberg" });
    const target = { field: "customer", value: "Rita Solberg" };
    expect((await dryRun(target)).counts.deadLetters).toBe(1);
    await expect(dryRun({ ...target, leaveOut: ["payment/100"] })).rejects.toThrow("not among");
    const before = await tablesWith("Gift Giver");
    await apply(await dryRun({ ...target, leaveOut: ["invoice/100"] }));
    expect(await tablesWith("Gift Giver")).toEqual(expect.arrayContaining(before));
  });

  it("does not take a named number as a mention in another customer's messages", async () => {
    await start("order", "700100", { customer: "Tove Marklund" });
    await start("payment", "700100", { billTo: "Pia Wunderlich" });
    await publish(database.pool, "events", "paid", "700100", { at: "Yarrow Lane" });
    await apply(await dryRun({ subjects: ["700100"], leaveOut: ["payment/700100"] }));
    expect(await tablesWith("Yarrow Lane")).toContain("event");
  });

  it("does not list a subject that loses nothing", async () => {
    await start("order", "120", { customer: "Gina Rask" });
    const leaveOut = ["shipment/order/120/ship/1"];
    const report = await dryRun({ field: "customer", value: "Gina Rask", leaveOut });
    expect(report.plan?.subjects).toEqual(["120"]);
    expect((await apply(report)).counts.instances).toBe(1);
  });
});

describe("an erasure that includes mentions", () => {
  it("erases numbered instances that mention the subject, or have a number of their own", async () => {
    await start("order", "order-18", { customer: "Hedy Varga" });
    await start("invoice", "130", { ref: "order-18", cents: 1 });
    await start("order", "130", { customer: "Omar Tessaly" });
    await start("invoice", "131", { billTo: "Hedy Varga", cents: 1 });
    expect(erasedBy(await dryRun({ subjects: ["order-18"], includeMentions: true }))).toEqual([
      "invoice/130",
      "invoice/131",
      "order/order-18",
      "shipment/order/order-18/ship/1",
    ]);
  });

  it("warns of a subject that is erased whole because one of its messages mentions the customer", async () => {
    await start("order", "order-61", { email: "dora@example.org" });
    for (const member of ["dora@example.org", "omar@example.org"])
      await publish(database.pool, "events", "joined", "list-2", { member });
    const target = { address: "dora@example.org" };
    expect((await dryRun({ ...target, includeMentions: true })).words.warnings).toEqual([
      expect.stringMatching(/erased whole, because they mention the customer: list-2\./),
      expect.stringMatching(/^2 open dead letters can never be replayed/),
    ]);
    expect((await dryRun(target)).words.warnings.join()).not.toMatch(/erased whole/);
  });

  it("warns of an instance that is erased under a shared number because it mentions the customer", async () => {
    await start("order", "103", { customer: "Edda Epsilon" });
    await start("payment", "104", { note: "a gift from Edda Epsilon" });
    await start("order", "104", { customer: "Gus Chirico" });
    const target = { field: "customer", value: "Edda Epsilon", includeMentions: true };
    const child = "payment/104/ship/1";
    expect((await dryRun(target)).words.warnings.join()).toContain(
      `erased whole, because they mention the customer: payment/104, ${child}.`,
    );
    const narrower = await dryRun({ ...target, leaveOut: ["payment/104", `shipment/${child}`] });
    expect(narrower.words.warnings.join()).not.toContain("payment/104");
  });

  it("erases a parent with its child saga if a name is given as the subject", async () => {
    await start("payment", "51", { billTo: "Zelda Quorn" });
    await start("order", "51", { customer: "Pia Wunderlich" });
    expect(erasedBy(await dryRun({ subjects: ["Zelda Quorn"], includeMentions: true }))).toEqual([
      "payment/51",
      "shipment/payment/51/ship/1",
    ]);
  });
});

it("warns of a named number that an instance shares with a failed start", async () => {
  await start("order", "44", { customer: "Omar Tessaly" });
  await start("order", "45", { customer: "Omar Tessaly" });
  await failStart("44", { billTo: "Ilse Brandvold" });
  await start("order", "order-46", {});
  await start("payment", "order-46", {});
  expect((await dryRun({ subjects: ["44", "45", "order-46"] })).words.warnings[0]).toMatch(
    /different customers: 44 \(invoice, order\)\..*--include-mentions/,
  );
});
