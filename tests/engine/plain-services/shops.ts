// Seeded shops that know why each order waits. Imports no product code. Time 0 is a Monday, 00:00.
//   placed -> paid (a minute; 30% abandon, 5% are declined) -> confirmed (seconds; a download ends here)
//   -> picked (minutes; closed at night and at weekends) -> shipped (nightly batch) -> delivered (days) -> surveyed (seconds)

export const [SECOND, MINUTE, HOUR, DAY] = [1_000, 60_000, 3_600_000, 86_400_000];
const POLL_MS = 10 * MINUTE;

/** The service that consumes each type. */
export const CONSUMERS: Readonly<Record<string, string>> = {
  placed: "payments",
  declined: "payments",
  paid: "orders",
  checked: "orders",
  confirmed: "warehouse",
  picked: "batch",
  packed: "batch",
  shipped: "carrier",
  delivered: "mailer",
};

export interface Outage {
  readonly service: string;
  readonly from: number;
  readonly to: number;
  /** Whether the consumer stays connected. */
  readonly isSilent?: boolean;
  /** The share of the orders that it holds up; default all. */
  readonly share?: number;
}

export interface ShopOptions {
  readonly seed: number;
  readonly perDay: number;
  readonly from: number;
  readonly to: number;
  /** The number of a day on which the warehouse and the carrier rest. */
  readonly holiday?: number;
  readonly deploy?: {
    readonly at: number;
    readonly change: "add" | "remove" | "rename" | "remove last";
    readonly leavesQueue?: boolean;
  };
  readonly outages?: readonly Outage[];
  /** Whether the warehouse's consumer disconnects, and the batch does not run, while the warehouse is closed. */
  readonly sleeps?: boolean;
  /** How much the start of the batch varies. */
  readonly batchLateMs?: number;
  readonly lostShare?: number;
}

/** One order's stay at a step. */
export interface ShopVisit {
  readonly id: number;
  readonly at: number;
  /** Infinite if it never goes on. It can be after the shop's `to`. */
  readonly leftAt: number;
  readonly next: string | undefined;
  /** Between 0 and 1, and the same for all of an order's visits. */
  readonly hash: number;
  /** `held` by an outage, or its message was `lost`. */
  readonly truth: "healthy" | "held" | "lost";
}

export interface ShopStep {
  readonly kind: "download" | "parcel";
  /** Its last type, and all its types in order. */
  readonly type: string;
  readonly path: string;
  /** Oldest first. */
  readonly visits: ShopVisit[];
}

export interface Shop {
  readonly steps: readonly ShopStep[];
  /** What the broker reports: for how long a service's queue has been stuck, and for what share of the time before that. */
  queueAt(service: string, ms: number): { stuckMs: number; seenMs: number; stuckShare: number };
}

export function seeded(seed: number): () => number {
  let state = Math.imul(seed, 0x9e3779b1);
  return () => {
    state = (state + 0x6d2b79f5) | 0;
    let bits = Math.imul(state ^ (state >>> 15), state | 1);
    bits ^= bits + Math.imul(bits ^ (bits >>> 7), bits | 61);
    return ((bits ^ (bits >>> 14)) >>> 0) / 2 ** 32;
  };
}

const dayOf = (ms: number): number => Math.floor(ms / DAY);

