import type { Fingerprints } from "../charts/xstate/fingerprint.ts";
import type { DeadLetterSource, ErrorRecord } from "../dead-letters/letter.ts";
import type { StoredEdit } from "../dead-letters/letter-edits.ts";
import type { Envelope } from "../envelope/envelope.ts";
import type { JsonObject, JsonValue } from "../kernel/json.ts";
import type { Priority } from "../kernel/priority.ts";
import type { HandRecords } from "./hand-record.ts";
import type { Found, KeyNote } from "./key-notes.ts";
import type { Answer, ChildLedger } from "./ledger-entry.ts";
import type { PendingState } from "./pending-calls.ts";
import type {
  EffectCall,
  InstancePhase,
  MemberKey,
  ReplayOrigin,
  ShardFence,
} from "./step-commit.ts";

/** A stored instance. */
export interface InstanceRecord {
  readonly machineId: string;
  readonly subject: string;
  readonly chartId: number;
  readonly revision: number;
  readonly status: "active" | "done" | "cancelled";
  readonly phase: InstancePhase;
  readonly states: readonly string[];
  readonly snapshot: JsonValue;
  readonly correlationId: string;
}

/** An envelope that is pending for one machine or relay. */
export interface DeliveryRecord {
  readonly id: string;
  readonly fence: ShardFence;
  readonly kind: "queue" | "relay";
  /** The machine or relay, or the project itself for an unrouted type. */
  readonly sink: string;
  readonly subject: string;
  readonly topic: string;
  /** The envelope as it was sent. */
  readonly envelope: string;
  /** Set if the read left the envelope out because of its size. `envelope` is then empty until it has been loaded. */
  readonly isLarge?: boolean;
  /** Set for a start that a client in this process handed over. Neither its event nor its delivery has a row. */
  readonly unstored?: Envelope;
  /** The event's sequence number in the store. Unlike the envelope's id, it is unique. */
  readonly eventSeq?: string;
  /** The chart event that the route names. If undefined, the type's default name is used. */
  readonly event?: string;
  /** The priority of its route, or else of its event. */
  readonly priority?: Priority;
  readonly deliveries: number;
  readonly attempts: number;
  readonly errors: readonly ErrorRecord[];
  /** The time until the delivery may be attempted, by the database's clock at the time of the read; 0 if it is due. */
  readonly dueInMs: number;
  /** The time from when the event was stored, or published if it was scheduled, to the read. An intake's backdating does not count. */
  readonly waitedMs?: number;
  /** When the event was stored or, for a client's scheduled event, due. In milliseconds since 1970, by the database's clock. */
  readonly acceptedAtMs?: number;
  /**
   * Whether a timer of the instance was already due when the delivery was stored, and so must fire first. Read the
   * delivery again afterwards.
   */
  readonly waitsForTimer?: boolean;
  /**
   * The delivery's instance at the time of the read, or `none` if there was none. Set only by a read with `claimWith`.
   */
  readonly instance?: InstanceRecord | "none";
}

/** A service call whose lease this worker holds. */
export interface EffectRecord {
  readonly id: string;
  readonly token: string;
  readonly machineId: string;
  readonly subject: string;
  /** The chart version of the call's instance. Absent if the instance was deleted. */
  readonly chartId?: number;
  readonly revision: number;
  readonly ref: string;
  readonly kind: "invoke" | "action";
  readonly src: string;
  readonly call: EffectCall;
  readonly idempotencyKey: string;
  readonly causeEventId: string;
  readonly causeDepth: number;
  /**
   * The number of attempts: the current one, plus earlier ones that ended in a result, a failure or a crash in
   * isolation.
   */
  readonly attempts: number;
  /** How often a worker died or lost its lease while running this call. The call was not necessarily the cause. */
  readonly deaths: number;
  readonly errors: readonly ErrorRecord[];
  /** When the call's first attempt began, by the store's clock. */
  readonly startedAtMs?: number;
  readonly commandId?: string;
  /** The operator who requested the retry, and the reason. */
  readonly replay?: ReplayOrigin;
  /** The queue in which the call waited for its service's limits. */
  readonly queue?: string;
  /** The id of the permit, if the service's limits admitted this attempt. */
  readonly permitId?: string;
  /** Set by the commit that creates an action, if its instance has no earlier pending one. */
  readonly isNextAction?: true;
  /** Set while the call waits for its provider to finish it. */
  readonly pending?: PendingState | undefined;
  /**
   * Set if the call is still dead-lettered, and a lookup's finding is its outcome. `commandId` is then the lookup's, and this
   * has the one that is stored.
   */
  readonly whileDead?: { readonly commandId: string | undefined };
}

