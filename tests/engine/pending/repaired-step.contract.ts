import { describe, expect, it } from "vitest";
import { createEnvelope } from "../../../packages/core/src/envelope/create-envelope.ts";
import { NonRetryableError } from "../../../packages/core/src/kernel/retry-errors.ts";
import { withAnswer } from "../../../packages/core/src/operations/diagnosis/advice.ts";
import type { SagaBuilder } from "../../../packages/core/src/sagas/builder-types.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import type { Backend } from "../simulation/worker.ts";
import { openShop } from "./shop.ts";
import { createSlowBank, DAY_MS } from "./slow-bank.ts";

const done = async () => "done";
const declines = () => Promise.reject(new NonRetryableError("declined"));
const lost = () => Promise.reject(Object.assign(new Error("reset"), { code: "ECONNRESET" }));

/** Test what the money rules read from a store. `tests/engine/shapes` has the rules. Call this function inside a `describe` named after the stores. */
export function repairedStepContract(openBackend: () => Promise<Backend>): void {
  async function open(begin: (saga: SagaBuilder) => unknown) {
    const calls: string[] = [];
    const saga = defineSaga("order");
    begin(saga);
    saga
      .waitFor("packing", { event: "PACKED" })
      .step("ship", { invoke: async () => void calls.push("ship") });
    const backend = await openBackend();
    const shop = await openShop(backend, saga.machine());
    await shop.start();
    const pack = () =>
      shop.client.send("order", "o-1", { type: "PACKED" }).then(() => shop.pass(60_000));
    const diagnose = async () => (await backend.diagnose("o-1")).diagnosis;
    return { ...shop, backend, calls, pack, diagnose };
  }

  describe("a repaired step", () => {
    it("that is a refused item is neither shipped nor refunded", async () => {
      const { bank, charge, refund } = createSlowBank();
      const shop = await open((saga) =>
        saga.forEach("charge", { ...charge, ...refund, items: () => ["card"] }),
      );
      await shop.operate({ kind: "skip", call: "charge[0]", output: {} });
      bank.finish("refused");
      await shop.pass(DAY_MS);
      await shop.pack();
      expect(await shop.letters()).toContain("unknown_outcome");

      await shop.operate({ kind: "compensate" });
      await shop.operate({ kind: "resume" });
      expect([await shop.state(), shop.calls, bank.sent.length]).toEqual(["failed", [], 1]);
    });

    it("that is a refused request is not shipped", async () => {
      const request = { service: "bank", command: "charge", success: "paid", failure: "declined" };
      const shop = await open((saga) => saga.request("charge", { ...request, timeoutMs: DAY_MS }));
      const extensions = { requestid: String((await shop.entry())?.key) };
      await shop.operate({ kind: "send", event: "paid", payload: {} });
      const reply = { type: "declined", subject: "o-1", source: "bank", data: {}, extensions };
      await shop.backend.publish("shop.commands", [createEnvelope(reply)]);
      await shop.pass();
      await shop.pack();

      expect(shop.calls).toEqual([]);
      expect(await shop.entry()).toMatchObject({ isContradicted: true });
    });

    it("that is a kept item is reported if a restart does not need it", async () => {
      let items = ["card"];
      const shop = await open((saga) =>
        saga.forEach("charge", {
          invoke: ({ attempt }) => (attempt === 1 ? lost() : declines()),
          compensate: done,
          items: () => items,
        }),
      );
      await shop.pass(1_000);
      await shop.onLetter("resolve", "kept");
      expect(await shop.letters()).toEqual([]);
      items = [];
      await shop.operate({ kind: "restart" });

      expect((await shop.diagnose())?.summary).toContain("the new run went on without it");
    });

    it.each(["call", "child"])(
      "that is a kept %s is refunded with its result, or not at all",
      async (shape) => {
        let isDue = true;
        const refunds: unknown[] = [];
        const charge = {
          invoke: async () => "ch-1",
          compensate: async ({ result }: { readonly result?: unknown }) =>
            isDue ? declines() : void refunds.push(result),
        };
        const child = defineSaga("payment").step("charge", charge).machine();
        const order = defineSaga("order")
          .step("charge", {
            ...(shape === "call" ? charge : { invoke: child, input: () => ({}) }),
            when: () => isDue,
          } as never)
          .step("ship", { invoke: () => (isDue ? declines() : done()) });
        const backend = await openBackend();
        const shop = await openShop(backend, order.machine(), ...(shape === "call" ? [] : [child]));
        await shop.start();
        await shop.pass(DAY_MS);
        const { diagnosis } = await backend.diagnose("o-1");
        const skip = diagnosis?.causes[0]?.actions.find(({ kind }) => kind === "skip");
        const by = { project: "shop", actor: "operator", reason: "checked", dryRun: false };
        await backend.request({ ...by, ...withAnswer(skip as never, "kept") } as never);
        await shop.pass(1_000);
        isDue = false;
        await shop.operate({ kind: "restart" });
        await shop.onLetter("replay");

        expect([refunds, await shop.letters()]).toEqual(
          shape === "call" ? [["ch-1"], []] : [[], ["unknown_outcome"]],
        );
      },
    );

    it("that is being retried offers no replay of its dead letter", async () => {
      const retry = new RetryPolicy({ maxAttempts: 2, baseMs: 10_000, jitter: "none" });
      const shop = await open((saga) => saga.step("charge", { invoke: lost, retry }));
      await shop.pass(60_000);
      await shop.operate({ kind: "resume" });

      expect(await shop.letters()).toEqual(["paused"]);
      expect((await shop.diagnose())?.causes.map(({ problem }) => problem.kind)).toEqual([
        expect.stringMatching(/^(call|retries)$/),
      ]);
    });
  });
}
