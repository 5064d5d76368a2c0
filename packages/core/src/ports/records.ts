import type { Fingerprints } from "../charts/xstate/fingerprint.ts";
import type { DeadLetterSource, ErrorRecord } from "../dead-letters/letter.ts";
import type { JsonObject, JsonValue } from "../kernel/json.ts";
import type { EffectCall, InstancePhase, ReplayOrigin, ShardFence } from "./step-commit.ts";

/** An instance as the store holds it. */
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

/** One envelope that a consumer or relay still has to act on. */
export interface DeliveryRecord {
  readonly id: string;
  readonly fence: ShardFence;
  readonly kind: "queue" | "relay";
  /** Machine, relay, or the project itself for a type no route takes. */
  readonly sink: string;
  readonly subject: string;
  readonly topic: string;
  /** The envelope as it was sent. */
  readonly envelope: string;
  /** Where the store recorded the event. Unlike the envelope's id, it is unique. */
  readonly eventSeq?: string;
  /** The chart's event by route; undefined means the type's default name. */
  readonly event?: string;
  readonly deliveries: number;
  readonly attempts: number;
  readonly errors: readonly ErrorRecord[];
  /** Time until it may be tried, by the database's clock when it was read; 0 when due. */
  readonly dueInMs: number;
  /** A timer of its instance was due when it was stored, and must fire first. Read the delivery again afterwards. */
  readonly waitsForTimer?: boolean;
  /** Its instance as it was then, or that there was none; only where it was asked for. */
  readonly instance?: InstanceRecord | "none";
}

/** A service call this worker holds the lease of. */
export interface EffectRecord {
  readonly id: string;
  readonly token: string;
  readonly machineId: string;
  readonly subject: string;
  /** The version that its instance stands on; absent when the instance is gone. */
  readonly chartId?: number;
  readonly revision: number;
  readonly ref: string;
  readonly kind: "invoke" | "action";
  readonly src: string;
  readonly call: EffectCall;
  readonly idempotencyKey: string;
  readonly causeEventId: string;
  readonly causeDepth: number;
  /** Tries that ended with an answer or a failure, or a worker that did nothing else, and the one that begins. */
  readonly attempts: number;
  /** How often a worker died, or lost its lease, while it ran this call: perhaps of it, perhaps of another one. */
  readonly deaths: number;
  readonly errors: readonly ErrorRecord[];
  readonly commandId?: string;
  /** Who had it tried again, and why. */
  readonly replay?: ReplayOrigin;
  /** The queue in which it waited for its service's limits. */
  readonly queue?: string;
  /** Set if those limits admitted this attempt. */
  readonly permitId?: string;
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
  /** The trace that it is part of, as W3C `traceparent`. */
  readonly traceparent?: string;
  /** How many workers took it up since it fell due, the reading one included: more than one, and a worker may have died of it. */
  readonly deliveries: number;
  /** How often a worker died while it fired this timer and did nothing else. */
  readonly attempts: number;
}

/** A registered chart version. */
export interface ChartRecord {
  readonly id: number;
  readonly machineId: string;
  readonly version: string;
  readonly structureHash: string;
  readonly chart: JsonValue;
  /** Of an XState machine's inline functions, from the last worker since 0.3 that registered this chart. */
  readonly fingerprints?: Fingerprints;
  /** For a chart that was already outdated when Sagascope was upgraded to 0.3: the one that was current, whose code ran its instances. */
  readonly chartAtUpgrade?: JsonValue;
}

/** A letter as an operator's request needs it. */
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
  /** The instance's when the letter was captured; of a letter of a chart state, the step that entered it. */
  readonly revision?: number;
  /** Of a dead letter of a chart state: the name of its last error. */
  readonly errorName?: string;
  readonly redactedPaths: readonly string[];
  readonly redactedEnvelope?: JsonValue;
  readonly sealed?: Uint8Array;
  readonly occurrences: number;
  readonly resolvedAt?: Date;
  readonly resolution?: string;
  /** Shared by the imported dead letters of one message; empty if the message has no identity. */
  readonly messageKey?: string;
}

/** An operator's request, claimed by this worker. */
export interface CommandRecord {
  readonly id: string;
  readonly kind: string;
  readonly target: CommandTarget;
  /** What the kind of request asks for besides; as it was written, so not checked. */
  readonly parameters: JsonObject;
  readonly dryRun: boolean;
  readonly force: boolean;
  readonly reason?: string;
  readonly actor: string;
  /** The lane of its dead letter, if the store has already read it. */
  readonly lane?: { readonly machineId: string; readonly subject: string };
}

/** What a request is about: a letter, or an instance. */
export interface CommandTarget {
  readonly letterId?: string;
  readonly machineId?: string;
  readonly subject?: string;
}

/** A service call or side effect that is not over: it runs, waits to be tried again, or gave up. */
export interface OpenCall extends EffectRecord {
  readonly status: "pending" | "dead";
}

/** A service call as it was at an earlier revision. */
export interface EarlierCall extends EffectRecord {
  /** It had answered or failed by then: its state stayed, and waited for it no more. */
  readonly wasOver: boolean;
  /** What a call with its idempotency key returned after the instance had stopped waiting for it. */
  readonly lateOutput?: JsonValue;
  /** Such a call returned, even if its result could not be stored. */
  readonly hasSucceededLate?: true;
}

/** Everything that an instance waits for, and what is open about it. */
export interface InstanceWork {
  /** In the order in which they were asked for. */
  readonly calls: readonly OpenCall[];
  readonly timers: readonly TimerRecord[];
  /** Its letters that are not resolved, oldest first. */
  readonly letters: readonly LetterRecord[];
  /** The envelope it took last; absent when none is kept. */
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
  extends Pick<EffectRecord, "ref" | "idempotencyKey" | "deaths" | "errors"> {
  readonly status: string;
  /** Of a compensation: the key of the call that it undoes. */
  readonly stepIdempotencyKey: string | undefined;
  /** It returned after the instance had stopped waiting for it. */
  readonly hasSucceededLate: boolean;
}

/** What a saga's snapshot does not say about its runs. */
export interface SagaPast {
  /** Oldest first. */
  readonly calls: readonly PastCall[];
  /** A cancellation of any machine with its subject is among the stored events. */
  readonly isCancelRequested: boolean;
}
