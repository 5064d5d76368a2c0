// Whole days, from real sagas to the pager. Each day states how often it may wake someone.
import { setTimeout as delay } from "node:timers/promises";
import { describe, expect, it, onTestFinished } from "vitest";
import { NonRetryableError } from "../../../packages/core/src/kernel/retry-errors.ts";
import { openShop, type Shop } from "./shop.ts";
import { BANK_USERS, DUNNING } from "./shop-project.ts";

const status = (code: number) =>
  Object.assign(new Error(`bank answered ${code}`), { status: code });
const hangUp = () => Object.assign(new Error("socket hang up"), { code: "ECONNRESET" });
const declined = () => new NonRetryableError("card declined");
const usual = (n: number) => (n % 10 === 0 ? declined() : undefined);

interface Day {
  readonly shop: Shop;
  /** The orders of one interval. */
  readonly traffic: number;
  /** Orders arrive in intervals of two minutes. */
  run(minutes: number, ...machines: string[]): Promise<void>;
}

async function abandon({ shop, traffic }: Day, isPaid: (at: number) => boolean): Promise<string[]> {
  const carts = await shop.place(5 * traffic, "checkout");
  const paid = carts.filter((_, at) => isPaid(at));
  await Promise.all(paid.map((cart) => shop.client.send("checkout", cart, { type: "PAID" })));
  await shop.pass(45);
  return paid;
}

/** Each worker starts before the last one stops. For a while, the old version has the shards of the new one's instances. */
async function deploy({ shop, traffic, run }: Day, minutes: number): Promise<void> {
  const replaceWorker = (version?: "2") =>
    shop.startWorker({ version }).then(shop.stopOldestWorker);
  await replaceWorker("2");
  shop.bank.answer = () => status(429);
  await shop.place(traffic, "renewal").then(shop.settle);
  shop.bank.answer = usual;
  await replaceWorker();
  shop.held = "renewal";
  await shop.pass(2);
  await shop.awaitHeld();
  await run(minutes);
  await replaceWorker("2");
  shop.held = "";
}

/** Half a day away, whenever the test runs. */
const NIGHTLY = `0 ${(new Date().getUTCHours() + 12) % 24} * * *`;
const locked = () => new NonRetryableError("the period is locked");

async function schedule(
  { shop }: Day,
  cron: string,
  machine = "rental",
  overlap: "allow" | "skip" | "wait" = "allow",
): Promise<void> {
  const schedules = [{ name: "close", cron, machine, overlap, input: { n: 1 } }];
  await shop.startWorker({ schedules });
  await shop.stopOldestWorker();
  await shop.runSchedule();
}

async function wave({ shop }: Day, machine: string, count: number): Promise<string[]> {
  const subjects = await shop.place(count, machine);
  await shop.pass(2);
  return subjects;
}

/** The job runs at this interval, and orders arrive just after each run. */
async function runFromCron({ shop, traffic }: Day, minutes: number, runs: number): Promise<void> {
  for (let count = 0; count < runs; count += 1) {
    await shop.runOnce();
    await shop.place(traffic);
    await shop.pass(minutes);
  }
}

/** The worker is down for a minute while orders arrive, and then runs for some minutes. */
async function crash({ shop, traffic }: Day, upMinutes: number): Promise<void> {
  await shop.stopOldestWorker();
  await shop.place(traffic);
  await shop.pass(1);
  await shop.startWorker();
  await shop.pass(upMinutes);
}

/** The hotel is down for some minutes, while orders arrive at first. All of them finish afterwards. */
async function outage(day: Day, minutes: number, machines = ["booking"]): Promise<void> {
  const { shop, traffic } = day;
  shop.bank.answer = () => status(503);
  for (const machine of machines) await shop.place(traffic, machine);
  const awaitGates = (field: string) =>
    shop.awaitRows(`service_gate WHERE state ? '${field}' OFFSET ${machines.length - 1}`);
  await awaitGates("failing");
  await shop.pass(1);
  await awaitGates("closedAtMs");
  // Time passes in small steps at first, because a gate expires if no call reaches it for two minutes.
  let passed = 1;
  for (const step of [1, 2, 2, 2, 7, 15, 30]) {
    if (passed >= minutes) return;
    await shop.pass(step);
    passed += step;
  }
}

