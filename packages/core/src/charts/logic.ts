import type { JsonObject, JsonValue } from "../kernel/json.ts";
import type { Revival } from "../kernel/stored-value.ts";
import type { StandardSchema } from "../schemas/standard-schema.ts";
import type { CallLimit } from "./call-limit.ts";
import type { LoadedMachine } from "./xstate/loaded-machine.ts";

/** The arguments of a service call. */
export interface ServiceCall {
  readonly machineId: string;
  /** Business key of the instance: `order-42`. */
  readonly subject: string;
  /** The `input` of the chart's `invoke`; null if the invoke has no input, or if this call runs an action. */
  readonly input: JsonValue;
  /** The instance's context as committed by the step that scheduled this call. */
  readonly context: JsonObject;
  /** The event that triggered the call. Its `type` is the name that the chart uses for the event. */
  readonly event: { readonly type: string; readonly payload?: JsonValue };
  /** `params` of the action in the chart. */
  readonly params?: JsonValue;
  /**
   * A key that stays the same across all attempts of one call. Pass it to the downstream service, so that it can
   * deduplicate retries.
   */
  readonly idempotencyKey: string;
  /**
   * Set only for a saga's compensation: the `idempotencyKey` of the step that is being compensated. Absent if that step
   * is a `waitFor`.
   */
  readonly stepIdempotencyKey?: string;
  /** `idempotencyKey` as a UUID, for a provider that limits the form or length of keys. The engine always sets it. */
  readonly idempotencyUuid?: string;
  /** `stepIdempotencyKey` as a UUID. */
  readonly stepIdempotencyUuid?: string;
  /** When the first attempt with `idempotencyKey` began, in this or an earlier run. The engine always sets it. */
  readonly firstSentAt?: Date;
  /** The attempt number, starting at 1. */
  readonly attempt: number;
  /** The last value that an earlier attempt passed to `saveProgress`. */
  readonly progress?: JsonValue;
  /** Aborted when the state is exited, the lease is lost or the worker stops. */
  readonly signal: AbortSignal;
}

/** Code with side effects. Runs outside any transaction, at least once; what it returns becomes `event.output`. */
// biome-ignore lint/suspicious/noConfusingVoidType: a service that returns nothing is written without a return.
export type Service = (call: ServiceCall) => Promise<JsonValue | void>;

/** The data stored for an XState machine's call, in addition to its arguments. */
export interface ActorCall {
  /** What the call runs. A `message` delivers an event to the `receive` listeners of a callback actor. */
  readonly kind: "promise" | "callback" | "action" | "message";
  /** Serial number and id of the actor; for an action, of the machine that ran it. */
  readonly serial: number;
  readonly id: string;
  readonly parent?: number;
  /** The serial numbers of the actors that have a `systemId`, keyed by that id. */
  readonly system?: Readonly<Record<string, number>>;
  /** The ids of the actor's parent and of the actors in `system`, keyed by serial number. */
  readonly ids?: Readonly<Record<number, string>>;
  /** How to restore the call's non-JSON values. Each path starts at `input`, `params`, `context` or `event`. */
  readonly revive?: readonly Revival[];
  readonly hasNoInput?: true;
  /** Set if an ancestor machine has a transition for this actor's failure. */
  readonly isErrorHandled?: true;
  /** The XState type of the event that triggered an action. */
  readonly eventType?: string;
  /** Hash of an inline action's source. */
  readonly hash?: string;
}

/**
 * The arguments of guards, delays and assigners. `event` is `{type, payload}` for an external event, otherwise XState's own
 * with `output` or `error`. Untyped, since the shapes depend on the chart.
 */
export interface LogicArgs {
  // biome-ignore lint/suspicious/noExplicitAny: the shape of the context depends on the chart
  readonly context: any;
  // biome-ignore lint/suspicious/noExplicitAny: the shape of the event depends on the chart
  readonly event: any;
}

/** A synchronous, pure function. Declared as a method, so that implementations may use narrower parameter types. */
interface PureLogic<Result> {
  call(args: LogicArgs, params: JsonValue | undefined): Result;
}

/** A synchronous, pure predicate. */
export type Guard = PureLogic<boolean>["call"];

/** A delay in milliseconds, or a synchronous, pure function that returns one. */
export type Delay = number | PureLogic<number>["call"];

/** How often a call is attempted before the chart receives its error, and the backoff between attempts. */
export interface CallRetries {
  /** Total attempts, including the first. */
  readonly maxAttempts: number;
  /** How long after the first failure the last attempt may start. */
  readonly maxElapsedMs?: number;
  /** Milliseconds to wait after attempt number `attempt` has failed. Attempts are numbered from 1. */
  delayMs(
    attempt: number,
    circumstances?: { readonly previousMs?: number; readonly rng?: () => number },
  ): number;
}

/** The limits of a delay that repeats, such as a retry backoff. */
export interface RepeatedWait {
  readonly timesMax: number;
  /** Upper bound on the sum of all repetitions. */
  readonly totalMs: number;
}

/** How a `forEach` step, or its compensation, calls a service for its items. */
export interface ItemGroup {
  /** The service that is called for each item. */
  readonly src: string;
  readonly concurrency: number;
  /** For a step: its pure `items` function, used by the deploy preview, which calls no services. */
  readonly select?: (args: { readonly context: never }) => unknown;
  /** For a step: the service that compensates an item, and whether failed items are compensated too. */
  readonly compensation?: { readonly src: string; readonly isOnFailure: boolean };
  /** For a compensation: the step that it compensates. */
  readonly undoes?: { readonly step: string; readonly isOnFailure: boolean };
}

