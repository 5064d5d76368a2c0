import { expect, it } from "vitest";
import { fromPromise, setup } from "xstate";
import type { Service } from "../../../packages/core/src/charts/logic.ts";
import type { JsonObject } from "../../../packages/core/src/kernel/json.ts";
import { NonRetryableError } from "../../../packages/core/src/kernel/retry-errors.ts";
import { fromXState } from "../../../packages/core/src/projects/from-xstate.ts";
import type { MachineDefinition } from "../../../packages/core/src/projects/project.ts";
import type { Backend } from "../simulation/worker.ts";
import { bookingOf, openBooking } from "./booking.ts";

const REPORTED = ["unknown_outcome"];
const MINUTE_MS = 60_000;
const UNDOES = { verify: { undoes: { refund: "charge" } } };
const BANK_500 = new Error("bank 500", { cause: new Response("", { status: 500 }) });
const BANK_429 = new Error("bank 429", { cause: new Response("", { status: 429 }) });
const RETRIED = { services: { charge: { attemptsMax: 3, backoffMs: MINUTE_MS } } };
const ONE_ATTEMPT = { services: { charge: { attemptsMax: 1 } } };

/** An XState machine whose charge has no `onError`, so that the worker retries it. */
function cancellableOf(service: Service, settings: Partial<MachineDefinition>): MachineDefinition {
  const charge = fromPromise(({ signal }) => service({ signal } as never));
  const order = setup({ actors: { charge } }).createMachine({
    id: "order",
    initial: "charging",
    on: { "sagascope.cancel": ".ended" },
    states: {
      charging: {
        invoke: { src: "charge", onDone: "ended" },
        on: { AGAIN: { target: "charging", reenter: true } },
      },
      ended: { type: "final" },
    },
  });
  return { ...fromXState(order), ...settings };
}

