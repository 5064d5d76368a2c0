// The code of the generated machines, and the services that record what it does.

import { type AnyStateMachine, assign, createMachine, fromPromise } from "xstate";
import {
  defineProject,
  defineSaga,
  durableCall,
  fromXState,
} from "../../../packages/core/src/index.ts";
import type { Project } from "../../../packages/core/src/projects/define-project.ts";
import type { MachineDefinition } from "../../../packages/core/src/projects/project.ts";
import { PROJECT } from "../simulation/project.ts";
import { times } from "../simulation/scenario.ts";
import {
  CANCEL,
  EVENT_TYPES,
  type Machine,
  OPEN,
  REJECTED_DATA,
  START,
  UNKNOWN,
} from "./machines.ts";

export const TOPIC = "bus";
/** Longer than a run, so that no call times out. */
const CALL_TIMEOUT_MS = 6 * 3_600_000;
/** Recorded like an event when a timer of a chart fires. */
export const TIMER = "timer";

export interface Services {
  /** Resolves when the test finishes the call. */
  call(subject: string, key: string): Promise<object>;
  /** A plain action. `key` is the same for each of its attempts. */
  act(subject: string, key: string, event: string): void;
  refund(subject: string, key: string, event: string): void;
}

interface Arguments {
  readonly context: { readonly subject: string; readonly used: readonly string[] };
  readonly event: { readonly type: string; readonly payload?: unknown };
  /** Only the actions of a JSON chart receive it. */
  readonly idempotencyKey?: string;
}

export function fieldsOf(data: string): Record<string, string> {
  return Object.fromEntries(data === "" ? [] : [data.split("=")]);
}

export function dataOf(fields: unknown): string {
  const { ref, id } = Object(fields);
  if (ref !== undefined) return `ref=${ref}`;
  return id === undefined ? "" : `id=${id}`;
}

export function routedTypeOf({ name }: Machine, type: string): string {
  return `${name}.${type.replace("sagascope.", "")}`;
}

/** @param version - the number of deploys so far. Instances keep running on their own version. */
export function projectOf(
  machines: readonly Machine[],
  services: Services,
  version: number,
): Project {
  return defineProject({
    name: PROJECT,
    machines: machines.map((machine) => ({
      ...definitionOf(machine, services, version),
      previous: times(version, (earlier) => definitionOf(machine, services, earlier)),
    })),
    routes: machines.flatMap((machine) =>
      [machine.opensByRoute ? OPEN : START, CANCEL, UNKNOWN, ...EVENT_TYPES].map((event) => ({
        topic: TOPIC,
        type: routedTypeOf(machine, event),
        machine: machine.name,
        event,
        ...(event !== OPEN && event !== START && { starts: false }),
        ...(machine.ignoredEarly.includes(event) && { onEarly: "ignore" as const }),
      })),
    ),
  });
}

function definitionOf(machine: Machine, services: Services, number: number): MachineDefinition {
  const version = `${number + 1}.0.0`;
  const settings = {
    ...(machine.ignoresAfterEnd && { afterEnd: "ignore" as const }),
    ...(machine.ignoresSecondStart && { secondStart: "ignore" as const }),
  };
  if (machine.kind === "saga") return { ...sagaOf(machine, services, version), ...settings };
  const hasCall = Object.values(machine.states).some(({ call }) => call);
  const policies = hasCall ? { services: { work: { timeoutMs: CALL_TIMEOUT_MS } } } : {};
  if (machine.kind === "xstate")
    return fromXState(xstateMachineOf(machine, services, version), { ...settings, ...policies });
  const logic = {
    ...implementationsOf(services, ({ payload }) => payload),
    services: {
      work: ({ subject, idempotencyKey }: { subject: string; idempotencyKey: string }) =>
        services.call(subject, idempotencyKey),
    },
  };
  const chart = { ...configOf(machine, version), context: { input: null, used: [] } };
  return { chart, logic: logic as never, ...settings, ...policies };
}

export function xstateMachineOf(
  machine: Machine,
  services: Services,
  version = "1.0.0",
): AnyStateMachine {
  const work = fromPromise(({ self }) => {
    const call = durableCall(self);
    return services.call(call?.subject ?? "", call?.idempotencyKey ?? "");
  });
  const context = ({ input }: { input: object }) => ({ input, used: [] });
  return createMachine(
    { ...configOf(machine, version), context } as never,
    {
      ...implementationsOf(services, (event) => event),
      actors: { work },
    } as never,
  );
}

function implementationsOf(services: Services, fieldsIn: (event: Arguments["event"]) => unknown) {
  const entryOf = (event: Arguments["event"]): string =>
    /^[A-Z]|cancel/.test(event.type) ? `${event.type}(${dataOf(fieldsIn(event))})` : TIMER;
  return {
    guards: { accepts: ({ event }: Arguments) => dataOf(fieldsIn(event)) !== REJECTED_DATA },
    actions: {
      note: assign(({ context, event }) => ({
        used: [...context.used, entryOf(event)],
        subject: context.subject ?? Object(context.input ?? fieldsIn(event)).subject,
      })),
      act: ({ context, event, idempotencyKey = `${context.used.length}` }: Arguments) =>
        services.act(context.subject, idempotencyKey, entryOf(event)),
    },
  };
}

function configOf({ name, initial, states }: Machine, version: string): object {
  const configs = Object.entries(states).map(([state, { on, defers, timer, call, isFinal }]) => {
    if (isFinal) return [state, { type: "final" }];
    const transitions = Object.entries(on).map(([type, { target, hasAction, isGuarded }]) => [
      type,
      {
        ...(target && { target }),
        ...(hasAction && { actions: ["note", "act"] }),
        ...(isGuarded && { guard: "accepts" }),
      },
    ]);
    const after = timer && {
      [timer.delayMs]: { target: timer.target, actions: ["note", "act"] },
    };
    return [
      state,
      {
        on: Object.fromEntries(transitions),
        ...(after && { after }),
        ...(call && { invoke: { src: "work", onDone: call.target } }),
        ...(defers.length > 0 && { meta: { defer: defers } }),
      },
    ];
  });
  return { id: name, version, initial, states: Object.fromEntries(configs) };
}

function sagaOf(machine: Machine, services: Services, version: string): MachineDefinition {
  // The builder's type changes with each step, which a loop cannot express.
  let saga = defineSaga(machine.name, { version });
  for (const [name, { on, call, timer, isFinal }] of Object.entries(machine.states)) {
    if (isFinal) continue;
    if (call) {
      saga = saga.step(name, {
        invoke: ({ subject, idempotencyKey }) => services.call(subject, idempotencyKey),
        timeoutMs: CALL_TIMEOUT_MS,
        ...(!call.isIrreversible && { compensate: async () => undefined }),
      }) as never;
      continue;
    }
    const [event = ""] = Object.keys(on);
    const continues = timer !== undefined && timer.target !== "failed";
    const compensate = async (refund: {
      subject: string;
      idempotencyKey: string;
      result: unknown;
    }) =>
      services.refund(refund.subject, refund.idempotencyKey, resultOf(event, refund.result) ?? "");
    saga = saga.waitFor(name, {
      event,
      ...(timer && { timeoutMs: timer.delayMs }),
      ...(continues && { onTimeout: "continue" }),
      ...(machine.refundable.includes(event) && { compensate }),
    } as never) as never;
  }
  return saga.machine();
}

/** The event that a wait has as its result; undefined if the wait has timed out. */
export function resultOf(type: string, result: unknown): string | undefined {
  const { event, data = result } = Object(result);
  return event === "timeout" ? undefined : `${type}(${dataOf(data)})`;
}
