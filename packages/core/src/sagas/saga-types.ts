import type { CallLimit } from "../charts/call-limit.ts";
import type { ServiceCall } from "../charts/logic.ts";
import type { ChildOptions, Saga } from "./child-saga.ts";
import type { KeyLifetimes, Lookups } from "./key-options.ts";
import type { SagaStepOptions } from "./saga-step.ts";
import type { ChildFailure, SagaFailure } from "./step-failure.ts";
import type { Loaded } from "./stored-types.ts";

export type { ChildFailure, SagaFailure };

/** An event as a client sends it. */
export interface SagaEvent {
  readonly type: string;
}

/** The context of a saga. */
export interface SagaContext<Input, Results> {
  readonly input: Input;
  /** The results of completed steps, by step name. */
  readonly results: Results;
  readonly compensated: readonly string[];
  /** The steps whose `when` was false; absent until a step is skipped. */
  readonly skipped?: readonly string[];
  readonly error: SagaFailure | null;
  /** By step name: why a step with `continueOn` failed, or why the round that has just ended was refused. */
  readonly failures?: Readonly<Record<string, SagaFailure | undefined>>;
  /** Set once the saga has accepted a cancellation, with the step that it was at. */
  readonly cancellation?: { readonly step: string; readonly reason?: string };
}

/** The arguments of a step's function; `context.results` holds the results of earlier steps. */
export interface SagaCall<Input, Results> extends Omit<ServiceCall, "context"> {
  readonly context: SagaContext<Input, Results>;
}

/** What an `onFailure` function also receives. */
export interface Failed {
  readonly context: {
    /** The failure or the cancellation that ended the saga. */
    readonly error: SagaFailure;
  };
}

/** What every call receives. These fields are optional in `SagaCall`, so that tests can build one without them. */
export interface SentKey {
  /** `idempotencyKey` as a UUID, for providers that accept only that or 36 characters. */
  readonly idempotencyUuid: string;
  /** When the first attempt with `idempotencyKey` began, in this or an earlier run. */
  readonly firstSentAt: Date;
}

/** What the compensation of a call receives. */
export interface UndoKeys extends SentKey {
  /** The `idempotencyKey` of the call that it undoes. Only a call that a release before 0.3 made has none. */
  readonly stepIdempotencyKey: string;
}

/**
 * A step's result as its compensation receives it. TypeScript checks a named function before it has inferred `Result`,
 * and again afterwards.
 */
// biome-ignore lint/suspicious/noExplicitAny: only `any` passes that first check for every function
export type ResultToUndo<Result> = unknown extends Result ? any : Loaded<Result>;

/** The limits of a step. `Call` is what their key functions receive. */
export interface Limits<Call> {
  /** Limits the step's calls. Time spent waiting for the limit does not count towards the timeout. Default: none. */
  readonly limit?: CallLimit<Call>;
  /** Limits the calls of the step's compensation. Default: none. */
  readonly compensateLimit?: CallLimit<Call>;
}

export type StepLimits<Input, Results> = Limits<
  Pick<SagaCall<Input, Results>, "subject" | "context">
>;

/** The arguments of a step's compensation. */
export interface CompensationCall<Input, Results, Result> extends SagaCall<Input, Results> {
  /** What the step returned. Undefined if the step failed or its outcome is unknown. */
  readonly result: Result | undefined;
}

/** A step whose code is given as functions, or by the names of services. `OnFailure` is its `compensateOnFailure`. */
export type TypedStepOptions<
  Input,
  Results,
  Name extends string,
  Result,
  ChildInput = unknown,
  Round = unknown,
  OnFailure = boolean,
> = Readonly<CallOptions<Input, Results, Result, ChildInput, Round>> &
  UndoOptions<Input, Results, Name, Result, Round, OnFailure>;

