import { describe, expect, it } from "vitest";
import { fromCallback, fromPromise, setup } from "xstate";
import { NonRetryableError } from "../../../packages/core/src/kernel/retry-errors.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { fromXState } from "../../../packages/core/src/projects/from-xstate.ts";
import type {
  MachineDefinition,
  ServicePolicy,
} from "../../../packages/core/src/projects/project.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import { freezeSelection } from "../../../packages/core/src/stores/memory/replay-jobs/freeze-selection.ts";
import { startReplayJob } from "../../../packages/core/src/stores/memory/replay-jobs/start-job.ts";
import { createMemoryEngine } from "../../../packages/core/src/testing/kit/memory-engine.ts";
import { simulatedClock } from "../../../packages/core/src/testing/kit/simulated-clock.ts";
import { HOUR_MS } from "../sagas/forward-shop.ts";
import { createForgetfulProvider, type Fault } from "./forgetful-provider.ts";
import { DAY_MS, type Provider, retryEvery, startKeyShop } from "./key-shop.ts";

const WEEKEND_MS = 3 * DAY_MS;
const done = async (): Promise<null> => null;
const refuse = (): Promise<never> => Promise.reject(new NonRetryableError("no such address"));

/** A machine that charges once, as a service or as an action. */
function chartOf(
  { invoke }: Provider,
  as: "service" | "handled service" | "action",
  policy: ServicePolicy = {},
): MachineDefinition {
  const onError = as === "handled service" ? { onError: "declined" } : {};
  const paying =
    as === "action"
      ? { entry: "charge", on: { PAID: "paid" } }
      : { invoke: { src: "charge", onDone: "paid", ...onError } };
  return {
    chart: {
      id: "order",
      context: { input: null },
      initial: "paying",
      states: { paying, paid: { type: "final" }, declined: { type: "final" } },
    },
    logic: as === "action" ? { actions: { charge: invoke } } : { services: { charge: invoke } },
    services: { charge: policy },
  };
}

function xstateOf({ invoke }: Provider, policy: ServicePolicy = {}): MachineDefinition {
  const charge = fromPromise(() => invoke({ idempotencyKey: "charge" }));
  const machine = setup({ actors: { charge } }).createMachine({
    id: "order",
    initial: "paying",
    states: { paying: { invoke: { src: "charge", onDone: "paid" } }, paid: { type: "final" } },
  });
  return fromXState(machine, { services: { charge: policy } });
}

/** Every kind of call, with these options or this policy. Each is retried within seconds. */
const SHAPES: readonly (readonly [
  string,
  (one: Provider, options: object) => MachineDefinition,
])[] = [
  [
    "a step",
    ({ invoke }, options) =>
      defineSaga("order")
        .step("charge", { invoke, ...options })
        .machine(),
  ],
  [
    "a step whose retries are in its chart",
    ({ invoke }, options) =>
      sagaBuilder("order")
        .step("charge", { invoke, retry: retryEvery(1_000), ...options })
        .machine(),
  ],
  [
    "an item",
    ({ invoke }, options) =>
      defineSaga("order")
        .forEach("charge", { items: () => ["ada"], invoke, ...options })
        .machine(),
  ],
  ["a machine's service", (one, policy) => chartOf(one, "service", policy)],
  [
    "a machine's service with onError",
    (one, policy) => chartOf(one, "handled service", { attemptsMax: 2, ...policy }),
  ],
  ["a machine's action", (one, policy) => chartOf(one, "action", policy)],
  ["an XState promise", xstateOf],
];

/** The workers stop after the first attempt, and come back after `outageMs`. */
async function retryAfterOutage(
  fault: Fault,
  outageMs: number,
  build: (provider: Provider) => MachineDefinition,
) {
  const clock = simulatedClock();
  const provider = createForgetfulProvider(clock, fault);
  const project = defineProject({ name: "shop", machines: [build(provider)] });
  const engine = createMemoryEngine(project, { clock });
  await engine.client.start("order", "o-1", {});
  await engine.advance(1);
  await clock.advance(outageMs);
  await engine.advance(HOUR_MS);
  return { sends: provider.log.length, letters: (await engine.openLetters()).length };
}

const STOPPED = { sends: 1, letters: 1 };
const REPEATED = { sends: 2, letters: 0 };

describe.each(SHAPES)("after an outage of the workers, the retry of %s", (_shape, build) => {
  it.each([
    ["stops after 23 hours", "lose response", 23 * HOUR_MS, {}, STOPPED],
    ["is sent before that", "lose response", 22 * HOUR_MS, {}, REPEATED],
    ["is sent if the key was turned away", "turn away", WEEKEND_MS, {}, REPEATED],
    ["is sent if it is read-only", "lose response", WEEKEND_MS, { readOnly: true }, REPEATED],
    ["is sent with Infinity", "lose response", WEEKEND_MS, { keyLifetimeMs: Infinity }, REPEATED],
    ["stops sooner if declared", "lose response", HOUR_MS, { keyLifetimeMs: 1_000 }, STOPPED],
  ] as const)("%s", async (_what, fault, outageMs, options, expected) => {
    const outcome = await retryAfterOutage(fault, outageMs, (one) => build(one, options));
    expect(outcome).toEqual(expected);
  });
});

