import fc from "fast-check";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { createDispatcher, type Dispatcher } from "../../dispatcher/dispatcher.ts";
import { DEFAULT_LIMITS } from "../../dispatcher/dispatcher-limits.ts";
import { createEnvelope } from "../../envelope/create-envelope.ts";
import { StoreUnavailableError } from "../../kernel/errors.ts";
import { every, type PeriodicTask } from "../../kernel/every.ts";
import { silentLogger as logger } from "../../kernel/logger.ts";
import { sleep } from "../../kernel/wait.ts";
import { defineProject } from "../../projects/define-project.ts";
import { defineSaga } from "../../sagas/define-saga.ts";
import { createMemoryDatabase } from "../../stores/memory/memory-database.ts";
import { memoryEngineStores } from "../../stores/memory/memory-engine-stores.ts";
import { insertEvents } from "../../stores/memory/outbox/publish-events.ts";
import { registerProject } from "../../stores/memory/projects/register-project.ts";
import { seededRandom } from "../../testing/fixtures/inputs/error-texts.ts";
import { sized } from "../../testing/fixtures/soak.ts";
import { assembleEngine } from "../engine-assembly.ts";

const TICK_MS = 5;
/** The dispatcher pauses for 500 ms after a store failure. */
const PAUSE_MS = 500 + 10 * TICK_MS;
const FOREVER_MS = 3_600_000;

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** The worker's dispatcher, over stores, services and a relay that each answer after a seeded delay. */
async function setUp(seed: number, { suspectShare = 0.15, relayMs = 0 } = {}) {
  const random = seededRandom(seed);
  const pause = () => sleep(Math.floor(random() ** 3 * 40));
  const seen = { started: 0, commands: 0, relayed: new Set<string>(), failedAtMs: -PAUSE_MS };
  const saga = defineSaga("order", { startEvent: "START" })
    .step("reserve", { invoke: pause, timeoutMs: FOREVER_MS })
    .sleep("wait", { durationMs: 30 })
    .step("charge", { invoke: pause, timeoutMs: FOREVER_MS });
  const publish = async ({ envelope }: { envelope: string }) => {
    await Promise.all([pause(), sleep(relayMs)]);
    seen.relayed.add(JSON.parse(envelope).subject);
  };
  const project = defineProject({
    name: "shop",
    topics: ["in", { name: "events", onUnknown: "ignore" }],
    machines: [saga.machine()],
    routes: [{ topic: "in", type: "START", machine: "order" }],
    relays: [{ name: "crm", topic: "in", publish }],
  });
  const db = createMemoryDatabase();
  const charts = registerProject(db, project);
  const worker = { project: "shop", workerId: "w", leaseMs: FOREVER_MS, effectLeaseMs: FOREVER_MS };
  const memory = memoryEngineStores(db, worker);
  let failures = 0;
  const slowly = async <Result>(operation: () => Promise<Result>) => {
    await pause();
    if (failures === 0) return operation().finally(pause);
    failures -= 1;
    seen.failedAtMs = performance.now();
    throw new StoreUnavailableError("test");
  };
  const suspecting = <Item>(items: readonly Item[], change: Partial<Item>) =>
    items.map((item) => (random() < suspectShare ? { ...item, ...change } : item));
  const lanes: typeof memory.lanes = {
    ...memory.lanes,
    holdDeliveries: (...args) => slowly(() => memory.lanes.holdDeliveries(...args)),
    readDeliveries: async (request) =>
      suspecting(await slowly(() => memory.lanes.readDeliveries(request)), { deliveries: 1 }),
    async dueTimers(...args) {
      const page = await slowly(() => memory.lanes.dueTimers(...args));
      return { ...page, timers: suspecting(page.timers, { deliveries: 2 }) };
    },
    async commit(commits) {
      const written = await slowly(() => memory.lanes.commit(commits));
      return { ...written, effects: suspecting(written.effects, { deaths: 2 }) };
    },
  };
  const { parts, stores, effects, claimCalls } = assembleEngine(
    { project, charts, stores: { ...memory, lanes }, keys: undefined, logger },
    {
      followsStoreClock: false,
      concurrency: 4,
      add: (work) => dispatcher.add(work),
      heldEffectIds: () => dispatcher.heldEffectIds(),
      claimIn: () => undefined,
      onBacklog: () => claims.runIn(0),
      onSuspect: () => dispatcher.wake(),
    },
  );
  const dispatcher: Dispatcher = createDispatcher({
    ...parts,
    store: stores.lanes,
    predictShard: stores.predictShard,
    logger,
    limits: { ...DEFAULT_LIMITS, batchMax: 4, besideMin: 2 },
    async runCommand() {
      await pause();
      seen.commands -= 1;
      return [];
    },
  });
  await stores.workers.register({ host: "h", pid: 1, version: "1", machines: [] });
  const { shards } = await stores.workers.balance({ release: [] });
  // Without polling, so that a call stays in the store unless the runner asks for it.
  const claim = async () => void (await claimCalls(shards.map(({ shard }) => shard)));
  const claims: PeriodicTask = every(FOREVER_MS, claim, logger, "calls could not be claimed");
  claims.start();
  dispatcher.start(effects);
  dispatcher.setShards(shards);
  const actions = {
    start() {
      const envelope = createEnvelope({
        type: "START",
        source: "/t",
        subject: `o-${seen.started++}`,
      });
      insertEvents(db, [{ topic: "in", envelope }], "received");
      dispatcher.poke();
    },
    command() {
      const lane = { machineId: "order", subject: `o-${Math.floor(random() * seen.started)}` };
      const flags = { parameters: {}, dryRun: false, force: false, actor: "test" };
      seen.commands += 1;
      dispatcher.add({
        kind: "command",
        lane,
        command: { id: `${random()}`, kind: "send", target: lane, ...flags },
      });
    },
    loseShards: () => dispatcher.setShards(shards.filter(() => random() < 0.5)),
    regainShards: () => dispatcher.setShards(shards),
    failStore: () => void failures++,
  };
  const unfinished = () => ({
    sagas: seen.started - db.instances.rows().filter(({ phase }) => phase === "completed").length,
    relayed: seen.started - seen.relayed.size,
    commands: seen.commands,
    deliveries: db.deliveries.rows().length,
  });
  return { db, dispatcher, actions, seen, unfinished };
}

