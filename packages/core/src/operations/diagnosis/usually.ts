import type { NewAddress } from "../../receivers/new-addresses.ts";
import type { ReceiverState, whereIsMessage } from "../../receivers/receiver-state.ts";

/** The type of an event, with its sender and topic. */
export interface TopicEvent {
  readonly event: string;
  readonly service: string | undefined;
  readonly topic: string;
}

/** A type, with any others of the same time that are not known to come before or after it. */
export interface TiedEvent extends TopicEvent {
  readonly tiedWith?: readonly TopicEvent[];
}

/** A type that `count` similar orders had next. */
export interface NextEvent extends TiedEvent {
  readonly count: number;
}

/** What similar orders did after the same events. The fields after `verdict` are its evidence. */
export interface Usually {
  readonly verdict: "quiet" | "on-its-way" | "usual-end" | "unclear" | "too-few" | "final";
  /** The subject's newest type of event, which it first had `waitedMs` ago. */
  readonly after: TiedEvent;
  readonly waitedMs: number;
  /** Set if an event has been repeated during that wait. */
  readonly hasRepeats?: true;
  /** How many similar orders are counted. */
  readonly of: number;
  /** The most frequent first. */
  readonly next: readonly NextEvent[];
  /** With `quiet` and `on-its-way`: the usual wait. It counts only opening hours. */
  readonly withinMs?: number;
  /** With `quiet` and `on-its-way`: set if there are times of the week at which no order goes on. */
  readonly hasClosedHours?: true;
  /** With `quiet`: set if the step's opening hours are not known yet, and the broker does not confirm the stall. */
  readonly isUnconfirmed?: true;
  /** With `usual-end` and `unclear`: how long ago the oldest of the counted orders was at this point. */
  readonly oldestMs?: number;
  /** With `final`: the subject's event that an observer lists in `finalTypes`. Absent if an operator resolved the order. */
  readonly final?: TopicEvent;
}

/** What prevents a comparison, if anything. */
export interface PausedComparison {
  /** An intake that is not reading, or has a backlog. */
  readonly intakeBehind?: string;
  readonly isIndexing?: true;
}

/** A receiver that an order waits for, and what its broker shows of the order's message. */
export interface AwaitedReceiver
  extends Pick<ReceiverState, "name" | "address" | "broker" | "reading" | "unread"> {
  readonly message: ReturnType<typeof whereIsMessage>;
  /** With `waiting`: how many orders wait there at the same step. */
  readonly orders?: number;
  /** Set if it is stuck, and the step's orders may depend on it. */
  readonly isBlocking?: true;
}

/** How a subject compares with similar ones. */
export interface Comparison extends PausedComparison {
  readonly usually?: Usually | undefined;
  /** The culprit or, if the evidence does not identify one, all candidates. */
  readonly receivers?: readonly AwaitedReceiver[];
  /** Beside a quiet order: the topics and routing keys that have appeared at a broker, and are not observed. */
  readonly newAddresses?: readonly NewAddress[];
  /** The subject's types of event, in the order in which it first had them. */
  readonly sequence?: readonly TopicEvent[];
}