async function recover({ shop }: Day): Promise<void> {
  shop.bank.answer = () => undefined;
  await shop.pass(1);
  await shop.awaitRows("effect WHERE status = 'pending' AND parked_at IS NOT NULL", false);
  await shop.settle();
}

const MAINTENANCE = { target: "service:booking/hotel", reason: "maintenance", pausedBy: "ada" };

/** Its name, the fewest and the most pages, and what happens between an ordinary morning and evening. */
const DAYS: readonly (readonly [string, number, number, (day: Day) => Promise<void>])[] = [
  [
    "all workers are down, and orders wait",
    1,
    1,
    async ({ shop, run }) => {
      await shop.stopOldestWorker();
      await run(20, ...BANK_USERS);
      await shop.startWorker();
    },
  ],
  [
    "the bank refuses every order after a deploy",
    1,
    1,
    async ({ shop, run, traffic }) => {
      shop.bank.answer = () => new NonRetryableError("unknown parameter: amount_cents");
      await run(120 / traffic);
      await shop.pass(300);
      expect(shop.openKeys.size).toBe(1);
    },
  ],
  [
    "50 new charges are unknown, while an old one is unsettled",
    2,
    2,
    async ({ shop, run }) => {
      shop.bank.answer = hangUp;
      await shop.place(1);
      await shop.settle();
      shop.bank.answer = usual;
      await run(20);
      expect(shop.pages).toHaveLength(1);
      shop.bank.answer = hangUp;
      for (let wave = 0; wave < 5; wave += 1) await shop.place(10).then(() => shop.pass(2));
    },
  ],
  [
    "one outage hits four sagas with three errors",
    1,
    8,
    async ({ shop, run }) => {
      for (const error of [() => status(429), () => status(502), hangUp]) {
        shop.bank.answer = error;
        await run(8, ...BANK_USERS);
      }
    },
  ],
  [
    "the bank throttles every order until it is compensated",
    1,
    1,
    async ({ shop, run }) => {
      shop.bank.answer = () => status(429);
      await run(16);
    },
  ],
  [
    "the bank is down, and patient retries last",
    1,
    1,
    async ({ shop, run }) => {
      shop.bank.answer = () => status(429);
      await run(4, "renewal");
      expect(shop.pages).toEqual([]);
      await run(8, "renewal");
    },
  ],
  ...["order", "renewal"].map(
    (machine) =>
      [
        `the provider of ${machine} flaps`,
        1,
        1,
        async ({ shop, run }: Day) => {
          for (let flap = 0; flap < 3; flap += 1) {
            shop.bank.answer = () => status(429);
            await run(8, machine);
            shop.bank.answer = usual;
            await run(6, machine);
          }
        },
      ] as const,
  ),
  [
    "a hotel is down for an hour",
    1,
    1,
    async (day) => {
      await outage(day, 60);
      expect(day.shop.pages).toEqual([
        expect.stringMatching(/booking › hotel is unavailable · \d+ waiting: .*503/),
      ]);
      expect([day.shop.openKeys.size, await day.shop.warnings()]).toEqual([1, []]);
      await recover(day);
      expect(await day.shop.warnings()).toEqual([]);
    },
  ],
  [
    "a hotel that two sagas share is down",
    1,
    1,
    (day) => outage(day, 15, ["trip", "cruise"]).then(() => recover(day)),
  ],
  ["a hotel is down for a minute", 0, 0, (day) => outage(day, 1).then(() => recover(day))],
  [
    "a hotel flaps",
    1,
    1,
    async (day) => {
      for (let flap = 0; flap < 3; flap += 1) {
        await outage(day, 7);
        await recover(day);
        await day.run(4, "booking");
      }
    },
  ],
  [
    "a hotel is paused for hours",
    0,
    0,
    async (day) => {
      const { shop, traffic } = day;
      await shop.gates.pause(MAINTENANCE);
      await delay(2_000); // workers read the pauses once per second
      await shop.place(traffic, "booking");
      await shop.awaitRows("effect WHERE parked_at IS NOT NULL");
      for (const minutes of [2, 20, 120]) await shop.pass(minutes);
      await shop.gates.resume(MAINTENANCE.target);
      await recover(day);
      expect(await shop.warnings()).toEqual([]);
    },
  ],
  [
    "a hotel is paused just after its maintenance has begun",
    0,
    0,
    async (day) => {
      await outage(day, 3);
      await day.shop.gates.pause(MAINTENANCE);
      await day.shop.pass(60);
      await day.shop.gates.resume(MAINTENANCE.target);
      await recover(day);
    },
  ],
  [
    "a limit is paused while its calls are in a long backoff",
    0,
    0,
    async ({ shop }) => {
      shop.bank.answer = () => status(429);
      await shop.place(6, "transfer").then(shop.settle);
      await shop.gates.pause({ ...MAINTENANCE, target: "limit:hotels" });
      for (const minutes of [2, 10]) await shop.pass(minutes);
      expect(await shop.warnings()).toEqual([]);
      await shop.gates.resume("limit:hotels");
      shop.bank.answer = () => undefined;
      for (const minutes of [2, 10]) await shop.pass(minutes);
    },
  ],
  ...(["skip", "wait"] as const).map(
    (overlap) =>
      [
        `a scheduled run waits for a paused hotel, with overlap ${overlap}`,
        0,
        0,
        async (day: Day) => {
          const { shop } = day;
          await shop.gates.pause(MAINTENANCE);
          await schedule(day, NIGHTLY, "tour", overlap);
          await shop.awaitRows("effect WHERE parked_at IS NOT NULL");
          await shop.runSchedule();
          await shop.pool.query(`
            UPDATE sagascope.schedule SET next_at = next_at - interval '10 minutes', runs = (
              SELECT json_agg(run::jsonb || jsonb_build_object('scheduledFor', now() - interval '10 minutes'))
              FROM json_array_elements(runs) run)`);
          await shop.pass(10);
          expect(await shop.warnings()).toEqual([]);
          // The run stays active, as it waits for its payment.
          await shop.gates.resume(MAINTENANCE.target);
          await shop.awaitRows("effect WHERE status = 'pending'", false);
          await shop.settle();
          expect(await shop.warnings()).toEqual([]);
          await shop.pass(2);
          expect(await shop.warnings()).toEqual([expect.stringMatching(/schedule close are late/)]);
        },
      ] as const,
  ),
  [
    "no checkout is paid any more",
    1,
    1,
    async (day) => {
      await abandon(day, (at) => at % 5 > 0);
      for (let count = 0; count < 50; count += 5 * day.traffic) await abandon(day, () => false);
      await abandon(day, () => true);
    },
  ],
  ["a deploy leaves instances held for ten minutes", 1, 1, (day) => deploy(day, 10)],
  [
    "every charge is refused, in a step with rounds",
    1,
    1,
    async (day) => {
      const { shop } = day;
      await wave(day, "basket", 20);
      shop.bank.answer = () => new NonRetryableError("unknown parameter: amount_cents");
      await wave(day, "basket", 50);
      expect(shop.pages).toEqual([
        expect.stringMatching(/charge.* nearly every saga.* wait for NEW_CARD.*amount_cents/),
      ]);
      // Some customers try all their cards, and are followed by others who do not.
      const persistent = await wave(day, "basket", 12);
      for (let card = 0; card < 2; card += 1) {
        for (const one of persistent) await shop.client.send("basket", one, { type: "NEW_CARD" });
        await shop.pass(2);
      }
      await wave(day, "basket", 12);
      await shop.pass(300);
      expect(shop.openKeys.size).toBe(1);
      shop.bank.answer = () => undefined;
      await wave(day, "basket", 10);
      await shop.pass(16);
      expect(shop.openKeys.size).toBe(0);
      await shop.pass(3 * 1_440);
    },
  ],
  [
    "every charge is refused until the waits for another card have timed out",
    1,
    1,
    async (day) => {
      const { shop } = day;
      await wave(day, "basket", 20);
      shop.bank.answer = declined;
      await wave(day, "basket", 30);
      await shop.pass(3 * 1_440);
      await wave(day, "basket", 20);
      expect(shop.pages).toHaveLength(1);
      for (let days = 0; days < 4; days += 1) await shop.pass(1_440);
      expect(shop.openKeys.size).toBe(1);
      shop.bank.answer = () => undefined;
      await wave(day, "basket", 10);
    },
  ],
  [
    "a third of the first cards is declined",
    0,
    0,
    async (day) => {
      const { shop } = day;
      await wave(day, "basket", 10);
      shop.bank.answer = (n, _attempt, round) =>
        n % 3 === 0 && round === 1 ? declined() : undefined;
      for (let count = 0; count < 3; count += 1) {
        await wave(day, "basket", 50);
        await wave(day, "fallback", 20);
      }
      expect(await shop.warnings()).toEqual([]);
      await shop.pass(3 * 1_440);
    },
  ],
  ...(
    [
      [
        "a third of the invoices is declined for a day or for good",
        (n) => [1, 1, 2, 1, 1, 4][n % 6],
      ],
      ["every invoice is declined at first, as always", (n) => [2, 2, 3, 2, 4][n % 5]],
    ] satisfies [string, (n: number) => number | undefined][]
  ).flatMap(([name, payingRoundOf]) =>
    Object.keys(DUNNING).map(
      (machine) =>
        [
          `${name}, in the dunning of ${machine}`,
          0,
          0,
          async (day: Day) => {
            day.shop.bank.answer = (n, _attempt, round) =>
              round === payingRoundOf(n) ? undefined : declined();
            for (const count of [20, 0, 50, 0, 0]) {
              await wave(day, machine, count);
              await day.shop.pass(1_440);
            }
          },
        ] as const,
    ),
  ),
  [
    "every charge is refused, in a dunning that used to succeed at once",
    1,
    1,
    async (day) => {
      const { shop } = day;
      await wave(day, "invoice", 20);
      shop.bank.answer = () => new NonRetryableError("unknown parameter: amount_cents");
      await wave(day, "invoice", 50);
      expect(shop.pages).toEqual([
        expect.stringMatching(/charge.* nearly every saga.* wait for the next round.*amount_cents/),
      ]);
      shop.bank.answer = () => undefined;
      await shop.pass(1_440);
      await shop.pass(16);
    },
  ],
  ...(
    [
      ["the first provider refuses all, and a fallback round pays", "fallback", declined],
      ["a step is always refused, and its sagas continue", "voucher", declined],
      ["a step is always throttled, and its sagas continue", "receipt", () => status(429)],
    ] as const
  ).map(
    ([name, machine, error]) =>
      [
        name,
        0,
        0,
        async (day: Day) => {
          const { shop } = day;
          await wave(day, machine, 12);
          shop.bank.answer = (_n, _attempt, round) => (round === 1 ? error() : undefined);
          for (let count = 0; count < 2; count += 1) {
            await wave(day, machine, 50);
            expect(await shop.warnings()).toEqual([
              expect.stringMatching(`${machine} .* nearly every saga.*${error().message}`),
            ]);
          }
          shop.bank.answer = () => undefined;
          await wave(day, machine, 10);
          expect(await shop.warnings()).toEqual([]);
        },
      ] as const,
  ),
  [
    "a schedule's run is refused every night",
    1,
    1,
    async (day) => {
      const { shop } = day;
      await schedule(day, NIGHTLY);
      shop.bank.answer = locked;
      for (let night = 0; night < 9; night += 1) {
        await shop.runSchedule();
        expect(shop.pages).toEqual([
          expect.stringMatching(/rental › charge: schedule close is failing.*period is locked/),
        ]);
        await shop.pass(1_440);
        expect(shop.openKeys.size).toBe(1);
      }
      shop.bank.answer = usual;
      await shop.runSchedule();
    },
  ],
  [
    "a nightly run is refused, and succeeds when it is restarted",
    1,
    1,
    async (day) => {
      const { shop } = day;
      await schedule(day, NIGHTLY);
      shop.bank.answer = locked;
      const subject = await shop.runSchedule();
      await shop.act("restart", "rental", subject);
      await shop.pass(60);
      expect(shop.openKeys.size).toBe(1);
      shop.bank.answer = usual;
      await shop.act("restart", "rental", subject);
    },
  ],
  [
    "a nightly run is cancelled",
    0,
    0,
    async (day) => {
      await schedule(day, NIGHTLY, "checkout");
      const { rows } = await day.shop.pool.query("SELECT last_subject FROM sagascope.schedule");
      await day.shop.act("cancel", "checkout", rows[0].last_subject);
    },
  ],
  [
    "one run of a schedule that runs every minute is refused",
    0,
    0,
    async (day) => {
      const { shop } = day;
      await schedule(day, "* * * * *");
      for (let count = 0; count < 3; count += 1) {
        shop.bank.answer = () => {
          shop.bank.answer = usual;
          return locked();
        };
        await shop.runSchedule();
        await shop.runSchedule();
      }
    },
  ],
  [
    "three runs in a row of a schedule that runs every minute are refused",
    1,
    1,
    async (day) => {
      const { shop } = day;
      await schedule(day, "* * * * *");
      shop.bank.answer = locked;
      for (let count = 0; count < 3; count += 1) await shop.runSchedule();
      shop.bank.answer = usual;
      await shop.runSchedule();
    },
  ],
  [
    "orders wait for the next run of a cron job",
    0,
    0,
    async (day) => {
      await day.shop.stopOldestWorker();
      await runFromCron(day, 5, 2);
      await runFromCron(day, 12, 4);
      await runFromCron(day, 20, 3);
      expect(await day.shop.warnings()).toEqual([]);
      await day.shop.startWorker();
    },
  ],
  [
    "a cron job stops",
    1,
    1,
    async (day) => {
      const { shop } = day;
      await shop.stopOldestWorker();
      await runFromCron(day, 2, 3);
      await shop.pass(12);
      expect(shop.pages).toEqual([]);
      await shop.pass(2);
      expect(shop.pages).toEqual([expect.stringMatching(/shop has missed a run/)]);
      await runFromCron(day, 2, 2);
      expect(shop.openKeys.size).toBe(0);
      await shop.startWorker();
    },
  ],
  [
    "a worker crashes every few minutes",
    // The first outage is resolved after a minute, before anything shows that a loop has begun.
    2,
    2,
    async (day) => {
      await crash(day, 3);
      expect(day.shop.openKeys.size).toBe(0);
      for (const upMinutes of [3, 2, 10, 3, 14, 3]) await crash(day, upMinutes);
      expect(day.shop.openKeys.size).toBe(1);
      await day.shop.pass(13);
      expect(day.shop.openKeys.size).toBe(0);
    },
  ],
  [
    "a worker crashes twice, an hour apart",
    2,
    2,
    async (day) => {
      await crash(day, 2);
      await day.shop.pass(60);
      await crash(day, 2);
      expect(day.shop.openKeys.size).toBe(0);
    },
  ],
  [
    "checkouts are abandoned, and an event is repeated",
    0,
    0,
    async (day) => {
      for (let wave = 0; wave < 6; wave += 1) {
        const [paid = ""] = await abandon(day, (at) => at % 5 > 1);
        await day.shop.client.send("checkout", paid, { type: "PAID" }).catch(() => {});
      }
    },
  ],
  [
    "nearly all checkouts are abandoned, as on every day",
    0,
    0,
    async (day) => {
      let n = 0;
      for (let count = 0; count < 80; count += 5 * day.traffic)
        await abandon(day, () => ++n % 20 === 0);
    },
  ],
  [
    "calls succeed at their third attempt",
    0,
    0,
    async ({ shop, run }) => {
      shop.bank.answer = (_n, attempt) => (attempt < 3 ? status(429) : undefined);
      await run(12, "order", "renewal");
    },
  ],
  [
    "a burst of cards is declined",
    0,
    0,
    async ({ shop }) => {
      shop.bank.answer = declined;
      await shop.place(30);
      await shop.pass(2);
    },
  ],
  [
    "a tenth of the attempts is throttled",
    0,
    0,
    async ({ shop, run }) => {
      let attempts = 0;
      let unlucky: number | undefined;
      shop.bank.answer = (n) => {
        unlucky ??= n; // this one is throttled every time
        return ++attempts % 10 === 0 || n === unlucky ? status(429) : undefined;
      };
      await shop.place(1, "renewal").then(shop.settle);
      await run(20, "order", "renewal");
    },
  ],
  [
    "a batch waits for its rate limit",
    0,
    0,
    async ({ shop, run }) => {
      await shop.place(40, "mailing");
      await run(6);
      await shop.pass(120);
    },
  ],
  ["a rolling deploy holds instances for three minutes", 0, 0, (day) => deploy(day, 2)],
  [
    "the database restarts",
    0,
    0,
    async ({ shop, traffic }) => {
      await shop.stopOldestWorker();
      await shop.place(traffic);
      await shop.pool.query(`
      UPDATE sagascope.worker SET stopped_at = NULL, heartbeat_at = now() - interval '70 seconds';
      UPDATE sagascope.delivery SET due_at = now() - interval '70 seconds';
      UPDATE sagascope.alert_watch SET evaluated_at = now() - interval '70 seconds'`);
      await shop.settle();
      await shop.startWorker();
    },
  ],
];

