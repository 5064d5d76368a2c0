// The recipe "Change a booking" of docs/how-to/cancel-an-order.md, as printed, against a bank that keeps its own books.
import { readFileSync } from "node:fs";
import { transformSync } from "esbuild";
import { describe, expect, it } from "vitest";
import { sized } from "../../packages/core/src/testing/fixtures/soak.ts";
import * as sagascope from "../../packages/sagascope/src/index.ts";
import { openInMemory } from "../../tests/engine/events/installation.ts";
import { startWorkers } from "../../tests/engine/events/worker.ts";
import { HOUR_MS, lostAnswer, refusal } from "../../tests/engine/sagas/forward-shop.ts";
import { PROJECT } from "../../tests/engine/simulation/project.ts";
import { times } from "../../tests/engine/simulation/scenario.ts";
import { fromRoot } from "../steps/paths.mjs";

const page = readFileSync(fromRoot("docs/how-to/cancel-an-order.md"), "utf8");
const source = page.split('title="change-booking.ts"\n')[1].split("```")[0];
const { code } = transformSync(source, { loader: "ts", format: "cjs" });

const [OLD, NEW, OTHER] = [100, 200, 300].map((cents) => ({ room: `room ${cents}`, cents }));
const CHANGED = ["charge 100", "refund 100", "charge 200"];
const CRASH = new Error("the application crashed");
/** The store calls at which a worker crashes. The soak takes every one. */
const CRASH_POINTS = times(sized(10, 120), (at) => 1 + at * sized(7, 1));

/** Book the old stay. `faults.charge` and `faults.refund` list the errors of the next requests. */
async function book(faults = {}) {
  const statement = [];
  const [charges, refunded] = [new Map(), new Set()];
  const method =
    (name, apply) =>
    async (...args) => {
      const error = faults[name]?.shift();
      if (error === undefined || error === lostAnswer) apply(...args);
      if (error) throw error;
      return {};
    };
  const bank = {
    charge: method("charge", (cents, key) => {
      if (!charges.has(key)) statement.push(`charge ${cents}`);
      charges.set(key, cents);
    }),
    refund: method("refund", (key) => {
      if (!refunded.has(key)) statement.push(`refund ${charges.get(key)}`);
      refunded.add(key);
    }),
  };
  const stock = { reserve: async () => {}, reverse: async () => {} };
  const module = {};
  const require = (id) => ({ sagascope, "./providers.js": { bank, stock } })[id];
  new Function("module", "require", code)(module, require);
  const { booking, changeBooking } = module.exports;

  const { backend, connect } = await openInMemory();
  const project = sagascope.defineProject({ name: PROJECT, machines: [booking] });
  const workers = await startWorkers(backend, project);
  // Time passes while the application waits, so that retries become due.
  const plain = connect(async () => (await workers.work()) || void (await backend.advance(5_000)));
  // An undo waits for its answer in real time, so the default `waitMs` could be too short on a busy machine.
  const undo = (saga, subject, options) =>
    plain.undo(saga, subject, { ...options, waitMs: 240_000 });
  const client = { ...plain, undo };
  await client.start(booking, "b-1", OLD);
  await workers.work();
  const command = { project: PROJECT, actor: "operator", reason: "checked", dryRun: false };
  return {
    client,
    workers,
    backend,
    change: (stay = NEW, through = client) => changeBooking(through, "b-1", stay),
    async act(action) {
      const target = { machineId: "booking", subject: "b-1" };
      await backend.request({ ...command, kind: "instance", target, action });
      await workers.work();
    },
    /** The customer's bank statement, once the workers are idle. */
    async readStatement() {
      for (const ms of [0, 60_000, 60_000]) await backend.advance(ms).then(workers.work);
      return statement;
    },
  };
}

describe("the recipe that changes a booking", () => {
  it("refunds the old booking before it charges the new one, however often it is repeated", async () => {
    const { change, readStatement } = await book();
    const subjects = [...(await Promise.all([change(), change()])), await change()];
    expect(subjects).toEqual(times(3, () => "b-1-changed"));
    expect(await readStatement()).toEqual(CHANGED);
  });

  it("refuses the second of two different changes", async () => {
    const { change, readStatement } = await book();
    const [first, second] = await Promise.allSettled([change(NEW), change(OTHER)]);
    expect([first.value, second.reason?.code]).toEqual(["b-1-changed", "START_CONFLICT"]);
    expect(await readStatement()).toEqual(CHANGED);
  });

  it.each(["undo", "start"])("continues if the application crashes after its %s", async (name) => {
    const { client, change, readStatement } = await book();
    const crash = (...args) => client[name](...args).then(() => Promise.reject(CRASH));
    await expect(change(NEW, { ...client, [name]: crash })).rejects.toBe(CRASH);
    await readStatement();
    expect(await change()).toBe("b-1-changed");
    expect(await readStatement()).toEqual(CHANGED);
  });

  it.each([false, true])(
    "charges once, at whichever store call the worker crashes (after the call: %s)",
    async (isCarriedOut) => {
      for (const atCall of CRASH_POINTS) {
        const { workers, change, readStatement } = await book();
        workers.dieAt({ atCall, isCarriedOut });
        expect(await change(), `call ${atCall}`).toBe("b-1-changed");
        expect(await readStatement(), `call ${atCall}`).toEqual(CHANGED);
      }
    },
    120_000,
  );

  it("charges once if the responses to the refund and the new charge are lost", async () => {
    const faults = {};
    const { change, readStatement } = await book(faults);
    Object.assign(faults, { refund: [lostAnswer, lostAnswer], charge: [lostAnswer] });
    expect(await change()).toBe("b-1-changed");
    expect(await readStatement()).toEqual(CHANGED);
  });

  it("starts nothing while the refund has failed, and goes on after its repair", async () => {
    const { change, act, readStatement } = await book({ refund: [refusal] });
    expect([await change(), await change()]).toEqual([undefined, undefined]);
    expect(await readStatement()).toEqual(["charge 100"]);
    await act({ kind: "resume" });
    expect(await change()).toBe("b-1-changed");
    expect(await readStatement()).toEqual(CHANGED);
  });

  it("starts the new booking if the card was declined for the old one", async () => {
    const { change, readStatement } = await book({ charge: [refusal] });
    expect([await change(), await change()]).toEqual(["b-1-changed", "b-1-changed"]);
    expect(await readStatement()).toEqual(["charge 200"]);
  });

  it("starts nothing if an operator keeps the old charge", async () => {
    const { change, act, readStatement } = await book({ refund: [refusal] });
    await change();
    await act({ kind: "skip", answer: "kept" });
    expect(await change()).toBeUndefined();
    expect(await readStatement()).toEqual(["charge 100"]);
  });

  it("starts nothing while the outcome of the old charge is unknown", async () => {
    const { change, readStatement } = await book({ charge: [lostAnswer] });
    expect(await change()).toBeUndefined();
    expect(await readStatement()).toEqual(["charge 100"]);
  });

  it("leaves the booking as it is once the undo comes too late", async () => {
    const { backend, change, readStatement } = await book();
    await backend.advance(24 * HOUR_MS);
    await expect(change()).rejects.toMatchObject({ code: "EVENT_REFUSED" });
    expect(await readStatement()).toEqual(["charge 100"]);
  });
});
