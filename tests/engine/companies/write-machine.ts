// Writes a flow as a JSON chart or as an XState machine.

import { type AnyActorLogic, assign, emit, fromPromise, setup } from "xstate";
import type { LogicArgs, Service } from "../../../packages/core/src/charts/logic.ts";
import { durableCall } from "../../../packages/core/src/instances/actors/remote-actors.ts";
import { fromXState } from "../../../packages/core/src/projects/from-xstate.ts";
import type { MachineDefinition } from "../../../packages/core/src/projects/project.ts";
import { fromSaga } from "../../../packages/core/src/sagas/child-saga.ts";
import { type Company, getMachine, type Machine } from "./company.ts";
import { DEADLINE_MS, type Flow, flowOf, type Move } from "./flow.ts";
import { HOURLY, type Providers, unwrap } from "./providers.ts";
import { needsData, wiresOf } from "./wiring.ts";
import { writeChildSaga } from "./write-saga.ts";

/** How a style publishes an event on a transition. */
type Publish = (type: string) => { readonly action?: unknown; readonly meta?: object };

const CODE = {
  actions: {
    keep: assign(({ event: { type: _type, payload, ...fields } }: LogicArgs) => {
      const { rows = [], ...data } = unwrap(payload ?? fields);
      return { data, rows };
    }),
    hold: assign(({ context, event: { type: _type, payload, ...fields } }: LogicArgs) => ({
      rows: [...context.rows, unwrap(payload ?? fields)],
    })),
    take: assign(({ context }: LogicArgs) => ({
      data: context.rows[0],
      rows: context.rows.slice(1),
    })),
  },
  guards: { hasRows: ({ context }: LogicArgs): boolean => context.rows.length > 0 },
};

const inMeta: Publish = (type) => ({ meta: { publish: { type, dataFrom: "data" } } });

export function writeChart(
  company: Company,
  machine: Machine,
  providers: Providers,
): MachineDefinition {
  const flow = flowOf(company, machine);
  const services = callsOf(machine, flow).map((step): [string, Service] => [
    step,
    (call) => providers.call(call, step, call.context.data),
  ]);
  return {
    chart: configOf(machine, flow, inMeta),
    logic: { ...CODE, services: Object.fromEntries(services) },
    services: policiesOf(machine, flow),
  };
}

export function writeXState(
  company: Company,
  machine: Machine,
  providers: Providers,
  isComputed: boolean,
): MachineDefinition {
  const flow = flowOf(company, machine);
  const wires = wiresOf(company);
  const emits = new Set<string>();
  const publish: Publish = (type) => {
    if (!isComputed) return needsData(wires, type) ? inMeta(type) : { action: emit({ type }) };
    emits.add(type);
    return { action: emit(({ context }: LogicArgs) => ({ type, ...context.data })) };
  };
  const actors: Record<string, AnyActorLogic> = {};
  for (const step of callsOf(machine, flow)) {
    actors[step] = fromPromise(({ self, input }) => {
      const place = { machineId: machine.id, subject: durableCall(self)?.subject ?? "" };
      return providers.call(place, step, input);
    });
  }
  for (const step of machine.steps) {
    if (step.kind !== "child") continue;
    actors[step.name] = fromSaga(writeChildSaga(getMachine(company, step.machineId), providers));
  }
  const input = ({ context }: LogicArgs): unknown => context.data;
  const config = configOf(machine, flow, publish, { input });
  return fromXState(setup({ ...CODE, actors } as never).createMachine(config as never), {
    services: policiesOf(machine, flow),
    ...(isComputed && { emits: [...emits] }),
  });
}

function callsOf({ steps }: Machine, flow: Flow): string[] {
  return Object.values(flow)
    .flatMap(({ invoke }) => invoke?.src ?? [])
    .filter((src) => !steps.some(({ kind, name }) => kind === "child" && name === src));
}

function policiesOf(machine: Machine, flow: Flow): NonNullable<MachineDefinition["services"]> {
  return Object.fromEntries(callsOf(machine, flow).map((src) => [src, { retry: HOURLY }]));
}

function configOf({ id }: Machine, flow: Flow, publish: Publish, invoking: object = {}): object {
  const transition = ({ action, publishes, ...move }: Move): object => {
    const { action: emitting, meta } = publishes === undefined ? {} : publish(publishes);
    return { ...move, actions: [action, emitting].filter(Boolean), ...(meta && { meta }) };
  };
  const states = Object.entries(flow).map(([name, { on, always, deadline, invoke, ...state }]) => [
    name,
    {
      ...(state.isFinal && { type: "final" }),
      ...(state.tags && { tags: state.tags }),
      ...(state.defers && { meta: { defer: state.defers } }),
      ...(on && {
        on: Object.fromEntries(Object.entries(on).map(([type, move]) => [type, transition(move)])),
      }),
      ...(always && { always: always.map(transition) }),
      ...(deadline && { after: { [DEADLINE_MS]: transition(deadline) } }),
      ...(invoke && {
        invoke: { ...invoking, src: invoke.src, onDone: transition(invoke.onDone) },
      }),
    },
  ]);
  const [initial] = Object.keys(flow);
  return { id, initial, context: { data: {}, rows: [] }, states: Object.fromEntries(states) };
}
