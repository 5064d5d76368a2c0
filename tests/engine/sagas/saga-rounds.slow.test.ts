import { describe, expect, it } from "vitest";
import { parseChart } from "../../../packages/core/src/charts/parse-chart.ts";
import { NonRetryableError } from "../../../packages/core/src/kernel/retry-errors.ts";
import { timeBudgetOf } from "../../../packages/core/src/ports/time-budget-of.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import { sagaModelOf } from "../../../packages/core/src/sagas/saga-model.ts";
import { createMemoryDatabase } from "../../../packages/core/src/stores/memory/memory-database.ts";
import { diagnoseInMemory } from "../../../packages/core/src/testing/fixtures/operations/diagnose-in-memory.ts";
import {
  publishedBy,
  sagaBench,
} from "../../../packages/core/src/testing/fixtures/sagas/saga-bench.ts";
import { sized } from "../../../packages/core/src/testing/fixtures/soak.ts";
import { manualClock } from "../../../packages/core/src/testing/kit/manual-clock.ts";
import { createMemoryEngine } from "../../../packages/core/src/testing/kit/memory-engine.ts";
import { assertReplayConsistent } from "../../../packages/core/src/testing/kit/replay-instance.ts";
import {
  type SimulatedClock,
  simulatedClock,
} from "../../../packages/core/src/testing/kit/simulated-clock.ts";
import { createMortality } from "../delivery/mortal-engine.ts";
import { createDice, times } from "../simulation/scenario.ts";

const DAY_MS = 86_400_000;
const nothing = async () => {};
const failing = (fields: object) => Object.assign(new Error("failed"), fields);

/** What the bank does with an attempt. `lost` applies the charge. */
const ERRORS = {
  paid: undefined,
  declined: new NonRetryableError("declined"),
  "402": failing({ status: 402 }),
  busy: failing({ status: 429 }),
  lost: failing({ code: "ECONNRESET" }),
};
type Answer = keyof typeof ERRORS;

function drawOrder(seed: number) {
  const dice = createDice(seed, "rounds");
  const rounds = dice.pick([1, 2, 3]);
  const place = dice.pick(["before", "before", "pivot", "after"]);
  const answers: Answer[] = ["paid", "declined", "declined", "declined", "402", "busy", "lost"];
  return {
    rounds,
    place,
    continues: place !== "pivot" && (rounds === 1 || dice.chance(0.3)),
    notifies: rounds > 1 && dice.pick([false, "sent", "bounced"]),
    waits: rounds > 1 && dice.pick([false, "early", "late"]),
    pauses: dice.chance(0.5),
    isConditional: place !== "pivot" && dice.chance(0.3),
    canShip: dice.chance(0.6),
    /** The two attempts of each round. */
    script: times(rounds, () => [dice.pick(answers), dice.pick(answers)]),
  };
}
type Order = ReturnType<typeof drawOrder>;

/** The calls that the providers must see, and the end, from the manual's rules alone. */
function predict({ rounds, place, continues, notifies, waits, pauses, canShip, script }: Order) {
  const log: string[] = [];
  const end = (value: string, letter?: string) => ({
    log: value === "failed" ? [...log, "release"] : log,
    value,
    letter,
  });
  for (const [at, [first, second]] of script.entries()) {
    const key = `charge/${at + 1}`;
    const card = waits && at > 0 ? `card ${at + 1}` : "first card";
    const attempts = first === "paid" || first === "declined" ? [first] : [first, second];
    log.push(...attempts.map(() => `${key} round ${at + 1} ${card}`));
    const last = attempts.at(-1);
    const isLost = attempts.includes("lost");
    const isRefused = !isLost && (last === "declined" || last === "402");
    if (isRefused && at + 1 < rounds) {
      if (notifies) log.push(`notify ${at + 1}`);
      continue;
    }
    if (last === "paid" || (isRefused && continues)) {
      log.push("ship");
      if (canShip) return end("completed");
      if (place !== "before") return end("ship", "paused");
      if (last === "paid") log.push(`refund ${key} ${card}`);
      return end("failed");
    }
    const isPaused = place === "after" || (place === "pivot" && !isRefused);
    if (isPaused || (pauses && last !== "declined")) return end("charge", "paused");
    return end("failed", isLost ? "unknown_outcome" : undefined);
  }
  throw new Error("the last round ends the step");
}

