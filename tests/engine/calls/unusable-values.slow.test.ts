import { describe, expect, it } from "vitest";
import { createEnvelope } from "../../../packages/core/src/envelope/create-envelope.ts";
import { PendingError } from "../../../packages/core/src/kernel/pending-error.ts";
import type { RelayDefinition } from "../../../packages/core/src/projects/project.ts";
import type { SagaBuilder } from "../../../packages/core/src/sagas/builder-types.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import {
  createProviders,
  HOUR_MS,
  lostAnswer,
  refusal,
  startOrder,
} from "../sagas/forward-shop.ts";

/** Adds a step that uses `code` as one of its functions. */
type Add = (saga: SagaBuilder, code: () => never) => unknown;

const VALUES = {
  undefined: () => undefined,
  NaN: () => Number.NaN,
  "[NaN]": () => [Number.NaN],
  "Invalid Date": () => new Date(Number.NaN),
  "a promise": () => Promise.reject(new Error("late")),
  "a Map": () => new Map(),
} satisfies Record<string, () => unknown>;
type Value = keyof typeof VALUES;

interface Use {
  readonly add: Add;
  readonly unusable: readonly Value[];
  readonly valid: unknown;
  readonly cause: RegExp;
  /** Whether a saga without `pauseOn` compensates. */
  readonly compensates?: true;
}

const ALL = Object.keys(VALUES) as Value[];
const NOT_JSON: readonly Value[] = ["NaN", "[NaN]", "a Map"];
const unpaused = (name: string): SagaBuilder =>
  sagaBuilder(name, { defaults: { retry: new RetryPolicy({ maxAttempts: 5, baseMs: 500 }) } });
const REQUEST = { service: "bank", command: "hold", success: "held", timeoutMs: HOUR_MS / 2 };
const invoke = async (): Promise<null> => null;
const child = defineSaga("child").step("pack", { invoke }).machine();
const sleep: Add = (saga, until) => saga.sleep("it", { until });
const LOOKUP = {
  unusable: ALL.filter((value) => value !== "a promise"),
  valid: { found: "applied", result: null },
  cause: /must return \{ found \}/,
  compensates: true,
} as const;

const USES: Readonly<Record<string, Use>> = {
  until: {
    add: sleep,
    unusable: ALL,
    valid: 0,
    cause: /'it' cannot sleep: until returned/,
    compensates: true,
  },
  durationMs: {
    add: (saga, durationMs) => saga.sleep("it", { durationMs }),
    unusable: ALL,
    valid: 1,
    cause: /durationMs returned/,
    compensates: true,
  },
  timeoutMs: {
    add: (saga, timeoutMs) => saga.waitFor("it", { event: "OK", timeoutMs, onTimeout: "continue" }),
    unusable: ALL,
    valid: 1,
    cause: /'it' cannot wait: timeoutMs returned/,
    compensates: true,
  },
  when: {
    add: (saga, when) => saga.step("it", { invoke, when }),
    unusable: ["a promise"],
    valid: undefined,
    cause: /guard 'itWhen' must be synchronous/,
  },
  items: {
    add: (saga, items) => saga.forEach("it", { invoke, items }),
    unusable: ALL,
    valid: [1],
    cause: /must be an array|NaN cannot be written/,
    compensates: true,
  },
  "a limit's key": {
    add: (saga, key) => saga.step("it", { invoke, limit: { perKey: { key, concurrency: 1 } } }),
    unusable: ALL,
    valid: "k",
    cause: /instead of a string or number/,
  },
  "a child's input": {
    add: (saga, input) => saga.step("it", { invoke: child, input }),
    unusable: [...NOT_JSON, "Invalid Date", "a promise"],
    valid: undefined,
    cause: /could not start: .*input/,
  },
  "a request's data": {
    add: (saga, data) => saga.request("it", { ...REQUEST, data }),
    unusable: [...NOT_JSON, "a promise"],
    valid: undefined,
    cause: /cannot be written as JSON|must be synchronous/,
  },
  invoke: {
    add: (saga, code) => saga.step("it", { invoke: async (): Promise<null> => code() }),
    unusable: NOT_JSON,
    valid: undefined,
    cause: /result cannot be stored/,
  },
  lookup: {
    ...LOOKUP,
    add: (saga, lookup) => saga.step("it", { invoke: () => Promise.reject(lostAnswer), lookup }),
  },
  "a pending call's lookup": {
    ...LOOKUP,
    add: (saga, lookup) =>
      saga.step("it", {
        invoke: () => Promise.reject(new PendingError()),
        lookup,
        pendingMs: 5_000,
      }),
  },
};

