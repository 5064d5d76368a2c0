import type { LetterEvidence } from "../../dead-letters/evidence.ts";
import type { ErrorRecord, NewDeadLetter } from "../../dead-letters/letter.ts";
import type { StoredEdit } from "../../dead-letters/letter-edits.ts";
import type { JsonObject } from "../../kernel/json.ts";
import type { GateState } from "../../kernel/next-gate.ts";
import type { Priority } from "../../kernel/priority.ts";
import type { KeyFingerprint } from "../../kernel/seal/seal-key-ring.ts";
import type { AuditRowFields } from "../../operations/audit/audit-chain.ts";
import type { AbandonedEnding } from "../../ports/abandoned-ending.ts";
import type { WorkerRegistration } from "../../ports/engine-store.ts";
import type { GateKey } from "../../ports/gates.ts";
import type { HandRecords } from "../../ports/hand-record.ts";
import type { GroupProgress } from "../../ports/item-groups.ts";
import type { Found, KeyNote } from "../../ports/key-notes.ts";
import type { Answer } from "../../ports/ledger-entry.ts";
import type { PendingState } from "../../ports/pending-calls.ts";
import type {
  ChartRecord,
  CommandRecord,
  InstanceRecord,
  LateReport,
} from "../../ports/records.ts";
import type { LetterSelection, ReplayJobRecord } from "../../ports/replay-jobs.ts";
import type {
  EffectWrite,
  HistoryWrite,
  ReplayOrigin,
  TimerWrite,
} from "../../ports/step-commit.ts";
import type { DeclaredKeys } from "../../projects/declared-keys.ts";
import type { Subscription } from "../../projects/subscriptions.ts";

/*
 * The row types of the in-memory tables. Times are milliseconds on the database's clock. JSON from a caller is stored
 * as text, so that the caller cannot mutate a row through an object reference.
 */

export interface SubscriptionRow extends Subscription {
  readonly project: string;
}

export interface ChartRow extends ChartRecord {
  readonly project: string;
  readonly contentHash: string;
}

export interface MachineRow {
  readonly machineId: string;
  readonly project: string;
  readonly chartId: number;
  readonly keys?: DeclaredKeys | undefined;
  readonly startEvent?: string | undefined;
  /** The event types whose routes start the machine. */
  readonly startTypes?: readonly string[];
  readonly ignoresSecondStart?: boolean;
  readonly mayRemain?: readonly string[];
}

export interface EventRow {
  readonly seq: number;
  readonly atMs: number;
  readonly id: string;
  readonly source: string;
  readonly type: string;
  readonly subject: string;
  readonly topic: string;
  readonly direction: "received" | "published";
  readonly revision: number | undefined;
  readonly envelope: string;
  /** The envelope with its real data, for the machines of the publisher's project. */
  readonly unmasked?: { readonly sender: string; readonly text: string };
}

export interface ScheduledEventRow {
  readonly topic: string;
  readonly key: string;
  /** Orders events that are due at the same time. */
  readonly seq: number;
  readonly dueAtMs: number;
  readonly setAtMs: number;
  readonly subject: string;
  readonly direction: EventRow["direction"];
  readonly envelope: string;
}

export interface DeliveryRow {
  readonly id: number;
  readonly project: string;
  readonly shard: number;
  readonly sink: string;
  readonly kind: "queue" | "relay";
  readonly subject: string;
  readonly topic: string;
  readonly type: string;
  readonly envelopeId: string;
  readonly eventSeq: number;
  readonly envelope: string;
  /** When the event was stored; for a scheduled event, when it became due. */
  readonly storedAtMs: number;
  readonly priority?: Priority | undefined;
  readonly dueAtMs: number;
  readonly deliveries: number;
  readonly attempts: number;
  readonly errors: readonly ErrorRecord[];
}

