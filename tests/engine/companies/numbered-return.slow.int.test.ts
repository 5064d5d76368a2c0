import { expect, it, onTestFinished } from "vitest";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { createTestDatabase } from "../../../packages/core/src/testing/fixtures/postgres/test-database.ts";
import { ask } from "./answer.ts";
import { openEngine } from "./engine.ts";
import { PARTNER_TOPIC, PROJECT } from "./write-project.ts";

const chartOf = (id: string, start: string, end: string) => ({
  chart: {
    id,
    initial: "new",
    states: {
      new: { on: { [start]: "open" } },
      open: { on: { [end]: "closed" } },
      closed: { type: "final" },
    },
  },
});

const project = defineProject({
  name: PROJECT,
  machines: [
    chartOf("order", "shop.placed", "carrier.delivered"),
    chartOf("return", "shop.returned", "depot.received"),
  ],
  topics: [{ name: "events", onUnknown: "ignore" }, PARTNER_TOPIC],
  routes: [
    { type: "shop.placed", machine: "order" },
    { type: "carrier.delivered", machine: "order", keyFrom: "/data/orderId" },
    { type: "shop.returned", machine: "return", keyFrom: "/data/returnId" },
    { type: "depot.received", machine: "return" },
  ].map((route) => ({ ...route, topic: PARTNER_TOPIC })),
  observers: [{ name: "depot", topic: PARTNER_TOPIC, types: ["depot.received"] }],
});

it("gives a return to the order whose number its request has both as the subject and as `orderId`", async () => {
  const database = await createTestDatabase();
  const engine = await openEngine(database.url, project);
  onTestFinished(() => engine.close().then(database.drop));
  const numbers = ["41", "42"];
  const rounds = [
    numbers.map((subject) => ({ type: "shop.placed", subject, data: {} })),
    numbers.map((orderId) => ({ type: "carrier.delivered", subject: "p-1", data: { orderId } })),
    // The shop's second request is under the number of a customer.
    numbers.map((subject) => ({
      type: "shop.returned",
      subject,
      data: { orderId: "41", returnId: `return-${subject}` },
    })),
  ];
  for (const messages of rounds) await engine.send(messages).then(engine.settle);
  const causeOf = async (subject: string) =>
    (await ask(engine.sql, { machineId: "order", subject }, "machine")).diagnosis?.causes[0];
  expect(await causeOf("41")).toMatchObject({ status: "waiting", subject: "return-41" });
  expect(await causeOf("42")).toMatchObject({ status: "finished", subject: "42" });
});
