// The order and the invoice of docs/how-to/saga-recipes.md, as printed, against providers that keep their own books.
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { transformSync } from "esbuild";
import { describe, expect, it } from "vitest";
import { assertVerified } from "../../packages/core/src/testing/kit/assert-verified.ts";
import { createMemoryEngine } from "../../packages/core/src/testing/kit/memory-engine.ts";
import * as sagascope from "../../packages/sagascope/src/index.ts";
import { fromRoot } from "../steps/paths.mjs";

const MINUTE_MS = 60_000;
const DAY_MS = 86_400_000;
const page = readFileSync(fromRoot("docs/how-to/saga-recipes.md"), "utf8");
const sourceOf = (name) => page.split(`title="${name}.ts"\n`)[1].split("```")[0];
const source = sourceOf("order");

const refusal = new sagascope.NonRetryableError("refused");
const outage = Object.assign(new Error("bad gateway"), { status: 502 });
const unavailable = Object.assign(new Error("service unavailable"), { status: 503 });
const lost = Object.assign(new Error("socket hang up"), { code: "ECONNRESET" });

/**
 * Providers that apply each key once. The bank declines a card whose name starts with `bad`. While `faults` has an error for
 * a method, the method throws it, and `lost` is thrown after the effect.
 */
function createServices(faults) {
  const [effects, mails] = [new Map(), []];
  const method =
    (name, apply) =>
    async (...args) => {
      if (faults[name] && faults[name] !== lost) throw faults[name];
      const result = apply(...args);
      if (faults[name]) throw lost;
      return result;
    };
  const record = (key, effect) => void (effects.has(key) || effects.set(key, effect));
  const doing = (name) => method(name, (what, key) => record(key, `${name} ${what}`));
  const undoing = (name) =>
    method(name, (key) => effects.set(`${name} ${effects.size}`, `undo ${effects.get(key)}`));
  const charge = method("charge", (card, cents, key) => {
    record(key, card.startsWith("bad") ? `decline ${card}` : `charge ${card} ${cents}`);
    return { approved: effects.get(key).startsWith("charge") };
  });
  const lookup = method("lookup", (key) => {
    if (!effects.has(key)) return { found: "nothing" };
    return { found: effects.get(key).startsWith("charge") ? "applied" : "refused", result: null };
  });
  const services = {
    stock: { reserve: doing("reserve"), release: undoing("release") },
    bank: { charge, lookup, refund: undoing("refund") },
    carrier: { ship: doing("ship") },
    licences: { grant: doing("grant") },
    mail: { send: method("mail", (to, text) => void mails.push(`${to}: ${text}`)) },
  };
  return { services, effects, mails };
}

async function place(input = {}, faults = {}, name = "order", edit = (text) => text) {
  const { code } = transformSync(edit(sourceOf(name)), { loader: "ts", format: "cjs" });
  const { services, effects, mails } = createServices(faults);
  const module = {};
  const require = (id) => ({ sagascope, "./services.js": services })[id];
  new Function("module", "require", "console", code)(module, require, { warn() {} });
  const project = sagascope.defineProject({ name: "shop", machines: [module.exports[name]] });
  const engine = createMemoryEngine(project);
  const usual = { sku: "lamp", cents: 900, card: "visa", email: "ada", address: "home" };
  await engine.client.start(name, "o-1", { ...usual, ...input });
  await engine.advance(0);
  async function send(event, id) {
    await engine.client.send(name, "o-1", event, { id });
    await engine.advance(0);
  }
  return {
    project,
    engine,
    send,
    offer: (card) => send({ type: "NEW_CARD", card }, `form-${card}`),
    async booksAfter(ms = 0) {
      await engine.advance(ms);
      return {
        state: (await engine.findInstance(name, "o-1")).states.join(),
        effects: [...effects.values()],
        mails: [...mails],
        letters: (await engine.openLetters()).map(({ reason }) => reason),
      };
    },
  };
}

const REMINDER = "sales@shop.example: Approve o-1";
const ASKED = "ada: Try another card";
const completed = (effects, mails = []) => ({
  state: "completed",
  effects: ["reserve lamp", ...effects],
  mails: [...mails, "ada: Order confirmed"],
  letters: [],
});
const failed = (effects, mails = []) => ({
  state: "failed",
  effects: ["reserve lamp", ...effects, "undo reserve lamp"],
  mails: [...mails, "ada: Order failed"],
  letters: [],
});
const SHIPPED = completed(["charge visa 900", "ship home"]);

