import type { ConsumerInfo } from "@nats-io/jetstream";
import { sleep } from "../../kernel/wait.ts";
import type { HeldLease, ReaderLease } from "../reader-lease.ts";

/** Orders an existing consumer that allows several messages in flight, which the server would divide among the workers. */
export interface SoleReader {
  /** Whether this worker may pull. If not, it waits until it may, and the consumer's state must then be read again. */
  mayPull(state: ConsumerInfo, signal: AbortSignal): Promise<boolean>;
  isStandby(): boolean;
  close(): Promise<void>;
}

export function createSoleReader(
  readerLease: ReaderLease,
  events: { readonly onStandby: () => void; readonly onLost: () => void },
): SoleReader {
  let lease: HeldLease | undefined;
  let isStandby = false;
  /** A lost reader's message is redelivered only after `ack_wait`, and later ones would overtake it. */
  let mayBeHeld = false;
  const close = async (): Promise<void> => {
    await lease?.release(!mayBeHeld);
    lease = undefined;
  };
  return {
    async mayPull({ config, num_ack_pending: pending }, signal) {
      if (lease === undefined || lease.lost.aborted) {
        isStandby = true;
        await close();
        lease = await readerLease.acquire(signal, events.onStandby);
        lease?.lost.addEventListener("abort", events.onLost);
        mayBeHeld = lease?.followsLostReader === true;
        return false;
      }
      if (mayBeHeld) {
        if (pending > 0) await sleep((config.ack_wait ?? 0) / 1_000_000, { signal });
        mayBeHeld = signal.aborted;
        return false;
      }
      isStandby = false;
      return true;
    },
    isStandby: () => isStandby,
    close,
  };
}
