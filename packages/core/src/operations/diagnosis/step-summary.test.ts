// Each situation generates a shop's traffic, and knows by construction whether one further order has stalled.
import { describe, expect, it } from "vitest";
import { seededRandom } from "../../testing/fixtures/inputs/error-texts.ts";
import { sized } from "../../testing/fixtures/soak.ts";
import type { Order } from "./observed-order.ts";
import { judgeOrder, lifetimeOf, summaryOf } from "./step-summary.ts";
import { tieBreakerOf } from "./tied-events.ts";
import type { Usually } from "./usually.ts";
import { usuallySentences } from "./usually-text.ts";

const [SECOND, MINUTE, HOUR, DAY] = [1_000, 60_000, 3_600_000, 86_400_000];
const ORDERS_PER_DAY = 144;
const RUNS = sized(4, 100);

/** A type with its delay from the order's start, or nothing. */
type Step = readonly [type: string, delayMs: number] | false;
/** The steps of an order that begins on a day. */
type Shop = (day: number) => readonly Step[];

let random = seededRandom(1);
const between = (low: number, high: number): number => low + random() * (high - low);

function orderOf(startMs: number, steps: readonly Step[], untilMs = Infinity, final = ""): Order {
  const events = steps
    .filter((step) => step !== false)
    .map(([type, delayMs]) => ({ type, atMs: startMs + delayMs }))
    .filter(({ atMs }) => atMs <= untilMs)
    .sort((one, other) => one.atMs - other.atMs);
  return [...new Set(events.map(({ type }) => type))].map((key) => {
    const times = events.filter(({ type }) => type === key).map(({ atMs }) => atMs);
    const kind = { event: key, service: undefined, topic: "bus" };
    const [firstMs, lastMs] = [Math.min(...times), Math.max(...times)];
    return { key, kind, firstMs, lastMs, isFinal: key === final };
  });
}

const PLACED: Step = ["placed", 0];
const paid = (): Step => ["paid", between(1, 3) * SECOND];
const picked = (lateMs = 0): Step => ["picked", lateMs + between(5, 40) * SECOND];
const shipped = (lateMs = 0): Step => ["shipped", lateMs + between(1, 2) * MINUTE];
const healthy = (lateMs = 0): Step[] => [PLACED, paid(), picked(lateMs), shipped(lateMs)];
const plain: Shop = () => healthy();
const plus =
  (step: (day: number) => Step): Shop =>
  (day) => [...healthy(), step(day)];
const stalling =
  (isStalled: (day: number) => boolean): Shop =>
  (day) =>
    isStalled(day) ? [PLACED, paid()] : healthy();
const reviewing = (share: number) =>
  plus(() => random() < share && ["reviewed", between(1, 3) * DAY]);
const delivering = plus(() => ["delivered", between(2, 5) * DAY]);
const repeating = plus(() => random() < 0.3 && ["paid", HOUR]);
const checking = plus((day) => day > 27 && ["checked", 4 * SECOND]);
const billingFrom = (from: number) => plus((day) => day > from && ["billed", HOUR]);
const parallel: Shop = () => [
  PLACED,
  ["paid", between(1, 9) * SECOND],
  ["picked", between(1, 9) * SECOND],
];
const weekdays: Shop = (day) => healthy(day % 7 >= 5 ? (7 - (day % 7)) * DAY : 0);
const backlog: Shop = (day) => healthy(day > 20 && day < 23 ? (23 - day) * DAY : 0);
const unpaidLately: Shop = (day) => (day > 27 ? [PLACED, picked()] : healthy());
const withoutPicking: Shop = (day) => [PLACED, paid(), day < 27 && picked(), shipped()];
const withoutShipping: Shop = (day) => [PLACED, paid(), picked(), day < 27 && shipped()];
const cancelling =
  (unpaidShare: number): Shop =>
  () => {
    if (random() < 0.5) return healthy();
    if (random() < unpaidShare) return [PLACED, ["cancelled", MINUTE]];
    return [PLACED, paid(), ["cancelled", MINUTE], ["refunded", 2 * MINUTE]];
  };

const PAID = "placed paid";
const SHIPPED = "placed paid picked shipped";

/** The shop, the order's events and its wait. The order begins after `days` of traffic, by default 30. */
type Situation = readonly [shop: Shop, events: string, waitMs: number, days?: number];

/** As in the database, the order is one of the sample. */
function usuallyAmong(own: Order, others: readonly Order[], nowMs: number): Usually {
  const summary = summaryOf(new Set(own.map(({ key }) => key)), [...others, own], nowMs);
  return judgeOrder(own, summary, nowMs) as Usually;
}

