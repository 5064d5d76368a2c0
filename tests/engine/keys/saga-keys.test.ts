import { describe, expect, it } from "vitest";
import type { ServiceCall } from "../../../packages/core/src/charts/logic.ts";
import { NonRetryableError } from "../../../packages/core/src/kernel/retry-errors.ts";
import type { SagaBuilder } from "../../../packages/core/src/sagas/builder-types.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import {
  publishedBy,
  type SagaBench,
  sagaBench,
} from "../../../packages/core/src/testing/fixtures/sagas/saga-bench.ts";

const RESTART = { kind: "restart" } as const;
const retry = new RetryPolicy({ maxAttempts: 3, baseMs: 100, jitter: "none" });
const OPEN = { service: "accounts", command: "open", success: "opened", timeoutMs: 600_000 };

type Call = Pick<ServiceCall, "idempotencyKey" | "stepIdempotencyKey"> & { item?: unknown };

/** Applies each key once, even after undoing it. `garbled` takes effect and throws a plain error. After `answers` it succeeds. */
function fakeService(...answers: ("ok" | "garbled" | "refuse")[]) {
  const keys: string[] = [];
  const held = new Map<string, unknown>();
  const step = {
    async invoke({ idempotencyKey, item }: Call) {
      const answer = answers.shift();
      if (answer !== "refuse" && !keys.includes(idempotencyKey)) held.set(idempotencyKey, item);
      keys.push(idempotencyKey);
      if (answer === "refuse") throw new NonRetryableError("declined");
      if (answer === "garbled") throw new Error("something went wrong");
    },
    compensate: async ({ stepIdempotencyKey = "" }: Call) => held.delete(stepIdempotencyKey),
  };
  return { keys, held, step };
}

async function start(saga: Pick<SagaBuilder, "machine">): Promise<SagaBench> {
  const bench = sagaBench(() => saga.machine());
  await bench.client.start("order", "o-1");
  await bench.advance(60_000);
  return bench;
}

/** Change the stored snapshot, as a worker of another release would have written it. */
function rewriteSnapshot({ database }: SagaBench, fields: object): void {
  for (const row of database.instances.rows())
    Object.assign(row, { snapshot: JSON.stringify({ ...JSON.parse(row.snapshot), ...fields }) });
}

describe("the keys of a saga", () => {
  it("do not depend on how often an earlier step was retried", async () => {
    const keysAfter = async (...answers: "garbled"[]) => {
      const saga = sagaBuilder("order", { startEvent: "PLACED", unrecognizedErrors: "unknown" })
        .step("reserve", { ...fakeService(...answers).step, retry })
        .step("charge", { ...fakeService("garbled").step, retry, keyPerAttempt: true })
        .forEach("pay", { ...fakeService().step, items: () => [1, 2] })
        .request("open", { ...OPEN, timeoutMs: 1_000 })
        .onFailure("notify")
        .machine({ actions: { notify: async () => undefined } });
      const bench = sagaBench(() => saga);
      await bench.client.send("order", "o-1", { type: "PLACED" }, { id: "e-1" });
      await bench.advance(60_000);
      await bench.replay();
      const keys = bench.database.effects.rows().map(({ idempotencyKey }) => idempotencyKey);
      return new Set([...keys, ...publishedBy(bench, "open").map(({ requestid }) => requestid)]);
    };
    const keys = await keysAfter();
    expect(keys.size).toBe(14);
    expect(await keysAfter("garbled", "garbled")).toEqual(keys);
  });

  it.each([
    ["started by an earlier release", undefined],
    ["rewound by a worker of an earlier release", { number: 1, revision: 0 }],
  ])("are numbered by revision in an instance that was %s", async (_, run) => {
    const bank = fakeService();
    const bench = await start(
      defineSaga("order").waitFor("approval", { event: "OK" }).step("charge", bank.step),
    );
    rewriteSnapshot(bench, { run });
    await bench.client.send("order", "o-1", { type: "OK" });
    await bench.runUntilQuiet();
    expect(bank.keys).toEqual(["order/o-1/charge/2"]);
  });

  it.each(["rewind", "resume"] as const)(
    "are new for the undone steps that follow a %s",
    async (kind) => {
      const bank = fakeService();
      const bench = await start(
        defineSaga("order")
          .step("check", fakeService().step)
          .step("charge", bank.step)
          .step("ship", fakeService("refuse").step),
      );
      await bench.act({ kind, revision: 1 });
      expect([new Set(bank.keys).size, bank.held.size]).toEqual([2, 1]);
    },
  );
});

