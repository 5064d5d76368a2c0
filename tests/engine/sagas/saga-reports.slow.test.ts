import { describe, expect, it } from "vitest";
import { NonRetryableError } from "../../../packages/core/src/kernel/retry-errors.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import type { SagaBuilder, SagaOptions } from "../../../packages/core/src/sagas/builder-types.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import {
  publishedBy,
  type SagaBench,
  sagaBench,
} from "../../../packages/core/src/testing/fixtures/sagas/saga-bench.ts";
import { createMemoryEngine } from "../../../packages/core/src/testing/kit/memory-engine.ts";
import { assertReplayConsistent } from "../../../packages/core/src/testing/kit/replay-instance.ts";
import { verifyProject } from "../../../packages/core/src/verify/verify-project.ts";

const retry = new RetryPolicy({ maxAttempts: 2, baseMs: 100, jitter: "none" });
const REQUEST = { service: "cards", command: "send", success: "sent", timeoutMs: 1_000 };
const ok = async (): Promise<null> => null;
const fail = (): Promise<never> => Promise.reject(new Error("something went wrong"));
const refuse = (): Promise<never> => Promise.reject(new NonRetryableError("declined"));
const lose = (): Promise<never> =>
  Promise.reject(Object.assign(new Error("socket hang up"), { code: "ECONNRESET" }));
const undoable = { invoke: ok, compensate: ok };
const items = (): number[] => [1, 2];

/** @param slow - a service that takes two seconds */
type Declare = (saga: SagaBuilder, slow: () => Promise<unknown>) => Pick<SagaBuilder, "machine">;

async function run(
  declare: Declare,
  forMs = 60_000,
  begun: SagaBuilder = defineSaga("order"),
): Promise<SagaBench> {
  const bench = sagaBench(
    (clock) => declare(begun, () => clock.sleep(2_000)).machine(),
    undefined,
    {
      relays: [{ name: "cards", topic: "events", types: ["void"], publish: async () => undefined }],
    },
  );
  await bench.client.start("order", "o-1");
  await bench.advance(forMs);
  return bench;
}

/** Run a saga that fails after a step's last attempt, and publishes `failed` for each attempt. */
const runBuilt = (declare: Declare, forMs?: number, options?: SagaOptions): Promise<SagaBench> =>
  run(declare, forMs, sagaBuilder("order", options));

const countCompensated = (bench: SagaBench): number =>
  publishedBy(bench, "order.pay.compensated").length;

describe("the option unrecognizedErrors", () => {
  it.each([
    ["assume-no-effect", "assumed", fail, 0],
    [undefined, "unknown", fail, 1],
    [undefined, "refused", refuse, 0],
    ["unknown", "unknown", fail, 1],
    ["unknown", "refused", refuse, 0],
  ] as const)(
    "set to %s leaves a step or item %s",
    async (unrecognizedErrors, state, invoke, count) => {
      const step = { invoke, compensate: ok, retry };
      const sagas: Declare[] = [
        (saga) => saga.step("pay", step),
        (saga) => saga.forEach("pay", { ...step, items }),
      ];
      for (const declare of sagas) {
        const bench = await runBuilt(declare, 60_000, { unrecognizedErrors });
        expect((await bench.client.get("order", "o-1"))?.ledger).toMatchObject([{ state }]);
        expect(await bench.reported()).toHaveLength(count);
      }
    },
  );

  it("covers compensations", async () => {
    const bench = await runBuilt(
      (saga) => saga.step("pay", { invoke: ok, compensate: fail }).step("ship", { invoke: refuse }),
      60_000,
      { unrecognizedErrors: "unknown" },
    );
    expect((await bench.client.get("order", "o-1"))?.ledger?.[0]?.state).toBe("unknown");
  });

  it("refuses any other value", () => {
    expect(() => defineSaga("order", { unrecognizedErrors: "yes" as never })).toThrow(
      /must be 'unknown' or/,
    );
  });
});