/** When a shop's services work. */
function calendarOf(options: ShopOptions, random: () => number) {
  const { holiday, sleeps, batchLateMs = 20 * MINUTE } = options;
  const between = (low: number, high: number): number => low + random() * (high - low);
  /** Log-normal. */
  const around = (median: number, sigma: number): number =>
    median *
    Math.exp(sigma * Math.sqrt(-2 * Math.log(1 - random())) * Math.cos(2 * Math.PI * random()));
  const [opens, closes] = [between(6, 9) * HOUR, between(16, 20) * HOUR];
  const [pickMs, backlog] = [between(3, 20) * MINUTE, between(0, 0.05)];
  const batchAt = between(1, 4) * HOUR;
  const drawDay = (_: unknown, day: number) => ({
    busy: between(0.7, 1.3),
    opensAt: day * DAY + opens + between(0, 15) * MINUTE,
    batchAt: day * DAY + batchAt + between(0, batchLateMs),
    restartAt: day * DAY + between(9, 17) * HOUR,
    restartMs: between(1, 4) * MINUTE,
  });
  const days = Array.from({ length: 400 }, drawDay);
  const on = (day: number) => days[day] ?? drawDay(0, day);
  const isWorkday = (day: number): boolean => day % 7 < 5 && day !== holiday;
  const hasBatch = (day: number): boolean => !sleeps || isWorkday(day - 1);
  const lastClose = (latestDay: number): number => {
    let day = latestDay;
    while (day > 0 && !isWorkday(day)) day--;
    return day * DAY + closes;
  };

  /** What came in while the warehouse was closed is worked off in the hours after it opens. */
  const pick = (ms: number): number => {
    let day = dayOf(ms) + (ms % DAY >= closes ? 1 : 0);
    while (!isWorkday(day)) day++;
    const turn = on(day).opensAt + backlog * (ms - lastClose(day - 1));
    const done = Math.max(ms, turn) + around(pickMs, 0.5);
    return done < day * DAY + closes ? done : pick(day * DAY + closes + 1);
  };
  return {
    around,
    pick,
    busyAt: (ms: number): number => on(dayOf(ms)).busy,
    batch(ms: number): number {
      let day = dayOf(ms);
      while (on(day).batchAt < ms || !hasBatch(day)) day++;
      return on(day).batchAt + between(0, 10) * MINUTE;
    },
    deliver(ms: number): number {
      let day = dayOf(ms + Math.min(60 * DAY, around(2 * DAY, 0.7))) + 1;
      while (day % 7 === 6 || day === holiday) day++;
      return day * DAY + between(8, 19) * HOUR;
    },
    /** Every service restarts once a day. */
    restartAround(ms: number): { readonly from: number; readonly to: number } | undefined {
      const { restartAt, restartMs } = on(dayOf(ms));
      const to = restartAt + restartMs;
      return ms >= restartAt && ms < to ? { from: restartAt, to } : undefined;
    },
    sinceBatchMs(ms: number): number {
      let day = dayOf(ms);
      while (day > 0 && (on(day).batchAt > ms || !hasBatch(day))) day--;
      return Math.max(0, ms - on(day).batchAt - 10 * MINUTE);
    },
    closedMs(ms: number): number {
      const isOpen = isWorkday(dayOf(ms)) && ms >= on(dayOf(ms)).opensAt && ms % DAY < closes;
      return isOpen ? 0 : ms - lastClose(dayOf(ms - closes));
    },
  };
}

type Calendar = ReturnType<typeof calendarOf>;

function outageAt({ outages = [] }: ShopOptions, service: string | undefined, ms: number) {
  return outages.find((one) => one.service === service && ms >= one.from && ms < one.to);
}

/** The type that follows, and its time as a function of when the consumer gets the message. */
function follow(
  { type, kind }: ShopStep,
  ms: number,
  { deploy }: ShopOptions,
  calendar: Calendar,
  random: () => number,
): readonly [type: string, timeOf: (ms: number) => number] | undefined {
  const change = deploy && ms >= deploy.at && deploy.change;
  const after =
    (median: number, sigma = 0.5) =>
    (at: number) =>
      at + calendar.around(median, sigma);
  if (type === "placed") {
    if (random() < 0.3 + 0.05 * Math.cos((2 * Math.PI * ms) / DAY)) return undefined;
    return [random() < 0.05 ? "declined" : "paid", after(40 * SECOND)];
  }
  if (type === "declined") return random() < 0.5 ? undefined : ["paid", after(3 * MINUTE, 1)];
  if (type === "paid" && change === "add") return ["checked", after(SECOND)];
  if ((type === "paid" && change !== "remove") || type === "checked")
    return ["confirmed", after(2 * SECOND)];
  if (kind === "download") return undefined;
  if (type === "paid" || type === "confirmed")
    return [change === "rename" ? "packed" : "picked", calendar.pick];
  if (type === "picked" || type === "packed") return ["shipped", calendar.batch];
  if (type === "shipped") return ["delivered", calendar.deliver];
  return type === "delivered" && change !== "remove last"
    ? ["surveyed", after(20 * SECOND)]
    : undefined;
}

