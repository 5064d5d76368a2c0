import { readFileSync } from "node:fs";
import { transformSync } from "esbuild";
import { describe, expect, it } from "vitest";
import * as xstate from "xstate";
import { assertVerified } from "../../packages/core/src/testing/kit/assert-verified.ts";
import { createMemoryEngine } from "../../packages/core/src/testing/kit/memory-engine.ts";
import { simulatedClock } from "../../packages/core/src/testing/kit/simulated-clock.ts";
import * as sagascope from "../../packages/sagascope/src/index.ts";
import { lostAnswer, outage, refusal } from "../../tests/engine/sagas/forward-shop.ts";
import { fromRoot } from "../steps/paths.mjs";

const DAY_MS = 86_400_000;
const START = "2027-12-31T12:00:00.000Z";
/** The ends of the first months of a subscription that begins at `START`. */
const MONTH_ENDS = ["01-31", "02-29", "03-31", "04-30"].map((day) => `2028-${day}T12:00:00.000Z`);
const EXTENSIONS = MONTH_ENDS.map((end) => `extend ${end}`);
const PROVIDERS = ["bank", "carrier", "mail", "fleet", "stock", "licences"];
const page = readFileSync(fromRoot("docs/how-to/saga-recipes.md"), "utf8");

/**
 * Run a recipe as printed. Every call first meets an outage, then loses its response, and then gets its answer. With
 * `down`, only the call that it names fails, for a time.
 */
async function start(name, input, refused = [], down = undefined) {
  const calls = new Set();
  let downUntilMs;
  const books = new Map();
  const attempts = new Map();
  const method =
    (verb) =>
    async (what, key = `undo ${what}`) => {
      const call = `${verb} ${what}`;
      calls.add(call);
      if (call === down?.call) {
        downUntilMs ??= engine.clock.now().getTime() + down.forMs;
        if (engine.clock.now().getTime() < downUntilMs) throw outage;
      }
      attempts.set(key, (attempts.get(key) ?? 0) + 1);
      if (!down && attempts.get(key) === 1) throw outage;
      if (refused.includes(call)) throw refusal;
      if (verb === "reverse") books.delete(what);
      else books.set(key, call);
      if (!down && attempts.get(key) === 2) throw lostAnswer;
      return { id: "1Z" };
    };
  const provider = new Proxy({}, { get: (_, verb) => method(verb) });
  const [source] = page.split(`title="${name}.ts"`)[1].split("```");
  const module = {};
  const load = new Function(
    "module",
    "require",
    transformSync(source, { loader: "ts", format: "cjs" }).code,
  );
  const providers = Object.fromEntries(PROVIDERS.map((one) => [one, provider]));
  load(module, (id) => ({ sagascope, xstate, "./providers.js": providers })[id]);
  const machines = Object.values(module.exports);
  const project = sagascope.defineProject({ name: "shop", machines });
  const engine = createMemoryEngine(project, { clock: simulatedClock(new Date(START)) });
  await engine.client.start(name, "s-1", input);
  return {
    project,
    engine,
    calls,
    send: (event) => engine.client.send(name, "s-1", event),
    /** The providers' books and the open dead letters after some days. */
    async after(days = 1) {
      await engine.advance(days * DAY_MS);
      const letters = (await engine.openLetters()).map(({ reason }) => `dead letter ${reason}`);
      return [...[...books.values()].sort(), ...letters];
    },
  };
}

it.each([
  ["APPROVE", 0.5, ["pay DE1"]],
  ["APPROVE", 1.5, ["pay DE1", "send reminder"]],
  ["APPROVE", 5, ["pay DE1", "send escalation", "send reminder"]],
  ["REJECT", 1.5, ["send reminder"]],
  ["APPROVE", 10, ["send escalation", "send reminder", "dead letter unused_event"]],
])("an expense that receives %s after %d days", async (type, days, books) => {
  const { after, send } = await start("expense", { iban: "DE1" });
  await after(days);
  await send({ type });
  expect(await after(10)).toEqual(books);
});

it("a payout run pays everybody but a closed account", async () => {
  const { after } = await start("payouts", { ibans: [..."abcdefghij"] }, ["pay c"]);
  expect(await after()).toEqual([
    ...[..."abdefghij"].map((iban) => `pay ${iban}`),
    "send c failed",
  ]);
});

it("a ride goes to the first who accepts, and is refunded if nobody does", async () => {
  const [taken, ignored] = await Promise.all(
    [1, 2].map(() => start("ride", { cents: 5, waitMs: 60_000 })),
  );
  await taken.send({ type: "PARTNER_ACCEPTED", company: "cabs" });
  await taken.send({ type: "DRIVER_ACCEPTED", plate: "B-1" });
  expect(await taken.after()).toEqual(["charge 5", "dispatch cabs", "dead letter unused_event"]);
  expect(await ignored.after()).toEqual([]);
});