describe("a step without a compensation", () => {
  const kinds = Object.entries<(readOnly: boolean) => Declare>({
    call: (readOnly) => (saga) => saga.step("send", { invoke: lose, retry, readOnly }),
    "call that succeeds late": (readOnly) => (saga, invoke) =>
      saga.step("send", { invoke, timeoutMs: 1_000, readOnly }),
    branch: (readOnly) => (saga) => saga.parallel("all", { send: { invoke: lose, readOnly } }),
    forEach: (readOnly) => (saga) => saga.forEach("send", { items, invoke: lose, readOnly }),
    request: (readOnly) => (saga) => saga.request("send", { ...REQUEST, readOnly }),
  });

  it.each(kinds)(
    "reports the unknown outcome of a %s in a dead letter that can only be resolved",
    async (_, declare) => {
      const bench = await runBuilt((saga, slow) =>
        declare(false)(saga.step("pay", undoable) as SagaBuilder, slow),
      );
      expect(await bench.replay()).toMatchObject({
        refusals: [expect.stringContaining("has no compensation")],
      });
      expect(await bench.reported()).toEqual([
        expect.stringMatching(/^unknown_outcome: step 'send.* has no compensation/),
      ]);
      await bench.resolve();
      expect(await bench.reported()).toEqual([]);
    },
  );

  it.each(kinds)(
    "has no dead letter and no finding if it is a read-only %s",
    async (_, declare) => {
      expect(await (await runBuilt(declare(true))).reported()).toEqual([]);
      const findings = (readOnly: boolean) => {
        const machines = [declare(readOnly)(sagaBuilder("order"), ok).machine()];
        return verifyProject(defineProject({ name: "shop", machines }))[0]?.findings;
      };
      expect(findings(true)).toEqual([]);
      expect(findings(false)).toContainEqual(expect.objectContaining({ id: "effect_left:send" }));
    },
  );

  it("has no unknown outcome if only selecting its items failed", async () => {
    const bench = await runBuilt((saga) =>
      saga.forEach("send", { items: () => JSON.parse("["), invoke: ok }),
    );
    expect(await bench.reported()).toEqual([]);
  });

  it("is the only kind that can be read-only", () => {
    expect(() => defineSaga("order").step("pay", { ...undoable, readOnly: true })).toThrow(
      /cannot have a compensate/,
    );
  });
});

describe("a cancellation", () => {
  async function cancel(declare: Declare): Promise<SagaBench> {
    const bench = await run(
      (saga, slow) => declare(saga.step("pay", undoable) as SagaBuilder, slow),
      500,
    );
    await bench.client.cancel("order", "o-1", { id: "c-1" });
    await bench.advance(60_000);
    await assertReplayConsistent(bench, "order", "o-1");
    return bench;
  }

  it.each(
    Object.entries<Declare>({
      step: (saga, invoke) => saga.step("send", { invoke }),
      "parallel group": (saga, invoke) =>
        saga.parallel("all", { send: { invoke: ok }, book: { invoke, compensate: ok } }),
      forEach: (saga, invoke) => saga.forEach("send", { items, invoke, concurrency: 2 }),
      "step that is not skipped": (saga, invoke) =>
        saga.step("send", { invoke }).step("wrap", { invoke: ok, when: () => false }),
    }),
  )("is too late if the last %s is irreversible and succeeds", async (_, declare) => {
    const bench = await cancel(declare);
    expect(await bench.client.result("order", "o-1")).toHaveProperty("send");
    expect((await bench.client.get("order", "o-1"))?.context).not.toHaveProperty("cancellation");
    expect(await bench.openLetters()).toMatchObject([{ reason: "too_late", envelopeId: "c-1" }]);
    expect(countCompensated(bench)).toBe(0);
  });

  it.each(
    Object.entries<Declare>({
      "has a compensation": (saga, invoke) => saga.step("send", { invoke, compensate: ok }),
      "is read-only": (saga, invoke) => saga.step("send", { invoke, readOnly: true }),
      "is not the last": (saga, invoke) => saga.step("send", { invoke }).step("wrap", undoable),
      "has items left": (saga, invoke) => saga.forEach("send", { items, invoke }),
      "precedes a condition that throws": (saga, invoke) =>
        saga.step("send", { invoke }).step("wrap", { invoke: ok, when: () => JSON.parse("[") }),
    }),
  )("compensates if the running step %s", async (_, declare) => {
    const bench = await cancel(declare);
    await expect(bench.client.result("order", "o-1")).rejects.toMatchObject({
      reason: "cancelled",
    });
    expect([countCompensated(bench), await bench.reported()]).toEqual([1, []]);
  });
});

describe.each(["step", "item"])(
  "an attempt of a retried %s that succeeds after its retry",
  (kind) => {
    const holdSeat = async (failAfterMs: number, refusals = 0) => {
      const held = new Set<string>();
      let releases = 0;
      const bench = await run((saga, slow) => {
        const step = {
          retry,
          timeoutMs: 500,
          async invoke(call: { attempt: number; idempotencyKey: string }) {
            if (call.attempt === 1) await slow();
            held.add(call.idempotencyKey);
          },
          compensate: async ({ stepIdempotencyKey = "" }) =>
            ++releases <= refusals ? refuse() : held.delete(stepIdempotencyKey),
        };
        saga.step("first", undoable);
        if (kind === "step") saga.step("hold", step);
        else saga.forEach("hold", { ...step, items: () => [1] });
        return saga.sleep("wait", { durationMs: failAfterMs }).step("pay", { invoke: refuse });
      }, 0);
      // Advance in small steps: the engine mistakes the abandoned attempt's sleep for that of a running call.
      for (let tick = 0; tick < 200; tick += 1) await bench.advance(50);
      return { bench, held, released: () => releases - refusals };
    };

    it("is an unknown outcome if the compensation came first, and only a forced replay compensates again", async () => {
      const { bench, held } = await holdSeat(1);
      expect(await bench.reported()).toEqual([
        expect.stringContaining("may have taken effect again"),
      ]);
      expect(await bench.replay()).toMatchObject({
        refusals: [expect.stringContaining("has been compensated once")],
      });
      await bench.replay({ force: true });
      expect([held.size, await bench.reported()]).toEqual([0, []]);
    });

    it("cannot be replayed while a resume would compensate it too", async () => {
      const { bench, held, released } = await holdSeat(1, 1);
      const letterId =
        (await bench.openLetters()).find(({ reason }) => reason === "unknown_outcome")?.id ?? "";
      const id = bench.request({
        kind: "replay",
        letterId,
        dryRun: false,
        force: true,
        reason: "test",
      });
      await bench.runUntilQuiet();
      expect(bench.database.commands.get(id)?.result).toMatchObject({
        refusals: [expect.stringContaining("resume the saga first")],
      });
      await bench.act({ kind: "resume" });
      expect([held.size, released()]).toEqual([0, 1]);
    });

    it("is not reported if the compensation comes later", async () => {
      const { bench, held } = await holdSeat(5_000);
      expect([held.size, await bench.reported()]).toEqual([0, []]);
    });
  },
);

describe("the event <step>.failed", () => {
  it.each<[string, Declare, boolean[]]>([
    ["a retried step", (saga) => saga.step("pay", { invoke: fail, retry }), [true, false]],
    ["a refusal", (saga) => saga.step("pay", { invoke: refuse, retry }), [false]],
    [
      "a branch's timeouts",
      (saga, invoke) => saga.parallel("all", { pay: { invoke, retry, timeoutMs: 10 } }),
      [true, false],
    ],
    ["a forEach", (saga) => saga.forEach("pay", { items, invoke: fail, retry }), [false]],
    ["a request", (saga) => saga.request("pay", REQUEST), [false]],
    ["a wait", (saga) => saga.waitFor("pay", { event: "PAID", timeoutMs: 10 }), [false]],
  ])("says whether another attempt follows, for %s", async (_, declare, expected) => {
    const events = publishedBy(await runBuilt(declare), "order.pay.failed");
    expect(events.map(({ data }) => data)).toEqual(expected.map((willRetry) => ({ willRetry })));
  });

  it("is final for a cancelled saga that has attempts left", async () => {
    const bench = await runBuilt(
      (saga, invoke) => saga.step("pay", { invoke, retry, timeoutMs: 1_000 }),
      500,
    );
    await bench.client.cancel("order", "o-1");
    await bench.advance(60_000);
    expect(publishedBy(bench, "order.pay.failed")).toMatchObject([{ data: { willRetry: false } }]);
  });
});

describe("the event <step>.compensated", () => {
  const lost = { invoke: lose, compensate: ok };

  it.each<[string, Declare, number[]]>([
    ["follows the replay of a step", (saga) => saga.step("pay", lost), [1]],
    [
      "follows the replay of the last item that remains",
      (saga) => saga.forEach("pay", { ...lost, items, concurrency: 2 }),
      [0, 1],
    ],
    [
      "follows the replay of a request whose compensation has no reply",
      (saga) => saga.request("pay", { ...REQUEST, compensate: { command: "void" } }),
      [1],
    ],
    [
      "does not follow a replay that fails",
      (saga) => saga.step("pay", { ...lost, compensate: fail }),
      [0],
    ],
    [
      "does not follow a replay if the saga keeps the step under another key",
      (saga) =>
        saga.step("pay", {
          ...lost,
          retry,
          keyPerAttempt: true,
          invoke: ({ attempt }) => (attempt === 1 ? lose() : ok()),
        }),
      [0],
    ],
  ])("%s", async (_, declare, counts) => {
    const bench = await runBuilt(declare);
    expect(countCompensated(bench)).toBe(0);
    for (const count of counts) {
      expect(await bench.replay()).toMatchObject({ refusals: [] });
      expect(countCompensated(bench)).toBe(count);
    }
  });

  it("follows a replay that is finished by a worker without the instance's version", async () => {
    const bench = await runBuilt((saga) =>
      saga.step("pay", { ...lost, compensate: fail, compensateRetry: retry }),
    );
    await bench.replay();
    const next = sagaBuilder("order", { version: "2" }).step("pay", lost).machine();
    const machines = [{ ...next, compatibleWith: ["0.0.0"] }];
    const { database, clock } = bench;
    await createMemoryEngine(defineProject({ name: "shop", machines }), {
      database,
      clock,
    }).advance(60_000);
    expect([await bench.reported(), countCompensated(bench)]).toEqual([[], 1]);
  });

  it("does not follow a replay during which the step succeeds", async () => {
    const bench = await runBuilt(
      (saga, slow) => saga.step("pay", { invoke: slow, compensate: slow, timeoutMs: 500 }),
      1_000,
    );
    for (const count of [0, 1]) {
      await bench.replay();
      await bench.advance(60_000);
      expect(countCompensated(bench)).toBe(count);
    }
  });

  it.each<[string, Declare]>([
    ["compensate_pay", (saga, compensate) => saga.step("pay", { invoke: ok, compensate })],
    [
      "compensate_pay[1]",
      (saga, compensate) => saga.forEach("pay", { items, invoke: ok, compensate }),
    ],
  ])("does not follow a skip of %s", async (call, declare) => {
    const bench = await run((saga, slow) => {
      let calls = 0;
      declare(saga, () => (++calls === 1 ? slow().then(fail) : ok()));
      return saga.step("ship", { invoke: refuse });
    }, 500);
    expect(await bench.act({ kind: "skip", call })).toMatchObject({ outcome: "processed" });
    await bench.advance(60_000);
    expect([(await bench.client.get("order", "o-1"))?.value, countCompensated(bench)]).toEqual([
      "failed",
      0,
    ]);
  });
});

it.each<[string, Declare, string[]]>([
  ["step", (saga) => saga.step("pay", { invoke: ok, compensate: refuse }), ["declared"]],
  [
    "forEach",
    (saga) =>
      saga.forEach("pay", {
        items,
        invoke: ok,
        compensate: ({ item }) => (item === 1 ? refuse() : ok()),
      }),
    ["declared", "undone"],
  ],
])(
  "skipping the failed compensation of a %s runs the remaining compensations",
  async (_, declare, states) => {
    const bench = await run((saga, slow) => {
      saga.step("charge", undoable);
      declare(saga, slow);
      return saga.step("ship", { invoke: refuse });
    });
    expect(await bench.act({ kind: "skip", call: "compensate_charge" })).toMatchObject({
      outcome: "refused",
    });
    expect(await bench.act({ kind: "skip" })).toMatchObject({
      outcome: "processed",
      warnings: [expect.stringContaining("stays in effect")],
    });
    const state = await bench.client.get("order", "o-1");
    expect(state?.ledger?.map((entry) => entry.state)).toEqual(["undone", ...states, "refused"]);
    expect([state?.value, countCompensated(bench), await bench.reported()]).toEqual([
      "failed",
      0,
      [],
    ]);
  },
);
