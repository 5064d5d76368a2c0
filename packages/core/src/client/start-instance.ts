import { encodeEnvelope } from "../envelope/encode-envelope.ts";
import type { Envelope } from "../envelope/envelope.ts";
import { readEnvelope } from "../envelope/read-envelope.ts";
import type { InstanceKey } from "../ports/engine-store.ts";
import { isOtherInput } from "../ports/first-start.ts";
import { StartConflictError } from "./errors.ts";
import type { StartStore } from "./start-store.ts";

/** Runs `task` after the earlier requests for the instance in the same transaction. */
export type InTurn = <Result>(
  key: InstanceKey,
  transaction: object | undefined,
  task: () => Promise<Result>,
) => Promise<Result>;

/** See `Client.start`. */
export async function startInstance(
  store: StartStore,
  inTurn: InTurn,
  { key, envelope }: { readonly key: InstanceKey; readonly envelope: Envelope },
  transaction: object | undefined,
): Promise<{ readonly alreadyKnown: boolean }> {
  const alreadyKnown = await inTurn(key, transaction, () =>
    store.publishStart(key, envelope, transaction),
  );
  const first = alreadyKnown && (await store.findFirstStart(key, transaction));
  // Read as the worker reads it, which keeps the digits of long numbers.
  if (first && isOtherInput(first, readEnvelope(encodeEnvelope(envelope)).data))
    throw new StartConflictError(key.machineId);
  return { alreadyKnown };
}
