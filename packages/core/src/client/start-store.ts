import type { Envelope } from "../envelope/envelope.ts";
import type { InstanceKey } from "../ports/engine-store.ts";
import type { FirstStart } from "../ports/first-start.ts";

/** A subject's earlier start, with which a second start is compared. */
export interface EarlierStart extends FirstStart {
  /** Whether the machine has `secondStart: "ignore"`. */
  readonly ignoresSecondStart: boolean;
}

/** The database operations of `client.start`. */
export interface StartStore {
  /**
   * Store a start unless its subject is known, which means that it has an instance or a pending start. If an open transaction
   * has started the subject, this waits for its end, so only one of several concurrent starts is stored.
   *
   * @returns whether the subject was known
   */
  publishStart(key: InstanceKey, envelope: Envelope, transaction?: object): Promise<boolean>;
  /** The instance's first start or, if there is no instance, the first pending start. Undefined unless the subject is known. */
  findEarlierStart(key: InstanceKey, transaction?: object): Promise<EarlierStart | undefined>;
}
