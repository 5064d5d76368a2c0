import type { InstanceKey } from "../ports/engine-store.ts";
import type { RefusalLetter, StoredAnswer } from "../ports/stored-answer.ts";

/** Names the answer to one stored event. */
export interface AnswerRequest {
  readonly key: InstanceKey;
  readonly answerId: string;
}

/** The database operations with which `send` and `cancel` get their answers. */
export interface AnswerStore {
  /**
   * Returns one answer per request, in the same order, or undefined for an answer that may still come. An answer is
   * `pending` if none will come soon: either no worker is running, or the instance has no pending delivery, as when a
   * worker of release 0.11 has handled the event.
   */
  readAnswers(requests: readonly AnswerRequest[]): Promise<readonly (StoredAnswer | undefined)[]>;
  /** Resolve a refused event's dead letter, unless it has been resolved, or reopened for another reason. */
  resolveRefusal(key: InstanceKey, letter: RefusalLetter): Promise<void>;
  /** Whether the instance is a saga that has completed. */
  isCompletedSaga(key: InstanceKey, transaction?: object): Promise<boolean>;
}
