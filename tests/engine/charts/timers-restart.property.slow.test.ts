import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { createEnvelope } from "../../../packages/core/src/envelope/create-envelope.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { createMemoryDatabase } from "../../../packages/core/src/stores/memory/memory-database.ts";
import { sized } from "../../../packages/core/src/testing/fixtures/soak.ts";
import { manualClock } from "../../../packages/core/src/testing/kit/manual-clock.ts";
import { simulatedClock } from "../../../packages/core/src/testing/kit/simulated-clock.ts";
import { createMortalEngine } from "../delivery/mortal-engine.ts";

const HOUR_MS = 3_600_000;
/** The lease duration. A crashed worker's work is taken over only after its lease expires. */
const LEASE_MS = 10_000;

const DELAYS_MS = [1_000, 10_000, 90_000, HOUR_MS, 2 * HOUR_MS - 1] as const;

/** One machine that waits for the requested delay. */
const project = defineProject({
  name: "waiting",
  topics: ["in", "events"],
  routes: DELAYS_MS.map((ms) => ({ topic: "in", type: `wait.${ms}`, machine: "waiter" })),
  machines: [
    {
      chart: {
        id: "waiter",
        initial: "idle",
        states: {
          idle: {
            on: Object.fromEntries(DELAYS_MS.map((ms) => [`wait.${ms}`, `waiting${ms}`])),
          },
          ...Object.fromEntries(
            DELAYS_MS.map((ms) => [`waiting${ms}`, { after: { [ms]: "over" } }]),
          ),
          over: { type: "final" },
        },
      },
      logic: {},
    },
  ],
});

const wait = fc.record({
  delayMs: fc.constantFrom(...DELAYS_MS),
  /** Time that passes before the next wait is requested. */
  pauseMs: fc.integer({ min: 0, max: 30_000 }),
  /** Whether the worker crashes after this request and is replaced. */
  isFatal: fc.boolean(),
});

describe("timers, under any sequence of worker restarts", () => {
  it("fire exactly once and never early: on time, or when another worker takes over after a crash", async () => {
    await fc.assert(
      fc.asyncProperty(fc.array(wait, { minLength: 1, maxLength: 12 }), async (waits) => {
        const time = manualClock();
        const database = createMemoryDatabase({ clock: time });
        let spawned = 0;
        const spawnWorker = () => {
          spawned += 1;
          const options = { clock: simulatedClock(time), database, workerId: `w-${spawned}` };
          return createMortalEngine(project, options);
        };
        let worker = spawnWorker();
        const askedAtMs: number[] = [];
        const deathsAtMs: number[] = [];
        for (const [n, { delayMs, pauseMs, isFatal }] of waits.entries()) {
          const envelope = createEnvelope({
            type: `wait.${delayMs}`,
            source: "/test",
            subject: `s-${n}`,
          });
          await worker.engine.publish("in", envelope);
          await worker.live((engine) => engine.runUntilQuiet());
          askedAtMs.push(time.now().getTime());
          if (isFatal) {
            deathsAtMs.push(time.now().getTime());
            worker = spawnWorker();
            await worker.live((engine) => engine.advance(LEASE_MS + 1)); // the new worker takes over
          }
          await worker.live((engine) => engine.advance(pauseMs));
        }
        await worker.live((engine) => engine.advance(3 * HOUR_MS));

        const history = database.history.rows();
        for (const [n, { delayMs }] of waits.entries()) {
          const steps = history.filter(({ subject }) => subject === `s-${n}`);
          expect(steps.map(({ causeKind }) => causeKind)).toEqual(["event", "timer"]);
          const dueMs = (askedAtMs[n] ?? 0) + delayMs;
          const lateMs = (steps[1]?.atMs ?? 0) - dueMs;
          // A crash less than one lease before the due time delays the timer until the takeover.
          const isOrphan = deathsAtMs.some((at) => at <= dueMs && dueMs <= at + LEASE_MS);
          expect([n, lateMs >= 0, isOrphan ? lateMs <= LEASE_MS + 1 : lateMs === 0]).toEqual([
            n,
            true,
            true,
          ]);
        }
      }),
      { numRuns: sized(20, 60) },
    );
  }, 120_000);
});