/** What becomes of a call that ends after its chart or XState machine has stopped waiting, in either store. */
export function abandonedCallsContract(open: () => Promise<Backend>): void {
  it.each(["END", "REST"])("a success after %s opens a dead letter at once", async (event) => {
    const booking = await openBooking(await open());
    await booking.send(event);
    expect(await booking.letters()).toEqual([]);
    await booking.end(0);
    expect(await booking.letters()).toEqual(REPORTED);
  });

  it("a call that throws when it is aborted may have taken effect, unless it was refused", async () => {
    const aborted = await openBooking(await open());
    await aborted.send("END");
    await aborted.end(0, aborted.calls[0]?.signal.reason);
    expect(await aborted.letters()).toEqual(REPORTED);

    const declined = await openBooking(await open());
    await declined.send("END");
    await declined.end(0, new NonRetryableError("declined"));
    expect(await declined.letters()).toEqual([]);
  });

  it.each([
    ["is still running", undefined, REPORTED],
    ["was refused", new NonRetryableError("declined"), []],
  ])("its worker crashes when an abandoned call %s", async (_, error, letters) => {
    const booking = await openBooking(await open());
    await booking.send("END");
    if (error) await booking.end(0, error);
    await booking.crash();
    await booking.pass(1_000);
    expect(await booking.letters()).toEqual([]);
    await booking.outlastLeases();
    expect(await booking.letters()).toEqual(letters);
  });

  it.each([
    ["ends without a retry", true, REPORTED],
    ["retries", false, []],
  ])("a late success outlives its worker, and the machine then %s", async (_, ends, letters) => {
    const booking = await openBooking(await open());
    await booking.send("RETRY");
    await booking.end(0);
    await booking.crash();
    if (ends) await booking.send("END");
    await booking.pass(5_000);
    await booking.end(1);
    await booking.pass(MINUTE_MS);
    expect([await booking.state(), await booking.letters()]).toEqual(["ended", letters]);
  });

  it("a dead letter that the store refuses is written later, once", async () => {
    const backend = await open();
    let isBroken = false;
    const storesOf: Backend["storesOf"] = (worker) => {
      const stores = backend.storesOf(worker);
      const commit: typeof stores.lanes.commit = (...args) =>
        isBroken ? Promise.reject(new Error("disk full")) : stores.lanes.commit(...args);
      return { ...stores, lanes: { ...stores.lanes, commit } };
    };
    const booking = await openBooking({ ...backend, storesOf });
    await booking.send("END");
    isBroken = true;
    await booking.end(0);
    expect(await booking.letters()).toEqual([]);
    isBroken = false;
    await booking.pass(MINUTE_MS);
    expect(await booking.letters()).toEqual(REPORTED);
    await booking.onLetter("resolve", "kept");
    await booking.outlastLeases();
    expect(await booking.letters()).toEqual([]);
  });

  it("a readOnly service and a terminated instance stay quiet", async () => {
    const read = await openBooking(await open(), { services: { charge: { readOnly: true } } });
    await read.send("END");
    const terminated = await openBooking(await open());
    await terminated.operate({ kind: "cancel" });
    for (const booking of [read, terminated]) {
      await booking.end(0);
      expect([booking.calls[0]?.signal.aborted, await booking.letters()]).toEqual([true, []]);
    }
  });

  it.each([
    ["succeeds", undefined, []],
    ["fails", new NonRetryableError("no"), REPORTED],
  ])("waits for the machine's undo, which %s", async (_, error, letters) => {
    const booking = await openBooking(await open(), UNDOES);
    await booking.send("UNDO");
    await booking.end(0);
    expect(await booking.letters()).toEqual([]);
    await booking.end(1, error);
    await booking.pass(MINUTE_MS);
    expect(await booking.letters()).toEqual(letters);
  });

  it.each([
    ["succeeds", {}, undefined, []],
    ["fails", {}, new NonRetryableError("no"), REPORTED],
    ["repeats a call that must happen once", { verify: { once: ["charge"] } }, undefined, REPORTED],
  ])("waits for the machine's retry, which %s", async (_, settings, error, letters) => {
    const booking = await openBooking(await open(), settings);
    await booking.send("RETRY");
    await booking.end(0);
    await booking.pass(5_000);
    expect([booking.calls.length, await booking.letters()]).toEqual([2, []]);
    await booking.end(1, error);
    await booking.pass(MINUTE_MS);
    expect(await booking.letters()).toEqual(letters);
  });

  it.each([
    ["succeeds", undefined, []],
    ["fails", new NonRetryableError("no"), REPORTED],
  ])(
    "a success after a timeout waits for the next attempt, which %s",
    async (_, error, letters) => {
      const services = { charge: { timeoutMs: 1_000, attemptsMax: 2, backoffMs: 100 } };
      const booking = await openBooking(await open(), { services });
      await booking.pass(1_000);
      await booking.end(0);
      await booking.pass(100);
      expect([booking.calls.length, await booking.letters()]).toEqual([2, []]);
      await booking.end(1, error);
      await booking.pass(MINUTE_MS);
      expect(await booking.letters()).toEqual(letters);
    },
  );

  it("a timeout that the machine has handled is reported at once, and again if the call then succeeds", async () => {
    const booking = await openBooking(await open());
    await booking.pass(30_000);
    expect([await booking.state(), await booking.letters()]).toEqual(["ended", REPORTED]);
    await booking.onLetter("resolve", "no-effect");
    expect(await booking.letters()).toEqual([]);
    await booking.end(0);
    expect(await booking.letters()).toEqual(REPORTED);
  });

  it.each([
    ["honours its signal", undefined, REPORTED],
    ["is refused", new NonRetryableError("declined"), []],
  ])("a call whose timeout the machine has handled then %s", async (_, error, letters) => {
    const booking = await openBooking(await open());
    await booking.pass(30_000);
    await booking.end(0, error ?? booking.calls[0]?.signal.reason);
    expect([await booking.state(), await booking.letters()]).toEqual(["ended", letters]);
  });

  it.each([
    ["is reported", {}, REPORTED],
    ["stays quiet if it is readOnly", { services: { charge: { readOnly: true } } }, []],
  ])("a call that throws at the moment of its timeout %s", async (_, settings, letters) => {
    const honouring = ({ signal }: { readonly signal: AbortSignal }) =>
      new Promise<JsonObject>((_resolve, reject) =>
        signal.addEventListener("abort", () => reject(signal.reason)),
      );
    const booking = await openBooking(await open(), settings, () => bookingOf(honouring, settings));
    await booking.pass(30_000);
    await booking.pass(MINUTE_MS);
    expect([await booking.state(), await booking.letters()]).toEqual(["ended", letters]);
  });

  it("says that the machine has handled an error that leaves the outcome unknown", async () => {
    const backend = await open();
    const booking = await openBooking(backend);
    await booking.end(0, BANK_500);
    expect([await booking.state(), await booking.letters()]).toEqual(["ended", REPORTED]);
    const { diagnosis } = await backend.diagnose("o-1");
    expect(diagnosis?.summary).toContain(
      "service 'charge' may have taken effect, although its machine handled it as a failure: bank 500",
    );
    expect(diagnosis?.causes.flatMap(({ actions }) => actions)).toMatchObject([
      { kind: "resolve", answers: ["no-effect", "kept", "undone"] },
    ]);
  });

  it.each([
    ["a 500", BANK_500, REPORTED],
    ["a 429", BANK_429, []],
  ])("a cancellation on another worker, in the backoff after %s", async (_, error, letters) => {
    const booking = await openBooking(await open(), RETRIED, cancellableOf);
    await booking.end(0, error);
    expect(await booking.letters()).toEqual([]);
    await booking.deploy(cancellableOf(async () => ({}), RETRIED));
    await booking.cancel();
    await booking.pass();
    expect([booking.calls.length, await booking.letters()]).toEqual([1, letters]);
  });

  it("a call in its backoff stays quiet if the machine repeats it, or an operator takes over", async () => {
    const repeated = await openBooking(await open(), RETRIED, cancellableOf);
    await repeated.end(0, BANK_500);
    await repeated.send("AGAIN");
    await repeated.end(1);
    await repeated.pass(MINUTE_MS);
    expect([await repeated.state(), await repeated.letters()]).toEqual(["ended", []]);
    for (const action of [{ kind: "cancel" }, { kind: "skip", output: {} }] as const) {
      const booking = await openBooking(await open(), RETRIED, cancellableOf);
      await booking.end(0, BANK_500);
      expect(await booking.operate(action)).toMatchObject({ outcome: "processed" });
      await booking.pass(MINUTE_MS);
      expect(await booking.letters()).toEqual([]);
    }
  });

  it("after a cancellation, the advice for a dead-lettered call names its effect and works", async () => {
    const backend = await open();
    const booking = await openBooking(backend, ONE_ATTEMPT, cancellableOf);
    await booking.end(0, BANK_500);
    await booking.operate({ kind: "compensate" });
    await booking.pass();
    expect(await booking.letters()).toContain("max_attempts");
    for (const _ of await booking.letters()) {
      const { diagnosis } = await backend.diagnose("o-1");
      expect(diagnosis?.summary).toContain("may have taken effect");
      const actions = diagnosis?.causes.flatMap((cause) => cause.actions) ?? [];
      expect(actions).toMatchObject([{ kind: "resolve" }]);
      await backend.request({
        project: "shop",
        actor: "operator",
        reason: "checked",
        dryRun: false,
        ...actions[0]?.request,
      } as never);
      await booking.pass();
    }
    expect(await booking.letters()).toEqual([]);
  });

  it("advises resolving a cancellation that a machine did not take, once the machine has ended", async () => {
    const backend = await open();
    const booking = await openBooking(backend);
    await booking.cancel();
    await booking.end(0);
    const { diagnosis } = await backend.diagnose("o-1");
    expect(diagnosis?.causes.flatMap(({ actions }) => actions)).toMatchObject([
      { kind: "resolve" },
    ]);
    expect(await booking.onLetter("resolve")).toMatchObject({ outcome: "processed" });
  });

  it("reports a child machine's promise, advises resolving, and refuses a replay", async () => {
    const backend = await open();
    const machineOf = (service: Service): MachineDefinition => {
      const charge = fromPromise(({ signal }) => service({ signal } as never));
      const payment = setup({ actors: { charge } }).createMachine({ invoke: { src: "charge" } });
      const order = setup({ actors: { payment } }).createMachine({
        id: "order",
        initial: "paying",
        states: {
          paying: { invoke: { src: "payment" }, on: { END: "ended" } },
          ended: { type: "final" },
        },
      });
      return fromXState(order);
    };
    const booking = await openBooking(backend, {}, machineOf);
    await booking.send("END");
    await booking.end(0);
    const { diagnosis } = await backend.diagnose("o-1");
    expect(diagnosis?.summary).toContain(
      "service 'payment/charge' succeeded after its machine had stopped waiting for it",
    );
    expect(diagnosis?.causes.flatMap(({ actions }) => actions)).toMatchObject([
      { kind: "resolve", answers: ["kept", "undone"] },
    ]);
    expect(await booking.onLetter("resolve", "no-effect")).toMatchObject({
      refusals: [expect.stringContaining("the call succeeded, so it took effect")],
    });
    expect(await booking.onLetter("replay")).toMatchObject({
      refusals: [expect.stringContaining("only a saga's step can be compensated")],
    });
    expect(await booking.onLetter("resolve", "kept")).toMatchObject({ outcome: "processed" });
    expect([booking.calls.length, await booking.letters()]).toEqual([1, []]);
  });
}
