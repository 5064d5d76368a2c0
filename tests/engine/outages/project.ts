// One machine for each shape of each provider: reserve, book at the provider, confirm.
import { assign, createMachine, fromPromise } from "xstate";
import type { LogicArgs, ServiceCall } from "../../../packages/core/src/charts/logic.ts";
import { durableCall } from "../../../packages/core/src/instances/actors/remote-actors.ts";
import { defineProject, type Project } from "../../../packages/core/src/projects/define-project.ts";
import { fromXState } from "../../../packages/core/src/projects/from-xstate.ts";
import type {
  MachineDefinition,
  RelayDefinition,
} from "../../../packages/core/src/projects/project.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { PROJECT } from "../simulation/project.ts";
import { times } from "../simulation/scenario.ts";
import type { Providers, Sent } from "./providers.ts";
import { machineOf, type Order, type Provider, type Scenario } from "./scenario.ts";
import { ITEMS, SHAPES, type ShapeName } from "./shapes.ts";

/** High enough that no call waits for a permit. */
const CONCURRENCY = 1_000;

type Call = Pick<ServiceCall, "subject" | "idempotencyKey" | "attempt" | "stepIdempotencyKey"> & {
  readonly round?: number;
};
type Send = (path: Sent["path"], call: Call, booked?: unknown) => Promise<{ id: string }>;

export function projectOf(scenario: Scenario, providers: Providers, version: number): Project {
  const orders = new Map(scenario.orders.map((order) => [order.subject, order]));
  const send: Send = (path, { subject, idempotencyKey: key, attempt, round }, booked) => {
    const order = orders.get(subject) as Order;
    const provider = ["book", "undo", "lookup"].includes(path) ? order.provider : undefined;
    const bookings = [...JSON.stringify(booked ?? {}).matchAll(/"id":"([^"]+)"/g)].map(
      ([, id]) => `${id}`,
    );
    return providers.send({ order, path, provider, key, attempt, round, bookings });
  };
  const machines = scenario.providers.flatMap((provider) =>
    provider.shapes.map((shape) => {
      const build = (at: number) =>
        SHAPES[shape].kind === "xstate"
          ? buildXState(provider, shape, `${at}.0.0`, send)
          : buildSaga(provider, shape, `${at}.0.0`, send, providers);
      return { ...build(version), previous: times(version, build) };
    }),
  );
  const relayOf = (provider: Provider): RelayDefinition => ({
    name: provider.name,
    topic: "events",
    types: relayedTypesOf(scenario),
    async publish({ subject, envelope }) {
      const order = orders.get(subject) as Order;
      await providers.send({ order, path: "event", provider, key: JSON.parse(envelope).id });
    },
  });
  const relays = scenario.relay ? [relayOf(scenario.relay)] : [];
  return defineProject({ name: PROJECT, machines, relays });
}

export function relayedTypesOf({ providers }: Scenario): readonly string[] {
  const provider = providers[0] as Provider;
  return provider.shapes.flatMap((shape) =>
    ["reserve.completed", "book.completed", "completed"].map(
      (event) => `${machineOf({ provider, shape })}.${event}`,
    ),
  );
}

function buildSaga(
  provider: Provider,
  shape: ShapeName,
  version: string,
  send: Send,
  { hasApplied }: Providers,
): MachineDefinition {
  const { kind, options, isReadOnly, isPerTenant, keyLifetimeMs, hasLookup, isPivot } =
    SHAPES[shape];
  const perKey = {
    key: ({ context }: LogicArgs) => context.input.tenant,
    concurrency: CONCURRENCY,
  };
  const limit = isPerTenant ? { perKey } : provider.shapes[1] && { name: provider.name };
  const lookup = async (call: Call) => {
    const result = await send("lookup", call);
    return hasApplied(result.id) ? { found: "applied", result } : { found: "nothing" };
  };
  const book = {
    ...options,
    invoke: (call: Call) => send("book", call),
    ...(limit && { limit }),
    ...(isPivot && { pivot: true }),
    ...(!isReadOnly &&
      !isPivot && {
        compensate: (call: Call) => send("undo", call, { id: call.stepIdempotencyKey }),
        ...(limit && { compensateLimit: limit }),
      }),
    ...(keyLifetimeMs && { keyLifetimeMs }),
    ...(hasLookup && { lookup }),
  };
  const builder = defineSaga(machineOf({ provider, shape }), { version });
  builder.step("reserve", {
    invoke: (call) => send("reserve", call),
    compensate: (call) => send("release", call),
    keyLifetimeMs: Infinity,
  });
  if (kind === "step") builder.step("book", book as never);
  else builder.forEach("book", { ...book, items: () => ITEMS, concurrency: 2 } as never);
  builder.step("confirm", {
    invoke: (call) => send("confirm", call, Object(call.context.results).book),
    readOnly: true,
  });
  return builder.machine();
}

function buildXState(
  provider: Provider,
  shape: ShapeName,
  version: string,
  send: Send,
): MachineDefinition {
  const { options, goesOn } = SHAPES[shape];
  const actorOf = (path: Sent["path"]) =>
    fromPromise(({ self, input }) => send(path, durableCall(self) as Call, input));
  const keepBooking = assign({ booked: ({ event }: LogicArgs) => event.output });
  const config = {
    id: machineOf({ provider, shape }),
    version,
    context: {},
    initial: "reserving",
    states: {
      reserving: { invoke: { src: "reserve", onDone: "booking" } },
      booking: {
        invoke: {
          src: "book",
          onDone: { target: "confirming", actions: keepBooking },
          ...(goesOn && { onError: "confirming" }),
        },
      },
      confirming: {
        invoke: { src: "confirm", input: ({ context }: LogicArgs) => context, onDone: "ended" },
      },
      ended: { type: "final" },
    },
  };
  const actors = {
    reserve: actorOf("reserve"),
    book: actorOf("book"),
    confirm: actorOf("confirm"),
  };
  const book = { ...options, ...(provider.shapes[1] && { limitName: provider.name }) };
  return fromXState(createMachine(config as never, { actors } as never), { services: { book } });
}
