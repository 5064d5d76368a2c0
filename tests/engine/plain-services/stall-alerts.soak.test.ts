// Judges the warnings and pages for stalls by shops that know when a service is down.

import { describe, expect, it } from "vitest";
import { DAY, HOUR, MINUTE, type Outage, type ShopOptions, seeded, shop } from "./shops.ts";
import { type Change, watchShop } from "./watch-shop.ts";

const SLOW = { timeout: 300_000 };
/** A Wednesday morning. */
const START = 37 * DAY + 10 * HOUR;

const at = (level: Change["level"], changes: readonly Change[]): Change[] =>
  changes.filter((change) => change.level === level);

describe("a healthy month", SLOW, () => {
  const MONTHS: Readonly<Record<string, Partial<ShopOptions>>> = {
    "with daily restarts": {},
    "with a holiday, and consumers that disconnect while closed": { holiday: 23, sleeps: true },
    "with a batch that is up to 3 h late": { batchLateMs: 3 * HOUR },
    "with a step that a deploy adds": { deploy: { at: 20 * DAY, change: "add" } },
    "with a last step that a deploy removes": { deploy: { at: 20 * DAY, change: "remove last" } },
  };
  const cases = Object.keys(MONTHS).flatMap((name, no) =>
    [50, 1_000].map((perDay) => ({ name, perDay, seed: 101 + no + perDay })),
  );

  it.each(cases)("$name pages nobody at $perDay orders per day", ({ name, perDay, seed }) => {
    const from = (1 + 3 * seeded(-seed)()) * DAY;
    const to = from + 28 * DAY;
    const world = shop({ seed, perDay, from, to, ...MONTHS[name] });
    const changes = watchShop(world, { from, to, tickMs: 10 * MINUTE });
    // A queue that has had a consumer pages when it is first left without one, even if it will be every night.
    const isFirstClosing = (one: Change): boolean =>
      MONTHS[name]?.sleeps === true && one.service === "warehouse" && one.at < from + DAY;
    expect(at("page", changes).filter((one) => !isFirstClosing(one))).toEqual([]);
    if (name !== "with daily restarts") return;
    expect(at("warning", changes).filter((one) => one.at > from + 8 * DAY)).toEqual([]);
  });

  it("sends nothing for the restarts of a busy day", () => {
    const to = START + 8 * HOUR;
    const world = shop({ seed: 7, perDay: 20_000, from: START - 2 * DAY, to });
    const period = { from: START - HOUR, to, tickMs: MINUTE / 4, service: "orders" };
    expect(watchShop(world, period).map(({ level }) => level)).toEqual(["new", "closed"]);
  });
});

describe("an outage", SLOW, () => {
  function watch(perDay: number, days: number, outage: Omit<Outage, "from">, more: Outage[] = []) {
    const { service, to, share } = outage;
    const outages = [{ ...outage, from: START }, ...more];
    const end = to + 12 * HOUR;
    const world = shop({ seed: perDay, perDay, from: START - days * DAY, to: end, outages });
    const tickMs = to - START > DAY ? 10 * MINUTE : MINUTE;
    const isGrowing = share !== undefined;
    return watchShop(world, { from: START, to: end, tickMs, service, isGrowing });
  }

  it.each([
    // service, orders per day, days observed before, hours down, minutes to the page at most
    ["orders", 1_000, 21, 1 / 3, 11],
    ["orders", 1_000, 1.1, 10, 11],
    ["orders", 1_000, 1 / 24, 10, 11],
    ["orders", 50, 21, 10, 90],
    ["payments", 1_000, 21, 10, 15],
    ["payments", 50, 21, 10, 120],
    ["warehouse", 1_000, 21, 72, 4 * 60],
    ["batch", 1_000, 21, 72, 52 * 60],
  ])(
    "of %s at %i orders per day, after %d days, for %d h, pages once within %i min",
    (service, perDay, days, hours, minutesMax) => {
      const pages = at("page", watch(perDay, days, { service, to: START + hours * HOUR }));
      expect(pages).toHaveLength(1);
      const minutes = ((pages[0]?.at ?? 0) - START) / MINUTE;
      expect(minutes).toBeGreaterThanOrEqual(10);
      expect(minutes).toBeLessThanOrEqual(minutesMax);
    },
  );

  const TEN_HOURS = { service: "orders", to: START + 10 * HOUR };

  it("pages again on the next day, and closes after the repair", () => {
    const earlier = { service: "orders", from: START - DAY, to: TEN_HOURS.to - DAY };
    const changes = watch(1_000, 21, TEN_HOURS, [earlier]);
    expect(at("page", changes).map((one) => one.at)).toEqual([START + 10 * MINUTE]);
    expect(at("closed", changes)[0]?.at).toBeLessThan(TEN_HOURS.to + HOUR);
  });

  it("pages for a backlog that holds up a third of the orders", () => {
    const [page] = at("page", watch(1_000, 21, { ...TEN_HOURS, share: 1 / 3 }));
    // It takes five held orders of one kind, of which there are about seven per hour.
    expect(page?.at).toBeLessThan(START + 2 * HOUR);
  });

  it("only warns if the broker sees nothing wrong", () => {
    const changes = watch(1_000, 21, { ...TEN_HOURS, isSilent: true });
    expect(at("warning", changes)[0]?.at).toBeLessThan(START + 20 * MINUTE);
    expect(at("page", changes)).toEqual([]);
  });
});
