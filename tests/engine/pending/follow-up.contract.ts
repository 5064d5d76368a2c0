import { setImmediate } from "node:timers/promises";
import { describe, expect, it } from "vitest";
import { NonRetryableError } from "../../../packages/core/src/kernel/retry-errors.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import type { DeclareSaga } from "../sagas/forward-shop.ts";
import type { Backend } from "../simulation/worker.ts";
import { openShop } from "./shop.ts";
import { createSlowBank, DAY_MS, MINUTE_MS } from "./slow-bank.ts";

const done = async () => "done";
const once = new RetryPolicy({ maxAttempts: 1 });

/** Test keys that a provider accepts when no attempt waits for them. Call this function inside a `describe` named after the stores. */
export function followUpContract(openBackend: () => Promise<Backend>): void {
  /** An order whose first charge or first refund reaches the bank only at `accept`, after its timeout. The others succeed at once. */
  async function openOrder(
    late: "invoke" | "compensate",
    options: object = {},
    declare: DeclareSaga = defineSaga,
  ) {
    const { bank, charge, refund } = createSlowBank();
    const backend = await openBackend();
    let release: (() => void) | undefined;
    const delayed = async (call: Parameters<typeof bank.request>[0]) => {
      if (release) return "done";
      await new Promise<void>((resolve) => {
        release = resolve;
        backend.clock.advance(MINUTE_MS);
      });
      return bank.request(call);
    };
    const ship = async () => {
      if (!release) throw new NonRetryableError("out of stock");
    };
    const code = { invoke: done, compensate: done, [late]: delayed, compensateTimeoutMs: 10_000 };
    const step = { ...charge, ...refund, ...code, compensateRetry: once, ...options };
    const builder = declare("order");
    const charged =
      "items" in step ? builder.forEach("charge", step as never) : builder.step("charge", step);
    const order = (charged as typeof builder).step("ship", { invoke: ship }).machine();
    const shop = await openShop(backend, order);
    await shop.start();
    await shop.pass();
    return {
      ...shop,
      bank,
      redeploy: () => shop.deploy(order),
      restart: () => shop.operate({ kind: "restart" }),
      async advice() {
        const { diagnosis } = await backend.diagnose("o-1");
        return diagnosis?.causes.flatMap(({ actions }) => actions.map(({ kind }) => kind));
      },
      async accept() {
        release?.();
        await setImmediate();
        await shop.pass();
      },
      async finish(status: "applied" | "refused") {
        bank.finish(status);
        await shop.wake();
      },
    };
  }

  describe("a charge that is accepted after its timeout", () => {
    it.each([
      ["a step", {}],
      ["a step with a limit", { limit: { concurrency: 2 } }],
      ["an item", { items: () => [1] }],
    ])("of %s is reported if it succeeds after a restart and a deploy", async (_, options) => {
      const { bank, ...shop } = await openOrder("invoke", options, sagaBuilder);
      await shop.onLetter("resolve", "no-effect");
      await shop.restart();
      await shop.accept();
      await shop.redeploy();
      await shop.pass(DAY_MS);
      expect([await shop.state(), await shop.letters()]).toEqual(["completed", []]);
      expect(bank.asked.at(-1)?.progress).toEqual({ url: `https://bank.example/${bank.sent[0]}` });

      await shop.finish("applied");
      expect(await shop.letters()).toEqual(["unknown_outcome"]);
      const { ledger } = (await shop.client.get("order", "o-1")) ?? {};
      expect(ledger?.[0]).toMatchObject({ key: bank.sent[0], hasSucceeded: true });
      await shop.onLetter("replay");
      await shop.pass(30 * DAY_MS);
      expect([await shop.letters(), bank.sent.length]).toEqual([[], 1]);
    });

    it("delays a restart until the bank has refused it", async () => {
      const shop = await openOrder("invoke", {}, sagaBuilder);
      await shop.onLetter("resolve", "no-effect");
      await shop.accept();
      expect(await shop.restart()).toMatchObject({ outcome: "refused" });
      await shop.finish("refused");
      await shop.restart();
      expect([await shop.state(), await shop.letters()]).toEqual(["completed", []]);
    });

    it("does not delay a restart once an operator's lookup has settled it", async () => {
      const shop = await openOrder("invoke", {}, sagaBuilder);
      await shop.accept();
      shop.bank.finish("refused");
      await shop.onLetter("lookup");
      await shop.restart();
      expect(await shop.state()).toBe("completed");
    });

    it.each([
      ["a step", { pauseOn: "any-error" }],
      ["an item", { pauseOn: "any-error", items: () => [1] }],
    ])(
      "and refused while %s is paused has advice that ends a cancelled saga",
      async (_, options) => {
        const shop = await openOrder("invoke", options, sagaBuilder);
        await shop.accept();
        await shop.finish("refused");
        await shop.cancel();
        expect(await shop.advice()).toEqual(["resume"]);
        await shop.operate({ kind: "resume" });
        expect([await shop.state(), await shop.letters()]).toEqual(["failed", []]);
        expect(await shop.entry()).toMatchObject({ state: "refused" });
      },
    );

    it("and refused while its step is paused is advised only one resume", async () => {
      const shop = await openOrder("invoke", {
        pauseOn: "any-error",
        retry: once,
      });
      await shop.accept();
      await shop.finish("refused");
      expect(await shop.advice()).toContain("resume");
      await shop.operate({ kind: "resume" });
      expect(await shop.advice()).toEqual(["compensate"]);
    });

    it("is still followed after its deadline", async () => {
      const shop = await openOrder("invoke", {}, sagaBuilder);
      await shop.onLetter("resolve", "no-effect");
      await shop.accept();
      await shop.pass(60 * DAY_MS);
      expect([await shop.letters(), (await shop.entry())?.followed]).toEqual([[], "step"]);
      await shop.finish("applied");
      expect(await shop.letters()).toEqual(["unknown_outcome"]);
    });

    it("is left to the step's next attempt if its backoff outlasts the deadline", async () => {
      const retry = new RetryPolicy({
        maxAttempts: 2,
        baseMs: DAY_MS,
        maxMs: DAY_MS,
        jitter: "none",
      });
      const shop = await openOrder("invoke", {
        retry,
        pauseOn: "any-error",
        pendingMs: MINUTE_MS,
        keyLifetimeMs: 2 * DAY_MS,
      });
      await shop.accept();
      await shop.pass(2 * MINUTE_MS);
      const before = shop.bank.asked.length;
      await shop.pass(1_000);
      expect([shop.bank.asked.length, await shop.letters()]).toEqual([before, []]);
      shop.bank.finish("applied");
      await shop.pass(DAY_MS);
      expect([await shop.state(), await shop.letters()]).toEqual(["completed", []]);
    });

    it("is not sent again by the step's next attempt, and needs no operator", async () => {
      const retry = new RetryPolicy({
        maxAttempts: 2,
        baseMs: 10 * MINUTE_MS,
        maxMs: DAY_MS,
        jitter: "none",
      });
      const shop = await openOrder("invoke", { retry });
      shop.bank.onLookup = async () => ({ found: "nothing" });
      await shop.accept();
      await shop.pass(10 * MINUTE_MS);
      expect(await shop.step()).toMatchObject({ status: "pending" });
      shop.bank.onLookup = async () => undefined;
      await shop.finish("applied");
      await shop.pass(30 * DAY_MS);
      expect([await shop.state(), await shop.letters()]).toEqual(["completed", []]);
    });
  });

  describe("a refund that is accepted after it was skipped", () => {
    it.each([
      ["succeeds", "applied", ["unknown_outcome"]],
      ["is refused", "refused", []],
    ] as const)("and %s after the order has shipped", async (_, status, letters) => {
      const shop = await openOrder("compensate");
      await shop.operate({ kind: "skip", answer: "kept" });
      await shop.restart();
      await shop.accept();
      expect([await shop.state(), await shop.letters()]).toEqual(["completed", []]);
      await shop.pass(60 * DAY_MS);
      await shop.finish(status);
      expect(await shop.letters()).toEqual(letters);
    });

    it("and succeeds before a restart gives the step a new key", async () => {
      const shop = await openOrder("compensate");
      const { key } = (await shop.entry()) ?? {};
      await shop.operate({ kind: "skip", answer: "kept" });
      await shop.accept();
      await shop.finish("applied");
      await shop.restart();
      expect([await shop.state(), await shop.letters()]).toEqual(["completed", []]);
      expect((await shop.entry())?.key).not.toBe(key);
    });
  });

  it.each([
    ["reopens", "replay", undefined],
    ["reopens", "resolve", "no-effect"],
    ["does not reopen", "resolve", "kept"],
  ] as const)(
    "a charge that an operator's lookup found pending %s its dead letter if it succeeds after %s %s",
    async (verb, kind, answer) => {
      const shop = await openOrder("invoke", {}, sagaBuilder);
      shop.bank.statuses.set((await shop.entry())?.key ?? "", "pending");
      await shop.onLetter("lookup");
      const { checks } = await shop.onLetter(kind, answer);
      expect(checks).toContainEqual(expect.objectContaining({ code: "open_request" }));
      expect(await shop.letters()).toEqual([]);
      await shop.finish("applied");
      expect(await shop.letters()).toEqual(verb === "reopens" ? ["unknown_outcome"] : []);
    },
  );
}
