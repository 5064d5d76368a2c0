import type { SentEvent } from "../../instances/machine-events.ts";
import type { JsonValue } from "../../kernel/json.ts";
import type { OpenSpan } from "../../kernel/tracing.ts";
import type {
  CommandRecord,
  DeliveryRecord,
  EffectRecord,
  TimerRecord,
} from "../../ports/records.ts";
import type { VersionedDedup } from "./dedup.ts";
import type { DecodedEnvelope } from "./delivery-work.ts";

/** One work item of a lane. */
export type Work =
  | { readonly kind: "delivery"; readonly delivery: DeliveryRecord }
  | {
      readonly kind: "effect-result";
      readonly effect: EffectRecord;
      readonly outcome: EffectOutcome;
    }
  | {
      readonly kind: "relay-result";
      readonly delivery: DeliveryRecord;
      readonly outcome: EffectOutcome;
    }
  | { readonly kind: "timer"; readonly timer: TimerRecord }
  | { readonly kind: "command"; readonly command: CommandRecord; readonly lane: LaneName };

/** Identifies a lane, the unit of ordering: one subject of one consumer. */
export interface LaneName {
  readonly machineId: string;
  readonly subject: string;
}

export function laneOf(work: Work): LaneName {
  switch (work.kind) {
    case "delivery":
    case "relay-result":
      return { machineId: work.delivery.sink, subject: work.delivery.subject };
    case "effect-result":
      return work.effect;
    case "timer":
      return work.timer;
    case "command":
      return work.lane;
  }
}

/** Whether the work is a delivery to a relay, which has no machine and so no step. */
export function isToRelay(work: Work): work is Extract<Work, { readonly kind: "delivery" }> {
  return work.kind === "delivery" && work.delivery.kind === "relay";
}

/** A lane's map key. The NUL separator makes it unique, because subjects cannot contain NUL. */
export function laneKey(lane: LaneName): string {
  return `${lane.machineId}\0${lane.subject}`;
}

/** Identifies a buffered work item, so that it is not buffered twice. */
export function workKey(work: Work): string {
  switch (work.kind) {
    case "delivery":
    case "relay-result":
      return `delivery:${work.delivery.id}`;
    case "effect-result":
      return `effect:${work.effect.id}:${work.effect.token}`;
    case "timer":
      return `timer:${laneKey(work.timer)}\0${work.timer.ref}\0${work.timer.revision}`;
    case "command":
      return `command:${work.command.id}`;
  }
}

/** The final outcome of a service call, after the engine's retries. */
export type EffectOutcome = (
  | { readonly kind: "answered"; readonly output: JsonValue }
  | { readonly kind: "failed"; readonly error: unknown }
) & {
  /** Events that an XState machine's promise or callback actor sent before it finished. */
  readonly sent?: readonly SentEvent[];
  /** Set if the result of a child saga or a `forEach` rests on an operator's statement. */
  readonly reliesOnOperator?: true;
  /** For a `forEach`: the keys of earlier runs that its items have repeated. */
  readonly repeatedItemKeys?: readonly string[];
};

/** A work item with the data that was decoded or loaded for it. */
export interface PreparedWork {
  readonly work: Exclude<Work, { readonly kind: "command" }>;
  readonly decoded?: DecodedEnvelope;
  readonly dedup?: VersionedDedup;
  /** The handling span, which is the parent of any resulting work. Absent when tracing is off. */
  readonly span?: OpenSpan;
  /** For a failed service call: the envelope that caused it. */
  readonly causeEnvelope?: string;
  /** For the result of a replayed compensation: the saga step that its success leaves without any effect. */
  readonly undoneStep?: string;
  /** Whether only a worker with a newer revision of the project can handle this delivery. */
  readonly hasNewerRoute?: boolean;
}