/** Judges the order among up to 2,000 others of the last four weeks, which include those that began up to a day after it. */
function judge([shop, events, waitMs, days = 30]: Situation, seed: number, final = "") {
  random = seededRandom(seed * 7_919);
  const steps = events.split(" ").map((type, at): Step => [type, at * 20 * SECOND]);
  const own = orderOf(days * DAY, steps, Infinity, final);
  const nowMs = (own.at(-1)?.firstMs ?? 0) + waitMs;
  const starts = Array.from({ length: Math.round((days + 1) * ORDERS_PER_DAY) }, (_, at) => at)
    .map((at) => (at + 0.1) / ORDERS_PER_DAY)
    .filter((day) => day > nowMs / DAY - 28);
  const orders = starts
    .filter(() => random() < 2_000 / starts.length)
    .map((day) => orderOf(day * DAY, shop(day), nowMs));
  return usuallyAmong(own, orders, nowMs);
}

function shareOf(situation: Situation, test: (usually: Usually) => boolean, final = ""): number {
  const results = Array.from({ length: RUNS }, (_, run) => judge(situation, run + 1, final));
  return results.filter(test).length / RUNS;
}

const isQuiet = ({ verdict }: Usually): boolean => verdict === "quiet";

describe("a stalled order is quiet, and lacks the right event", () => {
  it.each<[string, string, ...Situation]>([
    ["a plain stall", "picked", plain, PAID, HOUR],
    ["one of two parallel steps", "paid", parallel, "placed picked", HOUR],
    ["the faster parallel step, down for 3 days", "paid", unpaidLately, "placed picked", HOUR],
    ["repeated events", "picked", repeating, "placed paid paid paid", HOUR],
    ["an outage of 20 days", "picked", stalling((day) => day >= 10), PAID, HOUR],
    ["a partial outage", "picked", stalling((day) => day >= 10 && random() < 0.6), PAID, HOUR],
    ["12 of the first 18 hours", "picked", stalling((day) => day >= 0.25), PAID, HOUR, 0.75],
    ["after a backlog was worked off", "picked", backlog, PAID, HOUR],
    ["an outage in the first two days", "picked", stalling((day) => day < 2), PAID, HOUR],
    ["where 2% always stall", "picked", stalling(() => random() < 0.02), PAID, HOUR],
    ["at a new middle step", "picked", checking, "placed paid checked", HOUR],
    ["before a last step that is 9 days old", "billed", billingFrom(21), SHIPPED, DAY],
    ["16 days into a step of days", "delivered", delivering, SHIPPED, 16 * DAY],
    ["a fast step beside one of days", "picked", delivering, PAID, 5 * MINUTE],
    ["an outage of 25 days", "picked", stalling((day) => day >= 5), PAID, HOUR],
    ["before a last step that is 3 days old", "billed", billingFrom(27), SHIPPED, DAY],
    ["on a Wednesday, if closed at weekends", "picked", weekdays, PAID, 11 * HOUR, 30.1],
    ["after 25 orders", "picked", plain, PAID, DAY, 25 / ORDERS_PER_DAY],
  ])("%s", (_, lacking, ...situation) => {
    const isFound = (one: Usually) => isQuiet(one) && one.next[0]?.event === lacking;
    expect(shareOf(situation, isFound)).toBeGreaterThanOrEqual(0.95);
  });
});

describe("a healthy order is not quiet", () => {
  it.each<[string, ...Situation]>([
    ["at its end", plain, SHIPPED, 9 * DAY],
    ["in flight", plain, PAID, 50 * SECOND],
    ["after parallel steps", parallel, "placed picked paid", DAY],
    ["without a step that 30% have", reviewing(0.3), SHIPPED, 30 * DAY],
    ["without a step that 60% have", reviewing(0.6), SHIPPED, 30 * DAY],
    ["without a step that 80% have", reviewing(0.8), SHIPPED, 30 * DAY],
    ["without the repeats of others", plus(() => ["paid", HOUR]), SHIPPED, DAY],
    ["with a new middle step", checking, "placed paid checked picked shipped", DAY],
    ["from before a last step was added", billingFrom(30), SHIPPED, 9 * DAY],
    ["after a middle step was removed", withoutPicking, "placed paid shipped", DAY],
    ["4 days into a step of days", delivering, SHIPPED, 4 * DAY],
    ["in a step of days, after one day of traffic", delivering, SHIPPED, HOUR, 1],
    ["over a weekend", weekdays, PAID, 40 * HOUR, 33.1],
    ["cancelled unpaid, like 30% of cancellations", cancelling(0.3), "placed cancelled", DAY],
    ["that began before it was observed", plain, "picked shipped", DAY],
  ])("%s", (_, ...situation) => {
    expect(shareOf(situation, isQuiet)).toBeLessThanOrEqual(0.05);
  });
});

