import type { Chart } from "../charts/chart.ts";
import type { Envelope } from "../envelope/envelope.ts";
import type { JsonValue } from "../kernel/json.ts";
import type { StoredWait } from "../kernel/service-wait.ts";
import type { Share } from "../kernel/share.ts";
import type { InstanceKey } from "../ports/engine-store.ts";
import type { GroupProgress } from "../ports/item-groups.ts";
import type { LedgerEntry } from "../ports/ledger-entry.ts";
import type { InstanceRecord } from "../ports/records.ts";
import type { StoredAnswer } from "../ports/stored-answer.ts";
import type { SagaModel } from "../sagas/saga-model.ts";
import type { AnswerRequest, AnswerStore } from "./answer-store.ts";
import type { InstanceProgress, InstanceState } from "./client.ts";
import type { StartStore } from "./start-store.ts";

/** An open dead letter of an instance. Its message was masked when it was captured. */
export interface LetterSummary {
  readonly id: string;
  readonly eventType: string;
  readonly errorName?: string | null | undefined;
  readonly message: string;
}

/** The result of reading an instance: its record, if it exists, and the dead letter that blocks it, if any. */
export interface InstanceReading {
  readonly instance: Pick<InstanceRecord, "status" | "phase" | "states" | "snapshot"> | undefined;
  /**
   * A dead letter that blocks the instance until it is replayed. It stems from the instance's start, from a service
   * call, request or timer that the instance waits for, or from a dead-letter state. For a saga that has ended, it may also stem
   * from a step whose outcome is unknown. An active instance has none while a worker is about to process its cancellation.
   */
  readonly blocker: LetterSummary | undefined;
}

/** A saga and its ledger, as of the same moment. */
export interface SagaReading {
  readonly instance: NonNullable<InstanceReading["instance"]>;
  readonly saga: SagaModel;
  readonly ledger: readonly LedgerEntry[];
}

/** A call held by a closed gate or a pause. `name` is a saga's call without its item index, or another machine's service. */
export interface WaitingCall {
  readonly name: string;
  readonly wait: StoredWait;
}

/** An instance with its status and, for a saga, its ledger, all as of the same moment. */
export interface StateReading extends Partial<SagaReading> {
  readonly instance: SagaReading["instance"];
  readonly shownStatus?: InstanceState["shownStatus"] | undefined;
  readonly waits?: readonly WaitingCall[] | null;
}

/** The refs of an instance's unfinished calls, by what keeps them from finishing. */
export interface OpenCalls {
  readonly retrying: readonly string[];
  /** Pending at their providers. */
  readonly accepted: readonly string[];
  /** Dead-lettered, or waiting for a child saga that needs an operator. */
  readonly stopped: readonly string[];
}

/** What an instance's progress derives from, all as of the same moment. */
export interface ProgressFacts {
  readonly instance: SagaReading["instance"];
  readonly shownStatus: InstanceProgress["shownStatus"];
  readonly saga: SagaModel | undefined;
  /** May be absent while the saga runs or has completed, unless an operator has skipped one of its calls. */
  readonly ledger: readonly LedgerEntry[] | undefined;
  readonly calls: OpenCalls;
  readonly waits?: readonly WaitingCall[] | null;
}

/** Identifies what a watcher has seen. */
export interface ProgressMark {
  /** Differs between two instances that had the same key, one after the other. */
  readonly life: string;
  /** Changes with the life, the revision, the shown status, the open calls and what they wait for. */
  readonly digest: string;
}

export interface ProgressRequest {
  readonly key: InstanceKey;
  /** Undefined while the watcher has not seen the instance. */
  readonly seen: ProgressMark | undefined;
}

/** A change. An instance is `missing` if it was seen and is gone, or if its start became a dead letter. */
export type ProgressReading =
  | (ProgressFacts & { readonly kind: "found"; readonly mark: ProgressMark })
  | { readonly kind: "missing"; readonly deadLetterId: string | undefined };

/** What an unfinished instance waits for. */
export interface PendingWork {
  readonly events: number;
  readonly calls: readonly PendingCall[];
  readonly timers: readonly string[];
  /** The instance's newest open dead letter, whether or not it blocks the instance. */
  readonly letter: LetterSummary | undefined;
  readonly hasWorker: boolean;
  /** Why the worker that owns the instance's shard cannot run the instance's chart version. */
  readonly heldBecause: string | undefined;
}

