import type { ReaderClaim } from "../brokers/reader-lease.ts";
import type { NewDeadLetter } from "../dead-letters/letter.ts";
import type { Envelope } from "../envelope/envelope.ts";

/** An envelope that arrived from outside. */
export interface ReceivedEvent {
  readonly topic: string;
  readonly envelope: Envelope;
  /** The envelope's original JSON text, if it arrived as JSON. Stored byte for byte. */
  readonly text?: string;
  /** The broker's time of the message, in epoch milliseconds. It affects neither delivery nor retention. */
  readonly sentAtMs?: number;
  /** Set if the message's headers record an earlier failure or delay. It only helps to recognise retries. */
  readonly hasFailed?: true;
}

/** The numbers of rows that were stored. An envelope without subscribers is stored as an event without deliveries. */
export interface ReceivedCounts {
  readonly events: number;
  readonly deliveries: number;
}

/** A machine whose timers may wait for an intake. */
export interface HeldMachine {
  readonly machineId: string;
  /** The paths of the states that no event of the intake affects. An instance that is only in such states has no held timer. */
  readonly exceptStates: readonly string[];
}

/** The timers of a machine that wait for an intake now. */
export interface HeldTimers extends HeldMachine {
  /** Only timers that are due after this time wait, in epoch milliseconds. */
  readonly afterMs: number;
}

/** What the workers share about an intake that holds timers. Times are epoch milliseconds by the store's clock. */
export interface HoldState {
  /** The machines whose timers it holds. */
  readonly machines: readonly string[];
  /** Every message that the broker had at this time is stored. 0 until that is first known. */
  readonly caughtUpMs: number;
  /** For how long workers have run since `caughtUpMs`; without `holdTimersMs`, since the intake's last progress. */
  readonly waitedMs: number;
  /** For how much running time `caughtUpMs` stays where it is, once the broker can be reached again. */
  readonly graceMs?: number;
  readonly updatedMs: number;
  /** The timers that wait, during a long hold. For display, and valid until `excused.untilMs`. */
  readonly held?: readonly HeldTimers[];
  /** Each worker that can reach the broker: its own `caughtUpMs`, and for how long others have run since it reported. */
  readonly readers: Readonly<
    Record<string, { readonly caughtUpMs: number; readonly silentMs: number }>
  >;
  /** The last long hold. Work of `machines` that became due after `fromMs` is late only from `untilMs` on. */
  readonly excused?: {
    readonly fromMs: number;
    readonly untilMs: number;
    /** When `caughtUpMs` first passed `fromMs`. */
    readonly releasedMs?: number;
  };
}

/** What the workers share about every intake. Times are epoch milliseconds by the store's clock. */
export interface IntakeRecord {
  /** When the record was created. */
  readonly sinceMs: number;
  readonly hasReceived: boolean;
  /** In the record of a consumer group: whether it has had a position at the broker. */
  readonly hasStarted?: boolean;
  /** The `routingKeys` that may be bound, and when a worker last listed each. */
  readonly keys: readonly (readonly [key: string, listedMs: number])[];
}

/** The last messages without an id that an intake stored, by the broker's channel. */
export type RecentMessages = Readonly<
  Record<
    string,
    {
      readonly messages: readonly (readonly [digest: string, eventId: string])[];
      /** When a message of another channel was first stored after them, by the store's clock. */
      readonly replacedAtMs?: number | undefined;
    }
  >
>;

/** Decides what to store for a batch, given the store's time. */
export type PlanReception = (
  stored: RecentMessages | undefined,
  nowMs: number,
) => {
  readonly recent: RecentMessages;
  readonly events: readonly ReceivedEvent[];
  readonly deadLetters: readonly NewDeadLetter[];
};

/** Stores external envelopes, both from brokers and from `handle`. */
export interface IntakeStore {
  /**
   * Store envelopes and their deliveries atomically, in order.
   *
   * @param storedAtMs - the time, by the store's clock, from which they count in the order of events and timers
   * @throws {StoreUnavailableError} if the store is unreachable; any other error is caused by the envelopes
   */
  receive(events: readonly ReceivedEvent[], storedAtMs?: number): Promise<ReceivedCounts>;
  /** Like `receive`, for messages without an id. Stores all of the plan atomically, and one plan of an intake at a time. */
  receiveUnidentified(
    intake: string,
    storedAtMs: number | undefined,
    plan: PlanReception,
  ): Promise<void>;
  /** The types that any project routes, relays or optionally feeds from a topic, with `*` if one takes all. */
  listConsumedTypes(topic: string, includesFeeds?: boolean): Promise<readonly string[]>;
  /** The types of a topic's recent events that have a subject. */
  listTypesWithSubject(topic: string): Promise<readonly string[]>;
  /** Store a Kafka topic's number of partitions, unless one is stored and `replaces` is false. @returns the stored number */
  keepPartitions(topic: string, partitions: number, replaces: boolean): Promise<number>;
  /** Replace an intake's hold atomically. `change` gets the store's time, and may be called again. @returns the new state */
  updateHold(
    intake: string,
    change: (stored: HoldState | undefined, nowMs: number) => HoldState,
  ): Promise<HoldState>;
  /**
   * Let each pending cancellation pass the held timers of its instance, and any event pass those that only expire kept events.
   * It then counts as stored before they were due. The events ahead of it keep their order, and so pass too.
   *
   * @returns whether any due timer is held
   */
  passHeldTimers(held: readonly HeldTimers[]): Promise<boolean>;
  /** Records which worker reads an intake that must have one reader. */
  readonly readers: {
    /** Become the reader, unless another live worker is. @returns undefined if another one is */
    claim(intake: string): Promise<ReaderClaim | undefined>;
    /** See `HeldLease.release`. */
    release(intake: string, isSettled: boolean): Promise<void>;
  };
  /** Like `updateHold`, for an intake's record. */
  updateRecord(
    intake: string,
    change: (stored: IntakeRecord | undefined, nowMs: number) => IntakeRecord,
  ): Promise<IntakeRecord>;
}
