import type { CallLimit } from "../charts/call-limit.ts";
import type { ServiceCall } from "../charts/logic.ts";
import type { JsonObject, JsonValue } from "../kernel/json.ts";
import type { ChildOptions, Saga } from "./child-saga.ts";
import type { KeyLifetimes, Lookups } from "./key-options.ts";
import type { SagaStepOptions } from "./saga-step.ts";

/** An event as a client sends it. */
export interface SagaEvent {
  readonly type: string;
}

/** Why a step failed. */
export interface SagaFailure {
  readonly step: string;
  readonly reason: "error" | "timeout" | "rejected" | "compensation" | "cancelled";
  /** The error's name. */
  readonly type: string;
  readonly message: string;
  /** The error's `code`, if it has one. */
  readonly code?: string;
  /** For a rejection: the data of the `rejectEvent` or the failure reply, if it has any. */
  readonly data?: JsonObject;
  /** If the step ran a child saga that failed: the failure at the root of that, however deep. */
  readonly child?: ChildFailure;
}

/** The failure of a child saga, or of a descendant of it. */
export interface ChildFailure extends Omit<SagaFailure, "child"> {
  /** The saga in which `step` failed. */
  readonly machineId: string;
  readonly subject: string;
  /** The steps that lead from the child down to `step`, which is the last. */
  readonly path: readonly string[];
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
  /** Set once the saga has accepted a cancellation, with the step that it was at. */
  readonly cancellation?: { readonly step: string; readonly reason?: string };
}

/** The arguments of a step's function; `context.results` holds the results of earlier steps. */
export interface SagaCall<Input, Results> extends Omit<ServiceCall, "context"> {
  readonly context: SagaContext<Input, Results>;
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

/** A value after it has been stored as JSON. */
export type Stored<Value> = unknown extends Value
  ? JsonValue
  : // biome-ignore lint/suspicious/noConfusingVoidType: a step that returns nothing is written without a return.
    Value extends undefined | void
    ? null
    : Value extends { toJSON(): infer Json }
      ? Json
      : Value extends bigint | Uint8Array
        ? string
        : Value extends object
          ? {
              readonly [Key in keyof Value]: Value[Key] extends undefined
                ? undefined
                : StoredField<Value[Key]>;
            }
          : Value;

/** `JsonValue` stays as it is, because expanding it would never end. */
type StoredField<Value> = JsonValue extends Value
  ? JsonValue | (Value extends undefined ? undefined : never)
  : Value extends undefined
    ? undefined
    : Stored<Value>;

/** The limits of a step. `Call` is what their key functions receive. */
export interface Limits<Call> {
  /** Limits the step's calls. Time spent waiting for the limit does not count towards the timeout. */
  readonly limit?: CallLimit<Call>;
  /** Limits the calls of the step's compensation. */
  readonly compensateLimit?: CallLimit<Call>;
}

type StepLimits<Input, Results> = Limits<Pick<SagaCall<Input, Results>, "subject" | "context">>;

/** The arguments of a step's compensation. */
export interface CompensationCall<Input, Results, Result> extends SagaCall<Input, Results> {
  /** What the step returned. Undefined if the step failed or its outcome is unknown. */
  readonly result: Result | undefined;
}

/** A step whose code is given as functions, or by the names of services. */
export interface TypedStepOptions<Input, Results, Name extends string, Result, ChildInput = unknown>
  extends Omit<SagaStepOptions, "invoke" | "compensate">,
    StepLimits<Input, Results>,
    KeyLifetimes,
    Lookups<
      SagaCall<Input, Results> & SentKey,
      NoInfer<Result>,
      CompensationCall<Input, Results, Stored<NoInfer<Result>>> & UndoKeys
    >,
    ChildOptions<Pick<SagaCall<Input, Results>, "subject" | "context">, ChildInput> {
  /**
   * The name of a service, or a function, which is registered as a service with the step's name. Or a saga, which runs
   * as its own instance: the step's result is that child's results, and compensating the step undoes the child.
   */
  readonly invoke:
    | string
    | ((call: SagaCall<Input, Results> & SentKey) => Promise<Result>)
    | Saga<ChildInput, Result>;
  /**
   * The name of a service, or a function, which is registered as the service `compensate_<step>`. Read the step's own result
   * from `result`: if an operator replays an unknown outcome, `context.results` lacks it despite its type.
   */
  readonly compensate?:
    | string
    | null
    | ((
        call: CompensationCall<
          Input,
          Results & { readonly [Key in Name]: Stored<NoInfer<Result>> },
          Stored<NoInfer<Result>>
        > &
          UndoKeys,
      ) => Promise<unknown>);
  readonly compensateOnFailure?: false;
}

/** A step that is compensated even when it has failed. */
export interface AlwaysCompensatedStepOptions<
  Input,
  Results,
  Name extends string,
  Result,
  ChildInput = unknown,
> extends Omit<
    TypedStepOptions<Input, Results, Name, Result, ChildInput>,
    "compensate" | "compensateOnFailure"
  > {
  /** Compensate this step too when it fails or times out, instead of creating a dead letter for an unknown outcome. */
  readonly compensateOnFailure: true;
  /**
   * The compensation. If the step failed, its result is absent from the context, so use `stepIdempotencyKey` to find
   * what to undo.
   */
  readonly compensate:
    | string
    | ((
        call: CompensationCall<
          Input,
          Results & { readonly [Key in Name]?: Stored<NoInfer<Result>> },
          Stored<NoInfer<Result>>
        > &
          UndoKeys,
      ) => Promise<unknown>);
}

/** The options of a step that calls a service. */
export type StepOptions<Input, Results, Name extends string, Result, ChildInput = unknown> =
  | TypedStepOptions<Input, Results, Name, Result, ChildInput>
  | AlwaysCompensatedStepOptions<Input, Results, Name, Result, ChildInput>;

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
   */
  readonly event: Awaited;
  /** The event that fails the step, so that the earlier steps are compensated. */
  readonly rejectEvent?: Rejection;
  /** How long to wait, in milliseconds. By default the step waits indefinitely. */
  readonly timeoutMs?: number | OfContext<Input, Results, number>;
  /** With `continue`, the result is `{ event, data }` or `{ event: "timeout" }`. Default: `fail`. */
  readonly onTimeout?: OnTimeout;
  /**
   * The compensation, which runs if an event was received and the saga then fails or is cancelled. A function is
   * registered as the service `compensate_<step>`.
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
 * given.
 */
export interface Conditional<Input, Results, Holds> {
  /**
   * The step's condition, evaluated once when the saga reaches the step. If it is false, the step is skipped: it has no
   * result and is never compensated.
   */
  readonly when?: OfContext<Input, Results, Holds>;
}

/** How long a saga sleeps. An invalid duration or date fails the step, unless the saga pauses on bugs. */
export type SleepOptions<Input, Results> = Conditional<Input, Results, boolean> &
  (
    | {
        /** How long to sleep, in milliseconds. Give either this or `until`. */
        readonly durationMs: number | OfContext<Input, Results, number>;
        readonly until?: never;
      }
    | {
        /** A `Date`, an ISO 8601 string, or milliseconds since 1970. If it has passed, the saga continues at once. */
        readonly until: OfContext<Input, Results, Date | string | number>;
        readonly durationMs?: never;
      }
  );
