import { groupBy } from "@sagascope/core/internal/group-by";
import { wordsOf } from "./fields.ts";
import { type Plan, withSafeNames } from "./plan.ts";

/** Generic words in a name, which do not identify a service. */
const KIND_WORD = /^(exchange|ex|x|queue|q|topic|group|consumer|events?|service|svc)$/;

/** An observer and a receiver that seem to be one service. */
export interface Pair {
  readonly name: string;
  readonly observer: Plan["observers"][number];
  readonly receiver: Plan["receivers"][number];
}

/** `payment` for `paymentExchange`, `payment-queue` and `payment.events`. */
export function serviceNameOf(name: string): string {
  return wordsOf(`/${name}`)
    .filter((word) => !KIND_WORD.test(word))
    .join("-");
}

/** Pair each observer with the receiver that has the same service name, unless another observer or receiver has that name too. */
export function guessPairs({ observers, receivers }: Plan): Pair[] {
  const singularOf = ({ name }: { readonly name: string }) => serviceNameOf(name).replace(/s$/, "");
  const receiversOf = groupBy(receivers, singularOf);
  return [...groupBy(observers, singularOf)].flatMap(([key, [observer, ...otherObservers]]) => {
    const [receiver, ...otherReceivers] = receiversOf.get(key) ?? [];
    if (!key || !observer || !receiver || otherObservers.length + otherReceivers.length > 0)
      return [];
    // A queue that receives only this observer's types is named after the events that it reads, not after its own service.
    const getsOthers = receiver.types.some((type) => !observer.types.includes(type));
    const isNew = observer.name !== receiver.name;
    return getsOthers && isNew ? { name: serviceNameOf(receiver.name), observer, receiver } : [];
  });
}

/** Give each pair's observer, receiver and dead-letter source one name. */
export function withPairs(plan: Plan, pairs: readonly Pair[]): Plan {
  const renamed = <One extends { readonly name: string }>(
    all: readonly One[],
    side: "observer" | "receiver",
  ) =>
    all.map((one) => ({
      ...one,
      name: pairs.find((pair) => pair[side].name === one.name)?.name ?? one.name,
    }));
  return {
    ...plan,
    observers: renamed(plan.observers, "observer"),
    receivers: renamed(plan.receivers, "receiver"),
    deadLetterSources: withSafeNames(renamed(plan.deadLetterSources, "receiver"), plan.name),
  };
}
