import type { MachineLogic } from "../charts/logic.ts";
import type { JsonObject, JsonValue } from "../kernel/json.ts";
import type { StandardSchema } from "../schemas/standard-schema.ts";
import type { Saga } from "./child-saga.ts";
import type { ContinueOn } from "./continue-on.ts";
import type { ItemOptions, ToleranceFields, Tolerant } from "./for-each.ts";
import type { RequestOptions } from "./request-types.ts";
import type { SagaStep } from "./saga-step.ts";
import type {
  CallRounds,
  Compensated,
  Conditional,
  Continuing,
  Failed,
  RoundCall,
  SagaCall,
  SagaContext,
  SagaEvent,
  SentKey,
  SleepOptions,
  TypedStepOptions,
  WaitOptions,
  WaitRounds,
} from "./saga-types.ts";
import type { StepDefaults } from "./step-defaults.ts";
import type { Arrived, Loaded, Stored } from "./stored-types.ts";
import type { ItemOutcome, Tolerance } from "./tolerance.ts";

/**
 * Settings of a saga as a whole.
 *
 * @typeParam Input - the output of the `input` schema
 * @typeParam KeyInput - the input as the key function of `defaults.limit` receives it
 */
export interface SagaOptions<Input = never, KeyInput = unknown> {
  /**
   * The event that starts the saga; its payload becomes `context.input`. Default: none, so the first step starts
   * immediately.
   */
  readonly startEvent?: string;
  /**
   * The chart's version, which migrations and filters refer to. Increase it whenever the steps change. Default:
   * `0.0.0`.
   */
  readonly version?: string;
  /**
   * Errors that pause the saga with a dead letter, instead of failing it, once a step's attempts are exhausted.
   * `programming-error` matches a `TypeError`, `ReferenceError`, `RangeError` or `SyntaxError` that is not a network
   * failure. Default: `programming-error` with `defineSaga`, and none with `sagaBuilder`.
   */
  readonly pauseOn?: "programming-error" | ((error: unknown) => boolean);
  /**
   * What an error means if it shows neither a refusal nor a lost response, such as a plain `Error`. With `unknown`, the
   * call may have taken effect, so throw `NonRetryableError` for refusals. A parent from `defineSaga`, or one that declares
   * `unknown`, overrides its child's `assume-no-effect`. Default: `unknown`.
   */
  readonly unrecognizedErrors?: "unknown" | "assume-no-effect";
  /**
   * Cancel the saga, as `client.cancel` does, if it has not finished this many milliseconds after its start was accepted. That
   * includes any time in the queue, in an outage or in a pause. It has no effect after the pivot. Default: never.
   */
  readonly cancelAfterMs?: number;
  /**
   * How long after its completion `client.undo` may compensate the saga, in milliseconds. Retention keeps a completed saga for
   * that long. An instance keeps the value that it started with. Default: the shortest `keyLifetimeMs` of the steps that have
   * a compensation, at most 23 hours.
   */
  readonly undoWithinMs?: number;
  /**
   * Whether to publish `<saga>.<step>.completed` and `.skipped`. With `false`, the saga writes one row fewer per step.
   * It still publishes its commands, failures, compensations and end, and its history records every step. Default:
   * `true`.
   */
  readonly stepEvents?: boolean;
  /**
   * The steps whose results the saga's end events carry. `client.result` returns all results either way. Default: none
   * with `defineSaga`, and the whole context with `sagaBuilder`.
   */
  readonly publishResults?: readonly string[];
  /**
   * The retries, timeouts, key lifetimes and `pauseOn` of every service call and compensation that sets none of its own, and the
   * `limit` of every step that has none. They do not apply to a
   * `request`, to the timeout of a `waitFor`, or to the steps of a child saga. `defineSaga` merges them with its own.
   * Default: ten minutes of retries and then a pause with `defineSaga`, and none with `sagaBuilder`.
   */
  readonly defaults?: StepDefaults<KeyInput>;
  /**
   * The schema of the input, such as one of zod, Valibot or ArkType. It runs before the first step, with its refinements,
   * defaults and transforms, and its output becomes `context.input`. It must be synchronous. Default: none.
   */
  readonly input?: StandardSchema<unknown, Input>;
}

