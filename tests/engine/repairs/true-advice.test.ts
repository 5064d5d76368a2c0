import { describe, expect, it } from "vitest";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import { createBank } from "../children/family-shop.ts";
import { HOUR_MS } from "../sagas/forward-shop.ts";
import { CHARGE, startIncident } from "./incident-shop.ts";

const input = () => ({});

it("no restart is advised after kept, if the step has no compensation", async () => {
  const bank = createBank({ ship: "unconfirmed" });
  const order = defineSaga("order").step("ship", { invoke: bank.step("ship").invoke });
  const { run, kinds, diagnose } = await startIncident(bank, [order.machine()]);
  await run("resolve", { answer: "kept" });
  expect(kinds()).toEqual([]);
  expect(diagnose().summary).toContain("Kept by an operator: ship.");
});

it("no restart is advised once a cancellation was requested", async () => {
  const bank = createBank({ ship: "refused" });
  const order = defineSaga("order").step("ship", bank.step("ship"));
  const { engine, kinds } = await startIncident(bank, [order.machine()]);
  expect(kinds()).toEqual(["restart"]);
  await engine.client.cancel("order", "o-1");
  await engine.advance(HOUR_MS);
  expect(kinds()).toEqual([]);
});

it("the failed compensation of a refused step is skipped as having had no effect", async () => {
  const bank = createBank({ charge: "refused", "undo charge": "refused" });
  const order = defineSaga("order").step("charge", {
    ...bank.step("charge"),
    compensateOnFailure: true,
  });
  const { advice, run, summary } = await startIncident(bank, [order.machine()]);
  expect(advice("skip").answers).toEqual(["no-effect"]);
  await run("skip", { answer: "no-effect" });
  expect(await summary()).toEqual({ state: "failed", entries: ["charge: refused"], letters: 0 });
});

describe("advice that a service has just refused is not first again", () => {
  it.each([
    ["refused", ["resolve", "replay"]],
    ["dropped", ["replay", "resolve"]],
  ] as const)("a replay that was %s", async (fault, expected) => {
    const bank = createBank({ charge: "unconfirmed", "undo charge": fault });
    const order = defineSaga("order").step("charge", {
      ...bank.step("charge"),
      compensateRetry: new RetryPolicy({ maxAttempts: 1 }),
    });
    const { run, kinds } = await startIncident(bank, [order.machine()]);
    await run("replay");
    expect(kinds()).toEqual(expected);
  });

  it.each(["call", "request"] as const)("the retry of a %s's compensation", async (kind) => {
    const bank = createBank({ ship: "refused", "undo charge": "refused" });
    const saga = defineSaga("order");
    const charged =
      kind === "call" ? saga.step("charge", bank.step("charge")) : saga.request("charge", CHARGE);
    const order = (charged as typeof saga).step("ship", bank.step("ship")).machine();
    const { run, kinds } = await startIncident(bank, [order], new Set(["charge", "refund"]));
    expect(kinds()).toEqual(["resume", "skip"]);
    await run("resume");
    expect(kinds()).toEqual(["skip", "resume"]);
  });

  describe.each(["child", "grandchild"])(
    "the restart of a %s that undoes its failed step, but not an earlier one",
    (level) => {
      const failing = (fields: object) => async (): Promise<object> => {
        throw Object.assign(new Error("no charge"), fields);
      };
      const lookup = async () => ({ found: "refused" }) as const;

      it.each<[string, object, object, boolean]>([
        ["a lookup's refusal", { code: "ECONNRESET" }, { lookup }, true],
        ["a 402", { status: 402 }, {}, true],
        ["a refusal with its own name", { name: "Declined", nonRetryable: true }, {}, true],
        ["a 429, which is no refusal", { status: 429 }, {}, false],
      ])("after %s", async (_, error, options, isResumeLast) => {
        const bank = createBank({ "undo hold": "refused" });
        const payment = sagaBuilder("payment")
          .step("hold", bank.step("hold"))
          .step("charge", {
            ...bank.step("charge"),
            ...options,
            invoke: failing(error),
            compensateOnFailure: true,
          })
          .machine();
        const billing = defineSaga("billing").step("pay", { invoke: payment, input }).machine();
        const saga = defineSaga("order").step("ship", {
          invoke: bank.step("ship").invoke,
          pivot: true,
        });
        const order =
          level === "child"
            ? saga.step("bill", { invoke: payment, input })
            : saga.step("bill", { invoke: billing, input });
        const { run, kinds } = await startIncident(bank, [order.machine(), billing, payment]);
        await run("skip", { answer: "undone" });
        expect(kinds()[0]).toBe("resume");
        await run("resume");
        await run("skip", { answer: "undone" });
        expect(kinds().at(-1) === "resume").toBe(isResumeLast);
      });
    },
  );
});

