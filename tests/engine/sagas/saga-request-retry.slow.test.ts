import { describe, expect, it } from "vitest";
import { createEnvelope } from "../../../packages/core/src/envelope/create-envelope.ts";
import type { Envelope } from "../../../packages/core/src/envelope/envelope.ts";
import { readEnvelope } from "../../../packages/core/src/envelope/read-envelope.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import { assertReplayConsistent } from "../../../packages/core/src/testing/kit/replay-instance.ts";
import { createProviders, startOrder } from "./forward-shop.ts";

const retry = new RetryPolicy({ maxAttempts: 3, baseMs: 500, factor: 1, jitter: "none" });

async function start(options: { pivot?: true; pauseOn?: "any-error" } = {}) {
  const shop = createProviders();
  const sent: Envelope[] = [];
  const order = defineSaga("order")
    .step("charge", shop.undoable("charge"))
    .request("ship", {
      service: "carrier",
      command: "send",
      success: "sent",
      failure: "unsent",
      timeoutMs: 1_000,
      retry,
      ...options,
    });
  const relay = {
    name: "out",
    topic: "shop.events",
    types: ["send"],
    publish: async ({ envelope }: { envelope: string }) => void sent.push(readEnvelope(envelope)),
  };
  const run = await startOrder([{ ...order.machine(), topic: "shop.events" }], undefined, [relay]);
  const reply = (type: string) =>
    run.engine.publish(
      "@order",
      createEnvelope({
        type,
        source: "carrier",
        subject: "o-1",
        extensions: { requestid: String(sent[0]?.extensions.requestid) },
      }),
    );
  return {
    shop,
    sent,
    reply,
    ids: () => new Set(sent.map(({ extensions }) => extensions.requestid)),
    ...run,
  };
}

describe("a request with retry", () => {
  it("is sent again under one id, each time with its deadline, before its outcome is unknown", async () => {
    const { sent, ids, after } = await start();
    expect(await after(3_999)).toMatchObject({ state: "steps.ship.waiting", letters: [] });
    expect(await after(1)).toMatchObject({ state: "failed", letters: ["unknown_outcome"] });
    expect(ids().size).toBe(1);
    expect(sent.map(({ extensions }) => extensions.resent)).toEqual([undefined, "true", "true"]);
    const since = Date.parse(String(sent[0]?.time));
    expect(sent.map(({ extensions }) => Date.parse(String(extensions.deadline)) - since)).toEqual([
      1_500, 3_000, 4_000,
    ]);
  });

  it("accepts a reply during its backoff", async () => {
    const { reply, after } = await start();
    await after(1_200);
    await reply("sent");
    expect(await after()).toMatchObject({ state: "completed", letters: [] });
  });

  it("is not sent again after a cancellation", async () => {
    const { sent, engine, after } = await start();
    await after(1);
    await engine.client.cancel("order", "o-1");
    expect(await after()).toMatchObject({ state: "failed", letters: ["unknown_outcome"] });
    expect(sent).toHaveLength(1);
  });
});

describe("an unanswered request that is the pivot", () => {
  it("pauses, and a replay repeats all its attempts", async () => {
    const { engine, sent, ids, after, replay } = await start({ pivot: true });
    await after();
    await replay();
    expect(await after(1)).toMatchObject({ state: "steps.ship.waiting", letters: [] });
    expect(await after()).toMatchObject({ state: "steps.ship.paused", letters: ["paused"] });
    expect([sent.length, ids().size]).toEqual([6, 1]);
    await assertReplayConsistent(engine, "order", "o-1");
  });

  it.each([
    ["sent", "completed", ["too_late"], ["charge"]],
    ["unsent", "failed", [], []],
    ["abandon", "failed", ["unknown_outcome"], []],
    ["abandon with an answer", "failed", [], []],
  ])("waits despite a cancellation, until '%s'", async (answer, state, letters, books) => {
    const { shop, engine, reply, after, operate } = await start({ pivot: true });
    await after();
    await engine.client.cancel("order", "o-1");
    expect(await after()).toMatchObject({ state: "steps.ship.paused", letters: ["paused"] });
    const found = answer === "abandon" ? undefined : "no-effect";
    await (answer.startsWith("abandon")
      ? operate({ kind: "compensate", abandonPivot: true, answer: found })
      : reply(answer));
    expect(await after()).toMatchObject({ state, letters });
    expect(shop.books()).toEqual(books);
    await assertReplayConsistent(engine, "order", "o-1");
  });
});

it("a request that paused on a failure reply is cancelled without doubt", async () => {
  const { engine, reply, after } = await start({ pauseOn: "any-error" });
  await after(1);
  await reply("unsent");
  expect(await after()).toMatchObject({ letters: ["paused"] });
  await engine.client.cancel("order", "o-1");
  expect(await after()).toMatchObject({ state: "failed", letters: [] });
});