/** The options of a saga whose input has a schema. */
export type OptionsWithSchema<Schema> = Omit<
  SagaOptions<never, NoInfer<Loaded<ParsedOf<Schema>>>>,
  "input"
> & {
  /**
   * The schema of the input, such as one of zod, Valibot or ArkType. It must be synchronous. It runs before the first step,
   * and its output becomes `context.input`. Default: none.
   */
  readonly input: Schema extends StandardSchema ? Schema : never;
};

/** The builder of a saga whose input has a schema. The condition keeps this name out of users' declaration files. */
export type BuilderOfSchema<
  Schema,
  Event extends SagaEvent,
  Lists extends "readonly" | "declared" = "readonly",
> = [Schema] extends [unknown]
  ? SagaBuilder<Loaded<ParsedOf<Schema>>, Event, unknown, GivenOf<Schema>, NoSleeps, Lists>
  : never;

/** A saga as an entry of a project's `machines`. */
export interface SagaMachine<
  Input,
  Event extends SagaEvent,
  Results,
  Given = Input,
  Sleeps = NoSleeps,
> {
  readonly chart: JsonObject;
  readonly logic: MachineLogic;
  /** Exists only for the type checker. */
  readonly "~types"?: {
    readonly input: Given;
    readonly event: Event;
    readonly context: SagaContext<Input, Partial<Results>>;
    readonly value: JsonValue;
    readonly output: Results;
    readonly sleeps?: Sleeps;
  };
}

/**
 * Declares a saga step by step. Each step is added to this builder, which is also returned; use `branch` to declare several
 * sagas from the same first steps. `build` and `logic` return new objects on every call.
 *
 * @typeParam Given - the input that a caller passes, if the saga's schema transforms it
 * @typeParam Sleeps - has the names of the sleeps as its keys, because `Results` lacks them
 * @typeParam Lists - whether the lists in results are `readonly`, as with `sagaBuilder`, or keep their declared type
 */
export interface SagaBuilder<
  Input = unknown,
  Event extends SagaEvent = AnyEvent,
  Results = unknown,
  Given = Input,
  Sleeps = NoSleeps,
  Lists extends "readonly" | "declared" = "readonly",
