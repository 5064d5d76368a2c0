import { readFileSync } from "node:fs";
import { transformSync } from "esbuild";
import Stripe from "stripe";
import { expect, it, onTestFinished } from "vitest";
import { createMemoryEngine } from "../../packages/core/src/testing/kit/memory-engine.ts";
import * as sagascope from "../../packages/sagascope/src/index.ts";
import { fromRoot } from "../steps/paths.mjs";
import { findSamples } from "./samples.mjs";
import { startStripe } from "./stripe-stand-in.mjs";

const HOUR_MS = 3_600_000;
const [{ code }] = findSamples(readFileSync(fromRoot("docs/how-to/lost-responses.md"), "utf8"));

/** Run the recipe as printed for an hour. */
async function checkOut(faults, { paymentMethod = "pm_card", canShip = true } = {}) {
  const standIn = await startStripe(() => engine.clock.now().getTime());
  onTestFinished(standIn.close);
  standIn.faults = faults;
  const address = { host: "127.0.0.1", port: standIn.port, protocol: "http" };
  const stripe = new Stripe("sk_test_local", {
    ...address,
    maxNetworkRetries: 0,
    telemetry: false,
  });
  stripe.getInitialNetworkRetryDelay = () => 0; // the SDK resends once after a closed connection
  const ship = async () => {
    if (!canShip) throw new sagascope.NonRetryableError("no such address");
  };
  const module = {};
  const { code: source } = transformSync(code, { loader: "ts", format: "cjs" });
  const load = new Function("module", "require", "stripe", "carrier", source);
  load(module, () => sagascope, stripe, { ship });
  const machines = [module.exports.checkout];
  const engine = createMemoryEngine(sagascope.defineProject({ name: "shop", machines }));
  await engine.client.start("checkout", "o-1", { customer: "cus_1", paymentMethod, cents: 500 });
  await engine.advance(HOUR_MS);
  const countOf = (objects) => objects.filter(({ status }) => status === "succeeded").length;
  return {
    standIn,
    /** End the outage after a weekend, and act on the open dead letter. */
    async onMonday(kind) {
      await engine.advance(72 * HOUR_MS);
      standIn.isDown = false;
      const [{ id: letterId }] = await engine.openLetters();
      const target = kind === "resume" ? { machineId: "checkout", subject: "o-1" } : { letterId };
      const what = kind === "resume" ? { action: { kind } } : { kind };
      engine.request({ ...what, ...target, dryRun: false, reason: "Stripe is back" });
      await engine.advance(HOUR_MS);
    },
    outcome: async () => ({
      states: (await engine.findInstance("checkout", "o-1")).states.join(),
      charges: countOf(standIn.books.payment_intents),
      refunds: countOf(standIn.books.refunds),
      letters: (await engine.openLetters()).length,
    }),
  };
}

const PAID = { states: "completed", charges: 1, refunds: 0, letters: 0 };
const REFUNDED = { states: "failed", charges: 1, refunds: 1, letters: 0 };

it.each([undefined, "500 after"])("charges once after the fault %s", async (fault) => {
  const { outcome, standIn } = await checkOut({ payment_intents: fault });
  expect(await outcome()).toEqual(PAID);
  expect(standIn.posts).toBe(1);
});

it.each([undefined, "500 after"])("ends a declined payment after the fault %s", async (fault) => {
  const run = await checkOut({ payment_intents: fault }, { paymentMethod: "pm_declined" });
  expect(await run.outcome()).toEqual({ ...REFUNDED, charges: 0, refunds: 0 });
  expect(run.standIn.posts).toBe(1);
});

it.each([
  ["outage after", "resume"],
  ["outage after", "lookup"],
  ["outage before", "resume"],
  ["500 before", "resume"],
])("charges once after '%s' and a %s with a forgotten key", async (fault, kind) => {
  const { outcome, onMonday } = await checkOut({ payment_intents: fault });
  expect(await outcome()).toMatchObject({ letters: 1 });
  await onMonday(kind);
  expect(await outcome()).toEqual(PAID);
});

it("ships only once a payment that was processing has succeeded", async () => {
  const { outcome, onMonday, standIn } = await checkOut({ payment_intents: "processing" });
  expect(await outcome()).toMatchObject({ charges: 0, letters: 1 });
  standIn.books.payment_intents[0].status = "succeeded";
  await onMonday("lookup");
  expect(await outcome()).toEqual(PAID);
  expect(standIn.posts).toBe(1);
});

it.each([undefined, "500 after"])("refunds once after the fault %s", async (fault) => {
  const { outcome } = await checkOut({ refunds: fault }, { canShip: false });
  expect(await outcome()).toEqual(REFUNDED);
});

it.each(["outage after", "outage before"])(
  "refunds once after '%s' and a weekend",
  async (fault) => {
    const { outcome, onMonday } = await checkOut({ refunds: fault }, { canShip: false });
    expect(await outcome()).toMatchObject({ letters: 1 });
    await onMonday("resume");
    expect(await outcome()).toEqual(REFUNDED);
  },
);