async function play(order: Order) {
  const { rounds, place, continues, notifies, waits, pauses, canShip, script } = order;
  const log: string[] = [];
  let conditions = 0;
  const short = (key: string) => key.replace("order/o-1/", "");
  type Call = Record<"idempotencyKey" | "stepIdempotencyKey", string> &
    Record<"attempt" | "round", number> & { received?: { card: string } };
  const cardOf = ({ received }: Call) => received?.card ?? "first card";
  async function notify({ round }: Call) {
    log.push(`notify ${round}`);
    if (notifies === "bounced") throw new TypeError("a bug");
  }
  const charge = {
    async invoke(call: Call) {
      const { round = 1, attempt, idempotencyKey } = call;
      log.push(`${short(idempotencyKey)} round ${round} ${cardOf(call)}`);
      const error = ERRORS[script[round - 1]?.[attempt - 1] as Answer];
      if (error) throw error;
    },
    ...(place === "before" && {
      compensate: async (call: Call) =>
        void log.push(`refund ${short(call.stepIdempotencyKey)} ${cardOf(call)}`),
    }),
    retry: new RetryPolicy({ maxAttempts: 2 }),
    ...(place === "pivot" && { pivot: true }),
    ...(pauses && { pauseOn: "retryable-error" }),
    ...(continues && { continueOn: "refusal" }),
    ...(order.isConditional && { when: () => ++conditions > 0 }),
    ...(rounds > 1 && {
      rounds,
      between: { ...(notifies && { notify }), ...(waits && { event: "NEW_CARD" }) },
    }),
  };
  const once = new RetryPolicy({ maxAttempts: 1 });
  const bench = sagaBench(() =>
    sagaBuilder("order", { defaults: { retry: once } })
      .step("reserve", { invoke: nothing, compensate: async () => void log.push("release") })
      .step("promise", {
        invoke: nothing,
        ...(place === "after" ? { pivot: true } : { readOnly: true }),
      })
      .step("charge", charge as never)
      .step("ship", {
        async invoke() {
          log.push("ship");
          if (!canShip) throw ERRORS.declined;
        },
      })
      .machine(),
  );
  const get = () => bench.client.get("order", "o-1");
  const send = (round: number) =>
    bench.client.send("order", "o-1", { type: "NEW_CARD", card: `card ${round}` });
  await bench.client.start("order", "o-1");
  for (let round = 2; waits && round <= rounds; round += 1) {
    if (waits === "late") await bench.advance(DAY_MS);
    if (waits === "early" || Object((await get())?.value).steps === "charge_wait")
      await send(round);
  }
  await bench.advance(DAY_MS);
  const { value, ledger = [] } = (await get()) ?? {};
  const letters = (await bench.openLetters()).filter(({ reason }) => reason !== "unused_event");
  const seen = {
    log,
    value: Object(value).steps ?? value,
    letter: letters.map(({ reason }) => reason).join() || undefined,
  };
  return { bench, seen, conditions, entries: ledger.filter(({ step }) => step === "charge") };
}