> {
  /**
   * Add a step, after those declared before.
   *
   * @throws {InvalidSagaError} if the name or an option is invalid, or conflicts with an earlier step
   */
  step<
    Name extends string,
    Result = unknown,
    Holds extends boolean = never,
    ChildInput = unknown,
    GoesOn extends ContinueOn = never,
    Count extends number = never,
    Next extends Event["type"] = never,
    Keys extends PropertyKey = FlagKey,
    OnFailure = never,
    Then = never,
  >(
    name: Name,
    options: ByFlag<
      TypedStepOptions<
        Input,
        Results,
        Name,
        Result,
        ChildInput,
        NoInfer<RoundOf<Event, Count, Next>>,
        false
      >,
      TypedStepOptions<
        Input,
        Results,
        Name,
        Result,
        ChildInput,
        NoInfer<RoundOf<Event, Count, Next>>
      >,
      Keys,
      OnFailure
    > &
      Inferring<Keys, OnFailure> &
      Awaiting<Then, ProbedOptions<Then>> &
      Conditional<Input, Results, Holds> &
      Continuing<GoesOn> &
      CallRounds<Input, Results, Count, Next>,
  ): SagaBuilder<
    Input,
    Event,
    WithResult<Results, Name, ResultOf<Result, Lists>, NoInfer<Holds | GoesOn>>,
    Given,
    Sleeps,
    Lists
  >;
  /**
   * Add steps that run at the same time. The saga waits for all of them, even after one has failed, and then compensates exactly
   * those that succeeded.
   *
   * @throws {InvalidSagaError} as `step` does, or if there is no step
   */
  parallel<
    Branches extends Record<string, unknown>,
    Holds = unknown,
    Invoked = unknown,
    OnFailure = unknown,
    Then = never,
  >(
    name: string,
    steps: {
      readonly [Name in keyof Branches]: ByFlag<
        TypedStepOptions<
          Input,
          ResultsFor<Name, Results>,
          Name & string,
          Branches[Name],
          unknown,
          unknown,
          false
        >,
        TypedStepOptions<Input, ResultsFor<Name, Results>, Name & string, Branches[Name]>,
        KeysOf<OnFailure, Name>,
        FlagOf<OnFailure, Name>
      >;
    } & {
      readonly [Name in keyof OnFailure]: Inferring<FlagKey, OnFailure[Name]>;
    } & { readonly [Name in keyof Holds]: Conditional<Input, Results, Holds[Name]> } & {
      readonly [Name in keyof Invoked]: { readonly invoke: Invoked[Name] } & AnyOptions;
    } & Awaiting<Then, { readonly [name: string]: ProbedOptions<Then> }>,
  ): SagaBuilder<
    Input,
    Event,
    Results & Merged<BranchResults<Returned<Branches, Invoked>, ConditionalNames<Holds>, Lists>>,
    Given,
    Sleeps,
    Lists
  >;
  /**
   * Add a step that calls a service for each item of a list. The step's result is the list of item results, in order.
   * After a cancellation, or more failures than it tolerates, no more items start, and exactly those that succeeded are
   * compensated.
   *
   * @throws {InvalidSagaError} as `step` does
   */
  forEach<
    Name extends string,
    Item,
    Result = unknown,
    Holds extends boolean = never,
    Tolerated extends Tolerance = never,
    ChildInput = unknown,
    Keys extends PropertyKey = FlagKey,
    OnFailure = never,
    Then = never,
  >(
    name: Name,
    options: ByFlag<
      ItemOptions<Input, Results, Item, Result, ChildInput, false>,
      ItemOptions<Input, Results, Item, Result, ChildInput>,
      Keys,
      OnFailure
    > &
      Inferring<Keys, OnFailure> &
      Awaiting<Then, ProbedOptions<Then>> &
      Tolerant<Tolerated> &
      ToleranceFields &
      Conditional<Input, Results, Holds>,
  ): SagaBuilder<
    Input,
    Event,
    WithResult<
      Results,
      Name,
      readonly ([NoInfer<Tolerated>] extends [never]
        ? ResultOf<Result, Lists>
        : ItemOutcome<ResultOf<Result, Lists>>)[],
      NoInfer<Holds>
    >,
    Given,
    Sleeps,
    Lists
  >;
  /**
   * Add a step that waits for an event, such as an approval.
   *
   * @throws {InvalidSagaError} as `step` does
   */
  waitFor<
    Name extends string,
    const Awaited extends Event["type"] | readonly Event["type"][],
    Holds extends boolean = never,
    OnTimeout extends "fail" | "continue" = "fail",
    Then = never,
  >(
    name: Name,
    options: WaitOptions<
      Input,
      Results,
      Name,
      Awaited,
      Event["type"],
      OnTimeout,
      NoInfer<Received<Event, Awaited, OnTimeout>>
    > &
      WaitRounds<Input, Results> &
      Awaiting<Then, ProbedOptions<Then>> &
      Conditional<Input, Results, Holds>,
  ): SagaBuilder<
    Input,
    Event,
    WithResult<Results, Name, WaitResult<Event, Awaited, OnTimeout>, NoInfer<Holds>>,
    Given,
    Sleeps,
    Lists
  >;
  /**
   * Add a step that another service performs: publish a command, and wait for its reply.
   *
   * @throws {InvalidSagaError} as `step` does
   */
  request<Name extends string, Success extends Event["type"], Holds extends boolean = never>(
    name: Name,
    options: RequestOptions<Input, Results, Name, Success, DataOf<Event, NoInfer<Success>>> &
      Conditional<Input, Results, Holds>,
  ): SagaBuilder<
    Input,
    Event,
    WithResult<Results, Name, DataOf<Event, Success>, NoInfer<Holds>>,
    Given,
    Sleeps,
    Lists
  >;
  /**
   * Add a step that sleeps on a durable timer. Cancelling the saga ends the sleep immediately.
   *
   * @throws {InvalidSagaError} as `step` does
   */
  sleep<Name extends string>(
    name: Name,
    options: SleepOptions<Input, Results>,
  ): SagaBuilder<Input, Event, Results, Given, Sleeps & { readonly [Key in Name]?: true }, Lists>;
  /**
   * Functions, or the names of actions, to run once the saga has failed or was cancelled, and compensation is complete.
   * `context.error` says why.
   *
   * @throws {InvalidSagaError} if a name is blank
   */
  onFailure<Then = never>(
    ...actions: readonly (
      | string
      | (((call: SagaCall<Input, Partial<Results>> & SentKey & Failed) => unknown) &
          Awaiting<Then, Probe<Then>>)
    )[]
  ): SagaBuilder<Input, Event, Results, Given, Sleeps, Lists>;
  /**
   * A new builder with the options and steps declared so far. Steps that are added to either do not affect the other.
   *
   * @param name - the new saga's machine id; default this saga's
   * @throws {InvalidSagaError} if the name or the version is invalid
   */
  branch(
    name?: string,
    options?: Pick<SagaOptions, "version" | "publishResults">,
  ): SagaBuilder<Input, Event, Results, Given, Sleeps, Lists>;
  /**
   * The saga as chart JSON.
   *
   * @throws {InvalidSagaError} if there is no step
   */
  build(): JsonObject;
  /**
   * The implementations of the actions, guards, delays and services that the chart from `build` refers to. Excludes the
   * services and actions that were given only by name.
   */
  logic(): MachineLogic;
  /**
   * Return the chart and the logic together, typed for the client.
   *
   * @param named - implementations of the services and `onFailure` actions that were given only by name
   */
  machine(
    named?: Pick<MachineLogic, "services" | "actions">,
  ): SagaMachine<Input, Event, Merged<Results>, Given, Sleeps>;
  /** Frozen copies of the steps declared so far that call a service. */
  readonly steps: readonly SagaStep[];
}