it("the dispatcher is never idle while it holds due work, and finishes all of it, in any order of events", async () => {
  const action = fc.oneof(
    { weight: 12, arbitrary: fc.constant("start" as const) },
    { weight: 9, arbitrary: fc.constantFrom("command", "loseShards", "regainShards") },
    { weight: 1, arbitrary: fc.constant("failStore" as const) },
  );
  const script = fc.array(fc.tuple(action, fc.nat(6)), { minLength: 15, maxLength: 40 });
  await fc.assert(
    fc.asyncProperty(fc.nat(), script, async (seed, steps) => {
      vi.clearAllTimers();
      const { dispatcher, actions, seen, unfinished } = await setUp(seed);
      let idleTicks = 0;
      const tick = async () => {
        const before = dispatcher.progress().settledCount;
        await vi.advanceTimersByTimeAsync(TICK_MS);
        const { waitsFor, settledCount } = dispatcher.progress();
        const isIdle = waitsFor === "its due work to be scheduled" && settledCount === before;
        idleTicks = isIdle && performance.now() - seen.failedAtMs > PAUSE_MS ? idleTicks + 1 : 0;
        expect(idleTicks).toBeLessThan(3);
      };
      for (const [name, ticks] of steps) {
        actions[name]();
        for (let n = 0; n < ticks; n += 1) await tick();
      }
      actions.regainShards();
      for (let n = 0; n < 4_000 && Object.values(unfinished()).some(Boolean); n += 1) await tick();
      expect(unfinished()).toEqual({ sagas: 0, relayed: 0, commands: 0, deliveries: 0 });
    }),
    { numRuns: sized(40, 500), endOnFailure: true },
  );
});

it("a delivery stays claimed in isolation while new events are read", async () => {
  const { db, actions } = await setUp(1, { suspectShare: 1, relayMs: 3_000 });
  actions.start();
  await vi.advanceTimersByTimeAsync(1_000);
  const isolated = db.claims.rows();
  expect(isolated).toMatchObject([{ alone: true }]);
  actions.start();
  await vi.advanceTimersByTimeAsync(1_000);
  expect(db.claims.rows()).toEqual(isolated);
});

it("sagas finish between the suspects of a slow relay", async () => {
  const { db, actions, unfinished } = await setUp(1, { suspectShare: 0, relayMs: 4_000 });
  for (let n = 0; n < 10; n += 1) actions.start();
  db.transaction(() => {
    for (const row of db.deliveries.rows().filter(({ sink }) => sink === "crm"))
      db.deliveries.put(String(row.id), { ...row, deliveries: 1 });
  });
  await vi.advanceTimersByTimeAsync(8_000);
  expect(unfinished()).toMatchObject({ sagas: 0, relayed: 9 });
  await vi.advanceTimersByTimeAsync(80_000);
  expect(unfinished()).toMatchObject({ relayed: 0, deliveries: 0 });
});
