// What the providers' records say about a run: which calls belong together, and when a gate must have been closed.
import { FAULTS, MINUTE, SECOND } from "./faults.ts";
import type { Run } from "./play.ts";
import type { Request } from "./providers.ts";
import { machineOf, type Order, type Span } from "./scenario.ts";
import { SHAPES } from "./shapes.ts";

/** How long workers may take to learn of a pause, a cancellation or a closed gate. */
export const REACTION_MS = 2 * SECOND;

/** A gate that has had no call to probe with for this long may open. */
const IDLE_MS = 2 * MINUTE;

/** A time in which a gate must be closed. It ends with the first request that did not fail as in an outage, or when the gate is idle. */
interface Closure extends Span {
  /** The calls that should have waited, and were sent in that time. */
  readonly requests: readonly Request[];
}

export function faultOf({ fault }: Request) {
  return fault && FAULTS[fault];
}

export function isInDoubt(request: Request): boolean {
  return faultOf(request)?.reach === "inDoubt";
}

/** Whether a request is one of those that wait out an outage of an order's provider. */
export function waits({ order, path }: Request): boolean {
  return path === "undo" || (["book", "lookup"].includes(path) && SHAPES[order.shape].waits);
}

/** Compute a value once for each argument, because the rules compare each request with many others. */
export function cached<Key extends object, Value>(compute: (key: Key) => Value) {
  const values = new WeakMap<Key, Value>();
  return (key: Key): Value => {
    if (!values.has(key)) values.set(key, compute(key));
    return values.get(key) as Value;
  };
}

const requestsByOrder = cached(({ requests }: Run) =>
  cached((order: Order) => requests.filter((one) => one.order === order)),
);

export function requestsOf(run: Run, order: Order): readonly Request[] {
  return requestsByOrder(run)(order);
}

/** The requests of an order's calls, including those to the shop's own services. */
export function callsOf(run: Run, order: Order): readonly Request[] {
  return requestsOf(run, order).filter(({ path }) => path !== "event");
}

/** The earliest time at which the provider wants the request again. */
export function allowedFromMs(request: Request): number {
  return request.endMs + (faultOf(request)?.retryAfterMs ?? 0);
}

/** Requests with the same value share a gate. Those of a shared limit may also share it with other machines. */
export const gateOf = cached(({ order, path }: Request): string => {
  const tenant = SHAPES[order.shape].isPerTenant ? ` of ${order.tenant}` : "";
  return `${machineOf(order)}/${path === "undo" ? "undo" : "book"}${tenant}`;
});

/** Whether the answer to one request is evidence about the gate of another. */
export function bearsOn(one: Request, other: Request): boolean {
  const isShared = other.provider?.shapes.length !== 1;
  return one.provider === other.provider && (isShared || gateOf(one) === gateOf(other));
}

/** Whether a worker died so close to this time that it may have lost an answer, or its successor repeated a call. */
export function isNearCrash({ crashesMs }: Run, atMs: number): boolean {
  return crashesMs.some((ms) => Math.abs(ms - atMs) <= REACTION_MS);
}

/** By gate, the times in which it must be closed. It may close earlier. */
export const closuresOf = cached((run: Run): ReadonlyMap<string, readonly Closure[]> => {
  const samples = new Map(run.requests.filter(waits).map((one) => [gateOf(one), one]));
  return new Map(
    [...samples].map(([gate, sample]) => {
      const closures: Closure[] = [];
      let failures: Request[] = [];
      const end = (untilMs: number): void => {
        const fromMs = closingTimeOf(failures.filter(({ endMs }) => !isNearCrash(run, endMs)));
        const requests = failures.filter(({ atMs }) => atMs > fromMs);
        if (fromMs < untilMs) closures.push({ fromMs, untilMs, requests });
        failures = [];
      };
      for (const request of run.requests.filter((one) => bearsOn(one, sample))) {
        const lastMs = failures.at(-1)?.endMs ?? Infinity;
        if (request.atMs > lastMs + IDLE_MS) end(lastMs + IDLE_MS);
        if ((faultOf(request)?.kind ?? "other") === "other") end(request.atMs);
        else if (waits(request) && gateOf(request) === gate) failures.push(request);
      }
      end(Infinity);
      return [gate, closures];
    }),
  );
});

/** When failures without an answer between them must have closed their gate. Workers decide that after a failure. */
function closingTimeOf(failures: readonly Request[]): number {
  const recentTo = (endMs: number, ms: number) =>
    failures.filter((one) => one.endMs <= endMs && one.endMs >= endMs - ms);
  const closing = failures.find(({ endMs }) => {
    const instances = new Set(recentTo(endMs - 2 * SECOND, MINUTE).map(({ order }) => order));
    const outageErrors = recentTo(endMs, 2 * MINUTE).filter((one) => one.fault !== "http500");
    const spanMs = Number(outageErrors.at(-1)?.endMs) - Number(outageErrors[0]?.endMs);
    return instances.size >= 3 || spanMs > MINUTE;
  });
  return (closing?.endMs ?? Infinity) + REACTION_MS;
}

/** The parts of a span that none of the others covers. */
export function without(span: Span, others: readonly Span[]): readonly Span[] {
  return others.reduce<Span[]>(
    (left, other) =>
      left
        .flatMap(({ fromMs, untilMs }) => [
          { fromMs, untilMs: Math.min(untilMs, other.fromMs) },
          { fromMs: Math.max(fromMs, other.untilMs), untilMs },
        ])
        .filter((part) => part.fromMs < part.untilMs),
    [span],
  );
}

export function lengthOf(...spans: readonly Span[]): number {
  return spans.reduce((sum, { fromMs, untilMs }) => sum + Math.max(0, untilMs - fromMs), 0);
}

export function describe({ order, path, atMs, fault }: Request): string {
  return `${path} of ${order.subject} (${order.shape}) at ${secondsOf(atMs)}${fault ? `, ${fault}` : ""}`;
}

export function secondsOf(ms: number): string {
  return `${Math.round(ms / 100) / 10} s`;
}

/** Yields the violations of one guarantee. */
export type Rule = (run: Run) => Iterable<string>;