export interface ReceiptRow {
  readonly scope: string;
  readonly key: string;
  readonly fingerprint: string;
  readonly result: string;
  readonly recordedAtMs: number;
  readonly expiresAtMs: number;
  /** Set if it does not expire while this instance runs or has failed. */
  readonly instanceKey?: string | undefined;
}

export interface InstanceRow extends Omit<InstanceRecord, "snapshot"> {
  readonly project: string;
  readonly snapshot: string;
  readonly startedAtMs: number;
  readonly updatedAtMs: number;
  readonly finishedAtMs: number | undefined;
  readonly undoneByHand?: HandRecords | undefined;
}

export interface HistoryRow extends Omit<HistoryWrite, "snapshot"> {
  readonly machineId: string;
  readonly subject: string;
  readonly snapshot: string;
  readonly atMs: number;
  readonly workerId: string;
}

export type EffectStatus = "waiting" | "pending" | "done" | "failed" | "cancelled" | "dead";

export interface EffectRow extends Omit<EffectWrite, "call" | "commandId" | "replay"> {
  readonly id: number;
  readonly project: string;
  readonly shard: number;
  readonly machineId: string;
  readonly subject: string;
  readonly call: string;
  readonly priority?: Priority | undefined;
  readonly status: EffectStatus;
  readonly attempts: number;
  readonly deaths: number;
  readonly alone: boolean;
  readonly token: number;
  readonly dueAtMs: number;
  readonly leasedBy: string | undefined;
  readonly leasedUntilMs: number | undefined;
  readonly errors: readonly ErrorRecord[];
  readonly output: string | undefined;
  readonly late: JsonObject | undefined;
  readonly commandId: string | undefined;
  readonly replay: ReplayOrigin | undefined;
  /**
   * The counters of a `forEach` group. On a group's row, `next` is the id of the next item to admit; on an item's row,
   * it is the id of the following item.
   */
  readonly items?: GroupProgress & {
    readonly next?: number | undefined;
    readonly isSupplied?: true;
    readonly answer?: Answer | undefined;
  };
  readonly progress?: string;
  /** When the call was first leased. */
  readonly startedAtMs?: number | undefined;
  readonly found?: Found;
  readonly notes?: readonly KeyNote[] | undefined;
  /** Set once the call's provider has accepted it. */
  readonly accepted?: Pick<PendingState, "sinceMs" | "untilMs" | "lastLookup"> | undefined;
  readonly claimedAtMs?: number | undefined;
  readonly wokenAtMs?: number | undefined;
  /** Whether the call has received a hint since it was last claimed. */
  readonly isWoken?: boolean | undefined;
  /** Set while the call waits for its service. */
  readonly gate?: GateKey | undefined;
  /** Set while only its gate's release, or its deadline, makes the call due. */
  readonly parkedAtMs?: number | undefined;
}

export interface GateRow extends GateKey {
  readonly project: string;
  readonly state: GateState;
  /** The call that may pass while the gate is closed. */
  readonly probeId: number | undefined;
}

/** One attempt's share of its service's limits; see `PermitReport`. */
export interface PermitRow {
  readonly id: number;
  readonly machineId: string;
  readonly src: string;
  readonly queue: string;
  readonly effectId: number;
  readonly workerId: string;
  readonly heldUntilMs: number;
  readonly sentAtMs: number;
  readonly windowsMs: readonly number[];
}

export interface AbandonedCallRow {
  readonly ending: AbandonedEnding;
  readonly sinceMs: number;
  readonly dueAtMs: number;
}

export interface TimerRow extends Omit<TimerWrite, "delayMs"> {
  readonly timeoutMs: number;
  readonly deliveries: number;
  readonly attempts: number;
  readonly takenBy: string | undefined;
  /** The id of the newest delivery when the timer was set. */
  readonly lastDeliveryId: number;
  readonly project: string;
  readonly shard: number;
  readonly machineId: string;
  readonly subject: string;
  readonly dueAtMs: number;
}