it.each(["call", "item", "request", "child"] as const)(
  "a %s after the pivot that is refused for good is passed over as having had no effect",
  async (kind) => {
    const bank = createBank({ charge: "refused" });
    const { invoke } = bank.step("charge");
    const payment = defineSaga("payment").step("charge", bank.step("charge")).machine();
    const { compensate: _none, ...request } = CHARGE;
    const saga = defineSaga("order").step("ship", {
      invoke: bank.step("ship").invoke,
      pivot: true,
    });
    const order = {
      call: () => saga.step("charge", { invoke }),
      item: () => saga.forEach("charge", { items: () => [1], invoke }),
      request: () => saga.request("charge", request),
      child: () => saga.step("charge", { invoke: payment, input }),
    }[kind]();
    const shop = await startIncident(bank, [order.machine(), payment], new Set(["charge"]));
    await shop.run("resume");
    expect(shop.advice("pass-over").answers).toEqual(["no-effect"]);
    expect(shop.kinds()[0]).toBe("pass-over");
    const { publications } = await shop.run("pass-over", { answer: "no-effect" });
    expect(publications.map(({ type }) => type)).not.toContain("order.charge.completed");
    expect(await shop.summary()).toMatchObject({ state: "completed", letters: 0 });
    expect((await shop.summary()).entries.at(-1)).toBe(
      `charge: ${kind === "child" ? "refused" : "no-effect"}`,
    );
  },
);

it("an earlier attempt under another key is called a duplicate, and keeping it is warned of", async () => {
  const bank = createBank({ charge: "lost" });
  const { invoke, compensate } = bank.step("charge");
  const order = sagaBuilder("order").step("charge", {
    invoke: (call) => invoke(call).finally(() => bank.faults.clear()),
    compensate,
    keyPerAttempt: true,
    retry: new RetryPolicy({ maxAttempts: 2 }),
  });
  const { run, kinds, diagnose } = await startIncident(bank, [order.machine()]);
  expect(diagnose().summary).toContain("would be a duplicate");
  expect(kinds()).toEqual(["replay", "resolve"]);
  expect((await run("resolve", { answer: "kept", dryRun: true })).warnings).toEqual([
    expect.stringContaining("keeps a duplicate"),
  ]);
  await run("replay");
  expect(bank.books()).toEqual(["charge"]);
});

it("a parent's diagnosis includes the payment that came too late for its child", async () => {
  const payment = defineSaga("payment")
    .waitFor("transfer", { event: "PAID", timeoutMs: 1_000 })
    .machine();
  const order = defineSaga("order").step("pay", { invoke: payment, input }).machine();
  const { engine, diagnose, run, summary } = await startIncident(createBank(), [order, payment]);
  await engine.client.send("payment", "order/o-1/pay/1", { type: "PAID" });
  await engine.advance(HOUR_MS);
  expect(diagnose()).toMatchObject({
    status: "blocked",
    lead: expect.stringContaining("failed at step"),
    causes: [
      {
        status: "blocked",
        letterId: expect.any(String),
        problem: { kind: "dead-letter", reason: "unused_event" },
        actions: [{ kind: "resolve" }],
      },
    ],
    causesWithoutLateEvents: [
      {
        problem: { kind: "step-failed" },
        lateEvents: [{ machineId: "payment", event: "PAID", reason: "unused_event" }],
      },
    ],
  });
  await run("resolve");
  expect(await summary()).toMatchObject({ letters: 0 });
});
