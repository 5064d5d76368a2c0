// Providers that record every request, and apply an idempotency key once for as long as they keep it.
import { NonRetryableError } from "../../../packages/core/src/kernel/retry-errors.ts";
import type { ManualClock } from "../../../packages/core/src/testing/kit/manual-clock.ts";
import { FAULTS, type Fault, LATE_ANSWER_MS, TIMEOUT_MS } from "./faults.ts";
import type { Order, Provider } from "./scenario.ts";
import { SHAPES } from "./shapes.ts";

/** What a caller sends. The shop's own services, `reserve`, `confirm` and `release`, never fail. */
export interface Sent {
  readonly order: Order;
  readonly path: "book" | "lookup" | "undo" | "event" | "reserve" | "confirm" | "release";
  /** Absent for the shop's own services. */
  readonly provider?: Provider | undefined;
  readonly key: string;
  readonly attempt?: number | undefined;
  readonly round?: number | undefined;
  /** The keys of the bookings that an `undo` or a `confirm` refers to. */
  readonly bookings?: readonly string[] | undefined;
}

export interface Request extends Sent {
  readonly atMs: number;
  /** When the caller had its answer or timed out. */
  readonly endMs: number;
  /** Absent if the provider answered promptly. */
  readonly fault?: Fault | undefined;
  readonly isDeclined: boolean;
  /** Whether this request changed the books. */
  readonly isApplied: boolean;
}

export interface Providers {
  readonly requests: readonly Request[];
  send(sent: Sent): Promise<{ readonly id: string }>;
  hasApplied(key: string): boolean;
  hasUndoneAll(order: Order): boolean;
}

export function createProviders(clock: ManualClock, nowMs: () => number): Providers {
  const requests: Request[] = [];
  const appliedAtMs = new Map<string, number>();

  const isKnown = ({ order, key, provider }: Sent): boolean =>
    nowMs() - (appliedAtMs.get(key) ?? Number.NaN) <=
    ((provider === order.provider && SHAPES[order.shape].keyLifetimeMs) || Infinity);

  return {
    requests,
    hasApplied: (key) => appliedAtMs.has(key),
    hasUndoneAll: (order) =>
      standingBookingsOf(requests.filter((one) => one.order === order)).length === 0,
    async send(sent) {
      const atMs = nowMs();
      const fault = faultOf(sent, atMs);
      const { error, takesEffect = false } = fault ? FAULTS[fault] : { takesEffect: true };
      const wouldDecline = isDeclined(sent);
      const isApplied = takesEffect && !wouldDecline && sent.path !== "lookup" && !isKnown(sent);
      if (isApplied) appliedAtMs.set(sent.key, atMs);
      const endMs = fault && !error ? atMs + TIMEOUT_MS : atMs;
      requests.push({ ...sent, atMs, endMs, fault, isApplied, isDeclined: wouldDecline && !fault });
      if (error) throw error(clock.now());
      if (fault)
        await new Promise<void>((answer) => takesEffect && clock.after(LATE_ANSWER_MS, answer));
      if (wouldDecline) throw new NonRetryableError("declined");
      return { id: sent.key };
    },
  };
}

/** The keys of the bookings that these requests have made, and not undone. */
export function standingBookingsOf(requests: readonly Request[]): readonly string[] {
  const applied = requests.filter(({ isApplied }) => isApplied);
  const undone = applied.flatMap(({ path, bookings = [] }) => (path === "undo" ? bookings : []));
  return applied.flatMap(({ path, key }) => (path === "book" && !undone.includes(key) ? key : []));
}

function faultOf({ order, provider, path }: Sent, atMs: number): Fault | undefined {
  const outage = provider?.outages.find(
    ({ fromMs, untilMs, tenant = order.tenant, path: failing = path }) =>
      fromMs <= atMs && atMs < untilMs && tenant === order.tenant && failing === path,
  );
  const isBroken = path === "book" && atMs < (order.broken?.untilMs ?? 0);
  return outage?.fault ?? (isBroken ? order.broken?.fault : undefined);
}

function isDeclined({ order: { fate }, path, round = 1 }: Sent): boolean {
  return fate === "declined"
    ? path === "book" && round === 1
    : fate === "rolledBack" && path === "confirm";
}
