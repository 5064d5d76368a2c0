import { describe, expect, expectTypeOf, it } from "vitest";
import { NonRetryableError } from "../../../packages/core/src/kernel/retry-errors.ts";
import type { InstanceAction } from "../../../packages/core/src/operations/instances/instance-action.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import {
  createMemoryEngine,
  type MemoryEngine,
} from "../../../packages/core/src/testing/kit/memory-engine.ts";
import { assertReplayConsistent } from "../../../packages/core/src/testing/kit/replay-instance.ts";
import { simulatedClock } from "../../../packages/core/src/testing/kit/simulated-clock.ts";
import { verifyProject } from "../../../packages/core/src/verify/verify-project.ts";
import { createMortalEngine } from "../delivery/mortal-engine.ts";
import { outage } from "../sagas/forward-shop.ts";
import { createBank, failFor, type PayrollOptions, payees, payrollOf } from "./payroll.ts";

const HOUR_MS = 3_600_000;
const KEY = { machineId: "payroll", subject: "may" };
const lostAnswer = Object.assign(new Error("socket hang up"), { code: "ECONNRESET" });
const hourly = new RetryPolicy({ maxAttempts: 3, baseMs: HOUR_MS, maxMs: HOUR_MS, jitter: "none" });

async function startPayroll(names: Iterable<string>, options?: PayrollOptions) {
  const bank = createBank();
  const { machine, project } = payrollOf(bank, options);
  const engine = createMemoryEngine(project);
  await engine.client.start(machine, "may", payees(names));
  const after = (ms: number) => engine.clock.sleep(ms);
  return { bank, engine, machine, after };
}

async function stateOf(engine: MemoryEngine, ms = 60_000) {
  await engine.advance(ms);
  const instance = await engine.findInstance("payroll", "may");
  return { state: instance?.states.join(), status: instance?.status, ...instance?.context };
}

async function operate(engine: MemoryEngine, action: InstanceAction, dryRun = false) {
  const id = engine.request({ ...KEY, action, reason: "test", dryRun });
  await engine.advance(0);
  return engine.inspect.findCommand(id);
}