/** Charge, and then run the steps of `add`, whose function returns `value` until it is fixed. */
async function run(
  add: Add,
  value: Value,
  declare: (name: string) => SagaBuilder = defineSaga,
  isNested = false,
) {
  const shop = createProviders();
  let code: () => unknown = VALUES[value];
  const saga: SagaBuilder = declare("order");
  const nested: SagaBuilder = unpaused("nested");
  saga.step("charge", shop.undoable("charge"));
  add(isNested ? nested : saga, () => code() as never);
  const children = isNested ? [nested.machine()] : [];
  for (const one of children) saga.step("nest", { invoke: one, input: () => ({}) });
  const bank: RelayDefinition = {
    name: "bank",
    topic: "events",
    types: ["hold"],
    async publish({ envelope }): Promise<void> {
      const { subject, requestid } = JSON.parse(envelope);
      await order.engine.publish(
        "shop.commands",
        createEnvelope({ type: "held", subject, extensions: { requestid } }),
      );
    },
  };
  const order = await startOrder([saga.machine(), child, ...children], {}, [bank]);
  const fix = (valid: unknown): void => {
    code = () => valid;
  };
  /** Resume the saga that has the dead letter. */
  const resume = async (): Promise<unknown> => {
    const [letter] = await order.engine.openLetters();
    return order.operate({ kind: "resume" }, letter?.machineId, letter?.subject);
  };
  return { ...order, shop, fix, resume };
}

describe.each(Object.entries(USES))("%s", (_name, { add, unusable, valid, cause, compensates }) => {
  const pausesUntilFixed = async (value: Value, isNested: boolean): Promise<void> => {
    const { engine, after, resume, shop, fix } = await run(add, value, defineSaga, isNested);
    await after();
    expect(shop.books()).toEqual(["charge"]);
    const messages = (await engine.openLetters()).map(({ errors }) => errors.at(-1)?.message);
    expect(messages).toEqual([expect.stringMatching(cause)]);
    fix(valid);
    await resume();
    expect(await after()).toMatchObject({ state: "completed", letters: [] });
    expect(shop.books()).toEqual(["charge"]);
  };

  it.each(unusable)("pauses the saga on %s, until a fix and a resume", (value) =>
    pausesUntilFixed(value, false),
  );

  it("pauses a child that inherits pauseOn", () => pausesUntilFixed(unusable[0] as Value, true));

  it(`${compensates ? "compensates" : "also stops"} a saga without pauseOn`, async () => {
    const { after, shop } = await run(add, unusable[0] as Value, unpaused);
    await after();
    expect(shop.books()).toEqual(compensates ? [] : ["charge"]);
  });
});

it.each(NOT_JSON)("a compensation may return %s", async (value) => {
  const { after, shop } = await run(
    (saga, compensate) =>
      saga
        .step("it", { invoke, compensate })
        .step("ship", { invoke: () => Promise.reject(refusal) }),
    value,
  );
  expect(await after()).toMatchObject({ state: "failed", letters: [] });
  expect(shop.books()).toEqual([]);
});

