// The expected condition of one order. Neither it nor its rules use the product's code.

import type { Answer } from "./play.ts";
import type { Event } from "./scenario.ts";

export const KEEP_MS = 15 * 60_000;

/** The cases in which the manual allows two outcomes. `oracle.test.ts` shows that none of them hides a fault. */
export type Exemption =
  /** A cancellation may or may not overtake a call that no worker has begun. */
  | "callNotStarted"
  /** The 15 minutes of a double click may count from its sending, keeping or use. */
  | "repeatAtWindowEdge"
  /** A chart that has returned to a state may or may not be in a new pass. */
  | "repeatInCycle"
  /** A kept event that has lost its use may be settled before it expires. */
  | "keptEventDecidedAgain"
  /** An event for a wait that has passed may be reported before the saga ends. */
  | "leftoverOfSaga"
  /** A leftover with a new id and the data of a taken event may count as a repeat. */
  | "leftoverEqualsTaken"
  /** A double click on a late payment may share its dead letter. */
  | "repeatOfLatePayment";
/** Selects one of the two outcomes, of which the oracle tries both. Within a moment, equal arguments give the same outcome. */
export type Choose = (exemption: Exemption, variant?: string | number) => boolean;

/** An event that has reached a worker. */
export interface Received {
  readonly event: Event;
  sentAtMs: number;
  fate: "new" | "taken" | "kept" | "overrulable" | "ignored" | "reported";
  /** For a repeat: the index of the event whose answer it gets. */
  repeats?: number | undefined;
  /** When it was last kept or taken. */
  acceptedAtMs?: number | undefined;
  /** For a taken event: the length of `path` before it. */
  pathLength?: number;
  /** Set for a kept event that is no declared deferral. */
  expiresAtMs?: number | undefined;
  /** Whether it was ever kept, which its repeats may still be told. */
  wasPending?: boolean;
  /** Whether its id does not count as processed, so that a redelivery is decided again. */
  lacksReceipt?: boolean;
  /** Whether it is dropped, and not reported, if it is left over. */
  isRepeat?: boolean;
  /** The reasons that its dead letter may have. */
  reasons?: readonly string[];
  isOpen?: boolean;
}

/** One order's expected condition. It is plain data, so that the oracle can copy and compare it. */
export interface Model {
  /** The states that the instance has entered. Empty before its start. */
  readonly path: string[];
  input?: string;
  timerDueMs?: number | undefined;
  callSinceMs?: number | undefined;
  /** What was sent during an outage. */
  readonly backlog: Received[];
  readonly received: Received[];
  readonly used: string[];
  readonly refunds: string[];
  /** The answers that the latest action may get. */
  answers: readonly (Answer | undefined)[];
  /** The rules that have applied, to show that a sample is not vacuous. */
  readonly situations: string[];
}

export function emptyModel(): Model {
  const lists = { path: [], backlog: [], received: [], used: [], refunds: [] };
  return { ...lists, answers: [], situations: [] };
}

export function copyOf(model: Model): Model {
  const copyAll = (list: readonly Received[]) => list.map((one) => ({ ...one }));
  return {
    ...model,
    ...{ path: [...model.path], situations: [...model.situations] },
    ...{ used: [...model.used], refunds: [...model.refunds] },
    ...{ backlog: copyAll(model.backlog), received: copyAll(model.received) },
  };
}

export function isEqual(first: Event, second: Event): boolean {
  return first.type === second.type && first.data === second.data;
}
