// Counts the slots that fast, slow and hanging services hold, from inside the services.
import { afterEach, describe, expect, it, vi } from "vitest";
import type { ServiceCall } from "../../../packages/core/src/charts/logic.ts";
import { systemClock } from "../../../packages/core/src/kernel/clock.ts";
import { silentLogger } from "../../../packages/core/src/kernel/logger.ts";
import { NonRetryableError } from "../../../packages/core/src/kernel/retry-errors.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import type { MachineDefinition } from "../../../packages/core/src/projects/project.ts";
import { createEngine } from "../../../packages/core/src/runtime/engine.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import { createMemoryDatabase } from "../../../packages/core/src/stores/memory/memory-database.ts";
import { memoryEngineStores } from "../../../packages/core/src/stores/memory/memory-engine-stores.ts";
import { insertEvents } from "../../../packages/core/src/stores/memory/outbox/publish-events.ts";
import { registerProject } from "../../../packages/core/src/stores/memory/projects/register-project.ts";
import { seededRandom } from "../../../packages/core/src/testing/fixtures/inputs/error-texts.ts";
import { sized } from "../../../packages/core/src/testing/fixtures/soak.ts";
import { createMemoryEngine } from "../../../packages/core/src/testing/kit/memory-engine.ts";
import { simulatedClock } from "../../../packages/core/src/testing/kit/simulated-clock.ts";
import { HOUR_MS, projectOf, startsOf } from "./slot-mixes.ts";

const SEEDS = Array.from({ length: sized(4, 200) }, (_, index) => index + 1);
const TIMEOUT_MS = 3_000;
const OUTAGE_SECONDS = 30;
const retry = new RetryPolicy({ maxAttempts: 50, baseMs: 100, maxMs: 500, jitter: "none" });

type Call = Pick<ServiceCall, "attempt" | "signal" | "subject">;
type Invoke = (call: Call) => Promise<null>;
/** The three ways in which a call is retried. */
const SHAPES: readonly ((name: string, invoke: Invoke) => MachineDefinition)[] = [
  (name, invoke) =>
    defineSaga(name).step("call", { invoke, retry, timeoutMs: TIMEOUT_MS }).machine(),
  (name, invoke) =>
    sagaBuilder(name).step("call", { invoke, retry, timeoutMs: TIMEOUT_MS }).machine(),
  (id, call) => ({
    chart: {
      id,
      initial: "calling",
      states: { calling: { invoke: { src: "call", onDone: "done" } }, done: { type: "final" } },
    },
    logic: { services: { call } },
    services: { call: { retry, timeoutMs: TIMEOUT_MS } },
  }),
];

interface Service {
  readonly name: string;
  readonly shape: number;
  /** A flaky service fails each first attempt at once. */
  readonly kind: "fast" | "flaky" | "slow" | "hanging";
}

/** One instance of each machine starts per second, so that first attempts alone never need half of the slots. */
function drawServices(seed: number): { slots: number; services: readonly Service[] } {
  const random = seededRandom(Math.imul(seed, 0x9e3779b1));
  const below = (max: number): number => Math.floor(random() * max);
  const hanging = Array<"hanging">(1 + below(5)).fill("hanging");
  const kinds = [...hanging, "fast", "flaky", "slow"] as const;
  return {
    slots: 8 * hanging.length + 8 + below(9),
    services: kinds.map((kind, at) => ({ name: `${kind}${at}`, kind, shape: below(3) })),
  };
}

async function openWorker(machines: Record<string, MachineDefinition>, slots: number) {
  vi.useFakeTimers();
  const project = projectOf(machines);
  const db = createMemoryDatabase({ clock: systemClock });
  const charts = registerProject(db, project);
  const worker = { project: "shop", workerId: "w", leaseMs: HOUR_MS, effectLeaseMs: HOUR_MS };
  const engine = createEngine({
    ...{ project, charts, stores: memoryEngineStores(db, worker), logger: silentLogger },
    ...{ host: "h", pid: 1, version: "1", keys: undefined, effectConcurrency: slots },
  });
  await engine.start();
  return {
    start: (name: string, from: number, count = 1) =>
      insertEvents(
        db,
        startsOf(name, from + count)
          .slice(from)
          .map((envelope) => ({ topic: "in", envelope })),
        "received",
      ),
    close: () => Promise.all([engine.stop(0), vi.advanceTimersByTimeAsync(20)]),
  };
}

const hang = ({ signal }: Call, ms: number): Promise<null> =>
  new Promise((resolve, reject) => {
    setTimeout(resolve, ms, null);
    signal.addEventListener("abort", () => reject(signal.reason));
  });

afterEach(() => void vi.useRealTimers());