describe("a call with rounds or continueOn", () => {
  const first = Number(process.env.SAGASCOPE_TEST_SEED ?? 1);

  it(
    "goes on only after a proven refusal, with one new key for each round",
    async () => {
      for (const seed of times(sized(150, 3_000), (at) => first + at)) {
        const order = drawOrder(seed);
        const heading = `SAGASCOPE_TEST_SEED=${seed} ${JSON.stringify(order)}`;
        const { bench, seen, conditions, entries } = await play(order);
        expect(seen, heading).toEqual(predict(order));
        expect(conditions, heading).toBe(Number(order.isConditional));
        const earlier = entries.slice(0, -1);
        expect(earlier, heading).toMatchObject(
          earlier.map(() => ({ state: "refused", isSuperseded: true })),
        );
        const announced = publishedBy(bench, "order.charge.failed").filter(
          ({ data }) => Object(data).willRetry,
        );
        expect(announced, heading).toHaveLength(earlier.length);
        await assertReplayConsistent(bench, "order", "o-1");
      }
    },
    sized(180_000, 600_000),
  );

  it.each([
    ["rounds", { rounds: 2 }],
    ["continueOn", { continueOn: "refusal" }],
  ] as const)(
    "with %s does not go on if its key is refused after a crash, because the first attempt may have paid",
    async (_, options) => {
      const time = manualClock();
      const database = createMemoryDatabase({ clock: time });
      const { wrapStores, die, live } = createMortality();
      const payments: string[] = [];
      const shipments: string[] = [];
      const order = defineSaga("order")
        .step("charge", {
          async invoke({ idempotencyKey }) {
            if (payments.includes(idempotencyKey)) throw ERRORS.declined;
            payments.push(idempotencyKey);
            if (payments.length === 1) die(); // no later store call of this worker takes effect
          },
          compensate: nothing,
          ...options,
        })
        .step("ship", { invoke: async ({ subject }) => void shipments.push(subject) })
        .machine();
      const project = defineProject({ name: "shop", machines: [order] });
      const worker = (workerId: string) => ({ database, workerId, clock: simulatedClock(time) });

      const first = createMemoryEngine(project, { ...worker("first"), wrapStores });
      await first.client.start("order", "o-1");
      expect(await live(first.runUntilQuiet())).toBe(false);
      const next = createMemoryEngine(project, worker("next"));
      await next.advance(60_000);

      expect({ payments, shipments }).toEqual({ payments: ["order/o-1/charge/1"], shipments: [] });
      expect(await next.client.get("order", "o-1")).toMatchObject({
        shownStatus: "outcome_unknown",
      });
      expect(await next.openLetters()).toMatchObject([{ reason: "unknown_outcome" }]);
    },
  );
});

/** An order that pays with up to three cards. The bank declines every card that starts with `bad`. */
async function startCards(modes: { refund?: Error; ship?: Error } = {}) {
  const sent: string[] = [];
  const fails = (name: "refund" | "ship") => async () => {
    if (modes[name]) throw modes[name];
  };
  const bench = sagaBench(() =>
    defineSaga<unknown, { type: "NEW_CARD"; card: string }>("order")
      .step("charge", {
        async invoke({ received, idempotencyKey }) {
          const card = received?.card ?? "bad";
          sent.push(`${idempotencyKey.split("/").at(-1)} ${card}`);
          if (card.startsWith("bad")) throw ERRORS.declined;
        },
        compensate: fails("refund"),
        rounds: 3,
        between: { event: "NEW_CARD", timeoutMs: DAY_MS },
      })
      .step("ship", { invoke: fails("ship") })
      .machine(),
  );
  await bench.client.start("order", "o-1");
  await bench.advance(0);
  const offer = async (card: string) => {
    await bench.client.send("order", "o-1", { type: "NEW_CARD", card });
    await bench.advance(0);
  };
  return { ...bench, sent, offer, state: () => bench.client.get("order", "o-1") };
}

describe("an order between two rounds", () => {
  it("fails when its wait times out", async () => {
    const { advance, state } = await startCards();
    await advance(DAY_MS);
    expect(await state()).toMatchObject({
      value: "failed",
      context: { error: { step: "charge_wait", reason: "timeout" } },
    });
  });

  it("can be cancelled, and then takes no card", async () => {
    const { client, offer, sent, state } = await startCards();
    await client.cancel("order", "o-1");
    await offer("good");
    expect([sent, (await state())?.status]).toEqual([["1 bad"], "cancelled"]);
  });

  it("keeps nothing of its wait among its results", async () => {
    const { client, offer } = await startCards();
    await offer("good");
    expect(await client.result("order", "o-1")).toEqual({ charge: null, ship: null });
  });
});