/** These leave work for a person. Every other page must be resolved by the evening. */
const STAY_OPEN = /unknown|three errors/;

describe.each([2, 12])("with %i orders in two minutes", (traffic) => {
  it.each(DAYS)("%s: %i to %i pages", { timeout: 300_000 }, async (name, least, most, happen) => {
    const shop = await openShop();
    onTestFinished(shop.close);
    const run = async (minutes: number, ...machines: string[]): Promise<void> => {
      for (let minute = 0; minute < minutes; minute += 2) {
        for (const machine of machines.length > 0 ? machines : ["order"])
          await shop.place(traffic, machine);
        await shop.pass(2);
      }
    };
    const ordinaryHours = async (): Promise<void> => {
      shop.bank.answer = usual;
      for (const minutes of [2, 20, 240]) {
        await shop.place(4 + traffic);
        await shop.pass(minutes);
      }
    };
    await ordinaryHours();
    expect(shop.pages).toEqual([]);
    await happen({ shop, traffic, run });
    await ordinaryHours();
    expect(shop.pages.length, shop.pages.join("\n")).toBeGreaterThanOrEqual(least);
    expect(shop.pages.length, shop.pages.join("\n")).toBeLessThanOrEqual(most);
    if (!STAY_OPEN.test(name)) expect([...shop.openKeys]).toEqual([]);
  });
});

it("a shop with five orders a day is not paged in a week, but on the day that its bank is down", {
  timeout: 300_000,
}, async () => {
  const shop = await openShop();
  onTestFinished(shop.close);
  const days = async (count: number): Promise<void> => {
    for (let order = 0; order < 5 * count; order += 1)
      await shop.place(1).then(() => shop.pass(288));
  };
  shop.bank.answer = (n, attempt) =>
    n % 3 === 0 ? declined() : n % 4 === 0 && attempt === 1 ? status(429) : undefined;
  await days(7);
  expect(shop.pages).toEqual([]);
  shop.bank.answer = () => status(429);
  await days(2);
  expect(shop.pages).toHaveLength(1);
});
