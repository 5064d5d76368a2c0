// Which lifetime and lookup apply to a call's key. Workers, dry runs and the diagnosis all ask here.

import { callIdOf } from "../ports/item-groups.ts";
import type { EffectCall } from "../ports/step-commit.ts";
import type { KeyFacts, KeyFactsByCall } from "../projects/declared-keys.ts";
import { servicePolicyId } from "../sagas/key-lifetime.ts";
import type { SagaModel } from "../sagas/saga-model.ts";

/** Whether a call sends its key to a provider. A child saga has keys of its own, and a callback restarts with every worker. */
export function sendsKey({ child, actor }: Pick<EffectCall, "child" | "actor">): boolean {
  return child === undefined && actor?.kind !== "callback" && actor?.kind !== "message";
}

/**
 * The machine's `services` setting takes precedence over the step's options. A read-only key never expires.
 *
 * @param call - has no `ref` if it is an action, whose ref may equal the name of a step
 */
export function keyFactsOfCall(
  declared: KeyFactsByCall,
  saga: SagaModel | undefined,
  { ref, src }: { readonly ref?: string | undefined; readonly src: string },
): KeyFacts {
  const id = ref === undefined ? "" : callIdOf(ref);
  const own = Object.hasOwn(declared, id) ? declared[id] : undefined;
  const lifetimeMs = saga?.calls.get(id)?.isReadOnly
    ? Infinity
    : (declared[servicePolicyId(src)]?.lifetimeMs ?? own?.lifetimeMs);
  return { lifetimeMs, hasLookup: own?.hasLookup };
}
