import { importDocument } from "@sagascope/core/internal";
import { fromPgPool, registerProject } from "@sagascope/core/postgres";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { tradingProjects } from "../../../../../../packages/core/src/testing/fixtures/asyncapi/trading-projects.ts";
import { openTestDatabase, type WebTestDatabase } from "../../testing/open-test-database.ts";
import { seedEvent, seedLetter } from "../../testing/seed-rows.ts";
import { actorAs, callerAs } from "../../trpc/testing/caller-as.ts";
import { search } from "../search/search.ts";

let database: WebTestDatabase;

function importService(
  name: string,
  action: string,
  address: string,
  type: string,
  payload: object,
) {
  const document = {
    asyncapi: "3.0.0",
    info: { title: name, version: "1" },
    channels: { one: { address, messages: { one: { name: type, payload } } } },
    operations: { one: { action, channel: { $ref: "#/channels/one" } } },
  };
  return importDocument(fromPgPool(database.pool), {
    document: JSON.parse(JSON.stringify(document)),
    actor: "test",
  });
}

beforeAll(async () => {
  database = await openTestDatabase();
  for (const project of Object.values(tradingProjects()))
    await registerProject(fromPgPool(database.pool), project);
  await importService("analytics", "receive", "bus", "order.paid", { type: "object" });
  await importService("depot", "send", "web", "stock.held", {
    type: "object",
    required: ["bin"],
    properties: { bin: { type: "string" } },
  });
  await importService("odd", "send", "elsewhere", "with\0nul", {});
  const paid = { type: "order.paid", topic: "orders", machineId: "order", direction: "published" };
  const data = { orderId: "o", invoiceId: 1, lines: [] };
  await seedEvent(database.prisma, { ...paid, id: "e-1", subject: "o-1", data });
  await seedEvent(database.prisma, {
    ...paid,
    id: "e-2",
    subject: "o-2",
    data: { ...data, invoiceId: "top secret" },
  });
  await seedEvent(database.prisma, {
    id: "e-3",
    type: "stock.held",
    topic: "partners",
    subject: "o-1",
    data: {},
  });
  await seedLetter(database.prisma, {
    id: "l-1",
    consumer: "invoice",
    subject: "o-2",
    eventType: "order.paid",
  });
});
afterAll(() => database.drop());

const asyncapi = () => callerAs("viewer", database).asyncapi;
const namesOf = (parties: readonly { kind: string; name: string; topic: string }[]) =>
  parties.map(({ kind, name, topic }) => `${kind} ${name} on ${topic}`);

describe("asyncapi.eventType", () => {
  it("lists a type's producers, consumers, keys and addresses across projects and imports", async () => {
    const view = await asyncapi().eventType({ type: "order.paid" });
    expect(view).toMatchObject({ source: { kind: "machine", name: "order" }, openLetters: 1 });
    expect(namesOf(view.producers)).toEqual(["machine order on orders"]);
    expect(namesOf(view.consumers)).toEqual([
      "machine invoice on orders",
      "import analytics on orders",
      "relay bus on orders",
      "relay plain on orders",
    ]);
    expect(view.consumers[0]?.key).toMatchObject({ field: "data.invoiceId" });
    expect(view.addresses).toMatchObject([
      { exchange: "bus", address: "order.paid" },
      { address: "plain" },
    ]);
  });

  it("says which schema recent events break, without their values", async () => {
    const view = await asyncapi().eventType({ type: "order.paid" });
    expect(view.checks.filter(({ broken }) => broken > 0)).toEqual([
      {
        name: "order",
        checked: 2,
        broken: 1,
        problem: "data.invoiceId must be integer",
        subject: "o-2",
        id: "e-2",
      },
    ]);
    expect(JSON.stringify(view)).not.toContain("top secret");
  });

  it("takes the schema of a partner's event from that partner's document", async () => {
    expect(await asyncapi().eventType({ type: "stock.held" })).toMatchObject({
      imported: { name: "depot", data: { fields: [{ name: "bin" }] } },
      consumers: [{ key: { field: "partitionkey", fallback: "subject" } }],
      checks: [{ name: "depot", broken: 1, problem: "bin is missing" }],
    });
  });

  it("names the command that a reply answers, and the service between them", async () => {
    const reply = await asyncapi().eventType({ type: "tax.refused" });
    expect(reply.repliesTo).toEqual(["tax.calculate"]);
    expect(namesOf(reply.producers)).toEqual(["observer tax on partners"]);
    const command = await asyncapi().eventType({ type: "tax.calculate" });
    expect(namesOf(command.consumers)).toEqual(["observer tax on bills", "relay bills on bills"]);
  });

  it("shows a limited role only its own machines", async () => {
    const actor = { ...actorAs("viewer"), role: "clerk", machines: ["invoice"] };
    const limited = callerAs(undefined, { ...database, actor }).asyncapi;
    const view = await limited.eventType({ type: "order.paid" });
    expect(view).toMatchObject({
      source: { name: "invoice" },
      producers: [],
      consumers: [{ name: "invoice" }],
    });
    expect(await limited.types()).not.toContain("order.placed");
    expect(await asyncapi().types()).toContain("order.placed");
  });

  it("is empty for an unknown type", async () => {
    expect(await asyncapi().eventType({ type: "order" })).toMatchObject({
      source: null,
      producers: [],
      consumers: [],
    });
  });
});

it("a search for a type leads to its page", async () => {
  const { groups } = await search(database.prisma, "order.paid");
  const links = groups.flatMap(({ hits }) => hits.map(({ href }) => href));
  expect(links[0]).toBe("/asyncapi/-/type/order.paid");
});

it("a consumer's document has its producer's schema, and the key of a topic that another project owns", async () => {
  const { messages } = await asyncapi().get({ kind: "machine", name: "invoice" });
  expect(messages.find(({ type }) => type === "order.paid")).toMatchObject({
    declaredBy: "ordering",
  });
  expect(messages.find(({ type }) => type === "tax.refused")?.keys).toEqual([
    { machine: "invoice", field: "partitionkey", fallback: "subject" },
  ]);
  const example = await asyncapi().example({
    kind: "machine",
    name: "invoice",
    message: "consume.order.paid",
  });
  expect(example.problem).toBeUndefined();
});
