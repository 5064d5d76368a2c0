import { describe, expect, it } from "vitest";
import { z } from "zod";
import type { JsonObject } from "../kernel/json.ts";
import { NonRetryableError } from "../kernel/retry-errors.ts";
import { defineProject, type Project } from "../projects/define-project.ts";
import { machineDocumentOf, systemDocumentOf } from "../projects/project-documents.ts";
import { defineSaga } from "../sagas/define-saga.ts";
import { compileSchema } from "../schemas/compile-schema.ts";
import { partOf, resolved } from "../schemas/resolve-schema.ts";
import { tradingProjects } from "../testing/fixtures/asyncapi/trading-projects.ts";
import { createMemoryEngine } from "../testing/kit/memory-engine.ts";
import { addressTemplateOf } from "./broker-address-template.ts";
import { compareDocuments } from "./compare-documents.ts";
import { componentsOf, dataOf } from "./generated-messages.ts";
import { addressesOf, describeAddress } from "./message-addresses.ts";
import { messageData } from "./message-data.ts";
import { outlineOf } from "./outline.ts";
import { validateAsyncapi } from "./validate-asyncapi.ts";
import { withOtherProjects } from "./with-other-projects.ts";

/** The documents of both projects and of their machines, as the console and the CLI give them out. */
function documentsOf(change: Parameters<typeof tradingProjects>[0] = {}) {
  const projects = Object.values(tradingProjects(change));
  const systems = projects.map((one) => ({ name: one.name, document: systemDocumentOf(one) }));
  const all = (project: Project) =>
    [
      systemDocumentOf(project),
      ...project.machines.map((one) => machineDocumentOf(project, one)),
    ].map((document) => withOtherProjects(document, project.name, systems));
  const [ordering = {}, order = {}, pack = {}, billing = {}, invoice = {}] = projects.flatMap(all);
  return { ordering, order, pack, billing, invoice };
}

function messageOf(document: JsonObject, type: string) {
  const message = outlineOf(document).messages.find((one) => one.type === type);
  if (message === undefined) throw new Error(`no message ${type}`);
  const check = compileSchema({
    ...partOf(message.payload),
    components: document.components ?? {},
  });
  const head = { specversion: "1.0", id: "1", source: "/test", type };
  return {
    ...message,
    fields: messageData(document, message).fields.map(({ path }) => path),
    addresses: addressesOf(document, message).map(describeAddress),
    mismatch: (event: JsonObject) => check({ ...head, ...event })?.field.replace(/^data\./, ""),
  };
}

const documents = documentsOf();
const { ordering, order, pack, billing, invoice } = documents;

describe("a project's documents", () => {
  it("pass the official parser", async () => {
    for (const document of Object.values(documents))
      expect(await validateAsyncapi(document)).toEqual([]);
  });

  it("require the field that selects the instance", () => {
    const data = { orderId: "o", lines: [] };
    expect(messageOf(billing, "order.paid").mismatch({ data })).toBe("data.invoiceId");
    expect(
      messageOf(billing, "order.paid").mismatch({ data: { ...data, invoiceId: 7 } }),
    ).toBeUndefined();
    const placed = messageOf(order, "order.placed");
    const events: JsonObject[] = [{ subject: "o" }, { partitionkey: "o" }, {}];
    expect(events.map(placed.mismatch)).toEqual([undefined, undefined, "partitionkey"]);
    expect(messageOf(invoice, "tax.calculated").mismatch({ requestid: "r" })).toBe("subject");
  });

  it("name a command's replies and what they copy, even if they arrive on different topics", () => {
    expect(messageOf(invoice, "tax.calculate")).toMatchObject({
      replies: ["tax.calculated", "tax.refused"],
      copied: ["subject", "requestid"],
    });
  });

  it("give every payload and its data a title of its own", () => {
    for (const document of Object.values(documents)) {
      const messages = Object.values(componentsOf(document, "messages")).map((one) => partOf(one));
      const titleOf = (schema: JsonObject) => partOf(resolved(document, schema)).title;
      expect(messages.map((one) => titleOf(dataOf(one)))).not.toContain(undefined);
      const titles = messages.flatMap(({ payload }) =>
        partOf(payload).allOf ? [titleOf(partOf(payload))] : [],
      );
      expect(new Set([undefined, ...titles]).size).toBe(titles.length + 1);
    }
  });

  it("describe a received message with its producer's schema, also from another project", () => {
    for (const document of [billing, invoice])
      expect(messageOf(document, "order.paid")).toMatchObject({
        declaredBy: "ordering",
        fields: ["data.orderId", "data.invoiceId", "data.lines", "data.lines[].sku"],
      });
    expect(messageOf(order, "xsm.pack.transition.completed").fields).toContain("data.results.box");
  });

  it("never describe a published message with its consumer's schema", () => {
    expect(messageOf(ordering, "order.ready").fields).toEqual(["data.orderId", "data.lines"]);
    expect(messageOf(pack, "order.ready").fields).toEqual(["data.lines", "data.lines[].sku"]);
  });

  it("state the addresses of their own and of other projects' intakes and relays", () => {
    expect(messageOf(order, "order.paid").addresses).toEqual([
      "Receive it at exchange 'bus', routing key 'order.paid' on amqp://rabbit.example.",
      "Receive it at queue 'plain' on amqp://rabbit.example.",
    ]);
    expect(messageOf(invoice, "tax.refused").addresses).toEqual([
      expect.stringContaining(
        "exchange 'web', routing key 'shop.{part1}' on amqp://rabbit.example",
      ),
      "Send it to path '/api/events/partners' on http://localhost:4280.",
    ]);
    expect(messageOf(invoice, "tax.calculated").addresses[0]).toMatch(
      /subject 'sagascope\.replies\.\{shard\}'.*modulo 2/,
    );
  });
});

