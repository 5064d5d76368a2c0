import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type { Client } from "../../../client/client.ts";
import type { JsonObject } from "../../../kernel/json.ts";
import { NonRetryableError } from "../../../kernel/retry-errors.ts";
import type { Erasure, ErasureTarget } from "../../../operations/erasure/erasure.ts";
import { defineProject } from "../../../projects/define-project.ts";
import type { MonitoredEngine } from "../../../runtime/engine.ts";
import { defineSaga } from "../../../sagas/define-saga.ts";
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
import { letterOf } from "../../../testing/fixtures/stores/commit-makers.ts";
import { createClient } from "../../create-client.ts";
import { writeDeadLetters } from "../commit/write-dead-letters.ts";
import { indexFields } from "../search/index-fields.ts";
import { fromPgPool, type SqlPool } from "../sql.ts";
import { planErasure } from "./plan-erasure.ts";
import { runErasure } from "./run-erasure.ts";

const shipment = defineSaga<JsonObject>("shipment")
  .step("label", { invoke: async () => ({}) })
  .machine();
const shipping = (id: string) =>
  defineSaga<JsonObject>(id)
    .step("ship", { invoke: shipment, input: ({ context }) => context.input })
    .machine();
const invoice = defineSaga<JsonObject>("invoice")
  .step("print", { invoke: async () => ({}) })
  .machine();

const refuse = async (): Promise<never> => {
  throw new NonRetryableError("refused");
};
const payout = defineSaga<JsonObject>("payout")
  .step("transfer", { invoke: async () => ({}) })
  .step("book", { invoke: refuse })
  .machine();
const booking = defineSaga<JsonObject>("booking")
  .step("charge", { invoke: async () => ({}), compensate: refuse })
  .step("book", { invoke: refuse })
  .machine();

