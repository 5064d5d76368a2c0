// Seeded RabbitMQ shops with one broken service, and what their broker reports. Imports no product code. Time 0 is now.
//   checkout: placed -> payments: paid -> warehouse: picked -> courier: shipped. Checkout cancels some orders.

import { MINUTE, SECOND, seeded } from "./shops.ts";

const START = -130 * MINUTE;
const READ_MS = 15 * SECOND;
const CHAIN = [
  { name: "payments", gets: "placed", sends: "paid" },
  { name: "warehouse", gets: "paid", sends: "picked" },
  { name: "courier", gets: "picked", sends: "shipped" },
] as const;
const SENDS: Readonly<Record<string, readonly string[]>> = {
  checkout: ["placed", "cancelled"],
  ...Object.fromEntries(CHAIN.map(({ name, sends }) => [name, [sends]])),
};

/**
 * - `stops`: it has no consumer. `crashes`: it prefetches ten messages, and dies. `hangs`: it stays connected.
 * - `drops`: it acknowledges each message, and does nothing. `dropped`: it did so, and has been repaired.
 * - `fails`: it sends each message through its retry exchange twice, and then to its error queue, and acknowledges it.
 */
export const FAULTS = ["stops", "crashes", "hangs", "drops", "dropped", "fails", "none"] as const;
/** When the mailer stops, compared with the fault. */
export const MAILER_STOPS = ["never", "before", "together", "after"] as const;

export interface TopologyEvent {
  readonly subject: string;
  readonly type: string;
  /** The exchange, of which each service has its own. */
  readonly source: string;
  readonly atMs: number;
}

export interface QueueReading {
  readonly atMs: number;
  readonly counts: {
    readonly backlog: number;
    readonly isComplete: boolean;
    readonly hasConsumers: boolean;
    readonly acks?: number;
    readonly polls?: number;
  };
}

export interface Topology {
  readonly fault: (typeof FAULTS)[number];
  readonly mailerStops: (typeof MAILER_STOPS)[number];
  /** Whether each service's observer and receiver have one name. */
  readonly namesAgree: boolean;
  /** The queue of the broken service. */
  readonly broken: string | undefined;
  /** The orders that the broken service has blocked, oldest first. */
  readonly held: readonly string[];
  readonly cancelled: readonly string[];
  readonly events: readonly TopologyEvent[];
  /** The copies that have passed a retry exchange. */
  readonly retries: readonly TopologyEvent[];
  readonly observers: readonly { name: string; source: string; types: readonly string[] }[];
  readonly queues: readonly {
    readonly name: string;
    readonly queue: string;
    readonly types: readonly string[];
    readonly readings: readonly QueueReading[];
  }[];
}

/**
 * Consecutive seeds cycle through `FAULTS`. Each full cycle uses the next value of `MAILER_STOPS`.
 *
 * @param timeoutMs - checkout cancels an order that the broken service has held up for this long
 */
