import { afterAll, beforeAll, expect, it } from "vitest";
import { readEnvelope } from "../../../packages/core/src/envelope/read-envelope.ts";
import { NonRetryableError } from "../../../packages/core/src/kernel/retry-errors.ts";
import type { MachineDefinition } from "../../../packages/core/src/projects/project.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import type { Installation } from "../events/installation.ts";
import { type Agency, createSuppliers, openAgency } from "./agency.ts";

const refuse = () => Promise.reject(new NonRetryableError("refused"));

/** Test the action `record`. Call this function inside a `describe` named after the stores. */
export function recordedUndosContract(
  open: () => Promise<Installation & { close?(): Promise<void> }>,
): void {
  let installation: Awaited<ReturnType<typeof open>>;
  let agency: Agency;
  beforeAll(async () => {
    installation = await open();
    agency = await openAgency(installation);
  });
  afterAll(() => installation.close?.());

  async function book(...machines: readonly MachineDefinition[]) {
    const trip = await agency.book(...machines);
    const ledger = async () => (await trip.get())?.ledger ?? [];
    return {
      ...trip,
      ledger,
      record: (entry: string, dryRun = false) =>
        trip.operate({ kind: "record", entry, answer: "undone" }, dryRun),
      send: (type: string, data: object = {}) =>
        agency.client.send(trip.id, trip.id, { type, ...data }).then(() => agency.pass()),
    };
  }

  async function request(fields: object) {
    const by = { project: "shop", actor: "operator", reason: "checked", dryRun: false };
    const id = await installation.backend.request({ ...by, ...fields } as never);
    await agency.pass();
    return Object((await installation.backend.findCommand(id))?.result);
  }

  it("clears Effect remains through the diagnosis's action, and outlasts a purge", async () => {
    const { calls, invokeOf } = createSuppliers();
    const trip = await book(
      defineSaga("kept")
        .step("mail", { invoke: invokeOf("mail") })
        .step("charge", { invoke: invokeOf("charge"), compensate: refuse })
        .step("ship", { invoke: refuse })
        .machine(),
    );
    expect((await trip.record("charge")).refusals).toEqual([
      expect.stringContaining("skip that compensation with the answer 'undone'"),
    ]);
    await trip.operate({ kind: "skip", answer: "kept" });
    const before = await trip.get();
    expect(await trip.record("charge", true)).toMatchObject({ outcome: "processed" });
    expect(await trip.get()).toEqual(before);

    for (const { record } of (await trip.diagnose())?.inEffect ?? []) {
      expect(await trip.status()).toBe("effect_remains");
      expect(await request(Object(record?.request))).toMatchObject({ outcome: "processed" });
    }
    await installation.backend.purgeLetters();

    const recorded = { by: "operator", reason: "checked", at: expect.any(String) };
    const entry = { state: "declared", answer: "undone", recorded };
    expect(await trip.get()).toMatchObject({
      shownStatus: "compensated",
      ledger: [entry, entry, { state: "refused" }],
    });
    expect((await trip.diagnose())?.inEffect).toEqual([]);
    expect(calls).toEqual(["mail", "charge"]);
  });

  it("leaves a recorded step and item out of the undo of a completed saga", async () => {
    const { calls, undoable, invokeOf } = createSuppliers();
    const trip = await book(
      defineSaga("done")
        .step("hotel", undoable("hotel"))
        .forEach("seats", {
          items: () => ["a", "b", "c"],
          invoke: invokeOf("seat"),
          compensate: async ({ item }) => void calls.push(`undo seat ${item}`),
        })
        .step("charge", undoable("charge"))
        .step("ticket", { invoke: invokeOf("ticket") })
        .machine(),
    );
    calls.length = 0;
    for (const entry of ["charge", "seats[1]", "ticket"])
      expect(await trip.record(entry)).toMatchObject({ outcome: "processed", warnings: [] });
    expect(await trip.status()).toBe("completed");

    expect(await trip.undo()).toBe("taken");

    expect(calls).toEqual(["undo seat c", "undo seat a", "undo hotel"]);
    expect(await trip.status()).toBe("cancelled");
    const charge = (await trip.ledger()).find(({ step }) => step === "charge");
    expect([charge?.answer, charge?.compensation]).toEqual(["undone", undefined]);
  });

  it("sends no compensating command for a recorded request of a completed saga", async () => {
    const trip = await book(
      defineSaga("asked")
        .request("charge", {
          ...{ service: "bank", command: "charge", success: "charged", failure: "declined" },
          timeoutMs: 60_000,
          compensate: { command: "refund", success: "refunded", timeoutMs: 60_000 },
        })
        .machine(),
    );
    await trip.operate({ kind: "send", event: "charged", payload: {} });
    await trip.record("charge");

    expect(await trip.undo()).toBe("taken");

    const events = await installation.backend.events();
    const types = events.map(({ envelope }) => readEnvelope(envelope).type);
    expect([types.includes("charge"), types.includes("refund")]).toEqual([true, false]);
    expect(await trip.status()).toBe("cancelled");
  });

  it("refuses a name that is unknown or ambiguous, and an entry that is not in effect", async () => {
    const { undoable } = createSuppliers();
    const trip = await book(
      defineSaga("named")
        .forEach("seats", { ...undoable("seat"), items: () => ["a", "b"] })
        .machine(),
    );
    const [first, second] = (await trip.ledger()).map(({ key }) => key);
    const both = `seats[0] (${first}), seats[1] (${second})`;
    const refusalOf = async (entry: string) => (await trip.record(entry)).refusals.join();
    expect(await refusalOf("seat")).toBe(
      `the saga has no entry 'seat'; these are in effect: ${both}`,
    );
    expect(await refusalOf("seats")).toContain(`name one by its key: ${both}`);
    expect(await refusalOf(String(first))).toBe("");
    expect(await refusalOf("seats[0]")).toContain("was already recorded as undone, by operator");
    expect(await refusalOf("seats")).toBe("");
  });

  it("waits until older workers are excluded", async () => {
    const trip = await book(
      defineSaga("early").step("charge", createSuppliers().undoable("charge")).machine(),
    );
    agency.world.hasOlderWorkers = true;
    const { refusals } = await trip.record("charge");
    agency.world.hasOlderWorkers = false;
    expect(refusals).toEqual([expect.stringContaining("migrate --require")]);
    expect(await trip.ledger()).toMatchObject([{ state: "applied" }]);
  });

  it("refuses while the compensation is open, but takes a step whose compensation is still to come", async () => {
    const { calls, undoable, invokeOf, slow, release } = createSuppliers();
    const trip = await book(
      defineSaga("open")
        .step("hotel", undoable("hotel"))
        .step("charge", { invoke: invokeOf("charge"), compensate: slow("refund") })
        .step("ship", { invoke: refuse })
        .machine(),
    );
    expect((await trip.record("charge")).refusals).toEqual([expect.stringContaining("is open")]);
    expect(await trip.record("hotel")).toMatchObject({ outcome: "processed" });
    release("refund");
    await expect.poll(() => agency.pass().then(trip.status)).toBe("compensated");
    expect(calls).toEqual(["hotel", "charge", "refund"]);
  });

  it.each([
    ["resume", { kind: "resume" }],
    ["skip", { kind: "skip", answer: "undone" }],
  ] as const)(
    "passes over a step that was recorded behind a failed compensation, after a %s",
    async (name, action) => {
      const { calls, undoable, invokeOf } = createSuppliers();
      const compensations = [refuse, async () => undefined];
      const trip = await book(
        defineSaga(`behind_${name}`)
          .step("charge", undoable("charge"))
          .step("hotel", {
            invoke: invokeOf("hotel"),
            compensate: async () => compensations.shift()?.(),
          })
          .step("ship", { invoke: refuse })
          .machine(),
      );
      expect(await trip.record("charge")).toMatchObject({ outcome: "processed" });
      expect(await trip.operate(action)).toMatchObject({ refusals: [] });
      expect([await trip.status(), calls]).toEqual(["compensated", ["charge", "hotel"]]);
    },
  );

  function paidOrder(id: string) {
    const { calls, invokeOf } = createSuppliers();
    const machine = defineSaga(id)
      .waitFor("payment", { event: "PAID", compensate: async () => void calls.push("refund") })
      .waitFor("packing", { event: "PACKED", rejectEvent: "LOST" })
      .step("ship", { invoke: invokeOf("ship"), compensate: false })
      .machine();
    return { calls, machine };
  }

  it("stops a running saga whose payment is recorded, and advises to cancel it", async () => {
    const { calls, machine } = paidOrder("paid");
    const trip = await book(machine);
    await trip.send("PAID");
    expect((await trip.record("payment")).warnings).toEqual([
      expect.stringContaining("will start no further step"),
    ]);
    await trip.send("PACKED");

    const [cause] = (await trip.diagnose())?.causes ?? [];
    expect(cause?.text).toContain("was recorded as undone by hand");
    expect(cause?.actions.map(({ kind }) => kind)).toEqual(["compensate"]);
    await request(Object(cause?.actions[0]?.request));
    expect([await trip.status(), await trip.letters(), calls]).toEqual(["cancelled", [], []]);
  });

  it("refunds the next payment of a saga that is restarted after a recorded one", async () => {
    const { calls, machine } = paidOrder("repaid");
    const trip = await book(machine);
    await trip.send("PAID");
    await trip.record("payment");
    await trip.send("LOST");
    expect([await trip.status(), calls]).toEqual(["compensated", []]);

    await trip.operate({ kind: "restart" });
    await trip.send("PAID");
    expect(await trip.ledger()).toMatchObject([{ step: "payment", state: "applied" }]);
    await trip.send("LOST");
    expect(calls).toEqual(["refund"]);
  });

  it("resolves the dead letter of a missed payment, and refuses even a forced replay", async () => {
    const { calls, machine } = paidOrder("missed");
    const trip = await book(machine);
    await trip.cancel();
    await trip.send("PAID").catch(() => agency.pass());
    const [{ deadLetterId: letterId } = {}] = await trip.ledger();

    expect(await trip.record("payment")).toMatchObject({ resolves: [letterId] });

    expect(await trip.letters()).toEqual([]);
    const { refusals } = await request({ kind: "replay", target: { letterId }, force: true });
    expect(refusals).toContainEqual(expect.stringContaining("its compensation never runs"));
    expect([await trip.status(), calls]).toEqual(["cancelled", []]);
  });

  it("reports a success that arrives after the record, and still does not compensate", async () => {
    const { calls, undoable, slow, release } = createSuppliers();
    const trip = await book(
      defineSaga("late")
        .step("charge", { ...undoable("charge"), invoke: slow("charge") })
        .waitFor("packing", { event: "PACKED" })
        .machine(),
    );
    await trip.operate({ kind: "skip", output: "by hand" });
    await trip.record("charge");
    release("charge");
    await expect.poll(() => agency.pass().then(trip.letters)).toEqual(["unknown_outcome"]);
    await trip.cancel();
    expect(await trip.ledger()).toMatchObject([{ state: "unknown", recorded: { by: "operator" } }]);
    expect([await trip.letters(), calls]).toEqual([["unknown_outcome"], ["charge"]]);
  });

  it("takes the record of a completed child's step, stops its parent, and undoes only the rest", async () => {
    const { calls, undoable } = createSuppliers();
    const payment = defineSaga("family_payment")
      .step("hold", undoable("hold"))
      .step("charge", undoable("charge"))
      .machine();
    const trip = await book(
      defineSaga("family")
        .step("pay", { invoke: payment, input: () => ({}) })
        .waitFor("packing", { event: "PACKED" })
        .step("ship", undoable("ship"))
        .machine(),
      payment,
    );
    const { machineId, subject, ledger } = Object((await trip.ledger())[0]?.child);
    expect((await trip.record(ledger[1].key)).refusals).toEqual([
      expect.stringContaining("name that saga instead"),
    ]);
    const action = { kind: "record", entry: "charge", answer: "undone" };
    await request({ kind: "instance", target: { machineId, subject }, action });

    await trip.send("PACKED");
    await trip.cancel();
    expect([await trip.status(), calls]).toEqual(["cancelled", ["hold", "charge", "undo hold"]]);
  });
}