describe("a join that gives its output the time of its later input", () => {
  interface Join {
    /** How often stock answers after payment. */
    readonly stockLast: number;
    readonly isLive?: boolean;
  }
  /** The events in their true order. The stored order is random, unless the traffic is live. */
  function joined(startMs: number, { stockLast, isLive }: Join, without = "") {
    const replies = [random() < 0.2 ? "unpaid" : "paid", "reserved"];
    const end = replies[0] === "paid" ? "confirmed" : "cancelled";
    if (random() >= stockLast) replies.reverse();
    const all = ["placed", ...replies, end];
    const types = without ? all.slice(0, 3).filter((type) => !type.endsWith(without)) : all;
    const stored = types
      .map((type, at) => ({ step: [type, Math.min(at, 2) * 40] as const, at: random() }))
      .sort((one, other) => one.at - other.at);
    const order = orderOf(
      startMs,
      stored.map(({ step }) => step),
    ).map((one) => ({ ...one, liveSeq: isLive ? types.indexOf(one.key) : undefined }));
    return { types, order };
  }
  function run(seed: number, join: Join, without = "") {
    random = seededRandom(seed * 7_919);
    const others = Array.from({ length: 300 }, (_, at) => joined(at * MINUTE, join).order);
    const { types, order } = joined(DAY, join, without);
    const breakTies = tieBreakerOf(others);
    const own = breakTies(order);
    const usually = usuallyAmong(own, others.map(breakTies), DAY + HOUR);
    return { types, own, usually, text: usuallySentences("order-42", usually).join(" ") };
  }
  const seeds = Array.from({ length: sized(10, 100) }, (_, at) => at + 1);

  describe.each<Join>([{ stockLast: 0.5 }, { stockLast: 0.2 }, { stockLast: 0, isLive: true }])(
    "with %o",
    (join) => {
      it("ends a healthy order with the output", () => {
        for (const { types, own, usually } of seeds.map((seed) => run(seed, join))) {
          expect(own.map(({ key }) => key)).toEqual(types);
          expect(usually.after).toEqual({ event: types.at(-1), topic: "bus" });
          expect(usually.next).toEqual([]);
        }
      });

      it.each([
        ["paid", /^(un)?paid( (un)?paid)?$/],
        ["reserved", /^reserved$/],
      ])("names the missing input %s, and not the output", (without, expected) => {
        for (const { usually } of seeds.map((seed) => run(seed, join, without))) {
          expect(usually.verdict).toBe("quiet");
          expect(usually.next.map(({ event }) => event).join(" ")).toMatch(expected);
        }
      });
    },
  );

  it("claims no order without evidence", () => {
    for (const seed of seeds) {
      expect(run(seed, { stockLast: 0 }).text).toMatch(
        /reached (confirmed and paid|cancelled and unpaid) \d/,
      );
      expect(run(seed, { stockLast: 0 }, "paid").text).toMatch(
        /confirmed with paid \(\d+\) or cancelled with unpaid \(\d+\) usually follows/,
      );
    }
  });
});

describe("the documented limits", () => {
  it.each<[string, ...Situation]>([
    ["without a step that 90% have", reviewing(0.9), SHIPPED, 30 * DAY],
    ["without a step that 97% have", reviewing(0.97), SHIPPED, 30 * DAY],
    ["after the last step was removed", withoutShipping, "placed paid picked", DAY],
    ["cancelled unpaid, like 2% of cancellations", cancelling(0.02), "placed cancelled", DAY],
  ])("finalTypes keeps a healthy order from being quiet %s", (_, ...situation) => {
    const isFinal = ({ verdict }: Usually) => verdict === "final";
    expect(shareOf(situation, isFinal, situation[1].split(" ").at(-1))).toBe(1);
  });

  it("calls the first weekend only possibly quiet", () => {
    const isPossible = (one: Usually) => isQuiet(one) && one.isUnconfirmed === true;
    expect(shareOf([weekdays, PAID, 40 * HOUR, 5.1], isPossible)).toBe(1);
    expect(shareOf([plain, PAID, HOUR, 7.1], isPossible)).toBe(0);
  });

  it.each<[string, ...Situation]>([
    ["where 10% always stall", stalling(() => random() < 0.1), PAID, HOUR],
    ["after 15 orders", plain, PAID, 20 * MINUTE, 15 / ORDERS_PER_DAY],
  ])("may miss a stall %s, but still names what others had next", (_, ...situation) => {
    expect(shareOf(situation, isQuiet)).toBeLessThan(0.5);
    expect(shareOf(situation, ({ next }) => next.length === 1)).toBe(1);
  });
});

