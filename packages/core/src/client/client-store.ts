import type { Envelope } from "../envelope/envelope.ts";
import type { InstanceKey } from "../ports/engine-store.ts";
import type { GroupProgress } from "../ports/item-groups.ts";
import type { InstanceRecord } from "../ports/records.ts";

/** An open dead letter of an instance. Its message was masked when it was captured. */
export interface LetterSummary {
  readonly id: string;
  readonly eventType: string;
  readonly message: string;
}

/** An instance, if it exists, and what blocks it. */
export interface InstanceReading {
  readonly instance: Pick<InstanceRecord, "status" | "phase" | "states" | "snapshot"> | undefined;
  /**
   * A dead letter that blocks the instance until it is replayed: that of its start, of a service call or timer that it
   * waits for, or of a state. For a saga that has ended, it may also be that of a step whose outcome is unknown.
   */
  readonly blocker: LetterSummary | undefined;
}

/** What an unfinished instance waits for. */
export interface PendingWork {
  readonly events: number;
  readonly calls: readonly PendingCall[];
  readonly timers: readonly string[];
  /** Its newest open dead letter, blocking or not. */
  readonly letter: LetterSummary | undefined;
  readonly hasWorker: boolean;
  /** Why the worker of its shard cannot run its version. */
  readonly heldBecause: string | undefined;
}

/** A service call that has not finished. */
export interface PendingCall {
  readonly src: string;
  readonly error?: string | null;
  /** It is due, and only its service's limits hold it back. */
  readonly waitsForLimit: boolean;
  /** It has a `total` if the call is the group of a `forEach`. */
  readonly items?: GroupProgress | null;
}

/** The database operations that a client needs. */
export interface ClientStore {
  /** @throws {UnknownMachineError} if the machine is not registered */
  requireMachine(machineId: string): Promise<void>;
  /** Whether the instance exists or a start is pending. */
  isKnown(key: InstanceKey, transaction?: object): Promise<boolean>;
  /** Store an envelope on the machine's direct topic. */
  publish(machineId: string, envelope: Envelope, transaction?: object): Promise<void>;
  /** `isKnown` and then `publish` in one round trip, without a caller's transaction. */
  readonly publishStart?: (key: InstanceKey, envelope: Envelope) => Promise<boolean>;
  /** One reading for each key, in order. With `settledOnly`, an instance that is not settled may be reported as missing. */
  read(keys: readonly InstanceKey[], settledOnly?: boolean): Promise<readonly InstanceReading[]>;
  findPending(key: InstanceKey): Promise<PendingWork>;
}

/** Waits until an instance has ended or is blocked. */
export interface Settling {
  /** @returns the last reading, which is not settled if the wait timed out */
  wait(key: InstanceKey, timeoutMs: number, signal?: AbortSignal): Promise<InstanceReading>;
  close(): Promise<void>;
}

/** Whether waiting longer is pointless without an operator. */
export function isSettled({ instance, blocker }: InstanceReading): boolean {
  return blocker !== undefined || (instance !== undefined && instance.status !== "active");
}
