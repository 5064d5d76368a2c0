import type { ShownStatus } from "../kernel/display-status.ts";
import type { JsonValue } from "../kernel/json.ts";
import type { ServiceWait } from "../kernel/service-wait.ts";
import type { LedgerEntry } from "../ports/ledger-entry.ts";
import type { MachineRef, TypesOf } from "../projects/machine-types.ts";
import type { SagaFailure } from "../sagas/saga-types.ts";
import type { StepStatus } from "./step-status.ts";

/** A step, or a machine's service, whose call waits for an unavailable or paused service. */
interface WaitingRetry {
  readonly step: string;
  readonly isCompensation: boolean;
  readonly waitingFor: ServiceWait;
}

/** The current state of an instance. */
export interface InstanceState<Ref = string> {
  readonly status: "active" | "done" | "cancelled";
  /** The status that the console shows, such as `paused` or `compensated`. */
  readonly shownStatus?: ShownStatus;
  /** The calls that wait for an unavailable or paused service. Absent if there are none. */
  readonly retries?: readonly WaitingRetry[];
  /**
   * The step that a saga is at, also between its rounds. In a `parallel` group, the first that has not ended. Absent
   * while the saga compensates, and after its end.
   */
  readonly step?: StepNameOf<Ref>;
  /** XState's state value: `"open"` or `{ steps: "charge" }`. */
  readonly value: TypesOf<Ref>["value"];
  readonly context: TypesOf<Ref>["context"];
  /** Undefined until the instance is done. */
  readonly output: TypesOf<Ref>["output"] | undefined;
  /** For a saga: what each of its steps did, and whether that was undone. */
  readonly ledger?: readonly LedgerEntry[];
}

/** What `watch` reports. It holds only declared names, statuses and times, so an application can pass it on to a browser. */
export interface InstanceProgress<Ref = string> {
  /** The watch ends with the first value whose status is not `active`. */
  readonly status: InstanceState["status"];
  /** The status that the console shows, such as `retrying`, `paused` or `compensated`. */
  readonly shownStatus: NonNullable<InstanceState["shownStatus"]>;
  /** The calls that wait for their service, as in `get`. */
  readonly retries?: readonly WaitingRetry[];
  /** The step that a saga is at, as in `get`. */
  readonly step?: StepNameOf<Ref>;
  /** A saga's steps, in the order of their declaration. Empty for any other machine. */
  readonly steps: readonly { readonly name: StepNameOf<Ref>; readonly status: StepStatus }[];
  /** XState's state value. Absent for a saga. */
  readonly value?: TypesOf<Ref>["value"];
}

/** The names of a saga's steps, including its sleeps. */
type StepNameOf<Ref> = "sleeps" extends keyof TypesOf<Ref>
  ? (keyof ResultsOf<Ref> | keyof NonNullable<TypesOf<Ref>["sleeps"]>) & string
  : string;

/** Options of `start` and `send`. */
export interface WriteOptions {
  /**
   * An open transaction of `pg`, postgres.js, Prisma, Drizzle, Kysely, Knex or TypeORM: the event is stored only if it commits.
   * A pool or root client is refused. Only for a client with a `databaseUrl`.
   */
  readonly transaction?: object;
  /** Groups events into one conversation; default `<machine>/<subject>`. */
  readonly correlationId?: string;
}

/** Options of `start`. */
export interface StartOptions extends WriteOptions {
  /**
   * While work waits for a worker or a limit, `high` instances are served first, and `low` ones last. The
   * instance keeps its priority, and its children and published events inherit it. Default: none.
   */
  readonly priority?: "high" | "low" | undefined;
}

/** Options of `send`. */
export interface SendOptions extends WriteOptions {
  /**
   * Makes the send idempotent: another event with this id and the same data for this instance is a duplicate. The same id with
   * other data becomes a dead letter.
   */
  readonly id?: string;
  /**
   * How long to wait for a worker's answer; default 0 for `send` and 5,000 ms for `cancel` and `undo`. Over HTTP, at most 25,000 ms.
   * The call does not wait if it is given a `transaction`, or if no worker is running.
   */
  readonly waitMs?: number;
}

/** What `send`, `cancel` and `undo` report. */
export interface SendResult {
  /**
   * `taken`: the instance has used the event, or an earlier copy of it. `pending`: the event is stored, and its outcome is not
   * known yet, because no worker has answered, the event is kept for a later state, or a running step may overrule the
   * cancellation.
   */
  readonly status: "taken" | "pending";
}