export interface TimerRecord {
  readonly machineId: string;
  readonly subject: string;
  readonly ref: string;
  readonly revision: number;
  readonly event: string;
  readonly label: string;
  readonly causeEventId: string;
  readonly causeDepth: number;
  /** The correlation id of its cause. If absent, the instance's applies. */
  readonly correlationId?: string;
  /** The timer's trace, as a W3C `traceparent`. */
  readonly traceparent?: string;
  /**
   * How many workers have read the timer since it became due, including this worker. More than one means that the timer
   * may have crashed a worker.
   */
  readonly deliveries: number;
  /** How often a worker died while firing this timer in isolation. */
  readonly attempts: number;
}

/** A registered chart version. */
export interface ChartRecord {
  readonly id: number;
  readonly machineId: string;
  readonly version: string;
  readonly structureHash: string;
  readonly chart: JsonValue;
  /**
   * Fingerprints of an XState machine's inline functions, from the last worker of release 0.3 or later that registered
   * this chart.
   */
  readonly fingerprints?: Fingerprints;
  /**
   * Set for a chart that was already outdated when Sagascope was upgraded to 0.3. Holds the chart that was current at
   * that time, whose code was running the outdated chart's instances.
   */
  readonly chartAtUpgrade?: JsonValue;
}

/** A dead letter, with the fields that operator commands need. */
export interface LetterRecord {
  readonly id: string;
  readonly consumer: string;
  readonly workKey: string;
  readonly source: DeadLetterSource;
  readonly reason: string;
  readonly machineId?: string;
  readonly subject: string;
  readonly machineVersion?: string;
  readonly structureHash?: string;
  readonly topic?: string;
  readonly eventType: string;
  readonly envelopeId?: string;
  readonly effectId?: string;
  /** The instance's revision at capture. For a chart state's dead letter, the step that entered the state. */
  readonly revision?: number;
  /** For the dead letter of a chart state or an unknown outcome: the name of its last error. */
  readonly errorName?: string;
  readonly redactedPaths: readonly string[];
  readonly redactedEnvelope?: JsonValue;
  readonly sealed?: Uint8Array;
  readonly occurrences: number;
  readonly resolvedAt?: Date;
  readonly resolution?: string;
  /** The key shared by the imported dead letters of one message; empty if the message has no identity. */
  readonly messageKey?: string;
  /** Set if its instance was deleted, and a new instance has the same subject. */
  readonly isOfEarlierLife?: true;
  /** Set if `redactedEnvelope` and `sealed` hold an edited message. */
  readonly edit?: StoredEdit;
  /** When a replay last changed the message that the dead letter holds. */
  readonly editedAt?: Date;
  /** Set if only the audit log records the last edit, so that it cannot be sent again. */
  readonly unstoredEdit?: { readonly actor: string };
  /** A later dead letter with this one's replay marker, message id and destination, but another body. */
  readonly changedCopyId?: string;
}

/** An occurrence of a dead letter that reports a service's late answer. */
export interface LateReport extends Pick<ErrorRecord, "name" | "message"> {
  /** The occurrence's number, counting from 1. */
  readonly occurrence: number;
  /** Whether it arrived after the command was requested or, in a job, after the dead letter was selected. */
  readonly isNew: boolean;
}

/** An operator command that this worker has claimed. */
export interface CommandRecord {
  readonly id: string;
  readonly kind: string;
  readonly target: CommandTarget;
  /** Parameters specific to `kind`, as stored and not yet validated. */
  readonly parameters: JsonObject;
  readonly dryRun: boolean;
  readonly force: boolean;
  readonly reason?: string;
  readonly actor: string;
  /** The lane of the command's dead letter, if the store has already read it. */
  readonly lane?: { readonly machineId: string; readonly subject: string };
  /** The lease of the command's shard, when it was claimed. Absent if it has no shard. */
  readonly fence?: ShardFence;
}

