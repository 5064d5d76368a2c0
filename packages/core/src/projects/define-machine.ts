import type { ActionArgs } from "xstate";
import type { MachineLogic, ServiceCall } from "../charts/logic.ts";
import type { ErrorFacts } from "../instances/machine-events.ts";
import type { JsonObject, JsonValue } from "../kernel/json.ts";
import type { Arrived } from "../sagas/stored-types.ts";
import type { TypedMachine } from "./machine-types.ts";
import type { MachineDefinition, ServicePolicy } from "./project.ts";

// biome-ignore lint/suspicious/noExplicitAny: only a chart's author knows its params and outputs
type Untyped = any;
type Flat = { readonly type: string };
type Many<Item> = Item | readonly Item[];
type Named<Name> = Name | { readonly type: Name; readonly params?: JsonValue };

/** An event as the logic of a JSON chart sees it: its fields are under `payload`. */
type ChartEvent<Event extends Flat> = (Event extends Flat
  ? { readonly type: Event["type"]; readonly payload: Arrived<Omit<Event, "type">> }
  : never) & { readonly output?: Untyped; readonly error?: ErrorFacts };

interface Args<Context, Event extends Flat> {
  readonly context: Arrived<Context>;
  readonly event: ChartEvent<Event>;
}

type Call<Context> = Omit<ServiceCall, "context"> & { readonly context: Arrived<Context> };

interface Names {
  readonly event: string;
  readonly guard: string;
  readonly action: string;
  readonly service: string;
  readonly delay: string;
}

type Transitions<Known extends Names> = Many<
  | string
  | {
      readonly target?: Many<string>;
      readonly guard?: Named<Known["guard"]>;
      readonly actions?: Many<Named<Known["action"]>>;
      readonly reenter?: boolean;
      readonly description?: string;
      readonly meta?: JsonObject;
    }
>;

interface State<Known extends Names> {
  readonly id?: string;
  readonly type?: "atomic" | "compound" | "parallel" | "final" | "history";
  readonly initial?:
    | string
    | { readonly target: string; readonly actions?: Many<Named<Known["action"]>> };
  readonly history?: "shallow" | "deep";
  readonly target?: Many<string>;
  readonly on?: {
    readonly [Key in
      | Known["event"]
      | "*"
      | `${string}.*`
      | `xstate.${string}`]?: Transitions<Known>;
  };
  readonly always?: Transitions<Known>;
  readonly after?: { readonly [Key in Known["delay"] | number]?: Transitions<Known> };
  readonly onDone?: Transitions<Known>;
  readonly invoke?: Many<{
    readonly id?: string;
    readonly src: Known["service"];
    readonly input?: JsonValue;
    readonly onDone?: Transitions<Known>;
    readonly onError?: Transitions<Known>;
    readonly description?: string;
  }>;
  readonly entry?: Many<Named<Known["action"]>>;
  readonly exit?: Many<Named<Known["action"]>>;
  readonly tags?: Many<string>;
  readonly output?: JsonValue;
  readonly description?: string;
  readonly meta?: JsonObject;
  readonly states?: Readonly<Record<string, State<Known>>>;
}

/** The argument of {@link defineMachine}. */
interface Definition<
  Context extends object,
  Event extends Flat,
  Guard extends string,
  Action extends string,
  Service extends string,
  Delay extends string,
> extends Omit<MachineDefinition, "chart" | "logic" | "services"> {
  /** Only for the type checker: `{} as { context: …; events: … }`, with events written as a client sends them. */
  readonly types: { readonly context: Context; readonly events?: Event };
  readonly logic?: Omit<MachineLogic, "guards" | "actions" | "services" | "delays"> & {
    readonly guards?: Record<
      Guard,
      (args: NoInfer<Args<Context, Event>>, params: Untyped) => boolean
    >;
    /** `assign` and similar XState actions receive XState's arguments; a plain function receives a service call. */
    readonly actions?: Record<
      Action,
      (
        args: NoInfer<
          ActionArgs<Arrived<Context> & object, ChartEvent<Event>, ChartEvent<Event>> &
            Omit<ServiceCall, "context" | "event">
        >,
        params: Untyped,
      ) => unknown
    >;
    readonly services?: Record<Service, (call: NoInfer<Call<Context>>) => Promise<unknown>>;
    readonly delays?: Record<Delay, number | ((args: NoInfer<Args<Context, Event>>) => number)>;
  };
  readonly chart: NoInfer<
    State<{
      event: Event["type"];
      guard: Guard;
      action: Action;
      service: Service;
      delay: Delay;
    }> & {
      readonly id: string;
      readonly version?: string;
      readonly context: Context;
    }
  >;
  readonly services?: NoInfer<Partial<Record<Service | Action, ServicePolicy>>>;
}

/**
 * Define a JSON chart with its logic, type-checked: the chart's keys, the names of guards, actions, services and
 * delays, and the fields of context and events. At run time it returns its argument.
 */
export function defineMachine<
  Context extends object,
  Event extends Flat = { readonly type: string; readonly [field: string]: Untyped },
  Guard extends string = never,
  Action extends string = never,
  Service extends string = never,
  Delay extends string = never,
>(
  definition: Definition<Context, Event, Guard, Action, Service, Delay>,
): TypedMachine<{
  input: Context extends { input: infer Input } ? Input : undefined;
  event: Event;
  context: Arrived<Context>;
  value: JsonValue;
  output: JsonValue | undefined;
}> {
  const { types: _types, ...machine } = definition;
  return { ...machine, logic: machine.logic ?? {} } as unknown as MachineDefinition;
}
