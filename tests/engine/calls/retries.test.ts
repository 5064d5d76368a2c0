import { describe, expect, it } from "vitest";
import { assign } from "xstate";
import type { LogicArgs, ServiceCall } from "../../../packages/core/src/charts/logic.ts";
import { CommitConflictError } from "../../../packages/core/src/ports/errors.ts";
import { createMemoryEngine } from "../../../packages/core/src/testing/kit/memory-engine.ts";
import { simulatedClock } from "../../../packages/core/src/testing/kit/simulated-clock.ts";
import { ANY_WAIT_MS, command, counter, counterEngine, seenBy } from "../delivery/counter.ts";
import { go, jobProject } from "./jobs.ts";

describe("an envelope whose step throws", () => {
  it("is retried with exponential backoff, never immediately [RTY-04]", async () => {
    const clock = simulatedClock();
    const startedAtMs = clock.now().getTime();
    const triedAtMs: number[] = [];
    const engine = counterEngine(
      {
        attemptsMax: 4,
        logic: {
          actions: {
            ...counter.logic.actions,
            throw: assign(() => {
              triedAtMs.push(clock.now().getTime() - startedAtMs);
              throw new Error("poison");
            }),
          },
        },
      },
      { clock },
    );
    await engine.handle(command("POISON"));
    await engine.runUntilQuiet();
    await engine.runUntilQuiet();
    expect(triedAtMs).toEqual([0]);

    await engine.advance(ANY_WAIT_MS);

    // The in-memory engine always picks the longest delay that the jitter allows: 200, 400 and 800 ms.
    expect(triedAtMs).toEqual([0, 200, 600, 1_400]);
    expect(await engine.openLetters()).toMatchObject([{ reason: "max_attempts", attempts: 4 }]);
  });
});

describe("a commit conflict", () => {
  /** An engine whose step commits fail with the given number of conflicts before they succeed. */
  const contested = (conflicts: number) => {
    const clock = simulatedClock();
    const calls: string[] = [];
    let left = conflicts;
    const work = async ({ subject }: ServiceCall) => void calls.push(subject);
    const engine = createMemoryEngine(jobProject(work), {
      clock,
      wrapStores: (stores) => ({
        ...stores,
        lanes: {
          ...stores.lanes,
          commit: async (steps) => {
            const isStep = steps.some(({ instance }) => instance !== undefined);
            if (isStep && left > 0) {
              left -= 1;
              throw new CommitConflictError("instance job/s-1", 1, 0);
            }
            return stores.lanes.commit(steps);
          },
        },
      }),
    });
    return { engine, calls, left: () => left };
  };

  it.each([1, 2, 3, 5, 20])(
    "recomputes the step from the stored state, without using up an attempt or repeating a service call (%i conflicts) [RTY-05]",
    async (conflicts) => {
      const { engine, calls, left } = contested(conflicts);
      await engine.publish("in", go("s-1"));
      // The in-memory engine retries a conflict only a few times per run, so run it repeatedly. A real worker polls
      // again by itself.
      for (let run = 0; run < conflicts; run += 1) await engine.advance(ANY_WAIT_MS);

      expect(left()).toBe(0);
      expect(calls).toEqual(["s-1"]);
      expect((await engine.findInstance("job", "s-1"))?.context).toEqual({ asked: 1, done: 1 });
      expect(await engine.inspect.letters()).toEqual([]);
      expect(await engine.inspect.deliveries()).toEqual([]);
    },
  );

  it("may cause an action to run again, and the action's first result is discarded [RTY-05]", async () => {
    let runs = 0;
    let isContested = true;
    const engine = counterEngine(
      {
        logic: {
          actions: {
            ...counter.logic.actions,
            append: assign({
              seen: ({ context, event }: LogicArgs) => {
                runs += 1;
                return [...context.seen, event.payload.n];
              },
            }),
          },
        },
      },
      {
        wrapStores: (stores) => ({
          ...stores,
          lanes: {
            ...stores.lanes,
            commit: async (steps) => {
              if (!isContested) return stores.lanes.commit(steps);
              isContested = false;
              throw new CommitConflictError("instance counter/k", 1, 0);
            },
          },
        }),
      },
    );
    await engine.handle(command("ADD", 7));
    await engine.advance(ANY_WAIT_MS);
    expect(runs).toBe(2);
    expect(await seenBy(engine)).toEqual([7]);
  });
});