it("an order books every shipment, or is refunded", async () => {
  const booked = await start("basket", { cents: 5, skus: ["a", "b"] });
  expect(await booked.after()).toEqual(["book a", "book b", "charge 5", "reserve a", "reserve b"]);
  const refunded = await start("basket", { cents: 5, skus: ["a"] }, ["book a"]);
  expect(await refunded.after()).toEqual([]);
});

it("a subscription refunds only the period that fails", async () => {
  const { after } = await start("subscription", undefined, [EXTENSIONS[2]]);
  expect(await after(200)).toEqual(["charge 900", "charge 900", EXTENSIONS[0], EXTENSIONS[1]]);
});

it("a subscription is billed by calendar month, on the last day of a shorter one", async () => {
  const { engine, calls } = await start("subscription", undefined, [], {});
  for (const [index, end] of MONTH_ENDS.slice(0, -1).entries()) {
    await engine.advance(Date.parse(end) - engine.clock.now().getTime() - 1);
    expect(calls, end).not.toContain(EXTENSIONS[index + 1]);
    await engine.advance(1);
    expect(calls, end).toContain(EXTENSIONS[index + 1]);
  }
});

it.each([
  ["before its first charge", {}, undefined, []],
  ["while the bank is down", { call: "charge 900", forMs: 300_000 }, 60_000, []],
  ["after a billing's charge", { call: EXTENSIONS[0], forMs: 300_000 }, 60_000, []],
  ["between billings", {}, 60_000, ["charge 900", EXTENSIONS[0]]],
  [
    "during its second billing",
    { call: EXTENSIONS[1], forMs: 300_000 },
    31 * DAY_MS + 60_000,
    ["charge 900", EXTENSIONS[0]],
  ],
])("a subscription that is cancelled %s stops billing", async (_, down, afterMs, books) => {
  const { engine, after } = await start("subscription", undefined, [], down);
  if (afterMs !== undefined) await engine.advance(afterMs);
  await engine.client.cancel("subscription", "s-1");
  expect(await after(100)).toEqual(books);
  expect((await engine.client.get("subscription", "s-1")).value).toBe("ended");
});

it("a subscription passes verification", async () => {
  const { project } = await start("subscription");
  expect(() => assertVerified(project)).not.toThrow();
});

/** A run of each recipe that reaches all of its steps, and the call whose refusal undoes it. */
const STORIES = {
  expense: {
    input: { iban: "DE1" },
    event: { type: "APPROVE" },
    eventDay: 5,
    optional: "send reminder",
  },
  payouts: { input: { ibans: ["a", "b"] }, undoneBy: "pay b" },
  ride: {
    input: { cents: 5, waitMs: 60_000 },
    event: { type: "DRIVER_ACCEPTED", plate: "B-1" },
    undoneBy: "dispatch B-1",
  },
  basket: { input: { cents: 5, skus: ["a"] }, undoneBy: "book a" },
  subscription: { undoneBy: EXTENSIONS[0] },
};

it("has a story for every recipe but the order and the invoice, which order-recipe.slow.test.mjs runs", () => {
  const titles = [...page.matchAll(/title="(\w+)\.ts"/g)].map(([, name]) => name);
  expect(Object.keys(STORIES)).toEqual(
    titles.filter((name) => !["order", "invoice"].includes(name)),
  );
});

describe.each(Object.entries(STORIES))("the recipe %s", (name, story) => {
  const { input, event, eventDay = 0, undoneBy, optional } = story;
  async function play(refused, down = {}) {
    const run = await start(name, input, refused, down);
    await run.after(eventDay);
    if (event) await run.send(event);
    return { books: await run.after(2), calls: [...run.calls] };
  }
  const hasLetter = (books) => books.some((entry) => entry.startsWith("dead letter"));

  it("ends the same if any call or compensation is down for five minutes", async () => {
    for (const refused of undoneBy ? [[], [undoneBy]] : [[]]) {
      const { books, calls } = await play(refused);
      for (const call of calls)
        expect((await play(refused, { call, forMs: 300_000 })).books, call).toEqual(books);
    }
  });

  it("is undone, or has a dead letter, if any required call or compensation is refused", async () => {
    for (const refused of undoneBy ? [[], [undoneBy]] : [[]]) {
      const usual = await play(refused);
      for (const call of usual.calls) {
        const { books } = await play([...refused, call]);
        // An expense has nothing to undo, and must not be dropped.
        const isUndone = undoneBy !== undefined && books.length === 0;
        if (call === optional) expect(books).toEqual(usual.books.filter((one) => one !== call));
        else expect(hasLetter(books) || isUndone, call).toBe(true);
      }
    }
  });
});
