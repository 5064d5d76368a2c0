import type { MachineRef, TypesOf } from "../projects/machine-types.ts";

/** An instance as it is now. */
export interface InstanceState<Ref = string> {
  readonly status: "active" | "done" | "cancelled";
  /** XState's state value: `"open"` or `{ steps: "charge" }`. */
  readonly value: TypesOf<Ref>["value"];
  readonly context: TypesOf<Ref>["context"];
  /** Undefined until the instance is done. */
  readonly output: TypesOf<Ref>["output"] | undefined;
}

/** Options of `start` and `send`. */
export interface WriteOptions {
  /**
   * A `pg` client with an open transaction, or a Prisma transaction: the event is stored only if that transaction commits.
   * Only for a client with a `databaseUrl`.
   */
  readonly transaction?: object;
  /** Groups events into one conversation; default `<machine>/<subject>`. */
  readonly correlationId?: string;
}

/** Options of `send`. */
export interface SendOptions extends WriteOptions {
  /** Makes the send idempotent: another event with this id for this instance is a duplicate. */
  readonly id?: string;
}

/** Options of `cancel`. */
export interface CancelOptions extends SendOptions {
  /** Why it is cancelled. A saga keeps it in `context.cancellation`; any other machine receives it with the event. */
  readonly reason?: string;
}

/** Options of `result`. */
export interface ResultOptions {
  /** Default 30,000. The instance keeps running after a timeout. */
  readonly timeoutMs?: number;
  readonly signal?: AbortSignal;
}

/** The input may be left out only where the machine's type allows it. */
type StartArguments<Input> = undefined extends Input
  ? [input?: Input, options?: WriteOptions]
  : [input: Input, options?: WriteOptions];

/** Starts instances, sends them events and reads them. Inputs and events are JSON. */
export interface Client {
  /**
   * Start the instance of a subject; nothing happens if it exists. Resolves once the request is stored, before a worker runs it.
   *
   * @throws {UnknownMachineError} if no worker has registered the machine
   */
  start<Ref extends MachineRef>(
    machine: Ref,
    subject: string,
    ...rest: StartArguments<TypesOf<Ref>["input"]>
  ): Promise<void>;
  /**
   * Send an event to an instance, behind everything sent to it before. Resolves once the event is stored. If the instance does
   * not exist or is done, the event becomes a dead letter.
   *
   * @throws {UnknownMachineError} if no worker has registered the machine
   */
  send<Ref extends MachineRef>(
    machine: Ref,
    subject: string,
    event: TypesOf<Ref>["event"],
    options?: SendOptions,
  ): Promise<void>;
  /**
   * Cancel an instance, behind everything sent to it before. Resolves once the request is stored. A saga lets its running calls
   * settle, compensates in reverse and ends as cancelled. Any other machine receives the event `sagascope.cancel`. If the instance
   * does not exist, has completed or does not handle that event, the request becomes a dead letter.
   *
   * @throws {UnknownMachineError} if no worker has registered the machine
   */
  cancel(machine: MachineRef, subject: string, options?: CancelOptions): Promise<void>;
  /** The committed state of an instance; undefined until a worker has started it. */
  get<Ref extends MachineRef>(
    machine: Ref,
    subject: string,
  ): Promise<InstanceState<Ref> | undefined>;
  /**
   * Wait until an instance is done.
   *
   * @returns the machine's output; for a saga, the results of its steps by name
   * @throws {NoResultError} if it failed, was cancelled, is blocked by a dead letter, or is still running after `timeoutMs`
   */
  result<Ref extends MachineRef>(
    machine: Ref,
    subject: string,
    options?: ResultOptions,
  ): Promise<TypesOf<Ref>["output"]>;
  /** Release the connections. A pending `result` is rejected. */
  close(): Promise<void>;
}