/** The facts on which an operator chose an action, as a diagnosis or a dry run names them. */
export interface Seen {
  /** The key of the ledger entry, or the step's name if it has several or none. Absent for a whole instance. */
  readonly entry?: string | undefined;
  /** The entry's state, and a digest of its records. */
  readonly state: string;
}

/** The conditions on a command's target. They are stored with the target. */
export interface TargetConditions {
  /** The command is refused if these facts have changed. */
  readonly seen?: Seen | undefined;
  /** For an operator whose role is limited: the machines that the command may be passed on to. */
  readonly machines?: readonly string[] | undefined;
}

/** An operator's action that was applied, from the audit log. */
export interface PastAction {
  readonly commandId: string | null;
  readonly actor: string;
  readonly action: string;
  /** In ISO 8601. */
  readonly at: string;
  /** Whether the engine requested it, to continue a parent after the repair of its child. */
  readonly isFollowUp: boolean;
}

/** A command's target: a dead letter or an instance. */
export interface CommandTarget extends TargetConditions {
  /** Set by a job with `includeOldKeys`. */
  readonly includeOldKeys?: boolean;
  /** Set if a replay starts from the original, and discards earlier edits. */
  readonly original?: boolean;
  readonly letterId?: string;
  readonly machineId?: string;
  readonly subject?: string;
}

/** An unfinished service call or side effect: running, waiting for a retry, or dead-lettered. */
export interface OpenCall extends EffectRecord {
  readonly status: "pending" | "dead";
  /** Set if an attempt has failed or is pending, and the next attempt or lookup is not due yet. */
  readonly isInBackoff?: true;
  /** Set while the call waits for its service. It need not have been attempted. */
  readonly waitsFor?: "outage" | "pause";
}

/** A service call as it was at an earlier revision. */
export interface EarlierCall extends EffectRecord {
  /**
   * Whether the call had returned or failed by that revision, so that its state, although still active, no longer
   * waited for it.
   */
  readonly wasOver: boolean;
  /** The result that a call with the same idempotency key returned after the instance had stopped waiting for it. */
  readonly lateOutput?: JsonValue;
  /** The results of those calls' late responses in the order of arrival, if there are several. An unstorable one is undefined. */
  readonly lateOutputs?: readonly (JsonValue | undefined)[];
  /** Whether a call with the same idempotency key returned late, even if its result could not be stored. */
  readonly hasSucceededLate?: true;
}

/** An instance's open calls, timers and dead letters. */
export interface InstanceWork {
  /** The instance's open calls, in creation order. */
  readonly calls: readonly OpenCall[];
  readonly timers: readonly TimerRecord[];
  /** The instance's unresolved dead letters, oldest first. */
  readonly letters: readonly LetterRecord[];
  /** The id of the last envelope that the instance handled. Absent if none is retained. */
  readonly causeEventId?: string;
}

/** An instance as it was right after a step. */
export interface RevisionRecord {
  readonly revision: number;
  readonly chartId: number;
  readonly phase: InstancePhase;
  readonly states: readonly string[];
  readonly snapshot: JsonValue;
}

/** A service call of any status. */
export interface PastCall
  extends Pick<
    EffectRecord,
    | "id"
    | "revision"
    | "ref"
    | "src"
    | "idempotencyKey"
    | "attempts"
    | "deaths"
    | "errors"
    | "startedAtMs"
    | "pending"
  > {
  readonly status: string;
  /** For a compensation: the idempotency key of the call that it undoes. */
  readonly stepIdempotencyKey: string | undefined;
  /** Whether the call returned after the instance had stopped waiting for it. */
  readonly hasSucceededLate: boolean;
  /** Whether the call is a `forEach` item whose result an operator supplied by skipping it. */
  readonly isSupplied: boolean;
  /** The answer with which an operator passed over the item. */
  readonly answer?: Answer | null | undefined;
  /** The child saga that the call has sent a command to. */
  readonly child?: { readonly machineId: string; readonly subject: string } | undefined;
  /** The time from `startedAtMs` to the read. */
  readonly ageMs?: number;
  /** What the latest recorded lookup found, unless an earlier one found the call applied. */
  readonly found?: Found;
  readonly notes?: readonly KeyNote[];
  /** Whether the result of its late success is stored. */
  readonly hasLateResult?: true;
  /** Set if only a lookup, and no response, has reported its late success. */
  readonly isOnlyFound?: true;
  /** When each response that reported its late success was recorded. */
  readonly lateResponsesAtMs?: readonly number[];
  /** For a compensation that an operator has replayed: its dead letter, and what was known of the step by then. */
  readonly replays?: EffectCall["replays"];
  /** See `EffectCall.hasLookup`. It may be missing unless the call was cancelled, or its worker crashed. */
  readonly hasLookup?: true;
}