describe("a restart", () => {
  it.each([
    ["reuses the key of a step that was assumed to have had no effect", "garbled", 1],
    ["replaces the key of a step that was refused", "refuse", 2],
  ] as const)("%s", async (_, answer, keyCount) => {
    const bank = fakeService(answer);
    const bench = await start(
      sagaBuilder("order", { unrecognizedErrors: "assume-no-effect" }).step("charge", bank.step),
    );
    await bench.act(RESTART);
    expect(await bench.client.result("order", "o-1")).toEqual({ charge: null });
    expect([new Set(bank.keys).size, bank.held.size]).toEqual([keyCount, 1]);
  });

  it("reuses the key of a saga that failed under a release that recorded no calls in the snapshot", async () => {
    const bank = fakeService("garbled");
    const bench = await start(
      sagaBuilder("order", { unrecognizedErrors: "assume-no-effect" }).step("charge", bank.step),
    );
    rewriteSnapshot(bench, { run: undefined, stepCalls: undefined });
    await bench.act(RESTART);
    expect([bank.keys.length, bank.held.size]).toEqual([2, 1]);
  });

  it("keeps a key through a run that does not reach its step, and replaces it once it is undone", async () => {
    const bank = fakeService("garbled");
    const bench = await start(
      sagaBuilder("order", { unrecognizedErrors: "assume-no-effect" })
        .step("reserve", fakeService("ok", "refuse").step)
        .step("charge", bank.step)
        .step("ship", fakeService("refuse").step),
    );
    for (const held of [1, 0, 1]) {
      expect(await bench.act(RESTART)).toMatchObject({ refusals: [] });
      expect(bank.held.size).toBe(held);
    }
    expect(bank.keys.map((key) => bank.keys.indexOf(key))).toEqual([0, 0, 2]);
  });

  it("keeps the id of an irreversible request through a run that does not reach it", async () => {
    const bench = await start(
      defineSaga("order")
        .step("reserve", fakeService("ok", "refuse").step)
        .request("open", OPEN)
        .step("ship", fakeService("refuse").step),
    );
    await bench.act({ kind: "send", event: "opened" });
    await bench.act({ ...RESTART, repeat: ["open"] });
    await bench.act({ ...RESTART, repeat: ["open"] });
    const ids = publishedBy(bench, "open").map(({ requestid }) => requestid);
    expect(ids).toEqual([ids[0], ids[0]]);
  });

  it("repeats a read-only step without a question, under a new key", async () => {
    const { keys, step } = fakeService();
    const bench = await start(
      defineSaga("order")
        .step("quote", { invoke: step.invoke, readOnly: true })
        .step("ship", fakeService("refuse").step),
    );
    await bench.act(RESTART);
    expect(new Set(keys).size).toBe(2);
  });

  it.each([
    ["the same list", "a b c", "a b c"],
    ["a reordered list", "b c a", "a b c"],
    ["a list with that item twice", "b b", "b b"],
    ["a list whose items have all changed in place", "A B C", "A C b"],
    ["a list without that item", "a c", "a b c"],
    ["a list in which another item has taken its place", "c a d", "a b c d"],
  ])("applies an item that had taken effect once, given %s", async (_, second, held) => {
    const bank = fakeService("ok", "garbled");
    const lists = ["a b c", second];
    const bench = await start(
      sagaBuilder("order", { unrecognizedErrors: "assume-no-effect" })
        .step("load", { invoke: async () => lists.shift()?.split(" ") ?? [], readOnly: true })
        .forEach("pay", { ...bank.step, items: ({ context }) => context.results.load }),
    );
    await bench.act(RESTART);
    expect((await bench.client.get("order", "o-1"))?.value).toBe("completed");
    expect([...bank.held.values()].sort().join(" ")).toBe(held);
  });

  it("compensates an item under its reused key, and then replaces that key", async () => {
    const bank = fakeService("ok", "garbled");
    const bench = await start(
      sagaBuilder("order", { unrecognizedErrors: "assume-no-effect" })
        .forEach("pay", { ...bank.step, items: () => [1, 2, 3] })
        .step("ship", fakeService("refuse").step),
    );
    for (const held of [0, 3]) {
      await bench.act(RESTART);
      expect(bank.held.size).toBe(held);
    }
  });
});