/** The options of a saga step that the engine applies to its call. */
interface StepPolicy {
  readonly rounds?: number;
  /** Used only for a step that can pause. Other steps have their retries and timeout in the chart. */
  readonly retry?: CallRetries | undefined;
  readonly timeoutMs?: number | undefined;
  readonly pauseOn?: ((error: unknown) => boolean) | undefined;
}

/** What a provider knows of an idempotency key. After `nothing`, a request with that key may still arrive. */
export type LookupResult<Result = undefined> =
  | ({ readonly found: "applied" } & (undefined extends Result
      ? { readonly result?: Result }
      : { readonly result: Result }))
  | {
      readonly found: "refused" | "pending" | "nothing";
      /** With `pending`: replaces the data of the call's `PendingError`. */
      readonly data?: JsonValue;
    };

/** How long a call's provider keeps idempotency keys, and how to ask it about one. */
export interface KeyPolicy {
  readonly lifetimeMs?: number | undefined;
  readonly lookup?: ((call: never) => Promise<unknown>) | undefined;
  /** Set if the call may finish later. */
  readonly pending?: PendingPolicy | undefined;
}

/** How long the engine waits for a call that its provider has accepted, and how it stops the call. */
export interface PendingPolicy {
  readonly limitMs: number;
  readonly abort?: ((call: never) => Promise<unknown>) | undefined;
  readonly abortAfterMs?: number | undefined;
}

/** A call that runs a saga as its own instance, or undoes that instance. */
export interface ChildCall {
  readonly machineId: string;
  readonly isUndo?: true;
}

/**
 * Implementations for the names used in a chart.
 *
 * `actions` are of two kinds. An XState built-in (`assign`, `raise`, `enqueueActions`, `cancel`, `spawnChild`, `stopChild`)
 * is pure and resolved inside the step. A plain function is a side effect: a `Service` that is run later, as a durable
 * effect of its own.
 */
export interface MachineLogic {
  /** The implementations of the chart's actions, by name. */
  readonly actions?: Readonly<Record<string, unknown>>;
  /** The implementations of the chart's guards, by name. */
  readonly guards?: Readonly<Record<string, Guard>>;
  /** The chart's named delays: milliseconds, or a pure function that returns them. */
  readonly delays?: Readonly<Record<string, Delay>>;
  /** Service implementations, keyed by `invoke.src`. */
  readonly services?: Readonly<Record<string, Service>>;
  /** Retry policies by `invoke.src`, applied by the engine. The machine's `services` setting takes precedence. */
  readonly retries?: Readonly<Record<string, CallRetries>>;
  /** Call timeouts in milliseconds by `invoke.src`. The machine's `services` setting takes precedence. */
  readonly timeouts?: Readonly<Record<string, number>>;
  /** Set by `sagaBuilder`: the saga steps that get a new idempotency key for each attempt. */
  readonly keyPerAttempt?: readonly string[];
  /** Set by `sagaBuilder`: whether the error of a step's last attempt pauses the saga instead of failing it. */
  readonly pauseOn?: (error: unknown) => boolean;
  /** Set by `sagaBuilder`: the option as it was declared. Only a declared `unknown` is passed on to child sagas. */
  readonly unrecognizedErrors?: "unknown" | "assume-no-effect";
  /** Set by `sagaBuilder`: how long after its start a saga is cancelled. */
  readonly cancelAfterMs?: number;
  /** Set by `defineSaga`: a saga that must compensate ends its dead-lettered calls without sending them again. */
  readonly endsDeadCalls?: true;
  /** Set by `sagaBuilder`: the calls that expand into one call per `forEach` item, by `invoke.src`. */
  readonly itemGroups?: Readonly<Record<string, ItemGroup>>;
  /** Set by `sagaBuilder`: the options of each step's call, by step name. */
  readonly steps?: Readonly<Record<string, StepPolicy>>;
  /** Set by `sagaBuilder`: the key lifetimes and lookups of steps and compensations, by the id of their call. */
  readonly keys?: Readonly<Record<string, KeyPolicy>>;
  /** Set by `sagaBuilder`: the limits that steps declare, by service. */
  readonly limits?: Readonly<Record<string, CallLimit<never>>>;
  /** Set by `sagaBuilder` and `fromXState`: the services that stand for a child saga. */
  readonly children?: Readonly<Record<string, ChildCall>>;
  /** Set by `sagaBuilder`: warnings about the saga's definition, which a worker logs at startup. */
  readonly warnings?: readonly string[];
  /** Bounds of retry delays, by delay name. Needed to detect overdue instances. */
  readonly waits?: Readonly<Record<string, RepeatedWait>>;
  /**
   * The initial context of a new instance, which overrides the chart's `context`. Required for a Stately editor export
   * whose context is `"{{code}}"`.
   */
  readonly context?: JsonObject | (() => JsonObject);
  /** The event that `client.start` sends, with the input as its payload. Default: the input goes to `context.input`. */
  readonly startEvent?: string;
  /** Set by `sagaBuilder`: the schema that parses the saga's input before its first step. */
  readonly inputSchema?: StandardSchema;
  /** Set by `fromXState`: the machine object that computes the transitions. */
  readonly xstate?: LoadedMachine;
}
