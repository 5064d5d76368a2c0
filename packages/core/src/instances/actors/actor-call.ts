import type { ActorCall } from "../../charts/logic.ts";
import type { JsonObject, JsonValue } from "../../kernel/json.ts";
import {
  NotDurableError,
  type Revival,
  type ReviveOptions,
  reviveValue,
  type StoreOptions,
  storeValue,
} from "../../kernel/stored-value.ts";
import { errorMessage } from "../../kernel/thrown.ts";

/** The service behind every `log()` action. */
export const LOG_ACTION = "xstate.log";
/** The service that passes an event to the `receive` listeners of a callback. */
export const RECEIVE_ACTION = "xstate.receive";
/** The event with which a promise or callback fails. */
export const ACTOR_REJECT = "xstate.promise.reject";

const PACKED = "sagascope$value";

/** Whether a call runs until its state is exited, instead of ending with a result. */
export function isCallback(call: { readonly actor?: ActorCall }): boolean {
  return call.actor?.kind === "callback";
}

/**
 * Encode a promise's result as a call's output. Plain JSON is unchanged and `undefined` becomes null, so that an
 * operator can read or enter an output; anything else is wrapped.
 *
 * @throws {NotDurableError} if it holds a Map or Set, is cyclic, or throws when it is read
 */
export function packOutput(
  output: unknown,
  actor: string,
  options: Pick<StoreOptions, "classes" | "serialOf">,
): JsonValue {
  if (output === undefined) return null;
  const owner = `the result of '${actor}'`;
  try {
    const { json, revive } = storeValue(output, { owner, isLenient: true, ...options });
    const isPlain = revive.length === 0 && json !== null && !isPacked(json);
    return isPlain ? json : ({ [PACKED]: json, revive } as unknown as JsonObject);
  } catch (cause) {
    if (cause instanceof NotDurableError) throw cause;
    // The promise has succeeded, so the error of a getter or `toJSON` must not reach `onError` as its failure.
    throw new NotDurableError(`${owner} cannot be stored: ${errorMessage(cause)}`, { cause });
  }
}

/** The inverse of {@link packOutput}. */
export function unpackOutput(output: JsonValue | undefined, options: ReviveOptions): unknown {
  if (output === undefined || output === null) return undefined;
  if (!isPacked(output)) return reviveValue(output);
  const revive = Array.isArray(output.revive) ? (output.revive as unknown as Revival[]) : [];
  return reviveValue(output[PACKED] ?? null, revive, options);
}

function isPacked(value: JsonValue): value is JsonObject {
  return typeof value === "object" && value !== null && Object.hasOwn(value, PACKED);
}