it.each([
  [
    { protocol: "redis", action: "receive", addresses: ["{eu}:in"] },
    "{part1}:in",
    { enum: ["{eu}"] },
  ],
  [
    { protocol: "nats", action: "receive", addresses: ["in.*.new"] },
    "in.{part1}.new",
    { default: "any" },
  ],
  [{ protocol: "amqp", action: "send", addresses: ["jobs.#"] }, "jobs.#", undefined],
  [{ protocol: "nats", action: "receive", addresses: [">"] }, null, undefined],
] as const)("the endpoint %j has the address %s", (endpoint, address, part1) => {
  expect(addressTemplateOf({ ...endpoint, topic: "t" }, [])).toMatchObject({
    address,
    ...(part1 && { parameters: { part1 } }),
  });
});

describe("a comparison", () => {
  it("reports a producer's new schema for the producer only", () => {
    const changed = documentsOf({ paid: z.object({ orderId: z.int(), total: z.int() }) });
    expect(compareDocuments(billing, changed.billing)).toEqual([]);
    expect(compareDocuments(ordering, changed.ordering)).toContainEqual(
      expect.objectContaining({ class: "breaking", about: "order.paid", path: "data.invoiceId" }),
    );
  });

  it("ignores what other projects add", () => {
    expect(compareDocuments(systemDocumentOf(tradingProjects().billing), billing)).toEqual([]);
  });

  it("reports a consumer's stricter schema for the received message only", () => {
    const changed = documentsOf({
      packInput: z.object({
        lines: z.array(z.object({ sku: z.string() }).meta({ id: "Line" })),
        zip: z.string(),
      }),
    });
    const breaking = compareDocuments(ordering, changed.ordering).filter(
      (one) => one.class === "breaking",
    );
    expect(breaking).toMatchObject([
      { about: "order.ready", direction: "receives", path: "data.zip" },
    ]);
  });

  it("calls another instance key breaking", () => {
    expect(
      compareDocuments(invoice, documentsOf({ invoiceKey: "/data/orderId" }).invoice),
    ).toContainEqual(
      expect.objectContaining({
        class: "breaking",
        before: "data.invoiceId",
        after: "data.orderId",
      }),
    );
  });
});

it("a saga's real events fit their documented schemas, however it ends", async () => {
  const failing =
    (when: string) =>
    async ({ subject }: { readonly subject: string }) => {
      if (subject.includes(when))
        throw Object.assign(new NonRetryableError("no"), { code: "E_NO" });
      return { token: 1234, large: subject === "large" ? "x ".repeat(300_000) : "" };
    };
  const saga = defineSaga("order", {
    input: z.object({ password: z.int() }),
    publishResults: ["hold", "copy", "wrap", "ship"],
  })
    .step("hold", { invoke: failing("never"), compensate: failing("stuck") })
    .step("copy", { invoke: failing("never") })
    .step("wrap", { invoke: failing("never"), when: () => false })
    .sleep("rest", { durationMs: 1_000 })
    .step("ship", { invoke: failing("refused") })
    .machine();
  const engine = createMemoryEngine(defineProject({ name: "shop", machines: [saga] }));
  for (const subject of ["fine", "large", "refused", "refused-stuck", "cancelled"])
    await engine.client.start("order", subject, { password: 1 });
  await engine.advance(0);
  await engine.client.cancel("order", "cancelled", { reason: "changed my mind" });
  await engine.advance(3_600_000);

  const document = systemDocumentOf(engine.project);
  const events = (await engine.inspect.events()).filter(
    ({ direction }) => direction === "published",
  );
  const types = [...new Set(events.map(({ type }) => type))];
  expect(types).toEqual(
    expect.arrayContaining([
      ...["completed", "failed", "compensationFailed"].map((end) => `xsm.order.transition.${end}`),
      ...["hold.completed", "hold.compensated", "wrap.skipped", "ship.failed"].map(
        (one) => `order.${one}`,
      ),
    ]),
  );
  for (const type of types) {
    const { mismatch } = messageOf(document, type);
    for (const { envelope } of events.filter((one) => one.type === type))
      expect(mismatch(JSON.parse(envelope)), type).toBeUndefined();
  }
  expect(
    messageOf(document, "xsm.order.transition.failed").mismatch({ subject: "s", data: {} }),
  ).toBe("data.results");
});