/** A service call that has not finished. */
export interface PendingCall {
  readonly src: string;
  readonly error?: string | null;
  /** Whether the call was dead-lettered, and is not retried. */
  readonly isDead?: boolean;
  /** The child saga that the call waits for. */
  readonly child?: InstanceKey | null | undefined;
  /** Whether its provider has accepted the call, and has not finished it. */
  readonly isAccepted?: boolean;
  /** Whether the call is due, and is held back only by its service's rate or concurrency limit. */
  readonly waitsForLimit: boolean;
  /** The progress of a `forEach` step's items. Has a `total` only if this call represents the whole `forEach`. */
  readonly items?: GroupProgress | null;
}

/** A call that its provider has accepted, and has not finished. */
export interface AcceptedCall {
  /** The saga that made the call. */
  readonly owner: InstanceKey;
  readonly key: string;
  readonly data: JsonValue | undefined;
  /** Whether its lookup is running, or is due after a hint. */
  readonly isAsking: boolean;
  /** Whether its saga has marked it as no longer needed. A call with a limit is not marked. */
  readonly isWithdrawn: boolean;
}

/** The database operations that a client needs. */
export interface ClientStore extends StartStore, AnswerStore {
  /**
   * @returns the database's share, if it has one
   * @throws {UnknownMachineError} if the machine is not registered
   */
  requireMachine(machineId: string): Promise<Share | undefined>;
  /** Store an envelope on the machine's direct topic. */
  publish(machineId: string, envelope: Envelope, transaction?: object): Promise<void>;
  /**
   * Read instances, and return one reading per key in the same order. With `settledOnly`, an instance that is not
   * settled (see {@link isSettled}) may be reported as missing.
   */
  read(keys: readonly InstanceKey[], settledOnly?: boolean): Promise<readonly InstanceReading[]>;
  /** Undefined unless the instance is a saga. It reads all of its calls, so it is not for polling. */
  readLedger(key: InstanceKey): Promise<SagaReading | undefined>;
  /** Undefined if the instance does not exist. */
  readState(key: InstanceKey): Promise<StateReading | undefined>;
  /** One reading per request, in the same order; undefined where nothing has changed. */
  readProgress(
    requests: readonly ProgressRequest[],
  ): Promise<readonly (ProgressReading | undefined)[]>;
  findPending(key: InstanceKey): Promise<PendingWork>;
  /** The pending calls of an instance and its descendants. */
  findAccepted(key: InstanceKey): Promise<readonly AcceptedCall[]>;
  /** Give a hint to the open calls of an instance and its descendants, if `isMeant` accepts their idempotency key. */
  hint(key: InstanceKey, isMeant: (idempotencyKey: string) => boolean): Promise<void>;
  /** The charts of a machine's versions. */
  listCharts(machineId: string): Promise<readonly Chart[]>;
}

/** Waits for instances. */
export interface Settling {
  /**
   * Wait until an instance has ended or is blocked.
   *
   * @param isEnough - ends the wait for an instance that has not settled. It is asked after each change, and about the last reading.
   * @returns the last reading, which is not settled if the wait timed out
   */
  wait(
    key: InstanceKey,
    timeoutMs: number,
    signal?: AbortSignal,
    isEnough?: (reading: InstanceReading) => Promise<boolean>,
  ): Promise<InstanceReading>;
  /** Wait, through outages and without a time limit, until {@link ClientStore.readProgress} reports a change. */
  waitForChange(request: ProgressRequest, signal: AbortSignal): Promise<ProgressReading>;
  /** Wait for the answer to a stored event. Undefined if the time ran out, the signal aborted or the client was closed. */
  waitForAnswer(
    request: AnswerRequest,
    waitMs: number,
    signal?: AbortSignal,
  ): Promise<StoredAnswer | undefined>;
  close(): Promise<void>;
}

/**
 * Whether the instance has ended or is blocked by a dead letter, so that waiting longer is pointless unless an operator
 * acts.
 */
export function isSettled({ instance, blocker }: InstanceReading): boolean {
  return blocker !== undefined || (instance !== undefined && instance.status !== "active");
}