/** Wrapped in `Readonly`, these options keep their comments in a union. */
interface CallOptions<Input, Results, Result, ChildInput, Round>
  extends Omit<SagaStepOptions, "invoke" | "compensate">,
    StepLimits<Input, Results>,
    KeyLifetimes,
    Lookups<
      SagaCall<Input, Results> & SentKey & Round,
      NoInfer<Result>,
      CompensationCall<Input, Results, ResultToUndo<NoInfer<Result>>> & UndoKeys & Round
    >,
    ChildOptions<Pick<SagaCall<Input, Results>, "subject" | "context">, ChildInput> {
  /**
   * The name of a service, or a function, which is registered as a service with the step's name. Or a saga, which runs
   * as its own instance: the step's result is that child's results, and compensating the step undoes the child. Required.
   */
  readonly invoke:
    | string
    | ((call: SagaCall<Input, Results> & SentKey & Round) => Promise<Result>)
    | Saga<ChildInput, Result>;
}

interface UndoOptions<Input, Results, Name extends string, Result, Round, OnFailure> {
  /**
   * The name of a service, or a function, which is registered as the service `compensate_<step>`. Read the step's own result
   * from `result`: if an operator replays an unknown outcome, `context.results` lacks it despite its type. `false` says
   * that the effect may stay. Default: none, so a saga that fails after the step has the status Effect remains.
   */
  readonly compensate?:
    | string
    | false
    | null
    | ((
        call: CompensationCall<
          Input,
          Results & OwnResult<Name, ResultToUndo<NoInfer<Result>>, OnFailure>,
          ResultToUndo<NoInfer<Result>>
        > &
          UndoKeys &
          Round,
      ) => Promise<unknown>);
  /**
   * Compensate this step too when it fails or times out, instead of creating a dead letter for an unknown outcome. `compensate`
   * then has no `result`, so use `stepIdempotencyKey` to find what to undo. Default: `false`.
   */
  readonly compensateOnFailure?: OnFailure;
}

/** A `compensateOnFailure` that may be true needs a `compensate`. */
export interface Compensated<OnFailure> {
  readonly compensateOnFailure: OnFailure;
  readonly compensate: string | object;
}

/** A step's own entry in the results that its compensation reads. A step that has failed has none. */
type OwnResult<Name extends string, Result, OnFailure> = true extends OnFailure
  ? { readonly [Key in Name]?: Result }
  : { readonly [Key in Name]: Result };

/** The options of a step that calls a service. */
export type StepOptions<
  Input,
  Results,
  Name extends string,
  Result,
  ChildInput = unknown,
  Round = unknown,
> =
  | TypedStepOptions<Input, Results, Name, Result, ChildInput, Round, false>
  | (TypedStepOptions<Input, Results, Name, Result, ChildInput> & Compensated<true>);

/** The options of `waitFor`, including how to compensate what its event represents, such as a payment. */
export interface WaitOptions<
  Input,
  Results,
  Name extends string,
  Awaited,
  Rejection,
  OnTimeout,
  Result,
> extends Pick<SagaStepOptions, "compensateRetry" | "compensateTimeoutMs">,
    Pick<StepLimits<Input, Results>, "compensateLimit">,
    Pick<KeyLifetimes, "compensateKeyLifetimeMs">,
    Pick<
      Lookups<never, never, SagaCall<Input, Results> & SentKey & { readonly result: Result }>,
      "compensateLookup" | "compensatePendingMs"
    > {
  /**
   * The event that completes the step; its data becomes the step's result. With a list, the first to arrive completes
   * it, and the result is `{ event, data }`. An event that arrives early is deferred until the saga reaches this step.
   * Required.
   */
  readonly event: Awaited;
  /** The event that fails the step, so that the earlier steps are compensated. Default: none. */
  readonly rejectEvent?: Rejection;
  /** How long to wait, in milliseconds. The saga's `defaults` do not apply. Default: no limit. */
  readonly timeoutMs?: number | OfContext<Input, Results, number>;
  /** Whether a timeout fails the step. With `continue`, the result is `{ event, data }` or `{ event: "timeout" }`. Default: `fail`. */
  readonly onTimeout?: OnTimeout;
  /**
   * The compensation, which runs if an event was received and the saga then fails or is cancelled. An event that the
   * wait misses becomes a dead letter, whose replay runs the compensation. A function is registered as the service
   * `compensate_<step>`. Default: none.
   */
  readonly compensate?:
    | string
    | null
    | ((
        call: SagaCall<Input, Results & { readonly [Key in Name]: Result }> &
          SentKey & {
            readonly result: Result;
          },
      ) => Promise<unknown>);
}