it.each([
  [{}, STOPPED],
  [{ keyLifetimeMs: Infinity }, REPEATED],
])("a compensation and an onFailure action follow the defaults %o", async (defaults, expected) => {
  const saga = () => defineSaga("order", { defaults });
  const builds = [
    ({ invoke }: Provider) =>
      saga()
        .step("charge", { invoke: done, compensate: invoke })
        .step("ship", { invoke: refuse })
        .machine(),
    ({ invoke }: Provider) => saga().step("ship", { invoke: refuse }).onFailure(invoke).machine(),
  ];
  for (const build of builds)
    expect(await retryAfterOutage("lose response", WEEKEND_MS, build)).toEqual(expected);
});

describe.each([
  ["service", "resume"],
  ["action", "replay"],
] as const)("the dead-lettered %s of a machine", (as, kind) => {
  const start = async (policy: ServicePolicy = {}) => {
    const shop = await startKeyShop(["lose request"], (one) =>
      chartOf(one, as, { attemptsMax: 1, ...policy }),
    );
    const early = shop.advice(kind);
    await shop.engine.advance(WEEKEND_MS);
    return { ...shop, early };
  };

  it("is sent again only with the answer that its diagnosis asks for", async () => {
    const { early, advice, run, provider, engine } = await start();
    expect(early.isKeyExpired).toBeUndefined();
    expect((await run(early)).refusals).toEqual([expect.stringContaining("has expired")]);
    expect(provider.log).toEqual(["send"]);
    expect(advice(kind)).toMatchObject({ isKeyExpired: true });
    await run(kind);
    expect([provider.books.length, await engine.openLetters()]).toEqual([1, []]);
  });

  it.each([{ readOnly: true }, { keyLifetimeMs: Infinity }])(
    "needs no answer with %o",
    async (policy) => {
      const { advice, run, provider } = await start(policy);
      expect(advice(kind).isKeyExpired).toBeUndefined();
      expect(await run(kind)).toMatchObject({ refusals: [], warnings: [] });
      expect(provider.books).toHaveLength(1);
    },
  );
});

it("a restart after a weekend stops at a step that was only assumed to have had no effect", async () => {
  const { engine, run, advice, provider } = await startKeyShop([], (one) =>
    sagaBuilder("order", { unrecognizedErrors: "assume-no-effect" })
      .step("charge", {
        invoke: (call) => one.invoke(call).then(() => Promise.reject(new Error("garbled"))),
        compensate: done,
      })
      .machine(),
  );
  await engine.advance(WEEKEND_MS);
  expect((await run("restart")).warnings).toContainEqual(expect.stringContaining("has expired"));
  expect(provider.log).toEqual(["send"]);
  expect(advice("resume")).toMatchObject({ isKeyExpired: true });
});

it("a callback that has failed is restarted days later without an answer", async () => {
  let starts = 0;
  const watch = fromCallback(() => {
    starts += 1;
    if (starts === 1) throw new Error("the socket has closed");
  });
  const machine = setup({ actors: { watch } }).createMachine({
    id: "order",
    initial: "watching",
    states: { watching: { invoke: { src: "watch" } } },
  });
  const { engine, advice, run } = await startKeyShop([], () =>
    fromXState(machine, { services: { watch: { attemptsMax: 1 } } }),
  );
  await engine.advance(WEEKEND_MS);
  expect(advice("resume").isKeyExpired).toBeUndefined();
  expect((await run("resume")).refusals).toEqual([]);
  expect(starts).toBe(2);
});

it("a saga that sleeps for weeks, and then retries a refund and its child's, stays quiet", async () => {
  const { engine, provider, summary } = await startKeyShop([], ({ invoke }) => {
    const paid = { invoke, compensate: invoke };
    const fee = defineSaga("fee").step("charge", paid).machine();
    const order = defineSaga("order")
      .step("charge", paid)
      .step("fee", { invoke: fee, input: () => ({}) })
      .sleep("cool", { durationMs: 20 * DAY_MS })
      .step("ship", { invoke: refuse });
    return [order.machine(), fee];
  });
  provider.faults.push("lose response", "lose response", "lose request");
  await engine.advance(21 * DAY_MS);
  expect(await summary()).toMatchObject({ state: "failed", letters: 0 });
  expect(provider.books).toHaveLength(4);
});

