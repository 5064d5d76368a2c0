// A bank without safeguards: its idempotency keys expire after a day, and it pays out every refund that has a new key.
import { HOUR_MS } from "../../sagas/forward-shop.ts";

export const KEY_MEMORY_MS = 24 * HOUR_MS;

export interface Request {
  /** A `notice` is the message of `onFailure`, and has no effect. */
  readonly kind: "charge" | "refund" | "notice";
  /** The subject of the root saga. */
  readonly order: string;
  /** The path of the step or item, such as `s1/0/first`. */
  readonly place: string;
  /** Steps run in the order of their ranks. Those with equal ranks run at the same time. */
  readonly rank: number;
  readonly key: string;
  readonly cents: number;
  /** For a charge: why no compensation can take it back. */
  readonly finality?: "pivot" | "undeclared" | "mayRemain" | undefined;
  /** For a refund: what the compensation knows of its charge. */
  readonly of?: { readonly key?: string; readonly id?: string; readonly findsByKey: boolean };
}

export interface Charge extends Request {
  readonly id: string;
  readonly atMs: number;
  /** The key of each refund that was paid out, or `hand`. */
  readonly refunds: string[];
  /** Set once a refund has done nothing, because it named the charge by a forgotten key. */
  wasMissed?: boolean;
}

export interface Books {
  readonly charges: readonly Charge[];
  /** Every request that a saga has sent, including lost and refused ones. */
  readonly requests: (Request & { readonly atMs: number; readonly hasFailed: boolean })[];
  /** Apply a request, unless its key is remembered. @returns the id of a charge */
  apply(request: Request): string;
  remembers(key: string): boolean;
  refundByHand(charge: Charge): void;
  /** The order's charges that can be refunded, and have not been. */
  unrefunded(order: string): readonly Charge[];
}

export function openBooks(nowMs: () => number): Books {
  const charges: Charge[] = [];
  const answers = new Map<string, { readonly id: string; readonly untilMs: number }>();
  const remembers = (key: string): boolean => nowMs() < (answers.get(key)?.untilMs ?? 0);

  const refund = ({ key, of }: Request): void => {
    const byId = of?.id !== undefined && !of.findsByKey;
    const charge = charges.findLast((one) => (byId ? one.id === of.id : one.key === of?.key));
    if (charge === undefined) return;
    if (byId || remembers(charge.key)) charge.refunds.push(key);
    else charge.wasMissed = true;
  };

  return {
    charges,
    requests: [],
    remembers,
    apply(request) {
      const { kind, key, finality } = request;
      if (remembers(key)) return `${answers.get(key)?.id}`;
      const id = `${kind}-${charges.length + 1}`;
      answers.set(key, { id, untilMs: finality === "pivot" ? Infinity : nowMs() + KEY_MEMORY_MS });
      if (kind === "charge") charges.push({ ...request, id, atMs: nowMs(), refunds: [] });
      if (kind === "refund") refund(request);
      return id;
    },
    refundByHand: ({ refunds }) => void refunds.push("hand"),
    unrefunded: (order) => charges.filter((one) => one.order === order && isUnrefunded(one)),
  };
}

export function isUnrefunded({ refunds, finality }: Charge): boolean {
  return refunds.length === 0 && finality === undefined;
}
