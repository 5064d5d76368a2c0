import { assign, createMachine } from "xstate";
import type { LogicArgs } from "../../../packages/core/src/charts/logic.ts";
import { fromXState } from "../../../packages/core/src/projects/from-xstate.ts";
import type { MachineDefinition } from "../../../packages/core/src/projects/project.ts";
import { fromSaga } from "../../../packages/core/src/sagas/child-saga.ts";
import type { ChildInput } from "./children.ts";
import { type Saga, type Step, stepsOf, TICK_MS } from "./scenario.ts";

/** The dead-letter state of an invoking machine. */
export const STOPPED = "stopped";

/** An XState machine that invokes each step's child in turn. It leaves a child at the step's timeout, or on `STOP`. */
export function buildInvokingMachine(
  saga: Saga,
  version: string,
  childOf: (step: Step) => MachineDefinition,
  tickMs: number,
): MachineDefinition {
  const steps = stepsOf(saga);
  const states = steps.map(({ name, timeoutMs = 0, child, stopsMachine }, at) => {
    const target = steps[at + 1]?.name ?? "end";
    const results = ({ context, event }: LogicArgs) => ({
      ...context.results,
      [name]: event.output,
    });
    const invoke = {
      id: name,
      src: name,
      input: ({ context }: LogicArgs): ChildInput => ({
        parent: context.subject,
        step: name,
        saga: `${child?.name}`,
      }),
      onDone: { target, actions: assign({ results }) },
      onError: stopsMachine ? STOPPED : target,
    };
    return [name, { invoke, after: { [(timeoutMs / TICK_MS) * tickMs]: target } }];
  });
  const config = {
    id: saga.name,
    version,
    context: ({ input }: { input?: object }) => ({ ...input, results: {} }),
    initial: steps[0]?.name,
    on: { STOP: ".end" },
    states: {
      ...Object.fromEntries(states),
      [STOPPED]: { tags: ["dead-letter"] },
      end: { type: "final" },
    },
  };
  const actors = steps.map((step) => [step.name, fromSaga(childOf(step) as never)]);
  return fromXState(
    createMachine(config as never, { actors: Object.fromEntries(actors) } as never),
  );
}
