import { encodeEnvelope } from "../envelope/encode-envelope.ts";
import type { Envelope } from "../envelope/envelope.ts";
import { readEnvelope } from "../envelope/read-envelope.ts";
import type { InstanceKey } from "../ports/engine-store.ts";
import { isOtherInput } from "../ports/first-start.ts";
import type { ClientStore } from "./client-store.ts";
import { StartConflictError } from "./errors.ts";

/** Runs `task` after the earlier requests for the instance in the same transaction. */
export type InTurn = <Result>(
  key: InstanceKey,
  transaction: object | undefined,
  task: () => Promise<Result>,
) => Promise<Result>;

/** See `Client.start`. */
export function startInstance(
  store: Pick<ClientStore, "publishStart" | "findEarlierStart" | "publish">,
  inTurn: InTurn,
  { key, envelope }: { readonly key: InstanceKey; readonly envelope: Envelope },
  transaction: object | undefined,
): Promise<{ readonly alreadyKnown: boolean }> {
  return inTurn(key, transaction, async () => {
    while (await store.publishStart(key, envelope, transaction)) {
      const earlier = await store.findEarlierStart(key, transaction);
      // The earlier start has just become a dead letter, or its instance was deleted.
      if (earlier === undefined) continue;
      if (earlier.ignoresSecondStart) return { alreadyKnown: true };
      // Read as the worker reads it, which keeps the digits of long numbers.
      const isOther = isOtherInput(earlier, readEnvelope(encodeEnvelope(envelope)).data);
      if (isOther) throw new StartConflictError(key.machineId);
      // Retention has deleted the first start. Only a worker has the schema to compare this one with the instance's input.
      if (isOther === undefined) await store.publish(key.machineId, envelope, transaction);
      return { alreadyKnown: true };
    }
    return { alreadyKnown: false };
  });
}