describe("while services hang", () => {
  it.each(SEEDS)("their retries leave slots for the others, in mix %i", async (seed) => {
    const { slots, services } = drawServices(seed);
    const beganMs = new Map<string, number>();
    const tookMs = new Map<string, number>();
    const retries = new Map<string, number>();
    const excesses: string[] = [];
    let held = 0;
    let heldMax = 0;
    let isDown = true;
    const invokeOf =
      ({ name, kind }: Service): Invoke =>
      async (call) => {
        const count = (change: number): number => {
          held += change;
          heldMax = Math.max(heldMax, held);
          retries.set(name, (retries.get(name) ?? 0) + (call.attempt > 1 ? change : 0));
          return retries.get(name) ?? 0;
        };
        // A retry beyond a hanging service's quarter must leave an eighth of the slots free.
        const isBeyond = count(1) > slots / 4 && call.attempt > 1;
        if (isBeyond && kind === "hanging" && isDown && held > (slots * 7) / 8)
          excesses.push(`${call.subject} took slot ${held}`);
        try {
          if (kind === "flaky" && call.attempt === 1) throw new Error("503");
          await hang(call, kind === "hanging" && isDown ? HOUR_MS : kind === "slow" ? 2_000 : 10);
          tookMs.set(call.subject, Date.now() - (beganMs.get(call.subject) ?? 0));
          return null;
        } finally {
          count(-1);
        }
      };
    const machines = services.map((one) => [
      one.name,
      SHAPES[one.shape]?.(one.name, invokeOf(one)),
    ]);
    const worker = await openWorker(Object.fromEntries(machines), slots);
    for (let second = 0; second < OUTAGE_SECONDS; second += 1) {
      for (const { name } of services) {
        beganMs.set(`${name}-${second}`, Date.now());
        worker.start(name, second);
      }
      await vi.advanceTimersByTimeAsync(1_000);
    }
    isDown = false;
    await vi.advanceTimersByTimeAsync(15_000);
    await worker.close();

    const mix = JSON.stringify({ slots, services });
    const longestMs = (kind: string): number =>
      Math.max(...[...tookMs].flatMap(([subject, ms]) => (subject.startsWith(kind) ? ms : [])));
    expect(tookMs.size, mix).toBe(beganMs.size);
    expect(excesses, mix).toEqual([]);
    expect(heldMax, mix).toBeLessThanOrEqual(slots);
    expect(heldMax, mix).toBeGreaterThan(slots / 2);
    // An event or a due retry is found by the next poll at the latest.
    expect(longestMs("fast"), mix).toBeLessThan(1_100);
    expect(longestMs("flaky"), mix).toBeLessThan(2_200);
    expect(longestMs("slow"), mix).toBeLessThan(3_100);
  });

  it.each([0, 1, 2])(
    "first attempts take every slot, and retries leave one of three, in shape %i",
    async (shape) => {
      const running: number[] = [];
      const invoke: Invoke = async (call) => {
        running.push(call.attempt);
        return hang(call, HOUR_MS).finally(() => running.splice(running.indexOf(call.attempt), 1));
      };
      const worker = await openWorker(
        { mail: SHAPES[shape]?.("mail", invoke) as MachineDefinition },
        3,
      );
      worker.start("mail", 0, 3);
      await vi.advanceTimersByTimeAsync(2_000);
      const first = [...running];
      await vi.advanceTimersByTimeAsync(TIMEOUT_MS);
      const second = [...running];
      await worker.close();
      expect([first, second]).toEqual([
        [1, 1, 1],
        [2, 2],
      ]);
    },
  );
});

it("a charge and a refund that fail once are retried at once while the same saga's mail step hangs", async () => {
  const clock = simulatedClock();
  const delaysMs: Record<string, number[]> = { charge: [], refund: [] };
  const failedAtMs = new Map<string, number>();
  const failOnce =
    (name: string) =>
    async ({ subject }: { readonly subject: string }) => {
      const sinceMs = failedAtMs.get(name + subject);
      if (sinceMs !== undefined) return delaysMs[name]?.push(clock.now().getTime() - sinceMs);
      failedAtMs.set(name + subject, clock.now().getTime());
      throw new Error("503");
    };
  const order = defineSaga<{ isInStock: boolean }>("order")
    .step("charge", { invoke: failOnce("charge"), compensate: failOnce("refund") })
    .step("pick", {
      invoke: async ({ context }) => {
        if (!context.input.isInStock) throw new NonRetryableError("sold out");
      },
    })
    .step("mail", { invoke: () => clock.sleep(HOUR_MS), timeoutMs: 4_000 })
    .machine();
  const project = defineProject({ name: "shop", machines: [order] });
  const engine = createMemoryEngine(project, { clock, concurrency: 8 });
  for (let index = 0; index < 60; index += 1) {
    await engine.client.start("order", `order-${index}`, { isInStock: index % 2 === 0 });
    await engine.advance(1_000);
  }
  await engine.advance(2_000);
  expect([delaysMs.charge?.length, delaysMs.refund?.length]).toEqual([60, 30]);
  expect(Math.max(...Object.values(delaysMs).flat())).toBeLessThanOrEqual(500);
});

it("no retry waits while all calls fit, so that a brief outage uses up no saga's time for retries", async () => {
  const clock = simulatedClock();
  const ship = async ({ attempt }: Call): Promise<null> => {
    await clock.sleep(2_000);
    if (attempt < 5) throw new Error("503");
    return null;
  };
  const brief = new RetryPolicy({ baseMs: 100, maxMs: 100, maxElapsedMs: 12_000 });
  const order = defineSaga("order").step("ship", { invoke: ship, retry: brief }).machine();
  const project = defineProject({ name: "shop", machines: [order] });
  const engine = createMemoryEngine(project, { clock, concurrency: 16 });
  const subjects = Array.from({ length: 16 }, (_, index) => `order-${index}`);
  for (const subject of subjects) await engine.client.start("order", subject, {});
  await engine.advance(11_000);
  for (const subject of subjects)
    expect(await engine.client.get("order", subject)).toMatchObject({ shownStatus: "completed" });
});
