import { findSender, type Sample } from "@sagascope/core/internal";
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { sized } from "../../../../../../packages/core/src/testing/fixtures/soak.ts";
import { urlSettingOf } from "./broker-url.ts";
import { evidenceText } from "./report-text.ts";
import { configure, runConfig, sample } from "./testing/configure.ts";
import { CUSTOMERS_VALUES, systems, trafficOf } from "./testing/made-up-systems.ts";

const numbers = (count: number, first = 1) => Array.from({ length: count }, (_, at) => first + at);
const keyed = (routingKey: string, body: object) =>
  sample("shop", body, { properties: { routingKey } });
const ordersAt = (address: string, count = 5) =>
  numbers(count).map((orderId) => sample(address, { orderId }));

describe("the configuration for a sample", () => {
  it("gives later messages their order, one type for each step, and the recorded sender, and holds no customer's value", () => {
    const check = fc.property(systems, (system) => {
      const { project, read, text } = configure(
        trafficOf(system, 1, system.orders).map((one) => one.sample),
      );
      expect(text).not.toMatch(CUSTOMERS_VALUES);
      const later = trafficOf(system, 500, 8).map((sent) => {
        const event = read(sent.sample);
        if (typeof event === "string") throw new Error(`${sent.step} is ${event}`);
        expect(event.subject).toBe(sent.order);
        const sender = findSender(
          { observers: project.observers ?? [] },
          { ...event, topic: "bus" },
        );
        expect(project.observers?.find(({ name }) => name === sender)?.types).toContain(event.type);
        expect({ sender, id: event.id, cause: event.causationid }).toMatchObject(sent.recorded);
        return [sent.step, event.type] as const;
      });
      const steps = new Map(later).size;
      expect(new Set(later.map(([, type]) => type)).size).toBe(steps);
      expect(new Set(later.map(String)).size).toBe(steps);
    });
    fc.assert(check, { numRuns: sized(100, 5_000) });
  });

  it("proposes the customer's fields as searchable, and no other person's", () => {
    const customer = { id: 7, email: "ada@example.com", phone: "555" };
    const { project } = configure([
      keyed("order.placed", { orderId: 1, customer, seller: { email: "s@example.com" } }),
      keyed("payment.taken", { orderId: 1, userId: 7, supportEmail: "help@example.com" }),
    ]);
    expect(project.observers?.map(({ searchable }) => searchable)).toEqual([
      ["customer.id", "customer.email"],
      ["userId"],
    ]);
  });

  it.each([
    ["another step", "order.collected", 1, "delivery.method"],
    ["a much longer wait", "order.shipped", 3_600_000, "delivery.method"],
    ["nothing else", "order.shipped", 2, undefined],
  ])("decides on compareBy for a kind of order that differs by %s", (_, key, tookMs, expected) => {
    const { project } = configure(
      numbers(20).flatMap((orderId) => {
        const method = orderId % 2 === 0 ? "pickup" : "parcel";
        const paymentMethod = orderId % 4 < 2 ? "card" : "invoice";
        const [last, timeMs] = method === "pickup" ? [key, tookMs] : ["order.shipped", 1];
        return [
          keyed("order.placed", { orderId, paymentMethod, delivery: { method } }),
          { ...keyed(last, { orderId }), timeMs },
        ];
      }),
    );
    expect(project.observers?.map(({ compareBy }) => compareBy)).toEqual([expected]);
  });

  it("keeps a customer out of the types and keys, and a version in", () => {
    const sent = (step: string, orderId: number, customer: string) =>
      keyed(`order.${step}.v2.${customer}`, { orderId, customer });
    const temporaryKeys = ["order.*.*.ada", "order.*.*.grace", "order.4711.#", "order.cancelled"];
    const { read, text, project } = configure(
      numbers(3).flatMap((id) => [sent("placed", id, "ada"), sent("paid", id, "ada")]),
      { addresses: [{ name: "shop", routingKeys: ["order.#", ...temporaryKeys], temporaryKeys }] },
    );
    expect(read(sent("paid", 9, "a.l@example.com"))).toMatchObject({ type: "order.paid.v2" });
    expect(project.intakes?.[0]?.from).toMatchObject({
      routingKeys: ["order.#", "order.cancelled"],
    });
    expect(text).not.toMatch(/\bada|grace|4711/);
  });

  it.each(["type", "kind", "source"])(
    "keeps a topic that names its event, although `%s` varies within orders",
    (field) => {
      const { project } = configure(
        numbers(9).flatMap((orderId) =>
          ["Teapot", "Kettle"].map((value) =>
            sample("stock.reserved", { orderId, [field]: value }),
          ),
        ),
      );
      expect(project.observers).toMatchObject([{ types: ["stock.reserved"] }]);
    },
  );

  it("prefers a MassTransit saga's correlation id to its conversations", () => {
    const sent = (name: string, id: number, conversation: number) =>
      sample(name, {
        ...{ correlationId: `k-${id}`, conversationId: `c-${id}-${conversation}` },
        messageType: [`urn:message:Shop:${name}`],
      });
    const { read } = configure(
      numbers(9).flatMap((id) => ["A", "B", "C", "D"].map((name, at) => sent(name, id, at >> 1))),
    );
    expect(read(sent("D", 20, 1))).toMatchObject({ subject: "order-k-20" });
  });

  it("reads the order id of a dead letter that Debezium has encoded", () => {
    const json = { schema: { type: "string" }, payload: '{"orderId":1}' };
    const { project } = configure([sample("a", json), sample("b", json)], {
      deadLetterQueues: [{ name: "dlt", queue: "dlt", covers: () => true }],
    });
    const { subjectFrom } = project.deadLetterSources?.[0] ?? {};
    expect(
      typeof subjectFrom === "function" && subjectFrom(sample("dlt", json).message, json),
    ).toBe(1);
  });

  it("warns of steps that it cannot distinguish, and takes the fields that the user names", () => {
    const samples = numbers(5).flatMap((orderId) =>
      ["New", "Paid"].map((etappe) => sample("orders", { orderId, etappe })),
    );
    const guessed = configure(samples);
    expect(evidenceText(guessed.plan, guessed.ids, 10)).toContain("name their field with --type");
    const { plan, ids } = configure(samples, { typeNames: ["topic", "etappe"] });
    expect(evidenceText(plan, ids, 10).split("Event types:\n")[1]).toBe(
      `  from topic and /etappe, in orders:
    orders.New   5 messages, such as order 5
    orders.Paid  5 messages, such as order 5
`,
    );
  });

  it("finds the id of a single order by its name", () => {
    const body = { customerId: 7, productId: 3, orderId: 1, quantity: 2 };
    const { read } = configure([keyed("order.placed", body), keyed("order.paid", body)]);
    expect(read(keyed("order.paid", { ...body, orderId: 9 }))).toMatchObject({
      subject: "order-9",
    });
  });

  it("reports only the id fields that it reads", () => {
    const { plan, ids, text } = configure(
      numbers(5).flatMap((orderId) => [
        keyed("order.placed", { orderId }),
        keyed("order.paid", { orderId }),
        keyed("order.picked", { orderId, lines: [{ orderId }] }),
      ]),
    );
    const picked = [...ids.keys()].filter(({ values }) => values.has("/lines/0/orderId"));
    const nested = new Map([...ids, ...picked.map((row) => [row, "/lines/0/orderId"] as const)]);
    expect(picked).toHaveLength(5);
    expect(text + evidenceText(plan, nested, 15)).not.toContain("/lines");
  });

  it("prefers an entity's own id to the ids that it refers to", () => {
    const { read } = configure(
      numbers(3).flatMap((id) =>
        ["bookings", "seats"].map((topic) => sample(topic, { sailingId: 70 + id, id })),
      ),
    );
    expect(read(sample("seats", { sailingId: 5, id: 9 }))).toMatchObject({ subject: "order-9" });
  });

  it("distinguishes a status that was not sampled", () => {
    const answer = (topic: string, id: number, status: string) =>
      sample(topic, { id, status }, { headers: { __TypeId__: "com.example.Order" } });
    const { read } = configure(
      numbers(9).flatMap((id) => [answer("payment", id, "ACCEPT"), answer("stock", id, "ACCEPT")]),
    );
    expect(read(answer("stock", 20, "REJECT"))).toMatchObject({
      subject: "order-20",
      type: "stock.REJECT",
    });
  });

  it("distinguishes a reply's failure that was not sampled", () => {
    const reply = (status: string) => keyed("payment.result", { orderId: 1, status });
    const { read } = configure([keyed("order.placed", { orderId: 1 }), reply("SUCCESS")]);
    expect(read(reply("FAILED"))).toMatchObject({ type: "payment.result.FAILED" });
  });

  it("does not take a customer's serial number for an order's", () => {
    const { read } = configure(
      numbers(9).flatMap((id) => [
        keyed("order.placed", { id }),
        keyed("order.confirmed", { id }),
        keyed("payment.taken", { orderId: id }),
        keyed("customer.joined", { id }),
      ]),
    );
    expect(read(keyed("order.placed", { id: 3 }))).toMatchObject({ subject: "order-3" });
    expect(read(keyed("customer.joined", { id: 3 }))).toBe("undecodable"); // and so is stored without a subject
  });

  it("declares the type of a binding whose message was not sampled", () => {
    const { project } = configure(
      ["order.placed", "payment.taken"].map((key) => keyed(key, { orderId: 1 })),
      {
        addresses: [{ name: "shop", routingKeys: ["order.*", "payment.taken", "payment.failed"] }],
        consumers: [
          {
            name: "mail",
            receives: ({ message }) => message.properties.routingKey === "payment.failed",
          },
        ],
      },
    );
    expect([project.observers, project.receivers]).toMatchObject([
      [
        { name: "order", types: ["order.placed"] },
        { name: "payment", types: ["payment.taken", "payment.failed"] },
      ],
      [{ name: "mail", types: ["payment.failed"] }],
    ]);
  });

  it("links a rare topic whose sample reaches much further back", () => {
    const at = (topic: string, body: object, timeMs: number) => sample(topic, body, { timeMs });
    const { read } = configure([
      ...numbers(100, 9_901).flatMap((n) =>
        ["a", "b"].map((topic) => at(topic, { orderId: `K${n}` }, n)),
      ),
      ...numbers(100).map((n) => at("refunds", { reference: `K${n * 100 - 1}` }, n * 100 - 1)),
    ]);
    expect(read(at("refunds", { reference: "K5" }, 0))).toMatchObject({ subject: "order-K5" });
  });

  it("keeps the digits of an id that is too long for a number", () => {
    const long = (topic: string) => sample(topic, Buffer.from('{"orderId":9007199254740993001}'));
    const { read } = configure([long("a"), long("b")]);
    expect(read(long("a"))).toMatchObject({ subject: "order-9007199254740993001" });
  });

  it("joins CloudEvents' subjects with plain messages", () => {
    for (const prefix of ["", "order-"]) {
      const event = (id: number) =>
        sample("a", {
          specversion: "1.0",
          id: `e${id}`,
          source: "/a",
          type: "placed",
          subject: prefix + id,
        });
      const { read } = configure([...numbers(5).map(event), ...ordersAt("b")]);
      const subjects = [event(8), sample("b", { orderId: 8 })].map(read);
      expect(subjects).toMatchObject([{ subject: `${prefix}8` }, { subject: `${prefix}8` }]);
    }
  });

  it("reads Debezium's quoted key, and skips tombstones", () => {
    const outbox = (eventType: string, id: number) =>
      sample("outbox.event.order", "{}", {
        headers: { eventType },
        properties: { key: Buffer.from(`"${id}"`) },
      });
    const tombstone = sample("outbox.event.order", Buffer.alloc(0), {
      properties: { isTombstone: true },
    });
    const { read } = configure([
      tombstone,
      ...numbers(5).flatMap((id) => [outbox("Placed", id), outbox("Paid", id)]),
    ]);
    expect([outbox("Paid", 42), tombstone].map(read)).toMatchObject([
      { subject: "order-42", type: "Paid" },
      "skipped",
    ]);
  });

  it("uses the fields that the user names, in their order", () => {
    const messages = [
      sample("a", { orderId: 1, cart: { id: 5 } }),
      sample("b", { id: 2, cartId: 5 }),
    ];
    const { read } = configure(messages, { names: ["cartId", "/cart/id"] });
    expect(messages.map(read)).toMatchObject([{ subject: "order-5" }, { subject: "order-5" }]);
  });

  it("leaves out what it cannot read, with the reason, and keeps a quiet topic", () => {
    const samples = [
      ...["a", "b"].flatMap((topic) => ordersAt(topic)),
      sample("avro", Buffer.from([0, 0, 0, 0, 1, 2, 84])),
      sample("java", Buffer.from([0xac, 0xed, 0, 5])),
      sample("logs", { level: "info" }),
    ];
    const addresses = ["a", "b", "avro", "java", "logs", "quiet"].map((name) => ({ name }));
    const { plan, read } = configure(samples, { addresses });
    expect(plan.unobserved.map(({ name, reason }) => `${name}: ${reason}`)).toEqual([
      "avro: its messages are Avro or Protobuf, from a Schema Registry",
      "java: its messages are serialised Java objects",
      "logs: no sampled message has the order id",
    ]);
    expect(read(sample("quiet", { orderId: 4 }))).toMatchObject({
      subject: "order-4",
      type: "quiet",
    });
  });

  it("keeps any name from the broker as text", () => {
    const pieces = [
      '"',
      "'",
      "`",
      "$",
      "{x}",
      "\\",
      "\n",
      "\u2028",
      "*/",
      "\u001b[2J",
      "\u202e",
      "~",
      "/",
      "é",
      "a",
    ];
    const name = fc
      .array(fc.constantFrom(...pieces), { minLength: 1, maxLength: 6 })
      .map((all) => `n${all.join("")}n`);
    const check = fc.property(
      name.map((text) => text.replace(/\p{Cc}/gu, "")),
      name,
      name,
      name,
      (exchange, key, field, queue) => {
        const message = (routingKey: string, body: object): Sample =>
          sample(exchange, body, { properties: { routingKey } });
        const samples = [
          message("placed", { orderId: 1 }),
          message("paid", { [field]: { ref: 1 } }),
        ];
        const copy = { exchange, routingKeys: [key] };
        const { text, project, read, plan, ids } = configure(samples, {
          names: ["orderId", "ref"],
          addresses: [{ name: exchange, routingKeys: [key], getsForwarded: true }],
          consumers: [queue, queue].map((one) => ({ name: one, receives: () => true })),
          deadLetterQueues: [{ name: queue, queue, copy, covers: () => true }],
        });
        expect(project.intakes?.[0]?.from).toMatchObject(copy);
        expect(project.deadLetterSources).toMatchObject([{ queue, copy }]);
        // A project refuses a queue name with a control character.
        const queues = /\p{Cc}/u.test(queue) ? [] : [queue, queue];
        expect((project.receivers ?? []).map((one) => one.queue)).toEqual(queues);
        expect(samples.map(read)).toMatchObject([{ subject: "order-1" }, { subject: "order-1" }]);
        expect((text + evidenceText(plan, ids, 2)).replaceAll("\n", "")).not.toMatch(
          /[\p{Cc}\p{Cf}\u2028]/u,
        );
      },
    );
    fc.assert(check, { numRuns: sized(30, 1_000) });
  });

  it("allows a catch-all key only where a service's queue already has it", () => {
    const samples = ["all", "some"].map((exchange) =>
      sample(exchange, { orderId: 1 }, { properties: { routingKey: "order.placed" } }),
    );
    const copy = { exchange: "dlx", routingKeys: ["#"] };
    const { project } = configure(samples, {
      addresses: [
        { name: "all", routingKeys: ["#"] },
        { name: "some", routingKeys: ["order.#"] },
      ],
      deadLetterQueues: [{ name: "pay", queue: "pay.dlq", copy, covers: () => true }],
    });
    expect(project.intakes?.map(({ from }) => from)).toEqual([
      { exchange: "all", routingKeys: ["#"], catchAll: true },
      { exchange: "some", routingKeys: ["order.#"] },
    ]);
    expect(project.deadLetterSources).toMatchObject([{ copy: { ...copy, catchAll: true } }]);
  });

  it("holds neither a password nor a sampled id", () => {
    const url = urlSettingOf(
      "kafka://ada:s3cret-word@one:9093,two:9093?mechanism=SCRAM-SHA-256",
      {},
    );
    const { text } = configure(
      ["a", "b"].map((topic) => sample(topic, { orderId: "K-4711" })),
      { url },
    );
    expect(text).not.toMatch(/s3cret|4711/);
    expect(() => runConfig(text)).toThrow("set SAGASCOPE_BROKER_PASSWORD");
  });
});