describe("a sleep with an invalid date", () => {
  const afterWait: Add = (saga, code) => {
    saga.waitFor("approval", { event: "OK", timeoutMs: HOUR_MS / 2 });
    sleep(saga, code);
  };

  it.each<[string, Add]>([
    ["call", (saga) => saga.step("before", { invoke, timeoutMs: 1_000 })],
    ["sleep", (saga) => saga.sleep("before", { durationMs: 1 })],
    ["forEach", (saga) => saga.forEach("before", { items: () => [1, 2], invoke })],
    ["parallel group", (saga) => saga.parallel("before", { one: { invoke }, two: { invoke } })],
    ["child saga", (saga) => saga.step("before", { invoke: child, input: () => ({}) })],
    ["request", (saga) => saga.request("before", REQUEST)],
  ])("pauses after a %s, also in a child, and outlasts its timeout", async (kind, before) => {
    for (const isNested of [false, true]) {
      const add: Add = (saga, code) => [before(saga, code), sleep(saga, code)];
      const { after, resume, replay, shop, fix } = await run(
        add,
        "undefined",
        defineSaga,
        isNested,
      );
      expect(await after()).toMatchObject({ letters: ["max_attempts"] });
      fix(0);
      await (kind === "request" ? replay(isNested ? "nested" : "order") : resume());
      expect(await after()).toMatchObject({ state: "completed", letters: [] });
      expect(shop.books()).toEqual(["charge"]);
    }
  });

  it("does not let the wait before it time out, whose event can be replayed", async () => {
    const { engine, after, replay, fix } = await run(afterWait, "undefined");
    await after(0);
    await engine.client.send("order", "o-1", { type: "OK" });
    expect(await after()).toMatchObject({ state: "steps.approval", letters: ["max_attempts"] });
    fix(0);
    await replay();
    expect(await after()).toMatchObject({ state: "completed", letters: [] });
  });

  const resolveFirst = async ({ engine }: Awaited<ReturnType<typeof run>>) => {
    const [letter] = await engine.openLetters();
    engine.request({ kind: "resolve", letterId: letter?.id ?? "", reason: "test", dryRun: false });
  };

  it("lets the wait before it time out once the dead letters of all its events are resolved", async () => {
    const order = await run(afterWait, "undefined");
    await order.after(0);
    for (const n of [1, 2]) await order.engine.client.send("order", "o-1", { type: "OK", n });
    await order.after();
    await resolveFirst(order);
    expect(await order.after()).toMatchObject({
      state: "steps.approval",
      letters: ["max_attempts"],
    });
    await resolveFirst(order);
    expect(await order.after()).toMatchObject({ state: "failed", letters: [] });
    expect(order.shop.books()).toEqual([]);
  });

  it("lets the request before it time out if its reply's dead letter is resolved", async () => {
    const add: Add = (saga, code) => [
      saga.request("before", { ...REQUEST, readOnly: true }),
      sleep(saga, code),
    ];
    const order = await run(add, "undefined");
    await order.after();
    await resolveFirst(order);
    expect(await order.after()).toMatchObject({ state: "failed", letters: [] });
    expect(order.shop.books()).toEqual([]);
  });

  it("is reported again after the timeout before it is resolved, until it is fixed", async () => {
    const wait = { event: "OK", timeoutMs: 1_000, onTimeout: "continue" } as const;
    const order = await run(
      (saga, code) => [saga.waitFor("approval", wait), sleep(saga, code)],
      "undefined",
    );
    await order.after();
    await resolveFirst(order);
    expect(await order.after()).toMatchObject({
      state: "steps.approval",
      letters: ["max_attempts"],
    });
    order.fix(0);
    await resolveFirst(order);
    expect(await order.after()).toMatchObject({ state: "completed", letters: [] });
  });

  it("lets an operator undo the saga without a fix", async () => {
    const { after, operate, replay, shop } = await run(sleep, "undefined");
    await after();
    await operate({ kind: "compensate" });
    // The charge is not sent again, and its refund has no result to work with.
    expect(await after()).toMatchObject({ state: "failed", letters: ["unknown_outcome"] });
    await replay();
    expect(await after()).toMatchObject({ state: "failed", letters: [] });
    expect(shop.books()).toEqual([]);
  });

  it("lets a cancellation finish once the reply before it is replayed", async () => {
    const add: Add = (saga, code) => [
      saga.request("before", { ...REQUEST, readOnly: true }),
      sleep(saga, code),
    ];
    const { engine, after, replay, shop } = await run(add, "undefined");
    await after();
    await engine.client.cancel("order", "o-1");
    await after();
    await replay();
    expect(await after()).toMatchObject({ state: "failed", letters: [] });
    expect(shop.books()).toEqual([]);
  });

  it("lets an operator skip the call before it only after the fix", async () => {
    const { after, operate, shop, fix } = await run(sleep, "undefined");
    await after();
    await operate({ kind: "skip" });
    expect(await after()).toMatchObject({ state: "steps.charge" });
    fix(0);
    await operate({ kind: "skip" });
    expect(await after()).toMatchObject({ state: "completed", letters: [] });
    expect(shop.calls).toEqual(["charge"]);
  });

  it.each<[string, (error: unknown) => boolean, string]>([
    ["matches a RangeError", (error) => error instanceof RangeError, "steps.charge"],
    ["matches nothing", () => false, "failed"],
    ["returns a promise", VALUES["a promise"] as never, "steps.charge"],
  ])("follows a pauseOn function that %s", async (_kind, pauseOn, state) => {
    const { after } = await run(sleep, "undefined", (name) => defineSaga(name, { pauseOn }));
    expect(await after()).toMatchObject({ state });
  });
});
