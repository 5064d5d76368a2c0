// The shop of docs/how-to/take-a-payment.md: its code as printed, on the memory engine and the stand-in for Stripe.
import { readFileSync } from "node:fs";
import { transformSync } from "esbuild";
import { createMemoryDatabase } from "../../packages/core/src/stores/memory/memory-database.ts";
import { createMemoryEngine } from "../../packages/core/src/testing/kit/memory-engine.ts";
import * as sagascope from "../../packages/sagascope/src/index.ts";
import { fromRoot } from "../steps/paths.mjs";
import { findSamples } from "./samples.mjs";
import { createStripe, WEBHOOK_SECRET } from "./stripe-stand-in.mjs";

const PAGE = readFileSync(fromRoot("docs/how-to/take-a-payment.md"), "utf8");
const MODULES = findSamples(PAGE).map(
  ({ code }) => transformSync(code, { loader: "ts", format: "cjs" }).code,
);

/** Load the guide's modules in order, with the names that they declare, and return all their exports. */
function loadGuide(declared) {
  const exported = {};
  const require = (id) => ({ sagascope, "./order.js": exported })[id];
  for (const code of MODULES) {
    const module = {};
    const load = new Function("module", "require", ...Object.keys(declared), code);
    load(module, require, ...Object.values(declared));
    Object.assign(exported, module.exports);
  }
  return exported;
}

/** A table with the row of `o-1`. It knows only the guide's statements, so a changed one fails. */
function createPool() {
  const row = { address: "home", locked: false };
  const changes = {
    "UPDATE orders SET locked = true WHERE id = $1 RETURNING address": () => ({ locked: true }),
    "UPDATE orders SET locked = false WHERE id = $1": () => ({ locked: false }),
    "UPDATE orders SET address = $2 WHERE id = $1 AND NOT locked": (address) =>
      !row.locked && { address },
  };
  return {
    async query(text, [id, value]) {
      const change = id === "o-1" && changes[text](value);
      const rows = change ? [{ ...Object.assign(row, change) }] : [];
      return { rows, rowCount: rows.length };
    },
  };
}

/** Save an engine's rows. The result starts an engine on them, at the time of its call. */
function backUp({ project, clock, database }) {
  const tables = Object.entries(database).flatMap(([name, table]) =>
    table.entries ? [[name, [...table.entries()]]] : [],
  );
  return () => {
    // The sequences go on, so that new rows cannot take the ids of restored ones.
    const { next, last } = database;
    const restored = Object.assign(createMemoryDatabase({ clock }), { next, last });
    for (const [name, rows] of tables) for (const [key, row] of rows) restored[name].put(key, row);
    return createMemoryEngine(project, { clock, database: restored });
  };
}

/** `onShip` runs before the carrier accepts a parcel, and may throw. `machines` are added to the guide's. */
export function openShop({ onShip, machines = [] } = {}) {
  const stripe = createStripe(() => engine.clock.now().getTime());
  const [parcels, reports, cardRequests] = [[], [], []];
  const keysBeforeRestore = new Set();
  const guide = loadGuide({
    stripe: stripe.client,
    webhookSecret: WEBHOOK_SECRET,
    pool: createPool(),
    // The engine needs the guide's sagas before it has a client.
    client: new Proxy({}, { get: (_, method) => engine.client[method] }),
    carrier: {
      async ship(address, key) {
        await onShip?.();
        // Only a restore is a reason to repeat a key that has succeeded.
        if (!keysBeforeRestore.has(key)) parcels.push({ address, key });
      },
    },
    mail: { askForCard: async (id) => void cardRequests.push(id) },
    accounts: { report: async (type, id) => void reports.push(`${type} ${id}`) },
  });
  const project = sagascope.defineProject({
    name: "shop",
    machines: [guide.order, guide.reversal, ...machines],
  });
  let engine = createMemoryEngine(project);
  const countOf = (objects) => objects.filter(({ status }) => status === "succeeded").length;
  const deliver = async (event, secret) =>
    (await guide.onWebhook(stripe.requestOf(event, secret))).status;
  const command = (request) => {
    engine.request({ ...request, dryRun: false, reason: "checked" });
    return engine.advance(3_600_000);
  };
  return {
    guide,
    project,
    get engine() {
      return engine;
    },
    /** @returns a function that restores the backup. Stripe and the carrier keep their books. */
    backUp() {
      const restore = backUp(engine);
      return () => {
        engine = restore();
        for (const { key } of parcels) keysBeforeRestore.add(key);
      };
    },
    stripe,
    reports,
    cardRequests,
    deliver,
    checkOut: (method) => guide.checkOut("o-1", { customer: "cus_1", method, cents: 500 }),
    payAgain: (method, formId = "form-1") => guide.payAgain("o-1", method, formId),
    /** Give the newest payment or refund a status. Its webhook is not delivered. */
    settle: (collection, status) => stripe.settle(stripe.books[collection].at(-1), status),
    /** Deliver webhooks, by default the newest, and let one second pass, which is less than any backoff. */
    async notify(events = stripe.events.slice(-1)) {
      for (const event of events) await deliver(event);
      await engine.advance(1_000);
    },
    operate: (action) => command({ machineId: "order", subject: "o-1", action }),
    onLetter: async (kind) => command({ kind, letterId: (await engine.openLetters())[0].id }),
    ledger: async () =>
      (await engine.client.get("order", "o-1")).ledger.findLast(({ step }) => step === "charge"),
    books: async () => ({
      state: (await engine.findInstance("order", "o-1")).states.join(),
      charges: countOf(stripe.books.payment_intents),
      refunds: countOf(stripe.books.refunds),
      parcels: parcels.map(({ address }) => address),
      letters: (await engine.openLetters()).map(({ reason }) => reason),
    }),
  };
}
