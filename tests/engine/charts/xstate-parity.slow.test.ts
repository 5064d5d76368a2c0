import { setImmediate as nextTurn } from "node:timers/promises";
import { describe, expect, it, vi } from "vitest";
import {
  type AnyStateMachine,
  assign,
  createActor,
  createMachine,
  fromPromise,
  setup,
} from "xstate";
import { compileChart } from "../../../packages/core/src/charts/compile-chart.ts";
import { parseChart } from "../../../packages/core/src/charts/parse-chart.ts";
import { startInstance, stepInstance } from "../../../packages/core/src/instances/step.ts";
import { silentLogger } from "../../../packages/core/src/kernel/logger.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { fromXState, type XStateOptions } from "../../../packages/core/src/projects/from-xstate.ts";
import { XSTATE_SAMPLES } from "../../../packages/core/src/testing/fixtures/inputs/xstate-samples.ts";
import {
  createMemoryEngine,
  type MemoryEngine,
} from "../../../packages/core/src/testing/kit/memory-engine.ts";
import { assertReplayConsistent } from "../../../packages/core/src/testing/kit/replay-instance.ts";

const SUBJECT = "s-1";

/** Start a worker with a freshly loaded machine, on the previous worker's database. */
function startWorker(
  machine: AnyStateMachine,
  options?: XStateOptions,
  before?: MemoryEngine,
  warnings: string[] = [],
) {
  const project = defineProject({ name: "p", machines: [fromXState(machine, options)] });
  return createMemoryEngine(project, {
    ...(before && { database: before.database, clock: before.clock }),
    logger: {
      ...silentLogger,
      warn: (message, fields) =>
        message.includes("XState") && warnings.push(String(fields?.problem)),
    },
  });
}

/**
 * Let a sample settle. A few turns suffice, because the samples wait for at most one turn of the event loop at a time.
 */
async function settle(engine?: MemoryEngine): Promise<void> {
  for (let turn = 0; turn < 3; turn += 1) {
    await engine?.runUntilQuiet();
    await nextTurn();
  }
}

describe.each([
  ["in one worker", false],
  ["across a restart", true],
])("an XState machine run by Sagascope %s", (_title, isRestarted) => {
  it.each(Object.entries(XSTATE_SAMPLES))(
    "behaves as under plain XState, or the difference is reported: %s",
    async (_name, sample) => {
      const { machine, options, warning, differs } = sample;
      const warnings: string[] = [];
      vi.spyOn(console, "warn").mockImplementation((line) => warnings.push(line));
      const actor = createActor(machine).start();
      await settle();
      actor.send({ type: "NEXT" });
      await settle();
      expect(actor.getSnapshot().value).toBe("right");
      warnings.length = 0;

      let engine = startWorker(machine, options, undefined, warnings);
      await engine.client.start(machine, SUBJECT);
      await settle(engine);
      if (isRestarted) engine = startWorker(machine, options, engine, warnings);
      await engine.client.send(machine, SUBJECT, { type: "NEXT" });
      await settle(engine);
      await engine.advance(60_000);

      // Deduplicate the errors, because a callback that fails does so again after the restart.
      const letters = await engine.openLetters();
      const errors = [...new Set(letters.map((letter) => letter.errors.at(-1)?.message))];
      const deadLetter =
        sample.deadLetter ?? (isRestarted ? sample.deadLetterAfterRestart : undefined);
      const isExcused = differs === "always";
      const isWarned = warning !== undefined;
      expect(errors).toEqual(deadLetter === undefined ? [] : [expect.stringContaining(deadLetter)]);
      expect(warnings).toEqual(isWarned ? [expect.stringContaining(warning)] : []);
      if (deadLetter === undefined) {
        expect((await engine.client.get(machine, SUBJECT))?.value === "right").toBe(!isExcused);
      }
    },
  );
});

it("a machine whose action mutates the context reaches the same state as under plain XState", async () => {
  const { machine } =
    XSTATE_SAMPLES["an action writes to the context inside its own try"] ?? expect.unreachable();
  const engine = startWorker(machine);
  await engine.client.start(machine, SUBJECT);
  await settle(engine);
  expect((await engine.client.get(machine, SUBJECT))?.value).toBe("right");
});

describe("events that a promise actor sends to its parent", () => {
  it("are each handled exactly once when some arrive during the call and the rest arrive with its result", async () => {
    let finish = (): void => undefined;
    const src = fromPromise(async ({ self }) => {
      self._parent?.send({ type: "STEP", n: 1 });
      await new Promise<void>((resolve) => {
        finish = resolve;
      });
      self._parent?.send({ type: "STEP", n: 2 });
      return "end";
    });
    const note = {
      actions: assign({ seen: ({ context, event }) => [...context.seen, event.n ?? event.output] }),
    };
    const machine = createMachine({
      id: "m",
      context: { seen: [] },
      invoke: { src, onDone: note },
      on: { STEP: note },
    } as never);
    const engine = startWorker(machine);
    await engine.client.start(machine, SUBJECT);
    void engine.clock.sleep(1); // with a sleeper on the clock, runUntilQuiet does not wait for the pending call
    await engine.runUntilQuiet();
    await nextTurn();
    await engine.runUntilQuiet();
    expect((await engine.client.get(machine, SUBJECT))?.context).toEqual({ seen: [1] });

    finish();
    await settle(engine);

    const { snapshot } = (await engine.findInstance("m", SUBJECT)) ?? {};
    expect(snapshot).toMatchObject({ context: { seen: [1, 2, "end"] } });
    expect(Object.keys(snapshot ?? {})).not.toContain("handledEarly");
    await assertReplayConsistent(engine, "m", SUBJECT);
  });
});

describe("actor ids", () => {
  const kid = createMachine({ id: "kid" });
  const idsOf = ({ self, spawn }: { self: { id: string }; spawn(src: "kid"): { id: string } }) => [
    self.id,
    spawn("kid").id,
  ];
  const machine = setup({ actors: { kid } }).createMachine({
    id: "transfer",
    context: ({ self, spawn }) => ({ ids: idsOf({ self, spawn }) }),
    on: {
      NEXT: {
        actions: assign({
          ids: ({ context, self, spawn }) => [...context.ids, ...idsOf({ self, spawn })],
        }),
      },
    },
  });

  it("differ between instances, and stay the same within an instance", async () => {
    const engine = startWorker(machine);
    const ids: string[] = [];
    for (const subject of ["t-1", "t-2"]) {
      await engine.client.start(machine, subject);
      await engine.client.send(machine, subject, { type: "NEXT" });
      await engine.runUntilQuiet();
      const [root, first, rootAgain, second] =
        (await engine.client.get(machine, subject))?.context.ids ?? [];
      expect(rootAgain).toBe(root);
      ids.push(root, first, second);
    }
    expect(new Set(ids).size).toBe(6);
  });

  it("fall back to the legacy XState ids if the instance's stored snapshot has no id", () => {
    const { chart, logic } = fromXState(machine);
    const compiled = compileChart(parseChart(chart), logic);
    const { snapshot } = startInstance(compiled);
    expect(snapshot).not.toHaveProperty("id");
    expect(stepInstance(compiled, snapshot, { type: "NEXT" }).context).toEqual({
      ids: ["transfer", "x:1", "transfer", "x:2"],
    });
  });
});