describe.each([
  ["a pause", {}, "", "Its round 2 of 3 is due at DUE."],
  [
    "a wait that continues",
    { event: "NEW_CARD", onTimeout: "continue" },
    " for NEW_CARD",
    "A client or an operator can send it. Its round 2 of 3 is due at DUE, or as soon as NEW_CARD arrives.",
  ],
] as const)("%s between rounds", (_, form, awaited, timer) => {
  it.each([
    ["fixed", DAY_MS, false],
    ["computed", () => DAY_MS, false],
    ["fixed, after the pivot", DAY_MS, true],
  ])("starts each round when the diagnosis says: %s", async (_, timeoutMs, pivot) => {
    const sentAt: Date[] = [];
    const { client, advance, database } = sagaBench((clock) =>
      defineSaga("order")
        .step("deliver", { invoke: nothing, pivot, readOnly: !pivot })
        .step("charge", {
          async invoke({ round }) {
            sentAt.push(clock.now());
            if (round < 3) throw new NonRetryableError("declined");
          },
          rounds: 3,
          between: { ...form, timeoutMs },
        })
        .machine(),
    );
    await client.start("order", "o-1");
    await advance(0);
    const { diagnosis } = diagnoseInMemory(database, "o-1");
    expect(await client.step("order", "o-1", "charge")).toMatchObject({ roundsLeft: 2 });
    for (const ms of [DAY_MS - 1, 1, DAY_MS]) await advance(ms);
    expect(sentAt.map((at) => Number(at) - Number(sentAt[0]))).toEqual([0, DAY_MS, 2 * DAY_MS]);
    expect(diagnosis?.summary).toBe(
      `order is waiting at step charge${awaited}, after round 1 of 3 was refused (declined). ${timer.replace("DUE", `${sentAt[1]?.toISOString()}`)}`,
    );
    expect(await client.result("order", "o-1")).toEqual({ deliver: null, charge: null });
  });
});

describe("a restarted order", () => {
  it("repeats a kept charge with the key and the card of its round", async () => {
    const modes: Parameters<typeof startCards>[0] = {
      ship: ERRORS.declined,
      refund: ERRORS.declined,
    };
    const { act, offer, sent, state } = await startCards(modes);
    await offer("good");
    await act({ kind: "skip", call: "compensate_charge", answer: "kept" });
    modes.ship = undefined;
    await act({ kind: "restart" });
    expect([sent, (await state())?.value]).toEqual([["1 bad", "2 good", "2 good"], "completed"]);
  });

  it("begins with the first round once its charge is refunded", async () => {
    const { act, offer, sent, state } = await startCards({ ship: ERRORS.declined });
    await offer("good");
    await act({ kind: "restart" });
    expect(sent).toEqual(["1 bad", "2 good", expect.stringMatching(/^[3-9] bad$/)]);
    expect((await state())?.value).toEqual({ steps: "charge_wait" });
  });
});

describe("a wait with rounds", () => {
  const orderOf = (log: string[], timeoutMs: number | (() => number) = DAY_MS) =>
    defineSaga("order")
      .waitFor("approval", {
        event: "APPROVE",
        timeoutMs,
        rounds: 3,
        between: { notify: ({ round }) => log.push(`reminder ${round}`) },
      })
      .machine();

  it.each([
    [0.5, "completed", []],
    [2.5, "completed", ["reminder 1", "reminder 2"]],
    [3.5, "failed", ["reminder 1", "reminder 2"]],
  ])("that is approved after %s days ends as %s", async (days, value, reminders) => {
    for (const timeoutMs of [DAY_MS, () => DAY_MS]) {
      const log: string[] = [];
      const { client, advance } = sagaBench(() => orderOf(log, timeoutMs));
      await client.start("order", "o-1");
      await advance(days * DAY_MS);
      await client.send("order", "o-1", { type: "APPROVE" });
      await advance(0);
      expect([(await client.get("order", "o-1"))?.value, log]).toEqual([value, reminders]);
    }
  });

  it("is overdue only after all of them", () => {
    expect(Math.floor(Number(timeBudgetOf(orderOf([]))) / DAY_MS)).toBe(3);
  });

  it("lists its reminder before itself, and takes no state for a backoff", () => {
    expect(sagaModelOf(parseChart(orderOf([]).chart))?.steps).toMatchObject([
      { name: "approval_notify", betweenRoundsOf: "approval", continueOn: "any-error" },
      { name: "approval", rounds: 3 },
    ]);
  });
});