export function shop(options: ShopOptions): Shop {
  const { seed, perDay, from, to, lostShare = 0.002 } = options;
  const random = seeded(seed);
  const calendar = calendarOf(options, random);
  const steps = new Map<string, ShopStep>();

  const visit = (step: ShopStep, at: number, hash: number) => {
    const [next, timeOf] = follow(step, at, options, calendar, random) ?? [];
    if (timeOf === undefined) return { next, leftAt: Infinity, truth: "healthy" } as const;
    const leftAt = timeOf(calendar.restartAround(at)?.to ?? at);
    const outage = outageAt(options, CONSUMERS[step.type], leftAt);
    const isHeld = outage !== undefined && (hash * 1_000) % 1 < (outage.share ?? 1);
    const heldTo = isHeld ? timeOf(outage.to + 0.02 * (leftAt - outage.from)) : leftAt;
    if (random() < lostShare) return { next, leftAt: Infinity, truth: "lost" } as const;
    return { next, leftAt: heldTo, truth: isHeld ? "held" : "healthy" } as const;
  };
  const order = (id: number, start: number): void => {
    const [hash, kind] = [random(), random() < 0.3 ? "download" : "parcel"] as const;
    let [type, at, path]: [string | undefined, number, string] = ["placed", start, ""];
    while (type !== undefined && at < to) {
      path = `${path} ${type}`.trim();
      const step: ShopStep = steps.get(kind + path) ?? { kind, type, path, visits: [] };
      const stay: ShopVisit = { id, at, hash, ...visit(step, at, hash) };
      steps.set(kind + path, step);
      step.visits.push(stay);
      [type, at] = [stay.next, stay.leftAt];
    }
  };

  // Orders are drawn at 2.4 times the mean rate, and thinned by the time of day.
  const gapMs = (): number => -(Math.log(1 - random()) * DAY) / (perDay * 2.4);
  for (let [start, id] = [from + gapMs(), 1]; start < to; start += gapMs()) {
    const daytime = 1 - 0.85 * Math.cos((2 * Math.PI * (start - 3 * HOUR)) / DAY);
    if (random() * 2.4 <= calendar.busyAt(start) * daytime) order(id++, start);
  }
  for (const { visits } of steps.values()) visits.sort((one, other) => one.at - other.at);
  return { steps: [...steps.values()], queueAt: queuesOf(options, calendar) };
}

function queuesOf(options: ShopOptions, calendar: Calendar): Shop["queueAt"] {
  const { from, sleeps, deploy } = options;
  const stuckMsOf = (service: string, ms: number): number => {
    const outage = outageAt(options, service, ms);
    if (outage && !outage.isSilent) return ms - outage.from;
    if (service === "batch") return calendar.sinceBatchMs(ms);
    if (service === "warehouse" && sleeps && calendar.closedMs(ms) > 0)
      return calendar.closedMs(ms);
    if (service === "mailer" && deploy?.leavesQueue) return Math.max(0, ms - deploy.at);
    return ms - (calendar.restartAround(ms)?.from ?? ms);
  };
  /** For each service, the running total of the polls that found its queue stuck. */
  const polls = new Map<string, number[]>();
  return (service, ms) => {
    const stuckMs = stuckMsOf(service, ms);
    const count = Math.max(0, Math.floor((ms - stuckMs - from) / POLL_MS));
    const totals = polls.get(service) ?? [0];
    polls.set(service, totals);
    while (totals.length <= count) {
      const isStuck = stuckMsOf(service, from + totals.length * POLL_MS) > 0;
      totals.push((totals.at(-1) ?? 0) + Number(isStuck));
    }
    return { stuckMs, seenMs: count * POLL_MS, stuckShare: (totals[count] ?? 0) / (count || 1) };
  };
}

/** A step's visits as they are known at `nowMs`: about 2,000 of the last four weeks, chosen by their hash. */
export function sampleAt(step: ShopStep, nowMs: number): { atMs: number; tookMs: number }[] {
  const visits = step.visits.filter(({ at }) => at <= nowMs && at > nowMs - 28 * DAY);
  return visits
    .filter(({ hash }) => hash < 2_000 / visits.length)
    .map(({ at, leftAt }) => ({ atMs: at, tookMs: leftAt <= nowMs ? leftAt - at : Infinity }));
}
