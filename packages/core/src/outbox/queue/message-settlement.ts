import { MessageHandedBackError, MessageRejectedError } from "../errors.ts";
import type { Verdict } from "../work/work-run.ts";

/** Settles one message, once: the first call decides, and later ones do nothing. */
export interface MessageSettlement {
  /** Complete the message. @returns false if it was already settled */
  ack(): boolean;
  /** Fail the attempt; the retry strategy decides whether to retry. @returns false if it was already settled */
  nack(error?: unknown): boolean;
  /** Fail the message without a retry. @returns false if it was already settled */
  reject(error?: unknown): boolean;
}

export function createSettlement(): MessageSettlement & { verdict(): Verdict | undefined } {
  let verdict: Verdict | undefined;
  const settle = (next: Verdict): boolean => {
    if (verdict !== undefined) return false;
    verdict = next;
    return true;
  };
  return {
    ack: () => settle({ kind: "delivered" }),
    nack: (error = new MessageHandedBackError()) => settle({ kind: "failed", error }),
    reject: (error = new MessageRejectedError("rejected by its handler")) =>
      settle({ kind: "rejected", error }),
    verdict: () => verdict,
  };
}