describe("a forEach step", () => {
  it("runs up to `concurrency` items at a time, and passes the results to later steps in item order", async () => {
    const { bank, engine, after } = await startPayroll("abcde");
    bank.beforePay = (name) => after(name === "a" ? 9_000 : 1_000);

    await engine.advance(4_000);
    expect(bank.paid()).toEqual([..."bcde"]);
    expect(await stateOf(engine)).toMatchObject({
      state: "completed",
      results: { report: [..."abcde"] },
    });
    expect(bank.inFlightMax).toBe(2);
    await assertReplayConsistent(engine, "payroll", "may");
  });

  it("succeeds for an empty list", async () => {
    const { engine } = await startPayroll("");
    expect(await stateOf(engine)).toMatchObject({ state: "completed", results: { pay: [] } });
  });

  it("fails if the items are not an array", async () => {
    const { machine, project } = payrollOf(createBank(), { neverPauses: true });
    const engine = createMemoryEngine(project);
    await engine.client.start(machine, "may", {} as never);

    const message = "the items of step 'pay' must be an array, got undefined";
    expect(await stateOf(engine)).toMatchObject({ state: "failed", error: { message } });
    expect(await engine.openLetters()).toEqual([]);
  });

  it("starts no item after a failure, waits for the items in flight, and compensates the items that succeeded", async () => {
    const { bank, engine, after } = await startPayroll("abcdef");
    bank.beforePay = (name) => (name === "a" ? after(5_000) : failFor(["d"])(name));

    expect(await stateOf(engine)).toMatchObject({
      state: "failed",
      error: {
        step: "pay",
        type: "NonRetryableError",
        message: "1 of 6 items failed: pay[3]: declined",
      },
    });
    expect(bank.requests.join()).toBe("pay a,pay b,pay c,pay d,reverse c,reverse b,reverse a");
    expect(bank.paid()).toEqual([]);
    expect(await engine.openLetters()).toEqual([]);
  });

  it("compensates every item when a later step fails", async () => {
    const { bank, engine } = await startPayroll("abc");
    bank.beforeReport = () => Promise.reject(new NonRetryableError("no printer"));

    expect(await stateOf(engine)).toMatchObject({ state: "failed", compensated: ["pay"] });
    expect(bank.reversed()).toEqual([..."abc"]);
  });

  it("retries an item with the same idempotency key, without repeating the other items", async () => {
    const { bank, engine } = await startPayroll("abc", { retry: hourly });
    bank.afterPay = failFor(["a"], lostAnswer);
    await engine.advance(1_000);
    bank.afterPay = failFor([]);

    expect(await stateOf(engine, HOUR_MS)).toMatchObject({ state: "completed" });
    expect(bank.requests.join()).toBe("pay a,pay b,pay c,pay a");
    expect(bank.paid()).toEqual([..."abc"]);
    expect(await engine.openLetters()).toEqual([]);
  });

  it("starts no further item or retry once the saga is cancelled, and does not wait for pending retry delays", async () => {
    const options = { retry: hourly, concurrency: 3 };
    const { bank, engine, machine, after } = await startPayroll("abcdef", options);
    bank.beforePay = (name) => after(5_000).then(() => failFor(["a", "e"], outage)(name));
    await engine.advance(7_000);
    await engine.client.cancel(machine, "may");

    expect(await stateOf(engine)).toMatchObject({
      status: "cancelled",
      error: { reason: "cancelled" },
    });
    expect(bank.requests.filter((one) => one.startsWith("pay"))).toHaveLength(5);
    expect([bank.paid(), bank.reversed()]).toEqual([[], [..."bcd"]]);
  });

  it("does not start items that are waiting for a service limit once another item has failed", async () => {
    const services = { pay: { rate: { limit: 1, perMs: 1_000 } } };
    const { bank, engine } = await startPayroll("abcdef", { concurrency: 6, services });
    bank.beforePay = failFor(["c"]);

    await engine.advance(1_500);
    expect(bank.paid()).toEqual([..."ab"]);
    expect(await stateOf(engine)).toMatchObject({ state: "failed" });
    expect(bank.requests.join()).toBe("pay a,pay b,pay c,reverse b,reverse a");
  });

  it("applies a per-key concurrency limit whose key is computed from the item and the context", async () => {
    const perKey = {
      key: ({ input, context }: { input: { name: string }; context: { input: { payees: [] } } }) =>
        `${input.name[0]} of ${context.input.payees.length}`,
      concurrency: 1,
    };
    const names = Array.from({ length: 120 }, (_, n) => `${"xy"[n % 2]}${n}`);
    const options = { concurrency: 10, services: { pay: { perKey } } };
    const { bank, engine, after } = await startPayroll(names, options);
    bank.beforePay = () => after(100);

    expect(await stateOf(engine)).toMatchObject({ state: "completed" });
    expect(bank.inFlightMax).toBe(2);
  });

  it("reports the item whose compensation failed, and retries only that compensation when the saga is resumed", async () => {
    const { bank, engine } = await startPayroll("abcd", { concurrency: 1 });
    bank.beforeReport = () => Promise.reject(new NonRetryableError("no printer"));
    bank.beforeReverse = failFor(["c"], new NonRetryableError("account closed"));

    expect(await stateOf(engine)).toMatchObject({ state: "compensationFailed" });
    expect(bank.paid()).toEqual(["c"]);
    expect((await engine.openLetters()).map(({ errors }) => errors.at(-1)?.message)).toEqual([
      "1 of 4 items failed: undo pay[2]: account closed",
    ]);

    bank.beforeReverse = failFor([]);
    bank.requests.length = 0;
    await operate(engine, { kind: "resume" });
    expect(await stateOf(engine)).toMatchObject({ state: "failed" });
    expect([bank.requests, bank.paid()]).toEqual([["reverse c"], []]);
  });

  it("dead-letters an item whose call may or may not have taken effect, and compensates the item when the dead letter is replayed", async () => {
    const { bank, engine } = await startPayroll("abc", { concurrency: 1, neverPauses: true });
    bank.afterPay = failFor(["b"], lostAnswer);

    expect(await stateOf(engine)).toMatchObject({ state: "failed" });
    expect(bank.paid()).toEqual(["b"]);
    const [letter, ...others] = await engine.openLetters();
    expect([letter?.reason, others]).toEqual(["unknown_outcome", []]);
    expect(letter?.errors[0]?.message).toContain("'pay[1]' may have taken effect");

    const replay = { kind: "replay", letterId: letter?.id ?? "", reason: "test" } as const;
    engine.request({ ...replay, dryRun: true });
    await engine.advance(0);
    expect(bank.paid()).toEqual(["b"]);
    engine.request({ ...replay, dryRun: false });
    await engine.advance(0);
    expect([bank.paid(), await engine.openLetters()]).toEqual([[], []]);
  });

  it("also compensates a failed item with compensateOnFailure, and dead-letters an item that succeeds after its compensation", async () => {
    const options = { compensateOnFailure: true, timeoutMs: 1_000, neverPauses: true };
    const { bank, engine, after } = await startPayroll("abc", options);
    bank.beforePay = (name) => after(name === "a" ? 20_000 : 500);
    bank.afterPay = failFor(["b"], lostAnswer);

    expect(await stateOf(engine, 5_000)).toMatchObject({ state: "failed" });
    expect([bank.paid(), bank.reversed(), await engine.openLetters()]).toEqual([[], ["b"], []]);
    await engine.advance(60_000);
    expect(bank.paid()).toEqual(["a"]);
    expect(await engine.openLetters()).toMatchObject([{ errors: [{ name: "LateSuccess" }] }]);
  });

  it("waits for an operator to supply a replacement when an item's result cannot be stored", async () => {
    const { bank, engine } = await startPayroll("abc");
    bank.afterPay = async (name) => (name === "a" ? new Map() : undefined);
    expect(await stateOf(engine)).toMatchObject({ state: "steps.pay" });
    expect(await engine.openLetters()).toMatchObject([{ reason: "unstorable_result" }]);

    const skip = { kind: "skip", output: { name: "by hand" } } as const;
    expect(await operate(engine, { ...skip, call: "pay" })).toMatchObject({ status: "refused" });
    await operate(engine, { ...skip, call: "pay[0]" }, true);
    expect(await stateOf(engine)).toMatchObject({ state: "steps.pay" });
    await operate(engine, { ...skip, call: "pay[0]" });
    expect(await stateOf(engine)).toMatchObject({ results: { report: ["by hand", "b", "c"] } });
    expect(await engine.openLetters()).toEqual([]);
  });

  it("pauses an item whose error matches pauseOn, and continues when the instance is resumed", async () => {
    const { bank, engine } = await startPayroll("abc", {
      retry: new RetryPolicy({ maxAttempts: 1 }),
    });
    bank.beforePay = failFor(["a"], new TypeError("x is not a function"));
    expect(await stateOf(engine)).toMatchObject({ state: "steps.pay" });
    expect(await engine.openLetters()).toMatchObject([{ reason: "paused" }]);

    bank.beforePay = failFor([]);
    await operate(engine, { kind: "resume" });
    expect(await stateOf(engine)).toMatchObject({ state: "completed" });
    expect([bank.paid(), await engine.openLetters()]).toEqual([[..."abc"], []]);
  });

  it("does not interrupt running items when an operator resumes the instance at the step that it is already in", async () => {
    const { bank, engine, after } = await startPayroll("abcd");
    bank.beforePay = () => after(5_000);
    await engine.advance(1_000);
    await operate(engine, { kind: "send", event: "sagascope.cancel" });
    expect(await operate(engine, { kind: "resume", revision: 1 })).toMatchObject({
      status: "done",
    });

    expect(await stateOf(engine)).toMatchObject({ state: "failed" });
    expect([bank.paid(), bank.reversed()]).toEqual([[], [..."ab"]]);
  });

  it("starts no item after an operator terminates the instance", async () => {
    const { bank, engine, after } = await startPayroll("abcd");
    bank.beforePay = () => after(5_000);
    await engine.advance(1_000);
    await operate(engine, { kind: "cancel" });

    expect(await stateOf(engine)).toMatchObject({ status: "cancelled" });
    expect(bank.requests).toEqual(["pay a", "pay b"]);
  });

  it("continues with the remaining items after a migration to a new machine version, and refuses a migration that would interrupt them", async () => {
    const { bank, engine, machine } = await startPayroll("abcd", { concurrency: 1, retry: hourly });
    bank.beforePay = failFor(["b"], outage);
    await engine.advance(1_000);
    bank.beforePay = failFor([]);
    const next = payrollOf(bank, { version: "2" }).machine;
    const deployed = createMemoryEngine(
      defineProject({ name: "hr", machines: [{ ...next, previous: [machine] }] }),
      { clock: engine.clock, database: engine.database },
    );

    const states = { "steps.pay": "steps.report" };
    const refused = await operate(deployed, { kind: "migrate", states });
    expect(refused).toMatchObject({ status: "refused" });
    expect(JSON.stringify(refused)).toContain("'pay' is a forEach that is still running");
    expect(await operate(deployed, { kind: "migrate" })).toMatchObject({ status: "done" });
    expect(await stateOf(deployed, HOUR_MS)).toMatchObject({ results: { report: [..."abcd"] } });
    expect(bank.paid()).toEqual([..."abcd"]);
  });

  it("is neither run nor compensated if its condition is false", async () => {
    const calls: string[] = [];
    const saga = defineSaga("payroll")
      .forEach("pay", {
        when: () => false,
        items: () => [1],
        invoke: async () => calls.push("pay"),
        compensate: async () => calls.push("reverse"),
      })
      .step("report", { invoke: () => Promise.reject(new NonRetryableError("no printer")) })
      .machine();
    const engine = createMemoryEngine(defineProject({ name: "hr", machines: [saga] }));
    await engine.client.start(saga, "may");

    expect(await stateOf(engine)).toMatchObject({ state: "failed", compensated: [] });
    expect(calls).toEqual([]);
  });

  it("masks secrets from the item and the context in the item's error message", async () => {
    const saga = defineSaga<{ apiKey: string }>("payroll")
      .forEach("pay", {
        items: () => [{ password: "hunter-22" }],
        invoke: ({ item, context }) =>
          Promise.reject(new Error(`${item.password} and ${context.input.apiKey} are wrong`)),
      })
      .machine();
    const engine = createMemoryEngine(defineProject({ name: "hr", machines: [saga] }));
    await engine.client.start(saga, "may", { apiKey: "open-sesame" });
    await engine.advance(0);

    const errors = JSON.stringify((await engine.inspect.effects()).map((call) => call.errors));
    expect(errors).toContain("are wrong");
    expect(errors).not.toMatch(/hunter-22|open-sesame/);
  });

  it.each([101, 3_000])(
    "masks a secret from a collection of %i entries in an item's error message",
    async (length) => {
      const saga = defineSaga<{ accounts: { password: string }[] }>("payroll")
        .forEach("pay", {
          items: () => [7],
          invoke({ item, context }) {
            const password = context.input.accounts[item]?.password ?? "";
            throw new NonRetryableError(`${password} or ${encodeURIComponent(password)} is wrong`);
          },
        })
        .machine();
      const engine = createMemoryEngine(defineProject({ name: "hr", machines: [saga] }));
      const accounts = Array.from({ length }, (_, n) => ({ password: `hunter ${n}!` }));
      await engine.client.start(saga, "may", { accounts });
      await engine.advance(0);

      const errors = JSON.stringify((await engine.inspect.effects()).map((call) => call.errors));
      expect(errors).toContain("*** or *** is wrong");
      expect(errors).not.toContain("hunter");
    },
  );

  it.each([true, false])(
    "compensates every item no matter during which store call the worker crashes (interrupted call takes effect: %s)",
    async (isCarriedOut) => {
      let isAlive = false;
      for (let atCall = 1; !isAlive; atCall += 1) {
        const bank = createBank();
        bank.beforeReport = () => Promise.reject(new NonRetryableError("no printer"));
        const { machine, project } = payrollOf(bank);
        const clock = simulatedClock();
        const mortal = createMortalEngine(project, { clock, workerId: "first" });
        await mortal.engine.client.start(machine, "may", payees("abc"));
        mortal.dieAt({ atCall, isCarriedOut });
        isAlive = await mortal.live((engine) => engine.runOnce());

        const next = createMemoryEngine(project, { clock, database: mortal.engine.database });
        expect(await stateOf(next, 300_000)).toMatchObject({ state: "failed" });
        expect([bank.paid(), bank.reversed()]).toEqual([[], [..."abc"]]);
      }
    },
  );

  it("is checked by verifyProject, which reports a compensation that has no retry policy", () => {
    const findingsOf = (options: PayrollOptions) => {
      const [report] = verifyProject(
        payrollOf(createBank(), { ...options, neverPauses: true }).project,
      );
      return report?.findings
        .filter(({ id }) => !id.endsWith(":report"))
        .map(({ id, severity }) => [id, severity]);
    };
    expect(findingsOf({})).toContainEqual([
      "compensation_without_retry:compensate_pay",
      "dead_letter",
    ]);
    const services = { compensate_pay: { attemptsMax: 3 } };
    expect(findingsOf({ services })).toEqual([["effect_left:pay", "dead_letter"]]);
  });

  it("infers the types of the item, the item's result and the step's results, and rejects invalid options", () => {
    const options = { items: () => [new Date(0)], invoke: async () => ({ id: 1 }) };
    defineSaga("typed")
      .forEach("each", {
        ...options,
        async compensate({ item, result }) {
          expectTypeOf(item).toEqualTypeOf<string>();
          expectTypeOf(result).toEqualTypeOf<{ readonly id: number }>();
        },
      })
      .forEach("always", {
        ...options,
        compensateOnFailure: true,
        compensate: async ({ result }) =>
          void expectTypeOf(result).toEqualTypeOf<{ readonly id: number } | undefined>(),
      })
      .step("next", {
        invoke: async ({ context }) =>
          void expectTypeOf(context.results.each).toEqualTypeOf<
            readonly { readonly id: number }[]
          >(),
      });

    const declare = (wrong: object) => () =>
      defineSaga("wrong").forEach("each", { ...options, ...wrong });
    expect(declare({ concurrency: 0 })).toThrow("must be an integer from 1 to 1000, got 0");
    expect(declare({ items: [1] })).toThrow("items of step 'each' must be a function");
    expect(declare({ compensateOnFailure: true })).toThrow("but no compensate");
    expect(declare({ limits: 5 })).toThrow("unknown option 'limits'");
    expect(declare({ limit: 5 })).toThrow("limit of step 'each' must be an object");
  });
});