describe("the order recipe", () => {
  it("is printed as Biome formats it, in at most 50 lines", () => {
    const biome = fromRoot("node_modules/@biomejs/biome/bin/biome");
    const formatted = execFileSync(
      process.execPath,
      [biome, "format", "--stdin-file-path=order.ts"],
      {
        cwd: fromRoot("."),
        input: source,
        encoding: "utf8",
      },
    );
    expect(source).toBe(formatted);
    expect(formatted.trimEnd().split("\n").length).toBeLessThanOrEqual(50);
  });

  it("passes verification", async () => {
    const { project } = await place();
    expect(() => assertVerified(project)).not.toThrow();
  });

  it("ships a small order, or grants its licence, without an approval", async () => {
    expect(await (await place()).booksAfter()).toEqual(SHIPPED);
    const { booksAfter } = await place({ address: undefined });
    expect(await booksAfter()).toEqual(completed(["charge visa 900", "grant lamp"]));
  });

  it.each([
    ["APPROVE", completed(["charge visa 50001", "ship home"], [REMINDER])],
    ["REJECT", failed([], [REMINDER])],
  ])("follows a large order's %s after one reminder", async (type, end) => {
    const { booksAfter, send } = await place({ cents: 50_001 });
    await booksAfter(1.5 * DAY_MS);
    await send({ type });
    expect(await booksAfter(9 * DAY_MS)).toEqual(end);
  });

  it("reminds three times, and fails after the fourth day", async () => {
    const { booksAfter } = await place({ cents: 50_001 });
    expect((await booksAfter(4 * DAY_MS - 1)).state).toBe("steps.approval");
    expect(await booksAfter(1)).toEqual(failed([], [REMINDER, REMINDER, REMINDER]));
  });

  it("takes a second card", async () => {
    const { booksAfter, offer } = await place({ card: "bad1" });
    await offer("amex");
    expect(await booksAfter()).toEqual(
      completed(["decline bad1", "charge amex 900", "ship home"], [ASKED]),
    );
  });

  it("fails after three declines, and counts a repeated request once", async () => {
    const { booksAfter, offer } = await place({ card: "bad1" });
    for (const card of ["bad2", "bad2", "bad3"]) await offer(card);
    expect(await booksAfter()).toEqual(
      failed(["decline bad1", "decline bad2", "decline bad3"], [ASKED, ASKED]),
    );
  });

  it("fails if no card arrives within three days", async () => {
    const { booksAfter } = await place({ card: "bad1" });
    expect(await booksAfter(3 * DAY_MS)).toEqual(failed(["decline bad1"], [ASKED]));
  });

  it("waits while the bank's responses are lost, asks for no card, and charges once", async () => {
    const faults = { charge: lost, lookup: lost };
    const { booksAfter } = await place({}, faults);
    expect(await booksAfter(11 * MINUTE_MS)).toEqual({
      state: "steps.charge",
      effects: ["reserve lamp", "charge visa 900"],
      mails: [],
      letters: [],
    });
    delete faults.charge;
    delete faults.lookup;
    expect(await booksAfter(MINUTE_MS)).toEqual(SHIPPED);
  });

  it.each([unavailable, lost])("asks for another card if a decline follows %s", async (charge) => {
    const faults = { charge };
    const { booksAfter, offer } = await place({ card: "bad1" }, faults);
    delete faults.charge;
    expect(await booksAfter(MINUTE_MS)).toMatchObject({ mails: [ASKED], letters: [] });
    await offer("amex");
    expect(await booksAfter()).toEqual(
      completed(["decline bad1", "charge amex 900", "ship home"], [ASKED]),
    );
  });

  it.each([unavailable, lost])("starts no round after %s without its lookup", async (charge) => {
    const faults = { charge };
    const withoutLookup = (text) => text.replace(/ +lookup: .*\n/, "");
    const { booksAfter } = await place({ card: "bad1" }, faults, "order", withoutLookup);
    delete faults.charge;
    expect(await booksAfter(MINUTE_MS)).toEqual({
      ...failed(["decline bad1"]),
      letters: ["unknown_outcome"],
    });
  });

  it.each(["reserve", "charge", "ship", "mail"])(
    "outlasts five minutes in which %s is down",
    async (name) => {
      const faults = { [name]: outage };
      const { booksAfter } = await place({}, faults);
      await booksAfter(5 * MINUTE_MS);
      delete faults[name];
      expect(await booksAfter(MINUTE_MS)).toEqual(SHIPPED);
    },
  );

  it.each([
    ["APPROVE", completed(["decline bad1", "charge amex 50001", "ship home"])],
    ["REJECT", failed([])],
  ])("ends as usual after %s if every e-mail bounces", async (type, end) => {
    const { booksAfter, send, offer } = await place(
      { cents: 50_001, card: "bad1" },
      { mail: refusal },
    );
    await booksAfter(1.5 * DAY_MS);
    await send({ type });
    if (type === "APPROVE") await offer("amex");
    expect(await booksAfter()).toEqual({ ...end, mails: [] });
  });

  it("refunds the second card, exactly once, if the shipment is refused", async () => {
    const { booksAfter, offer } = await place({ card: "bad1" }, { ship: refusal });
    await offer("amex");
    expect(await booksAfter(DAY_MS)).toEqual(
      failed(["decline bad1", "charge amex 900", "undo charge amex 900"], [ASKED]),
    );
  });
});

