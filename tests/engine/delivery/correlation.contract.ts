import { describe, expect, it, vi } from "vitest";
import { createEnvelope } from "../../../packages/core/src/envelope/create-envelope.ts";
import { decodeEnvelope } from "../../../packages/core/src/envelope/decode-envelope.ts";
import { silentLogger } from "../../../packages/core/src/kernel/logger.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { createOnceRunner } from "../../../packages/core/src/runtime/single-runs/run-once.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import {
  CONTRACT_EFFECT_LEASE_MS,
  CONTRACT_LEASE_MS,
  type EngineContractOptions,
} from "../../../packages/core/src/testing/fixtures/stores/contract-stores.ts";

const DELAY_MS = 60_000;
const invoke = async (): Promise<number> => 1;
const to = (target: string, publish: string) => ({ target, meta: { publish } });

/** One instance per customer, which serves one order at a time. */
const loyalty = {
  chart: {
    id: "loyalty",
    initial: "idle",
    states: {
      idle: { on: { PAID: to("crediting", "accepted"), RETURNED: "debiting" } },
      crediting: { invoke: { src: "credit", onDone: to("holding", "credited") } },
      holding: { meta: { defer: ["PAID"] }, after: { [DELAY_MS]: to("idle", "released") } },
      debiting: { invoke: { src: "debit", onDone: "idle" } },
    },
  },
  logic: { services: { credit: invoke, debit: () => Promise.reject(new Error("no points")) } },
  services: { debit: { attemptsMax: 1 } },
};
const payout = defineSaga("payout").step("pay", { invoke }).machine();
const claim = defineSaga("claim")
  .waitFor("approval", { event: "APPROVED" })
  .forEach("pay", { items: () => [1], invoke: payout, input: () => null })
  .machine();

const project = defineProject({
  name: "rewards",
  machines: [loyalty, claim, payout],
  routes: [
    { topic: "in", type: "PAID", machine: "loyalty" },
    { topic: "in", type: "RETURNED", machine: "loyalty" },
    { topic: "in", type: "CLAIMED", machine: "claim", event: "sagascope.start" },
    { topic: "in", type: "APPROVED", machine: "claim" },
  ],
});

/** Contract tests for the ids of what follows a call or timer. Call this inside a `describe` named after the stores. */
export function correlationContract({ makeStores }: EngineContractOptions): void {
  const open = async () => {
    const leases = { leaseMs: CONTRACT_LEASE_MS, effectLeaseMs: CONTRACT_EFFECT_LEASE_MS };
    const under = await makeStores({ project, ...leases });
    const stores = under.storesOf("worker");
    const { charts } = under;
    const run = async (): Promise<void> => {
      await stores.workers.register({ host: "h", pid: 1, version: "1", machines: [] });
      const parts = { project, charts, stores, keys: undefined, logger: silentLogger };
      await createOnceRunner(parts).runUntilQuiet();
    };
    return {
      under,
      commit: vi.spyOn(stores.lanes, "commit"),
      async send(type: string, id: string, correlationid?: string): Promise<void> {
        const fields = { type, id, correlationid, subject: "customer-7", source: "/test" };
        await under.publish("in", [createEnvelope(fields)]);
        await run();
      },
      async wait(): Promise<void> {
        await under.passTime(DELAY_MS);
        await run();
      },
      published: async (): Promise<string[]> =>
        (await under.inspect.events())
          .filter(({ direction }) => direction === "published")
          .map(({ envelope }) => decodeEnvelope(envelope))
          .map(({ type, causationid, correlationid }) => `${type} ${causationid} ${correlationid}`),
    };
  };
  const served = (...ids: string[]): string[] =>
    ids.flatMap((pair) => ["accepted", "credited", "released"].map((type) => `${type} ${pair}`));

  describe("the correlation id after a call or timer", () => {
    it("is that of the cause, also in a dead letter", async () => {
      const { under, commit, send, wait, published } = await open();
      await send("PAID", "e-1", "order-1").then(wait);
      await send("PAID", "e-2", "order-2").then(wait);
      await send("PAID", "e-3").then(wait);
      expect(await published()).toEqual(served("e-1 order-1", "e-2 order-2", "e-3 e-3"));

      await send("RETURNED", "e-4", "order-2");
      const letters = commit.mock.calls.flatMap(([all]) => all.flatMap((one) => one.deadLetters));
      expect(letters).toMatchObject([{ correlationId: "order-2" }]);
      expect(await under.inspect.instances()).toMatchObject([{ correlationId: "order-1" }]);
    });

    it("is that of a deferred event, not of the work that it waited for", async () => {
      const { send, wait, published } = await open();
      await send("PAID", "e-1", "order-1");
      await send("PAID", "e-2", "order-2");
      await send("PAID", "e-3", "order-1");
      await wait().then(wait).then(wait);
      expect(await published()).toEqual(served("e-1 order-1", "e-2 order-2", "e-3 order-1"));
    });

    it.each([
      ["review-1", "review-1"],
      [undefined, "claim-1"],
    ])("in a saga and its child, after an approval with %s, is %s", async (given, expected) => {
      const { send, published } = await open();
      await send("CLAIMED", "e-1", "claim-1");
      await send("APPROVED", "e-2", given);
      const ends = (await published()).filter((one) => one.includes(".transition.completed"));
      expect(ends.map((one) => one.split(" ").at(-1))).toEqual([expected, expected]);
    });
  });
}