describe("a job for a weekend's paused orders", () => {
  async function pauseOrders(options: object = {}) {
    const clock = simulatedClock();
    const provider = createForgetfulProvider(clock);
    const retry = retryEvery(1_000, 1);
    const order = defineSaga("order").step("charge", {
      invoke: provider.invoke,
      retry,
      ...options,
    });
    const project = defineProject({ name: "shop", machines: [order.machine()] });
    const engine = createMemoryEngine(project, { clock });
    // The provider has seen none of them, and Monday's key has not expired.
    for (const [subject, fault, thenMs] of [
      ["friday", "lose request", 0],
      ["friday-refused", "turn away", DAY_MS],
      ["saturday", "lose request", 2 * DAY_MS],
      ["monday", "lose request", 0],
    ] as const) {
      provider.faults.push(fault);
      await engine.client.start("order", subject, {});
      await engine.advance(thenMs + 60_000);
    }
    const runJob = async (settings: object) => {
      const { database } = engine;
      const { id, hash } = freezeSelection(database, { project: "shop", filter: {} });
      const by = { actor: "ada", reason: "the bank has none of them", dryRun: false };
      const jobId = startReplayJob(database, { ...by, selectionId: id, hash, ...settings });
      await engine.advance(60_000);
      return database.jobs.get(jobId)?.outcomes;
    };
    const charged = () => provider.books.map(({ key }) => key.split("/")[1]).sort();
    return { engine, runJob, charged };
  }

  it("leaves out the keys that need an answer, as its dry run says", async () => {
    const { runJob, charged } = await pauseOrders();
    expect(await runJob({ dryRun: true })).toEqual({ old_key: 2, retrying: 2 });
    expect(await runJob({})).toEqual({ old_key: 2, processed: 2 });
    expect(charged()).toEqual(["friday-refused", "monday"]);
  });

  it("answers for all of them with includeOldKeys", async () => {
    const { engine, runJob, charged } = await pauseOrders();
    expect(await runJob({ includeOldKeys: true, dryRun: true })).toEqual({ retrying: 4 });
    expect(await runJob({ includeOldKeys: true })).toEqual({ processed: 4 });
    expect(charged()).toEqual(["friday", "friday-refused", "monday", "saturday"]);
    expect(await engine.openLetters()).toEqual([]);
  });

  it("does not answer for a key that is past a declared lifetime", async () => {
    const { runJob } = await pauseOrders({ keyLifetimeMs: HOUR_MS });
    expect(await runJob({ includeOldKeys: true })).toEqual({ old_key: 2, processed: 2 });
  });
});

describe("a retry policy that can outlast the default", () => {
  const retry = new RetryPolicy({ maxElapsedMs: DAY_MS });
  const lookup = async () => ({ found: "nothing" }) as const;
  const provider = createForgetfulProvider(simulatedClock());
  const saga = (step: object, defaults = {}) =>
    defineSaga("order", { defaults })
      .step("charge", { invoke: done, ...step })
      .machine();
  const projectOf = (machine: MachineDefinition) =>
    defineProject({ name: "shop", machines: [machine] });

  it.each<[string, () => MachineDefinition]>([
    ["keyLifetimeMs", () => saga({ retry })],
    ["keyLifetimeMs", () => saga({}, { retry })],
    ["keyLifetimeMs", () => saga({ retry: retryEvery(12 * HOUR_MS, 3) })],
    ["keyLifetimeMs", () => saga({ timeoutMs: DAY_MS })],
    ["compensateKeyLifetimeMs", () => saga({ compensate: done, compensateRetry: retry, lookup })],
    ["keyLifetimeMs", () => ({ ...saga({}), services: { charge: { retry } } })],
    ["keyLifetimeMs", () => chartOf(provider, "service", { retry })],
    ["keyLifetimeMs", () => chartOf(provider, "action", { attemptsMax: 2_000 })],
  ])("is refused, with the advice to set %s (%#)", (option, build) => {
    expect(() => projectOf(build())).toThrow(new RegExp(`after 23 hours.*: set ${option} `));
  });

  it.each<[string, () => MachineDefinition]>([
    ["a lifetime", () => saga({ retry, keyLifetimeMs: 7 * DAY_MS })],
    ["a lifetime in the defaults", () => saga({}, { retry, keyLifetimeMs: Infinity })],
    ["a lookup", () => saga({ retry, lookup })],
    ["readOnly", () => saga({ retry, readOnly: true })],
    ["no retry after the first day", () => saga({ retry: retryEvery(22 * HOUR_MS, 2) })],
    [
      "a key per attempt",
      () =>
        sagaBuilder("order")
          .step("charge", { invoke: done, retry: retryEvery(DAY_MS), keyPerAttempt: true })
          .machine(),
    ],
    ["a step's lookup", () => ({ ...saga({ lookup }), services: { charge: { retry } } })],
    ["a service's lifetime", () => chartOf(provider, "service", { retry, keyLifetimeMs: DAY_MS })],
    ["a read-only service", () => chartOf(provider, "service", { retry, readOnly: true })],
  ])("is accepted with %s", (_what, build) => {
    expect(projectOf(build()).machines).toHaveLength(1);
  });

  it("needs a valid lifetime in a service's policy", () => {
    expect(() => projectOf(chartOf(provider, "service", { keyLifetimeMs: 0 }))).toThrow(
      "services.charge.keyLifetimeMs must be a positive integer or Infinity, got 0",
    );
  });
});