const project = defineProject({
  name: "shop",
  topics: ["in", "events"],
  machines: [
    { ...shipping("order"), searchable: ["customer", "email", "product", "input.buyer.id"] },
    shipping("payment"),
    shipment,
    invoice,
    { ...payout, searchable: ["customer"] },
    { ...booking, searchable: ["customer"] },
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

const keptBy = ({ plan }: Erasure) =>
  plan?.kept?.map(({ machineId, subject, reason }) => `${machineId}/${subject} ${reason}`).sort();

async function settle(): Promise<void> {
  const isIdle = async () => (await database.pool.query(IS_BUSY)).rowCount === 0;
  await eventually("an idle engine", isIdle, 60_000);
  await indexFields(sql, "shop");
}

async function dryRun(target: ErasureTarget): Promise<Erasure> {
  await settle();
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
    expect((await dryRun({ ...target, include: ["invoice/100"] })).counts.deadLetters).toBe(1);
    expect(keptBy(await dryRun(target))).toEqual(["invoice/100 mention"]);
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

describe("an erasure by field", () => {
  it("keeps and lists similar names, and a batch that has the name among others", async () => {
    const names = ["Anna Bérg", " ANNA BE\u0301RG ", "Ann Abérg", "Anna Berg", "Anna  Bérg"];
    for (const [at, customer] of names.entries()) await start("order", `name-${at}`, { customer });
    await start("order", "name-5", { customer: ["Anna Bérg", "Omar Tessaly"] });
    const report = await dryRun({ field: "customer", value: "anna bérg" });
    expect(erasedBy(report)?.filter((key) => key.startsWith("order/"))).toEqual([
      "order/name-0",
      "order/name-1",
    ]);
    expect(keptBy(report)?.filter((key) => key.startsWith("order/"))).toEqual([
      "order/name-2 similarValue",
      "order/name-3 similarValue",
      "order/name-4 similarValue",
      "order/name-5 severalValues",
    ]);
  });

  it("takes an id only in its own case, also in messages and failed starts", async () => {
    for (const [at, customer] of ["cus_Ab12", "cus_aB12"].entries()) {
      await start("order", `case-${at}`, { customer });
      await failStart(`bill-${at}`, { customer });
      await publish(database.pool, "events", "mailed", "", { text: `to ${customer}` });
    }
    await settle();
    const others = await tablesWith("cus_aB12");
    const report = await dryRun({ field: "customer", value: "cus_Ab12", includeMentions: true });
    expect(keptBy(report)).toEqual(
      expect.arrayContaining(["invoice/bill-1 similarValue", "order/case-1 similarValue"]),
    );
    await apply(report);
    const { rows } = await database.pool.query(
      "SELECT substring(envelope::text FROM 'cus_....') AS id, subject FROM sagascope.event WHERE envelope::text ~ 'cus_'",
    );
    expect([...new Set(rows.map(({ id }) => id))]).toEqual(["cus_aB12"]);
    expect(rows.map(({ subject }) => subject)).toEqual(expect.arrayContaining(["", "bill-1"]));
    expect(await tablesWith("cus_aB12")).toEqual(others);
  });

  it("erases a failed start by its input, even beside another's instance, but none with the id elsewhere", async () => {
    await failStart("140", { buyer: { id: 4711 }, at: "Quillon Lane" });
    await start("payment", "140", { billTo: "Omar Tessaly" });
    await failStart("141", { buyer: { id: 1 }, product: { id: 4711 }, at: "Birchen Lane" });
    const report = await dryRun({ field: "input.buyer.id", value: "4711" });
    expect(keptBy(report)).toEqual(["invoice/141 mention", "payment/140 sameNumber"]);
    expect((await apply(report)).counts.instances).toBe(0);
    expect(await tablesWith("Quillon Lane")).toEqual([]);
    expect(await tablesWith("Birchen Lane")).toContain("dead_letter");
  });

  it("lists every instance that remains", async () => {
    const subjects = Array.from({ length: 25 }, (_, at) => `gift-${at}`);
    await Promise.all(
      subjects.map((one) => start("invoice", one, { note: "for Nora Wiik", cents: 1 })),
    );
    const { remains } = (await dryRun({ field: "customer", value: "Nora Wiik" })).words;
    expect(remains[0]?.match(/invoice\/gift-\d+/g)).toHaveLength(25);
  });
});

describe("an erasure that includes mentions", () => {
  it("takes only the customer's message from a list", async () => {
    await start("order", "order-61", { email: "dora@example.org" });
    for (const member of ["dora@example.org", "omar@example.org"])
      await publish(database.pool, "events", "joined", "list-2", { member });
    const target = { address: "dora@example.org" };
    expect((await dryRun(target)).plan?.remaining.messages).toEqual(["list-2"]);
    await apply(await dryRun({ ...target, includeMentions: true }));
    expect(await tablesWith("dora@example.org")).toEqual([]);
    expect(await tablesWith("omar@example.org")).toContain("event");
  });

  it("lists an instance that mentions the customer, and erases it with its child saga once it is named", async () => {
    await start("payment", "51", { billTo: "Zelda Quorn" });
    await start("order", "51", { customer: "Pia Wunderlich" });
    const target = { subjects: ["Zelda Quorn"], includeMentions: true };
    const listed = await dryRun(target);
    expect(erasedBy(listed)).toEqual([]);
    expect(keptBy(listed)).toContain("payment/51 mention");
    expect(erasedBy(await dryRun({ ...target, include: ["payment/51"] }))).toEqual([
      "payment/51",
      "shipment/payment/51/ship/1",
    ]);
  });
});

it("keeps a saga and its parent while the dead letter of a call is open, until the parent is named", async () => {
  await start("order", "owed-1", { customer: "Vera Oduya" });
  await start("invoice", "owed-1", { cents: 1 });
  const target = { field: "customer", value: "Vera Oduya" };
  expect(erasedBy(await dryRun(target))).toHaveLength(3);
  const child = { machineId: "shipment", subject: "order/owed-1/ship/1" };
  const letter = letterOf("owed", { ...child, consumer: "shipment", source: "effect" });
  await sql.batch("write", writeDeadLetters([letter]));

  const held = await dryRun(target);
  expect(Object.values(held.counts).filter((rows) => rows > 0)).toEqual([]);
  expect(keptBy(held)).toEqual(
    expect.arrayContaining(["invoice/owed-1 openCall", "order/owed-1 openCall"]),
  );
  for (const named of [{ include: ["order/owed-1"] }, { subjects: ["owed-1"] }])
    expect(erasedBy(await dryRun({ ...target, ...named }))).toHaveLength(3);
});

it("erases nothing under a named number that unrelated instances have, until one is named", async () => {
  await start("order", "44", { customer: "Omar Tessaly" });
  await start("invoice", "45", { cents: 1 });
  await failStart("44", { billTo: "Ilse Brandvold" });
  const report = await dryRun({ subjects: ["44", "45"] });
  expect(report.plan?.subjects).toEqual(["45"]);
  expect(keptBy(report)).toEqual(["invoice/44 sameNumber", "order/44 sameNumber"]);
  await apply(await dryRun({ include: ["invoice/44"] }));
  expect(await tablesWith("Brandvold")).toEqual([]);
  expect(await client.get("order", "44")).toBeDefined();
});

describe("a name that two customers have", () => {
  const byName = { field: "customer", value: "Edda Lund" };
  const target = { ...byName, address: "edda@example.org" };
  const hers = { customer: byName.value, email: target.address };
  const other = { ...hers, email: "lund@example.org" };

  it("is refused without an address, and otherwise erases only what has that address", async () => {
    await start("order", "twin-1", { ...hers, at: "Alder Lane" });
    await start("order", "twin-2", other);
    await start("order", "twin-3", { customer: byName.value });
    await failStart("twin-4", other);
    for (const subject of ["", "twin-5"])
      await publish(database.pool, "events", "mailed", subject, other);
    await expect(dryRun(byName)).rejects.toThrow("give the customer's address too");

    const report = await dryRun({ ...target, includeMentions: true });
    expect(erasedBy(report)).toEqual(["order/twin-1", "shipment/order/twin-1/ship/1"]);
    expect(keptBy(report)).toEqual(
      expect.arrayContaining([
        "invoice/twin-4 sameName",
        "order/twin-2 sameName",
        "order/twin-3 sameName",
      ]),
    );
    expect(report.plan?.remaining.messages).toEqual(["", "twin-5"]);
    const events =
      "SELECT seq FROM sagascope.event WHERE envelope::text LIKE '%lund@example.org%' ORDER BY 1";
    const before = (await database.pool.query(events)).rows;
    await apply(report);
    expect((await database.pool.query(events)).rows).toEqual(before);
    expect(await tablesWith("Alder Lane")).toEqual([]);
    expect(erasedBy(await dryRun({ ...target, include: ["order/twin-3"] }))).toEqual([
      "order/twin-3",
      "shipment/order/twin-3/ship/1",
    ]);
  });
});

it("takes an id as proof, and lists the mentions of the second address without showing it", async () => {
  const own = { customer: "Mira Holt", buyer: { id: "cus_Mh77" } };
  await start("order", "two-1", { ...own, email: "mira@example.org" });
  await start("order", "two-2", { ...own, email: "work@acme.example" });
  await start("order", "two-3", { ...own, email: "desk@acme.example" });
  await start("order", "two-4", { email: "desk@acme.example" });
  await start("invoice", "two-5", { note: "ask Work@acme.example" });
  const address = "mira@example.org";
  const report = await dryRun({ field: "input.buyer.id", value: "cus_Mh77", address });
  expect(erasedBy(report)).toHaveLength(6);
  expect(keptBy(report)).toEqual(["invoice/two-5 mention"]);
  expect(JSON.stringify(report)).not.toContain("acme");

  const include = ["order/two-2", "order/two-3"];
  const byName = await dryRun({ field: "customer", value: "Mira Holt", address, include });
  expect([erasedBy(byName), keptBy(byName)]).toEqual([erasedBy(report), keptBy(report)]);
});

it("lists a subject or an id in another case as a near match", async () => {
  await start("order", "near-1", { customer: "Zora Quill", buyer: { id: "cus_Qq55" } });
  await start("invoice", "NEAR-1", {});
  await start("invoice", "near-2", { buyer: "cus_qQ55" });
  await start("invoice", "near-3", { buyer: "cus_qQ55", note: "for ZORA QUILL" });
  await publish(database.pool, "events", "mailed", "near-4", { to: "cus_qQ55" });
  const report = await dryRun({ field: "customer", value: "Zora Quill" });
  expect(keptBy(report)).toEqual([
    "invoice/NEAR-1 similarValue",
    "invoice/near-2 similarValue",
    "invoice/near-3 mention",
  ]);
  expect(report.plan?.remaining).toMatchObject({ mentions: ["near-3"], messages: [] });
  expect(report.words.remains.join("\n")).toMatch(/Near matches in messages.*near-4/);
});

it.each([
  ["payout", "Effect remains"],
  ["booking", "of a service call or compensation"],
])("keeps a %s that was not undone until it is named, and then warns", async (machine, warning) => {
  const target = { field: "customer", value: `Owed ${machine}` };
  const key = `${machine}/owed-${machine}`;
  await start(machine, `owed-${machine}`, { customer: target.value });
  const held = await dryRun(target);
  expect([erasedBy(held), keptBy(held)]).toEqual([[], [`${key} openCall`]]);
  const named = await dryRun({ ...target, include: [key] });
  expect(erasedBy(named)).toEqual([key]);
  expect(named.words.warnings.join("\n")).toMatch(new RegExp(`${warning}.*still owed`));
});

it("does not warn of money for the dead letter of a start", async () => {
  await failStart("unbilled-1", { customer: "Nils Brenner" });
  expect((await dryRun({ field: "customer", value: "Nils Brenner" })).words.warnings).toEqual([
    "1 open dead letter can never be replayed afterwards.",
  ]);
});

it.each<ErasureTarget>([
  { include: ["ordr/typo-1"] },
  { include: ["typo-1"] },
  { leaveOut: ["order/typo-1"] },
  { include: ["order/typo-1"], leaveOut: ["order/typo-1"] },
])("names a mistyped instance (%j)", async (mistyped) => {
  await expect(dryRun({ subjects: ["any-1"], ...mistyped })).rejects.toThrow("typo-1'");
});
