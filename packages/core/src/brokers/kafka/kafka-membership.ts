import { setImmediate as nextTurn } from "node:timers/promises";
import type {
  KafkaConsumer,
  KafkaEagerAssignment,
  KafkaError,
  KafkaMessage,
  KafkaPartition,
} from "./kafka-client.ts";
import { CODES } from "./kafka-errors.ts";
import { ask } from "./kafka-producer.ts";

/** If a client has not closed this long after a rebalance event, it is waiting for the answer. */
const CLOSING_WAIT_MS = 2_000;
/** A queued error or message ends a poll early, before the events behind it. */
const DRAIN_POLLS_MAX = 100;

export interface RebalanceEvents {
  /** Called when partitions are assigned to this consumer. */
  onAssigned(partitions: readonly number[]): void;
  /**
   * Called when partitions are being revoked, unless the consumer is closing. It keeps them until the returned promise
   * settles.
   *
   * @param isLost - whether the partitions have already been reassigned
   */
  onRevoked(partitions: readonly number[], isLost: boolean): Promise<void>;
}

/**
 * Answers a consumer's rebalance events, and leaves its group. The client closes on another thread, which frees it once
 * librdkafka awaits no answer. Events can still arrive after that, and answering one would crash the process.
 */
export interface Membership {
  /** The client's `rebalance_cb`. */
  rebalance(error: Pick<KafkaError, "code"> | undefined, given: readonly KafkaPartition[]): void;
  close(): Promise<void>;
}

export function createMembership(deps: {
  readonly consumer: () => KafkaConsumer & KafkaEagerAssignment;
  readonly events: RebalanceEvents;
  /** Whether the assignor revokes all partitions in every rebalance. */
  readonly isEager: boolean;
  readonly startAt: ReadonlyMap<number, number> | undefined;
}): Membership {
  const { consumer, events, isEager } = deps;
  let starts = deps.startAt;
  /** A `closing` client outlives an unanswered revocation; an `answered` one may be freed at any moment. */
  let state: "open" | "unsubscribed" | "closing" | "answered" | "closed" = "open";
  let lateAnswer: NodeJS.Timeout | undefined;

  const unassign = (given: readonly KafkaPartition[]): void => {
    if (state === "closing") state = "answered";
    succeeds(() => (isEager ? consumer().unassign() : consumer().incrementalUnassign(given)));
  };

  const answerLater = (): void => {
    clearTimeout(lateAnswer);
    if (state !== "closed") lateAnswer = setTimeout(() => unassign([]), CLOSING_WAIT_MS);
  };

  const giveUp = (given: readonly KafkaPartition[]): void =>
    state === "answered" || state === "closed" ? answerLater() : unassign(given);

  const assign = (given: readonly KafkaPartition[]): boolean => {
    const placed = given.map((one) => {
      const offset = starts?.get(one.partition);
      return offset === undefined ? one : { ...one, offset };
    });
    starts = undefined;
    return succeeds(() =>
      isEager ? consumer().assign(placed) : consumer().incrementalAssign(placed),
    );
  };

  /** With an eager assignor, a client that closes during a rebalance awaits no answer, so its events are served first. */
  const unsubscribe = async (): Promise<void> => {
    state = "unsubscribed";
    succeeds(() => consumer().unsubscribe());
    unassign([]);
    for (let polls = 0; polls < DRAIN_POLLS_MAX; polls += 1) {
      const poll = ask<readonly KafkaMessage[]>((answer) => consumer().consume(1, answer));
      if ((await poll.catch(() => undefined))?.length === 0) break;
    }
    await nextTurn(); // a poll's events may be delivered after its result
  };

  return {
    rebalance(error, given) {
      clearTimeout(lateAnswer);
      const numbers = given.map(({ partition }) => partition);
      if (state === "unsubscribed") unassign(given);
      else if (error?.code === CODES.assign) {
        if (state === "open" && assign(given)) events.onAssigned(numbers);
        else answerLater(); // usually a revocation follows, and is answered instead
      } else if (error?.code === CODES.revoke) {
        if (state !== "open") giveUp(given);
        else void events.onRevoked(numbers, consumer().assignmentLost()).then(() => giveUp(given));
      }
    },
    async close() {
      if (isEager) await unsubscribe();
      state = isEager ? "answered" : "closing";
      await new Promise<void>((resolve) => void consumer().disconnect(() => resolve()));
      state = "closed";
      clearTimeout(lateAnswer);
    },
  };
}

function succeeds(act: () => unknown): boolean {
  try {
    act();
    return true;
  } catch {
    return false;
  }
}
