import { describe, expect, it } from "vitest";
import { createEnvelope } from "../../envelope/create-envelope.ts";
import { keyedPayment } from "../../testing/fixtures/operations/keyed-payment.ts";
import { operate } from "../../testing/fixtures/operations/operation-bench.ts";
import { createMemoryEngine } from "../../testing/kit/memory-engine.ts";

const PAYMENT = { machineId: "payment", subject: "p-1" };
const BY_INPUT = "/data/input/orderId";
const ENDED = [expect.stringMatching(/^machine 'order'.* has ended in 'cancelled'/)];

/** Payment `p-1` has failed, and its order has received the given events. */
async function declined(
  keys: Parameters<typeof keyedPayment>[0],
  types: readonly string[],
  orderId: string | number = "o-1",
) {
  const { bank, project } = keyedPayment(keys);
  const engine = createMemoryEngine(project);
  const subject = String(orderId);
  for (const type of types)
    await engine.publish("shop", createEnvelope({ type, source: "/shop", subject }));
  await engine.client.start("payment", "p-1", { orderId });
  await engine.runUntilQuiet();
  bank.isDeclining = false;
  return {
    bank,
    restart: (more: { readonly force?: boolean } = {}) =>
      operate(engine, { kind: "restart", ...more }, PAYMENT),
    statesOfOrder: async () =>
      (await engine.inspect.history({ machineId: "order", subject })).at(-1)?.states,
  };
}

describe.each([
  ["its route's key", { route: BY_INPUT }, "o-1"],
  ["a numeric key", { route: BY_INPUT }, 17],
  ["its topic's key", { topic: BY_INPUT }, "o-1"],
  ["the subject, for lack of the topic's attribute", { topic: "partitionkey" }, "p-1"],
  ["the subject, for lack of the topic's field", { topic: "/data/orderId" }, "p-1"],
  ["the subject as its route's key", { route: "subject", topic: BY_INPUT }, "p-1"],
])("the restart of a saga whose parent is found by %s", (_name, keys, orderId) => {
  it("is refused once the parent is cancelled, even with force", async () => {
    const { bank, restart } = await declined(keys, ["PLACE", "CANCEL"], orderId);
    expect((await restart()).refusals).toEqual(ENDED);
    expect((await restart({ force: true })).refusals).toEqual(ENDED);
    expect(bank.charges).toBe(0);
  });

  it("completes a parent that waits", async () => {
    const { bank, restart, statesOfOrder } = await declined(keys, ["PLACE"], orderId);
    expect((await restart()).refusals).toEqual([]);
    expect([bank.charges, await statesOfOrder()]).toEqual([1, ["paid"]]);
  });
});

it.each([{ route: "/data/results/charge/orderId" }, { topic: "/data/results/charge/orderId" }])(
  "a restart needs force if only the new run determines the parent's key: %o",
  async (keys) => {
    const { bank, restart, statesOfOrder } = await declined(keys, ["PLACE"]);
    const refused = await restart();
    expect(refused.refusals).toEqual([expect.stringContaining("its instance is not known")]);
    expect(refused.checks).toContainEqual(
      expect.objectContaining({ code: "parent", forcible: true }),
    );
    expect(bank.charges).toBe(0);

    expect((await restart({ force: true })).warnings).toContain(refused.refusals[0]);
    expect([bank.charges, await statesOfOrder()]).toEqual([1, ["paid"]]);
  },
);

it("a restart needs no force if the keyed consumer has not started", async () => {
  const { bank, restart } = await declined({ route: BY_INPUT }, []);
  expect((await restart()).refusals).toEqual([]);
  expect(bank.charges).toBe(1);
});