describe("the sentences", () => {
  const NOW_MS = 10 * DAY;
  const BEGUN: Step[] = [PLACED, ["paid", SECOND]];
  const on = (type: string, seconds = 37): Step[] => [...BEGUN, [type, (seconds + 1) * SECOND]];
  const times = (count: number, steps: Step[]): Step[][] => Array(count).fill(steps);
  /** The other orders began an hour apart, from the first day on. */
  const textOf = (others: Step[][], own = orderOf(NOW_MS - 3 * HOUR - SECOND, BEGUN)) => {
    const orders = others.map((steps, at) => orderOf(at * HOUR, steps));
    const usually = usuallyAmong(own, orders, NOW_MS);
    return usuallySentences("order-42", usually).join(" ");
  };
  const QUIET = "order-42 has been quiet for 3 h, since paid;";
  const WAITING = "order-42 has had no event for 3 h, since paid.";
  const FEW = `${WAITING} It takes 20 similar orders to tell what usually follows. So far,`;
  const WENT_ON = "orders with these events went on";

  it.each<[Step[][], string]>([
    [
      [...times(10, on("picked")), on("picked", 900), ...times(29, on("picked"))],
      `${QUIET} picked usually follows within 37 s.`,
    ],
    [
      [...times(10, on("refused")), ...times(20, on("picked")), ...times(200, BEGUN)],
      `${QUIET} picked (20) or refused (10) usually follows within 37 s.`,
    ],
    [
      times(30, on("picked", 7_300)),
      `order-42 has had no event for 3 h, since paid; picked usually follows within 62 min of opening hours.`,
    ],
    [
      times(20, BEGUN),
      `order-42 reached paid 3 h ago; usually nothing follows: none of 21 ${WENT_ON} in up to 9 days.`,
    ],
    [
      [...times(15, BEGUN), ...times(15, on("picked"))],
      `${WAITING} It is unclear whether anything should follow: 15 of 31 ${WENT_ON}, to picked.`,
    ],
    [
      [...times(5, on("picked")), ...times(200, BEGUN)],
      `${WAITING} It is unclear whether anything should follow: 5 of 206 ${WENT_ON}, to picked.`,
    ],
    [times(18, on("picked")), `${FEW} 18 of 19 ${WENT_ON}, to picked.`],
    [[BEGUN], `${FEW} none of 2 ${WENT_ON}.`],
    [[[PLACED]], `${FEW} there is no other.`],
  ])("state the evidence (%#)", (others, text) => {
    expect(textOf(others)).toBe(text);
  });

  it("compare the very first order with later ones, without a verdict", () => {
    expect(textOf(times(30, on("picked")), orderOf(-HOUR, BEGUN))).toMatch(
      /has had no event for 10 days.*older than every similar order that went on\. In the last four weeks, 30 of 31 /,
    );
  });

  it("do not deny an event that is still being repeated", () => {
    const own = orderOf(NOW_MS - 3 * HOUR - SECOND, [...BEGUN, ["paid", 3 * HOUR]]);
    expect(textOf(times(30, on("picked")), own)).toContain("has had only repeated events for 3 h");
  });
});

it("judges a stall in a shop's first minutes, although no order was due at the first summary", () => {
  const healthy = Array.from({ length: 40 }, (_, at) => orderOf(DAY + at * 100, [PLACED, paid()]));
  const stalled = Array.from({ length: 12 }, (_, at) => orderOf(DAY + 10 * SECOND + at, [PLACED]));
  const summarize = (atMs: number) =>
    summaryOf(new Set(["placed"]), [...healthy, ...stalled], atMs);
  const nowMs = DAY + 90 * SECOND;
  let atMs = DAY + 15 * SECOND;
  while (atMs + lifetimeOf(summarize(atMs), atMs) < nowMs)
    atMs += lifetimeOf(summarize(atMs), atMs);
  expect(judgeOrder(stalled[0] ?? [], summarize(atMs), nowMs)?.verdict).toBe("quiet");
});