// The types below are not exported, so that a user's declaration file spells them out instead of importing them.

type GivenOf<Schema> = Schema extends StandardSchema<infer Given> ? Given : never;
type ParsedOf<Schema> = Schema extends StandardSchema<unknown, infer Parsed> ? Parsed : never;

type AnyEvent = { readonly type: string; readonly [field: string]: unknown };

/**
 * If every option of every parallel step is a function without annotations, TypeScript infers no names for `Branches`. It
 * has typed those functions by then, and these two types let them pass its final check.
 */
// biome-ignore lint/suspicious/noExplicitAny: only `any` has the result of each step, whatever its name
type ResultsFor<Name, Results> = string extends Name ? any : Results;
type AnyOptions = {
  readonly [Option in keyof TypedStepOptions<never, never, never, never>]?: unknown;
};

type FlagKey = "compensateOnFailure";

/**
 * Accepts the same options as the unions `StepOptions` and `ForEachOptions`. An editor shows an option's comment only if the
 * literal values in the call leave one member of a union, or the members share that option. So the second member is dropped if
 * the `Keys` of the call lack the flag, and the third stands in for both if the flag is known only at run time. With explicit
 * type arguments nothing is inferred, and this is the plain union.
 */
type ByFlag<Plain, Always, Keys, Flag> =
  | Plain
  | (Always & Compensated<true> & (FlagKey extends Keys ? unknown : never))
  | (Always &
      Compensated<boolean | undefined> &
      ([Flag, boolean] extends [boolean | undefined, Flag] ? unknown : never));

/** Infers the names of the options and the flag, but checks nothing: the condition is false once there is an option. */
type Inferring<Keys extends PropertyKey, Flag> = [Keys, Flag] extends [never, never]
  ? { readonly [Key in Keys]?: unknown } & { readonly compensateOnFailure?: Flag }
  : unknown;

/**
 * Rejects a function whose result holds a promise. `Then` is inferred from `Probed`, which checks nothing, and only if a part of
 * the result has a `then` or is `any`. A condition on the result's own type would also reject every generic result.
 */
type Awaiting<Then, Probed> = [Then] extends [unknown] ? NoPromise<Then> : Probed;
type NoPromise<Then> = [Then] extends [never]
  ? unknown
  : 0 extends 1 & Then
    ? unknown
    : [Then] extends [(...args: never) => unknown]
      ? { readonly "a result holds a promise; await it, with Promise.all for a list": never }
      : unknown;

