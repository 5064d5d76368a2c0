import type { Sample } from "@sagascope/core/internal";
import fc from "fast-check";
import { expect, it } from "vitest";
import { sized } from "../../../../../../packages/core/src/testing/fixtures/soak.ts";
import { agreeOnServices } from "./agree-on-services.ts";
import { renderConfig } from "./render-config.ts";
import { configure, runConfig, sample } from "./testing/configure.ts";
import { systems, trafficOf } from "./testing/made-up-systems.ts";

/** The project that is written if the user gives this answer to every question, and what is printed. */
async function agree(answer: string | undefined, ...parts: Parameters<typeof configure>) {
  const { plan, ids, read } = configure(...parts);
  const notes: string[] = [];
  const dialogue = { note: (text: string) => notes.push(text), ask: async () => answer };
  const url = {
    kind: "plain",
    text: `${plan.broker === "kafka" ? "kafka" : "amqp"}://127.0.0.1`,
  } as const;
  const options = { url, library: "sagascope", linked: "", setsRetention: false };
  const project = runConfig(renderConfig(await agreeOnServices(plan, ids, dialogue), options));
  const finalTypes = project.observers?.flatMap((one) => one.finalTypes ?? []);
  return { project, finalTypes, read, text: notes.join("\n") };
}

/** One order for each list of `exchange key` steps. */
const ordersOf = (...orders: readonly (readonly string[])[]): Sample[] =>
  orders.flatMap((steps, orderId) =>
    steps.map((step, timeMs) => {
      const [exchange = "", routingKey] = step.split(" ");
      return sample(
        exchange,
        { orderId: `A${100 + orderId}` },
        { properties: { routingKey }, timeMs },
      );
    }),
  );
const queue = (name: string, ...exchanges: string[]) => ({
  name,
  receives: ({ address }: Sample) => exchanges.includes(address),
});

it("proposes only final types that end a made-up order", async () => {
  let proposed = 0;
  const check = fc.asyncProperty(systems, async (system) => {
    const traffic = trafficOf(system, 1, system.orders);
    const { finalTypes = [], read } = await agree(
      "y",
      traffic.map((one) => one.sample),
    );
    for (const sent of traffic) {
      const event = read(sent.sample);
      if (typeof event === "string" || !finalTypes.includes(event.type)) continue;
      proposed += 1;
      expect(traffic.findLast(({ order }) => order === sent.order)).toBe(sent);
    }
  });
  await fc.assert(check, { numRuns: sized(25, 1_000) });
  expect(proposed).toBeGreaterThan(0);
});

it.each([
  ["y", ["order.delivered"]],
  ["", []],
  [undefined, []],
])(
  "writes final types only after a yes (answer %j), and none that a refund follows",
  async (answer, written) => {
    const { finalTypes, text } = await agree(
      answer,
      ordersOf(
        ["shop order.placed", "shop payment.completed"],
        ["shop order.placed", "shop order.delivered"],
        ["shop order.placed", "shop order.cancelled"],
        ["shop order.placed", "shop order.cancelled", "shop payment.refunded"],
      ),
    );
    expect(finalTypes).toEqual(written);
    expect(text).toContain('observer order:  finalTypes: ["order.delivered"]');
  },
);

it.each([
  ["", "payments", "payments"],
  [undefined, "payments", "payments"],
  ["n", "paymentExchange", "payments-queue"],
])(
  "pairs an exchange and a queue whose names agree, unless refused (answer %j)",
  async (answer, sender, receiver) => {
    const steps = ["order-exchange placed", "paymentExchange paid", "stock.events picked"];
    const { project, text } = await agree(answer, ordersOf(steps, steps), {
      consumers: [
        queue("payments-queue", "order-exchange", "paymentExchange"),
        // The first queue reads only the exchange of the same name, and either of the other two could belong to the service.
        queue("order-queue", "order-exchange"),
        ...["stock-queue", "stock.q"].map((name) => queue(name, "paymentExchange")),
      ],
      deadLetterQueues: [{ name: "payments-queue", queue: "payments.dlq", covers: () => true }],
    });
    const namesOf = (all: readonly { name: string }[] = []) => all.map(({ name }) => name);
    expect(namesOf(project.observers)).toEqual(["order-exchange", sender, "stock.events"]);
    expect(namesOf(project.receivers)).toEqual([receiver, "order-queue", "stock-queue", "stock.q"]);
    expect(project.receivers?.[0]?.queue).toBe("payments-queue");
    expect(namesOf(project.deadLetterSources)).toEqual([receiver]);
    expect(text).toContain("payments  receives from payments-queue, and sends as paymentExchange");
  },
);