describe("the invoice recipe", () => {
  const DECLINED = "ada: Payment declined";
  const UNPAID = "ada: Invoice unpaid";
  const bill = (faults, edit) => place({ card: "bad1" }, faults, "invoice", edit);
  const asPause = (text) => text.replaceAll(/ +(event|onTimeout): .*\n/g, "");

  it.each([
    ["as printed", undefined],
    ["as a plain pause", asPause],
  ])("passes verification, charges once per day and fails on the third, %s", async (_, edit) => {
    const { booksAfter, project } = await bill({}, edit);
    expect(() => assertVerified(project)).not.toThrow();
    const counts = [];
    for (const ms of [DAY_MS - 1, 1, DAY_MS - 1, 1])
      counts.push((await booksAfter(ms)).effects.length);
    expect(counts).toEqual([1, 2, 2, 3]);
    expect(await booksAfter(DAY_MS)).toEqual({
      state: "failed",
      effects: ["decline bad1", "decline bad1", "decline bad1"],
      mails: [DECLINED, DECLINED, UNPAID],
      letters: [],
    });
  });

  it("charges a new card at once, and again on the next day", async () => {
    const { booksAfter, offer } = await bill();
    await offer("bad2");
    expect((await booksAfter(DAY_MS - 1)).effects).toEqual(["decline bad1", "decline bad2"]);
    expect((await booksAfter(1)).effects).toEqual(["decline bad1", "decline bad2", "decline bad2"]);
  });

  it("fails at once after two bad new cards, with nothing undone, and takes no further card", async () => {
    const { booksAfter, offer, engine } = await bill();
    for (const card of ["bad2", "bad3", "amex"]) await offer(card);
    expect(await booksAfter()).toEqual({
      state: "failed",
      effects: ["decline bad1", "decline bad2", "decline bad3"],
      mails: [DECLINED, DECLINED, UNPAID],
      letters: ["unused_event"],
    });
    const { shownStatus, ledger } = await engine.client.get("invoice", "o-1");
    expect(shownStatus).toBe("compensated");
    expect(ledger.map(({ state }) => state)).not.toContain("undone");
  });

  it("sends no last e-mail if it is cancelled", async () => {
    const { booksAfter, engine } = await bill();
    await engine.client.cancel("invoice", "o-1");
    expect(await booksAfter(3 * DAY_MS)).toMatchObject({ state: "failed", mails: [DECLINED] });
  });

  it("is paid once, although the bank is down when each round begins", async () => {
    const faults = { charge: unavailable };
    const { booksAfter, offer } = await bill(faults);
    delete faults.charge;
    await booksAfter(MINUTE_MS);
    faults.charge = lost;
    await offer("amex");
    expect(await booksAfter(3 * DAY_MS)).toEqual({
      state: "completed",
      effects: ["decline bad1", "charge amex 900"],
      mails: [DECLINED],
      letters: [],
    });
  });
});