interface ProbedOptions<Then> {
  readonly invoke?: Probe<Then>;
  readonly compensate?: Probe<Then>;
  readonly abort?: Probe<Then>;
  readonly between?: { readonly notify?: Probe<Then> };
}
type Probe<Then> = () => Promise<Holder<Then>> | Holder<Then>;
type Holder<Then> = Parts<Part<Then, Part<Then, Part<Then, never>>>>;
type Part<Then, Inner> = { readonly then: Then } | Parts<Inner>;
type Parts<Each> = readonly Each[] | { readonly [key: string]: Each };

/** The `compensateOnFailure` of a parallel step, which is inferred as `unknown` if the step has none. */
type FlagOf<Flags, Name> = Name extends keyof Flags ? Flags[Name] : never;
type KeysOf<Flags, Name> = unknown extends FlagOf<Flags, Name> ? never : FlagKey;

type NoSleeps = Record<never, never>;

/** What later steps and the client read of a step's result. */
type ResultOf<Result, Lists> = Lists extends "declared" ? Loaded<Result> : Stored<Result>;

/** What `rounds` adds to the arguments of a step's functions. */
type RoundOf<Event extends SagaEvent, Count, Next> = [Count] extends [never]
  ? unknown
  : RoundCall<[Next] extends [never] ? undefined : DataOf<Event, Next>>;

/** The result of a `waitFor` that has received an event. */
type Received<Event extends SagaEvent, Awaited, OnTimeout> = unknown extends Awaited
  ? Received<Event, Event["type"], OnTimeout>
  : [Awaited] extends [readonly (infer Type)[]]
    ? Named<Event, Type>
    : "continue" extends OnTimeout
      ? Named<Event, Awaited>
      : DataOf<Event, Awaited>;

type Named<Event extends SagaEvent, Type> = Type extends string
  ? { readonly event: Type; readonly data: DataOf<Event, Type> }
  : never;

/** The result of a `waitFor`. */
type WaitResult<Event extends SagaEvent, Awaited, OnTimeout> =
  | Received<Event, Awaited, OnTimeout>
  | ("continue" extends OnTimeout ? { readonly event: "timeout" } : never);

/**
 * The results after a step. The result is optional if the step has `when` or `continueOn`. They stay an intersection, because 50 nested mapped
 * types exceed TypeScript's depth limit.
 */
type WithResult<Results, Name extends string, Result, Holds> = Results &
  ([Holds] extends [never]
    ? { readonly [Key in Name]: Result }
    : { readonly [Key in Name]?: Result });

/** The names of the parallel steps that have a `when`. */
type ConditionalNames<Holds> = {
  [Name in keyof Holds]: [Holds[Name]] extends [boolean]
    ? Name
    : unknown extends Holds[Name]
      ? never
      : Name;
}[keyof Holds];

/**
 * What each parallel step returns. TypeScript fixes `Branches` when it types a compensation's parameter, which is before it
 * has read an `invoke` without annotations. `Invoked` is inferred afterwards, unless the type arguments are given.
 */
type Returned<Branches, Invoked> = unknown extends Invoked
  ? Branches
  : {
      [Name in keyof Invoked]: Invoked[Name] extends (call: never) => Promise<infer Result>
        ? Result
        : Invoked[Name] extends Saga<unknown, infer Result>
          ? Result
          : unknown;
    };

/** The results of parallel steps, of which those in `Optional` may be absent. */
type BranchResults<Branches, Optional, Lists> = {
  readonly [Name in keyof Branches as Exclude<Name, Optional>]: ResultOf<Branches[Name], Lists>;
} & {
  readonly [Name in keyof Branches as Extract<Name, Optional>]?: ResultOf<Branches[Name], Lists>;
};

/** Flattens an intersection into a single object type. */
type Merged<Value> = { readonly [Key in keyof Value]: Value[Key] } & {};

/** The data of the event with the given type. */
type DataOf<Event extends SagaEvent, Type> = string extends Event["type"]
  ? Readonly<Record<string, JsonValue>>
  : Arrived<Merged<Omit<Extract<Event, { readonly type: Type }>, "type">>>;