/** A call, with what its service returned, in time or late. */
export interface KeyCall extends PastCall {
  readonly output?: JsonValue | undefined;
}

/** A dead letter that a saga's ledger depends on. */
export interface PastLetter {
  readonly id: string;
  readonly workKey: string;
  readonly source: string;
  readonly effectId: string | null;
  /** For the dead letter of a state or an unknown outcome: the name of its last error. */
  readonly errorName: string | null;
  /** For an unknown outcome: the `report` of its last error. */
  readonly report?: string | null;
  /** Whether a replay has published a compensating command since the latest occurrence. */
  readonly isSent?: boolean;
  /** The latest occurrence for which a replay has done so. */
  readonly sentOccurrence?: number | null;
  /** Null while the dead letter is open. */
  readonly resolution: string | null;
  /** The resolutions with an answer that have since been reopened or replaced, oldest first. */
  readonly earlierAnswers?: readonly string[] | null;
  /** The instance's revision at the dead letter's latest occurrence. */
  readonly revision?: number | null;
}

/** A lookup that is repeated until a key's provider has decided. */
export interface FollowUp {
  readonly key: string;
  /** Null until its first lookup has ended. */
  readonly pending: PendingState | null;
}

/** The records that a saga's ledger needs besides its snapshot, oldest first. */
export interface SagaRecords {
  readonly calls: readonly PastCall[];
  /** The dead letters of unknown outcomes, that of the saga's current state, and the open ones of its calls. */
  readonly letters: readonly PastLetter[];
  /** The accepted keys that no call waits for any more, and that their providers have yet to decide. */
  readonly followUps?: readonly FollowUp[] | undefined;
  readonly undoneByHand?: HandRecords | undefined;
  /** The existing children of the calls, by subject. */
  readonly children?: ReadonlyMap<string, ChildLedger>;
}

/** The parts of a saga's history that its snapshot does not contain. */
export interface SagaPast extends SagaRecords {
  /** Whether the stored events include a cancellation for this subject, to any machine. */
  readonly isCancelRequested: boolean;
}

/** The records of one instance, at one moment. */
export interface FamilyMember extends MemberKey {
  readonly instance: InstanceRecord | undefined;
  readonly work: InstanceWork;
  /** The time since the instance ended, by the database's clock. Absent while it runs. */
  readonly finishedMsAgo?: number | undefined;
  /** Without the children. */
  readonly past: SagaPast | undefined;
  /** The side effects, which `past` leaves out. */
  readonly actions: readonly PastCall[];
  /**
   * Changes with each dead letter of a call or state, and with each late result, finding, answer, record and replay. Empty if the
   * instance has none of these. A call's ordinary progress does not change it.
   */
  readonly version: string;
}

/** What a commit can check of a member. Without a `version`, it checks only the instance's revision. */
export interface ReadMember extends MemberKey, Pick<FamilyMember, "instance"> {
  readonly version: string | undefined;
}

/** A registered route. */
export interface RouteRecord {
  readonly topic: string;
  readonly type: string;
  readonly machineId: string;
  /** The chart's name for the event, unless that is the type's default. */
  readonly event: string | null | undefined;
  /** The route's own `keyFrom`, and its topic's. */
  readonly keyFrom?: string | null | undefined;
  readonly topicKeyFrom?: string | null | undefined;
}