describe('a step with continueOn: "any-error"', () => {
  const circular: Record<string, unknown> = {};
  circular.self = circular;

  it.each([
    ["a bug", () => Promise.reject(new TypeError("x is undefined"))],
    ["a lost response", () => Promise.reject(ERRORS.lost)],
    ["a refusal", () => Promise.reject(ERRORS.declined)],
    ["a timeout", (clock: SimulatedClock) => clock.sleep(DAY_MS / 4)],
    ["a result that cannot be stored", async () => circular],
  ])(
    "lets a shipped order complete after %s",
    async (_name, send: (clock: SimulatedClock) => Promise<unknown>) => {
      const bench = sagaBench((clock) =>
        defineSaga("order", { defaults: { retry: new RetryPolicy({ maxAttempts: 2 }) } })
          .step("ship", { invoke: nothing, pivot: true })
          .step("mail", { invoke: () => send(clock), continueOn: "any-error" })
          .machine(),
      );
      await bench.client.start("order", "o-1");
      await bench.advance(DAY_MS);
      expect([await bench.client.result("order", "o-1"), await bench.reported()]).toEqual([
        { ship: null },
        [],
      ]);
    },
  );
});

describe("the declaration of rounds and continueOn", () => {
  const undo = { compensate: nothing };
  it.each([
    [{ rounds: 1 }, "an integer from 2 to 20"],
    [{ rounds: 21 }, "an integer from 2 to 20"],
    [{ between: { event: "A" } }, "has between, but no rounds"],
    [{ rounds: 2, between: { timeoutMs: 5, onTimeout: "fail" } }, "but no between.event"],
    [{ rounds: 2, between: { event: "A", onTimeout: "continue" } }, "but no between.timeoutMs"],
    [{ rounds: 2, between: { timeoutMs: 5, onTimeout: "retry" } }, "'fail' or 'continue' as"],
    [{ rounds: 2, between: { timeoutMs: "1d" } }, "between.timeoutMs of step 'charge' must be"],
    [{ rounds: 2, between: { notfy: nothing } }, "'notify'"],
    [{ rounds: 2, keyPerAttempt: true }, "both rounds and keyPerAttempt"],
    [{ rounds: 2, ...undo, compensateOnFailure: true }, "both rounds and compensateOnFailure"],
    [{ continueOn: "always" }, "must be 'refusal' or 'any-error'"],
    [{ continueOn: "refusal", pivot: true }, "both continueOn and pivot"],
    [{ continueOn: "any-error", ...undo }, "nothing to undo, and compensate"],
    [{ continueOn: "any-error", rounds: 2 }, "nothing to undo, and rounds"],
    [
      {
        continueOn: "refusal",
        input: () => 1,
        invoke: defineSaga("child").step("a", { invoke: nothing }).machine(),
      },
      "set continueOn on the steps of that saga",
    ],
  ])("refuses the options %$", (options, problem) => {
    expect(() =>
      defineSaga("order").step("charge", { invoke: nothing, ...options } as never),
    ).toThrow(problem);
  });

  it("refuses them in a parallel group, and a wait that cannot end a round or cannot fail", () => {
    const saga = () => defineSaga("order");
    expect(() => saga().parallel("both", { a: { invoke: nothing, rounds: 2 } as never })).toThrow(
      "in a parallel group",
    );
    expect(() => saga().waitFor("a", { event: "A", rounds: 2 })).toThrow("no timeoutMs");
    expect(() =>
      saga()
        .step("ship", { invoke: nothing, pivot: true })
        .step("a", { invoke: nothing, rounds: 2, between: { event: "A", timeoutMs: 5 } }),
    ).toThrow("remove between.timeoutMs from 'a'");
    expect(() =>
      saga().step("a", { invoke: nothing, rounds: 2 }).step("a_wait", { invoke: nothing }),
    ).toThrow("duplicate step 'a_wait'");
  });
});
