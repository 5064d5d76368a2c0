// Confirmations of a request's refund that arrive long after the refund, or twice.

import { createEnvelope } from "../../../packages/core/src/envelope/create-envelope.ts";
import type { Envelope } from "../../../packages/core/src/envelope/envelope.ts";
import type { Shop } from "./shop.ts";

export function confirmationOf(requestid: string): Envelope {
  const reply = { type: "refunded", subject: "o-1", source: "bank", data: {} };
  return createEnvelope({ ...reply, extensions: { requestid } });
}

/** Make the oldest held refund, and withhold its confirmations until the returned function is called. */
export function refundSilently({ bank, pass }: Shop): () => Promise<void> {
  const refund = bank.findHeld("refund");
  if (refund === undefined) throw new Error("the bank holds no refund");
  const replies = refund.waiting.splice(0);
  bank.release(refund, "applied");
  return async () => {
    for (const reply of replies) reply("applied");
    await pass();
  };
}
