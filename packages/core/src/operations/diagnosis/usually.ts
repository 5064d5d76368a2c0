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
  /** With `quiet` and `on-its-way`: the time within which the orders in `next` went on. */
  readonly withinMs?: number;
  /** With `quiet` and `on-its-way`: how many of the counted orders went on after more than that time. */
  readonly slower?: number;
  /** With `quiet` and `on-its-way`: the similar orders that are not counted, such as those of an outage. */
  readonly others?: { readonly areNewer: boolean; readonly of: number; readonly goneOn: number };
  /** With `usual-end` and `unclear`: how long ago the oldest of the counted orders was at this point. */
  readonly oldestMs?: number;
  /** With `final`: the subject's event that an observer lists in `finalTypes`. */
  readonly final?: TopicEvent;
}

/** How a subject compares with similar ones, or the intake that prevents a comparison. */
export interface Comparison {
  readonly usually?: Usually | undefined;
  readonly intakeBehind?: string;
  /** The subject's types of event, in the order in which it first had them. */
  readonly sequence?: readonly TopicEvent[];
}