export function topology(seed: number, timeoutMs = Infinity): Topology {
  const random = seeded(seed + 1);
  const fault = FAULTS[seed % FAULTS.length] ?? "none";
  const isVisible = ["stops", "crashes", "hangs"].includes(fault);
  const drawn = MAILER_STOPS[Math.floor(seed / FAULTS.length) % MAILER_STOPS.length] ?? "never";
  // Nothing distinguishes a mailer that stops just when another service fails silently from a service that the orders need.
  const mailerStops = drawn === "together" && !isVisible ? "before" : drawn;
  const [namesAgree, getsOwnEvents, hasApi] = [random() < 0.4, random() < 0.7, random() < 0.7];
  const abandonedShare = random() < 0.5 ? 0.25 : 0;
  // Lost orders cannot be distinguished from abandoned ones once later orders advance.
  const first = fault === "dropped" && abandonedShare > 0 ? 1 : 0;
  const service = CHAIN[first + Math.floor(random() * (CHAIN.length - first))]?.name;
  const broken = fault === "none" ? undefined : service;
  const from = -(fault === "dropped" ? 75 : 35 + 10 * random()) * MINUTE;
  const to = fault === "dropped" ? from + 26 * MINUTE : Infinity;
  const offsets = { never: Infinity, before: -20 * MINUTE, together: 0, after: 12 * MINUTE };
  const mailerStopsAt = from + offsets[mailerStops];

  const events: TopologyEvent[] = [];
  const retries: TopologyEvent[] = [];
  const [held, cancelled]: [string[], string[]] = [[], []];
  for (let no = 0; no < 129; no++) {
    const subject = `order-${no}`;
    let last = {
      subject,
      type: "placed",
      source: "checkout",
      atMs: START + (no + random()) * MINUTE,
    };
    events.push(last);
    if (no % 32 === 17) {
      events.push({ ...last, type: "cancelled", atMs: last.atMs + SECOND });
      cancelled.push(subject);
    } else if (random() >= abandonedShare)
      for (const { name, sends } of CHAIN) {
        if (name === broken && last.atMs >= from && last.atMs < to) {
          const cancelledAtMs = last.atMs + timeoutMs;
          (cancelledAtMs <= 0 ? cancelled : held).push(subject);
          if (cancelledAtMs <= 0)
            events.push({ subject, type: "cancelled", source: "checkout", atMs: cancelledAtMs });
          for (const afterMs of fault === "fails" ? [5 * SECOND, 10 * SECOND] : [])
            retries.push({ ...last, source: `${name}.retry`, atMs: last.atMs + afterMs });
          break;
        }
        last = {
          subject,
          type: sends,
          source: name,
          atMs: last.atMs + (2 + 4 * random()) * SECOND,
        };
        events.push(last);
      }
  }

  const all = Object.values(SENDS).flat();
  const subscribers = [
    ...CHAIN.map(({ name, gets, sends }) => ({
      name,
      types: [gets, "cancelled", ...(getsOwnEvents ? [sends] : [])],
    })),
    { name: "mailer", types: all.filter((type) => type === "shipped" || random() < 0.8) },
    ...(random() < 0.4 ? [{ name: "audit", types: all }] : []),
  ];
  const queues = subscribers.map(({ name, types }) => {
    const arrivals = events.flatMap(({ type, atMs }) => (types.includes(type) ? atMs : []));
    const isDown = name === broken && isVisible;
    const queue = {
      ...{ arrivals, hasApi, isPolled: hasApi && random() < 0.3 },
      stopsAt: name === "mailer" ? mailerStopsAt : isDown ? from : Infinity,
      fault: isDown ? fault : "stops",
    };
    const readings: QueueReading[] = [];
    for (let atMs = START - MINUTE; atMs <= 0; atMs += READ_MS)
      readings.push({ atMs, counts: countsAt(queue, atMs, random) });
    return { name: namesAgree ? name : `${name}-in`, queue: `${name}_queue`, types, readings };
  });
  return {
    ...{ fault, mailerStops, namesAgree, held, cancelled, events, retries, queues },
    broken: broken && `${broken}_queue`,
    observers: Object.entries(SENDS).map(([name, types]) => ({ name, source: name, types })),
  };
}

interface Queue extends Pick<Topology, "fault"> {
  readonly arrivals: readonly number[];
  readonly stopsAt: number;
  readonly hasApi: boolean;
  /** Whether its service uses `basic.get`, and so is never counted as a consumer. */
  readonly isPolled: boolean;
}

function countsAt(queue: Queue, atMs: number, random: () => number): QueueReading["counts"] {
  const { arrivals, stopsAt, fault, hasApi, isPolled } = queue;
  const arrived = arrivals.filter((ms) => ms <= atMs);
  const acks = arrived.filter((ms) => ms < stopsAt && ms + SECOND <= atMs).length;
  const isUp = atMs < stopsAt || fault === "hangs" || (fault === "crashes" && random() < 0.4);
  const unhandled = arrived.length - acks;
  const hasConsumers = isUp && !isPolled;
  if (!hasApi) {
    const backlog = Math.max(0, unhandled - (hasConsumers ? 10 : 0));
    return { backlog, isComplete: false, hasConsumers };
  }
  const polledUntil = fault === "crashes" ? atMs : Math.min(atMs, stopsAt);
  const polls = isPolled ? Math.floor((polledUntil - START) / SECOND) + 60 : 0;
  return { backlog: unhandled, isComplete: true, hasConsumers, acks, polls };
}