export interface ShardRow {
  readonly project: string;
  readonly shard: number;
  readonly owner: string | undefined;
  readonly token: number;
  readonly leasedUntilMs: number;
}

export interface WorkerRow {
  readonly id: string;
  readonly project: string;
  readonly registration: WorkerRegistration;
  readonly heartbeatAtMs: number;
  readonly stopped: boolean;
  readonly sealKeys?: readonly KeyFingerprint[];
}

export interface ClaimRow {
  readonly workerId: string;
  readonly project: string;
  readonly deliveryIds: readonly string[];
  readonly alone: boolean;
}

export interface LetterRow extends NewDeadLetter {
  readonly deliveryIds?: readonly string[];
  readonly capturedAtMs: number;
  readonly lastSeenAtMs: number;
  readonly occurrences: number;
  readonly sentOccurrence?: number;
  readonly edit?: StoredEdit | undefined;
  readonly editedAtMs?: number;
  /** The latest occurrence that reports a late answer. */
  readonly lateReport?: Omit<LateReport, "isNew">;
  readonly resolvedAtMs: number | undefined;
  readonly resolution: string | undefined;
  readonly earlierAnswers?: readonly string[] | undefined;
}

export interface CommandRow extends CommandRecord {
  readonly messageKey?: string;
  readonly project: string;
  readonly shard: number | undefined;
  readonly status: "waiting" | "running" | "done" | "refused" | "failed";
  readonly requestedAtMs: number;
  /** How many occurrences its dead letter had at the request or selection. A test's clock may stand still, so times cannot order them. */
  readonly knownOccurrences?: number | undefined;
  readonly claimedBy?: string;
  readonly claimedUntilMs: number | undefined;
  readonly result: JsonObject | undefined;
}

export interface SelectionRow extends LetterSelection {
  readonly items: readonly SelectionItem[];
}

/** A dead letter in a selection. `turn` is its position among those of its subject. */
export interface SelectionItem {
  readonly ordinal: number;
  readonly letterId: string;
  readonly subject: string;
  readonly turn: number;
  /** How many occurrences the dead letter had when it was selected. */
  readonly occurrences: number;
  /** What was known of an unknown outcome when it was selected. */
  readonly evidence: LetterEvidence | undefined;
}

export interface JobRow extends Omit<ReplayJobRecord, "unusedRateMs"> {
  readonly rateAtMs: number;
  readonly lookedAtMs: number;
}

export interface JobItemRow extends SelectionItem {
  readonly jobId: string;
  readonly state: "blocked" | "ready" | "open" | "succeeded" | "failed" | "held" | "skipped";
  readonly commandId: string | undefined;
  readonly outcome: string | undefined;
}

/** A topic whose events are numbered. */
export interface FeedStreamRow {
  readonly topic: string;
  readonly lineage: string;
  readonly lastPosition: number;
  /** The sequence number of the last event scanned. */
  readonly sweptSeq: number;
}

export interface FeedPositionRow {
  readonly topic: string;
  readonly position: number;
  readonly seq: number;
  readonly atMs: number;
  readonly shard: number;
}

export interface FeedRow {
  readonly project: string;
  readonly name: string;
  readonly topic: string;
  readonly partitions: number;
}

export interface FeedCursorRow {
  readonly project: string;
  readonly feed: string;
  readonly partition: number;
  readonly lineage: string;
  readonly position: bigint | undefined;
  readonly owner: string | undefined;
  readonly token: number;
  readonly leasedUntilMs: number;
  readonly failedAt: bigint | undefined;
  /** The cursor position at which a feed's leader died, so the events after it are suspected poison messages. */
  readonly suspectedAt: bigint | undefined;
  readonly tries: number;
  readonly failures: number;
  readonly lastError: ErrorRecord | undefined;
}

export interface AuditRow extends AuditRowFields {
  readonly hash: string;
}
