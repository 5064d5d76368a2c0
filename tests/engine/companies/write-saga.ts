// Writes a machine as a saga, which chooses the types of its own events.

import type { ServiceCall } from "../../../packages/core/src/charts/logic.ts";
import type { MachineDefinition } from "../../../packages/core/src/projects/project.ts";
import type { Saga } from "../../../packages/core/src/sagas/child-saga.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { type Company, getMachine, type Machine, type Step } from "./company.ts";
import { DEADLINE_MS, findAwaited } from "./flow.ts";
import { HOURLY, type Providers, unwrap } from "./providers.ts";
import {
  canFail,
  doneEvent,
  failedEvent,
  findCancellation,
  progressEvent,
  startEvent,
  wiresOf,
} from "./wiring.ts";

/** The builder without the types of its results, which a generated saga cannot have. */
interface Builder {
  step(name: string, options: object): Builder;
  waitFor(name: string, options: object): Builder;
  machine(): AnySaga;
}

type AnySaga = MachineDefinition & Saga<unknown, unknown>;

const children = new WeakMap<Providers, Map<Machine, AnySaga>>();

/** The type under which a saga publishes an event. */
export function sagaTypeOf(machine: Machine, event: string): string {
  if (event === doneEvent(machine)) return `xsm.${machine.id}.transition.completed`;
  if (event === failedEvent(machine)) return `xsm.${machine.id}.transition.failed`;
  return event.replace(/Done$/, ".completed");
}

/** A wait has one `rejectEvent`, so a saga that can be cancelled receives all of its exits as the cancellation. */
export function sagaExitOf(company: Company, machine: Machine, event: string): string {
  return findCancellation(company, machine) ?? event;
}

export const ACCEPT: Step = { kind: "call", name: "accept" };

/** A saga publishes nothing when it starts, so a first step does that. */
export function hasAcceptStep(company: Company, machine: Machine): boolean {
  return wiresOf(company).some(({ event }) => event === progressEvent(machine, 0));
}

export function writeSaga(
  company: Company,
  machine: Machine,
  providers: Providers,
): MachineDefinition {
  let saga = defineSaga(machine.id, {
    startEvent: startEvent(company, machine),
  }) as unknown as Builder;
  if (hasAcceptStep(company, machine))
    saga = saga.step(ACCEPT.name, { ...callOptions(ACCEPT, providers), readOnly: true });
  for (const step of machine.steps) {
    if (step.kind === "call") saga = saga.step(step.name, callOptions(step, providers));
    else if (step.kind === "child") {
      saga = saga.step(step.name, {
        invoke: writeChildSaga(getMachine(company, step.machineId), providers),
        input: ({ context }: ServiceCall) => unwrap(context),
      });
    } else {
      const part = step.kind === "await" ? getMachine(company, step.machineId) : undefined;
      const failure = part && canFail(company, part) ? failedEvent(part) : undefined;
      const rejectEvent = findCancellation(company, machine) ?? failure;
      saga = saga.waitFor(step.name, {
        event: findAwaited(company, machine, step),
        ...(rejectEvent !== undefined && { rejectEvent }),
        ...(step.hasDeadline && { timeoutMs: DEADLINE_MS }),
        // A partner's event with a deadline is a payment.
        ...(step.hasDeadline && step.kind === "outside" && { compensate: async () => null }),
      });
    }
  }
  return saga.machine();
}

/** The parent and the project get the same definition. It can be undone, so that a cancelled parent ends. */
export function writeChildSaga(machine: Machine, providers: Providers): AnySaga {
  const known = children.get(providers) ?? new Map<Machine, AnySaga>();
  const empty = defineSaga(machine.id) as unknown as Builder;
  const saga =
    known.get(machine) ??
    machine.steps
      .reduce(
        (all, step) =>
          all.step(step.name, { ...callOptions(step, providers), compensate: async () => null }),
        empty,
      )
      .machine();
  children.set(providers, known.set(machine, saga));
  return saga;
}

/** The saga pauses at a failure, as a chart does at a call without `onError`. */
function callOptions({ name }: Step, providers: Providers): object {
  return {
    invoke: (call: ServiceCall) => providers.call(call, name, call.context),
    retry: HOURLY,
    pauseOn: () => true,
  };
}