/** A synchronous, pure function of a saga's context. It runs inside the step, and reads the time with `engineNow()`. */
export type OfContext<Input, Results, Value> = (args: {
  readonly context: SagaContext<Input, Results>;
}) => Value;

/**
 * The option that makes a step conditional. `Holds` is the return type of `when`, and is inferred only if `when` is
 * given. As an interface, it would lose its comment in the union {@link SleepOptions}.
 */
export type Conditional<Input, Results, Holds> = {
  /**
   * The step's condition, evaluated once when the saga reaches the step. If it is false, the step is skipped: it has no
   * result and is never compensated. Default: the step always runs.
   */
  readonly when?: OfContext<Input, Results, Holds>;
};

/** The option that lets a saga go on without a step. `Given` is inferred only if it is set. */
export interface Continuing<Given> {
  /**
   * The failures after which the saga goes on without the step's result, once its attempts are exhausted. `refusal` needs
   * proof that the call had no effect. `any-error` is for a step with nothing to undo, and implies `readOnly`. Default: none.
   */
  readonly continueOn?: Given;
}

/** What the functions of a step with `rounds` also receive. */
export interface RoundCall<Received> {
  /** The current round. The first is 1. */
  readonly round: number;
  /** The data of the latest `between.event`, which a timeout keeps. Undefined until one has begun a round. */
  readonly received: Received | undefined;
}

/** The options that repeat a wait. */
export interface WaitRounds<Input, Results> {
  /** How often the step waits for `timeoutMs`, from 2 to 20. Only the last timeout ends the step. Default: once. */
  readonly rounds?: number;
  /** What happens after each round but the last. Default: the next round starts at once. */
  readonly between?: Notifying<Input, Results>;
}

/** The options that repeat a call. `Count` is inferred only if `rounds` is set. */
export interface CallRounds<Input, Results, Count, Awaited> {
  /** How often the step may run, from 2 to 20. A refusal ends a round, and the next one has a new idempotency key. Default: once. */
  readonly rounds?: Count;
  /** What happens after each refused round but the last: `notify` runs, and then the saga waits for `event` or `timeoutMs`. Default: the next round starts at once. */
  readonly between?: Notifying<Input, Results> & {
    /** The event that starts the next round, which gets its data as `received`. The wait is the step `<step>_wait`. Default: none. */
    readonly event?: Awaited;
    /** How long to wait for `event`, in milliseconds. Without an event, the pause before the next round. Default: no limit for an event, and no pause. */
    readonly timeoutMs?: number | OfContext<Input, Results, number>;
    /** Whether `timeoutMs` fails the saga, or starts the next round with the same `received`. Default: `fail` with an `event`, and `continue` without. */
    readonly onTimeout?: "fail" | "continue";
  };
}

interface Notifying<Input, Results> {
  /** Runs as the step `<step>_notify`, whose failure does not stop the saga. `round` is the round that has just ended. Default: none. */
  readonly notify?: (
    call: SagaCall<Input, Results> & SentKey & { readonly round: number },
  ) => unknown;
}

/** How long a saga sleeps. An invalid duration or date fails the step, unless the saga pauses on bugs. */
export type SleepOptions<Input, Results> = Conditional<Input, Results, boolean> &
  (
    | {
        /** How long to sleep, in milliseconds. Required without `until`. */
        readonly durationMs: number | OfContext<Input, Results, number>;
        readonly until?: never;
      }
    | {
        /**
         * When to wake: a `Date`, an ISO 8601 string, or milliseconds since 1970. If it has passed, the saga continues at
         * once. Required without `durationMs`.
         */
        readonly until: OfContext<Input, Results, Date | string | number>;
        readonly durationMs?: never;
      }
  );