/** Options of `cancel` and `undo`. */
export interface CancelOptions extends SendOptions {
  /**
   * Why the instance is being cancelled. A saga keeps the reason in `context.cancellation`; any other machine receives
   * it with the event.
   */
  readonly reason?: string;
}

/** Options of `wake`. */
export interface WakeOptions {
  /** Wake only the call with this `idempotencyKey` or `idempotencyUuid`. Default: all calls of the saga and its children. */
  readonly key?: string | undefined;
}

/** What `step` reports. */
export type StepOutcome<Result = unknown> =
  | { readonly status: "succeeded"; readonly result: Result }
  | {
      /** Its provider has accepted the call, and has not finished it. */
      readonly status: "pending";
      /** The latest data of its `PendingError` or its lookup. */
      readonly data: JsonValue | undefined;
      /** When it was accepted, and its deadline, in ISO 8601. */
      readonly since: string;
      readonly until: string;
      /** Set if the saga is cancelled or has failed elsewhere, and waits for the call only to undo it. A pivot may still complete it. */
      readonly isStopping?: true;
    }
  /** Its `when` was false, or an operator passed over it. */
  | { readonly status: "skipped" }
  | {
      /** The step has failed, or the saga has failed elsewhere or was cancelled. */
      readonly status: "failed";
      readonly failure: SagaFailure;
      /** False if the step was never called or had no effect. True even if its effect has been compensated since. */
      readonly mayHaveTakenEffect: boolean;
      /** Set between two rounds of the step: how many are still to come. */
      readonly roundsLeft?: number;
    };

/** The results of a saga's steps by name. */
type ResultsOf<Ref> = unknown extends TypesOf<Ref>["output"]
  ? Readonly<Record<string, unknown>>
  : TypesOf<Ref>["output"];

/** Options of `result` and `step`. */
export interface ResultOptions {
  /** How long to wait for the result; default 30,000 ms. The instance keeps running after a timeout. */
  readonly timeoutMs?: number;
  /** Aborts the wait. The instance keeps running. Default: none. */
  readonly signal?: AbortSignal;
}

/** Options of `watch`. */
export interface WatchOptions {
  /** Ends the watch, which then throws the signal's reason. The instance keeps running. Default: none. */
  readonly signal?: AbortSignal;
}

/** The answer of `start`. */
export interface StartResult {
  /**
   * Whether the subject already had an instance or a pending start, so that this call starts nothing. Of concurrent calls,
   * only one gets false.
   */
  readonly alreadyKnown: boolean;
}

/** The input may be left out only where the machine's type allows it. */
type StartArguments<Input> = undefined extends Input
  ? [input?: Input, options?: StartOptions]
  : [input: Input, options?: StartOptions];

/**
 * Starts instances, sends them events and reads them. Inputs and events are JSON.
 *
 * To use a machine's types without its code, import it with `import type`: `client.start<typeof booking>("booking", …)`.
 */
