import { describe, expect, it } from "vitest";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import { simulatedClock } from "../../../packages/core/src/testing/kit/simulated-clock.ts";
import { createBank } from "../children/family-shop.ts";
import { CHARGE, startIncident } from "../repairs/incident-shop.ts";
import { HOUR_MS } from "../sagas/forward-shop.ts";

const DAY_MS = 24 * HOUR_MS;

describe.each(["request", "call", "item"] as const)("the late refund of a kept %s", (kind) => {
  it("is reported if it was skipped as kept, and the first run's dead letter was then answered undone", async () => {
    const bank = createBank({ charge: "unconfirmed", ship: "refused" });
    const clock = simulatedClock();
    const { invoke, compensate } = bank.step("charge");
    const step = {
      invoke,
      compensateRetry: new RetryPolicy({ maxAttempts: 1 }),
      compensateTimeoutMs: 1_000,
      compensate: (call: Parameters<typeof invoke>[0]) =>
        clock.sleep(DAY_MS).then(() => compensate(call)),
    };
    const saga = defineSaga("order");
    if (kind === "request") saga.request("charge", CHARGE);
    else if (kind === "call") saga.step("charge", step);
    else saga.forEach("charge", { items: () => ["ada"], ...step });
    const order = saga.step("ship", bank.step("ship")).machine();
    const shop = await startIncident(bank, [order], undefined, clock);
    const { engine, run } = shop;
    const target = { letterId: (await engine.openLetters())[0]?.id ?? "" };
    await run("resolve", { answer: "kept" });
    bank.faults.delete("charge");
    shop.queue.length = 0;
    shop.prompt.add("charge");
    await run("restart");
    await run("skip", { answer: "kept" });
    const resolve = { kind: "resolve", request: { kind: "resolve", target } } as const;
    expect(await run(resolve, { answer: "undone" })).toMatchObject({ refusals: [] });
    expect(await shop.summary()).toMatchObject({ state: "failed", letters: 0 });

    await (kind === "request" ? shop.work() : engine.advance(DAY_MS));

    expect(shop.diagnose().summary).toContain("may have been undone twice");
    await run("resolve");
    expect(await shop.summary()).toMatchObject({ letters: 0 });
  });
});

it("reports the late successes of a charge's attempts in one dead letter, even after a restart with a new key", async () => {
  const bank = createBank();
  const clock = simulatedClock();
  const { invoke, compensate } = bank.step("charge");
  let attempts = 0;
  const order = sagaBuilder("order").step("charge", {
    timeoutMs: 1_000,
    retry: new RetryPolicy({ maxAttempts: 3, baseMs: 100, jitter: "none" }),
    invoke: (call) =>
      ++attempts > 3 ? invoke(call) : clock.sleep(DAY_MS).then(() => invoke(call)),
    compensate,
  });
  const { engine, run, summary } = await startIncident(bank, [order.machine()], undefined, clock);
  const openIds = async () => (await engine.openLetters()).map(({ id }) => id);
  const [letterId] = await openIds();
  await run("resolve", { answer: "no-effect" });
  await run("restart");

  await engine.advance(DAY_MS);

  expect([await openIds(), bank.books()]).toEqual([[letterId], ["charge", "charge"]]);
  await run("replay");
  expect(await summary()).toMatchObject({ state: "completed", letters: 0 });
  expect(bank.books()).toEqual(["charge"]);
});
