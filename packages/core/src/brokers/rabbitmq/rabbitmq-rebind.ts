import type { ExpiredMessages } from "../broker-driver.ts";
import { isAddressMissing } from "../errors.ts";

/**
 * Wrap a function that binds a queue, for a reader that calls it at each inspection: deleting an exchange deletes its
 * bindings, and notifies no consumer. AMQP does not reveal whether a binding existed, so a possible loss is reported only
 * if a call has found the exchange missing.
 */
export function rebinding(
  exchange: string,
  bind: () => Promise<void>,
  onLoss: (loss: ExpiredMessages) => void,
): () => Promise<void> {
  let state: "new" | "bound" | "missing" = "new";
  return async () => {
    await bind().catch((error: unknown) => {
      if (state === "bound" && isAddressMissing(error)) state = "missing";
      throw error;
    });
    const where = `sent to exchange '${exchange}' after it was declared again, and before now`;
    if (state === "missing") onLoss({ messages: 0, isPossible: true, where });
    state = "bound";
  };
}