export interface Client {
  /**
   * Start the instance of a subject. Resolves once the request is stored, before a worker runs it. Repeating a start
   * changes nothing. If an open transaction has started the subject, this call waits until that transaction ends.
   *
   * @throws {UnknownMachineError} if no worker has registered the machine
   * @throws {InvalidInputError} if `machine` is a saga whose schema refuses the input; `setting` names the field
   * @throws {SagascopeError} with the code `START_CONFLICT` if the subject was started with another input, or
   *   `START_ERASED` if a start with this subject and input was recently erased. Nothing is stored in either case.
   */
  start<Ref extends MachineRef = string>(
    machine: Ref | string,
    subject: string,
    ...rest: StartArguments<TypesOf<Ref>["input"]>
    // biome-ignore lint/suspicious/noConfusingVoidType: callers may return this promise as a Promise<void>
  ): Promise<StartResult & void>;
  /**
   * Send an event to an instance, ordered after everything sent to it before. Resolves once the event is stored or, with
   * `waitMs`, once a worker has answered.
   *
   * @throws {EventRefusedError} if the instance refuses the event within `waitMs`
   * @throws {UnknownMachineError} if no worker has registered the machine
   */
  send<Ref extends MachineRef = string>(
    machine: Ref | string,
    subject: string,
    event: TypesOf<Ref>["event"],
    options?: SendOptions,
    // biome-ignore lint/suspicious/noConfusingVoidType: callers may return this promise as a Promise<void>
  ): Promise<SendResult & void>;
  /**
   * Cancel an instance, ordered after everything sent to it before. Resolves once a worker has answered, or after
   * `waitMs`. A saga lets its running calls settle, compensates in reverse and ends as cancelled. Any other machine
   * receives the event `sagascope.cancel`.
   *
   * @throws {EventRefusedError} if a saga has completed; or if a worker finds within `waitMs` that the instance does not
   *   exist, has ended, has passed its pivot or does not handle that event
   * @throws {UnknownMachineError} if no worker has registered the machine
   */
  cancel(
    machine: MachineRef,
    subject: string,
    options?: CancelOptions,
    // biome-ignore lint/suspicious/noConfusingVoidType: callers may return this promise as a Promise<void>
  ): Promise<SendResult & void>;
  /**
   * Undo a saga. One that has completed runs its compensations in reverse, with its original input and results, and ends as
   * cancelled. One that is still running is cancelled. Resolves once a worker has answered, or after `waitMs`. Repeating it,
   * or undoing a saga that has failed or was cancelled, runs nothing twice.
   *
   * @throws {EventRefusedError} if a worker finds within `waitMs` that the saga does not exist or is a child, that its pivot has
   *   begun, that a step declares neither a compensation nor that it needs none, that `undoWithinMs` has passed, or that its code is gone
   * @throws {UnknownMachineError} if no worker has registered the machine
   */
  undo(machine: MachineRef, subject: string, options?: CancelOptions): Promise<SendResult>;
  /** The committed state of an instance; undefined until a worker has started it. */
  get<Ref extends MachineRef = string>(
    machine: Ref | string,
    subject: string,
  ): Promise<InstanceState<Ref> | undefined>;
  /**
   * Wait until an instance is done.
   *
   * @returns the machine's output; for a saga, the results of its steps by name
   * @throws {NoResultError} if it failed, was cancelled, is blocked by a dead letter, or is still running after `timeoutMs`
   */
  result<Ref extends MachineRef = string>(
    machine: Ref | string,
    subject: string,
    options?: ResultOptions,
  ): Promise<TypesOf<Ref>["output"]>;
  /**
   * Wait until a saga's step has succeeded, was skipped, has failed or is pending, or the saga can no longer succeed. After a
   * `wake`, a pending step is reported only once its lookup has run. After a `between.event`, the new round is reported.
   *
   * @throws {NoResultError} if the saga was terminated, is blocked by a dead letter, or has none of these outcomes after `timeoutMs`
   * @throws {InvalidConfigError} if no version of the saga has the step
   */
  step<
    Ref extends MachineRef = string,
    Name extends keyof ResultsOf<Ref> & string = keyof ResultsOf<Ref> & string,
  >(
    machine: Ref | string,
    subject: string,
    step: Name,
    options?: ResultOptions,
  ): Promise<StepOutcome<Required<ResultsOf<Ref>>[Name]>>;
  /**
   * Yield an instance's progress now and after each change, until it has ended. It may skip a state, but never yields an
   * older one or the same twice in a row, and always yields the last. It waits for an instance that has not started, and
   * through lost connections, without a time limit.
   *
   * @throws {NoResultError} with the reason `stuck` if the start became a dead letter
   * @throws {SagascopeError} with the code `INSTANCE_DELETED` if the instance is erased before the watch has seen its end
   * @throws {UnknownMachineError} if no worker has registered the machine
   */
  watch<Ref extends MachineRef = string>(
    machine: Ref | string,
    subject: string,
    options?: WatchOptions,
  ): AsyncIterableIterator<InstanceProgress<Ref>>;
  /**
   * Make the pending calls of a saga and its children ask their lookups now, as when a webhook arrives. It is only a hint, so
   * it may be early, late or repeated. Nothing happens if the subject or the key is unknown. Resolves once the hint is stored.
   *
   * @throws {UnknownMachineError} if no worker has registered the machine
   */
  wake(machine: MachineRef, subject: string, options?: WakeOptions): Promise<void>;
  /** Release the connections. A waiting `result`, `step` or `watch` is rejected, and a waiting `send`, `cancel` or `undo` resolves as `pending`. */
  close(): Promise<void>;
}
