import type { Envelope } from "../envelope/envelope.ts";
import type { InstanceKey } from "../ports/engine-store.ts";
import type { FirstStart } from "../ports/first-start.ts";

/** The database operations of `client.start`. */
export interface StartStore {
  /**
   * The instance's first start or, if there is no instance yet, a client's start at the head of its lane. Undefined if there is
   * neither, or if the machine ignores second starts.
   */
  findFirstStart(key: InstanceKey, transaction?: object): Promise<FirstStart | undefined>;
  /** Store a start, and return whether the instance existed or another start was pending. */
  publishStart(key: InstanceKey, envelope: Envelope, transaction?: object): Promise<boolean>;
}
