import { NonRetryableError } from "../../../packages/core/src/kernel/retry-errors.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import { type Company, getMachine, isSamePlace, ORDER, type Order, type Place } from "./company.ts";
import type { Ids } from "./ids.ts";

/** A second attempt is never due during a test. */
export const HOURLY: RetryPolicy = new RetryPolicy({ baseMs: 3_600_000, jitter: "none" });

/** One attempt of a call. */
interface Attempt extends Place {
  readonly order: Order;
  readonly hasFailed: boolean;
}

/** The services behind a company's calls. They fail where a fault is planted, and keep their own books. */
export interface Providers {
  readonly books: readonly Attempt[];
  /** The orders whose fault has been undone. */
  readonly fixed: Set<Order>;
  /** The customers whose releases work again. */
  readonly restored: Set<number>;
  /** @param data - what the instance has kept of the event that gave it the order */
  call(place: Place, step: string, data: unknown): Promise<null>;
}

/** The order's ids. A saga publishes them under `input`. */
export function unwrap(data: unknown): Record<string, unknown> {
  const fields = Object(data);
  return "input" in fields ? unwrap(fields.input) : fields;
}

export function createProviders(company: Company, ids: Ids): Providers {
  const books: Attempt[] = [];
  const fixed = new Set<Order>();
  const findOrder = (place: Place, data: unknown): Order | undefined => {
    const machine = getMachine(company, place.machineId);
    if (machine.role === "batch") return undefined;
    return company.orders.find((order) =>
      machine.role === "shared" || machine.role === "child"
        ? ids.dataOf(order)[`${ORDER}Id`] === unwrap(data)[`${ORDER}Id`]
        : isSamePlace(ids.placeOf(machine, order), place),
    );
  };
  return {
    books,
    fixed,
    restored: new Set(),
    async call({ machineId, subject }, step, data) {
      const order = findOrder({ machineId, subject }, data);
      if (order === undefined) return null;
      const { fault } = order;
      const hasFailed = fault?.machineId === machineId && fault.step === step && !fixed.has(order);
      books.push({ machineId, subject, order, hasFailed });
      if (!hasFailed) return null;
      const message = `the provider cannot serve order number ${order.index}`;
      throw fault.kind === "retried"
        ? Object.assign(new Error(message), { code: "ECONNREFUSED", isAxiosError: true })
        : new NonRetryableError(message);
    },
  };
}
