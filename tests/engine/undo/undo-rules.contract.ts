import { afterAll, beforeAll, expect, it } from "vitest";
import { NonRetryableError } from "../../../packages/core/src/kernel/retry-errors.ts";
import { DAY_MS, HOUR_MS } from "../../../packages/core/src/kernel/time-units.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import type { Installation } from "../events/installation.ts";
import { type Agency, createSuppliers, openAgency } from "./agency.ts";

const refuse = () => Promise.reject(new NonRetryableError("refused"));

/** Test each rule of an undo. Call this function inside a `describe` named after the stores. */
export function undoRulesContract(
  open: () => Promise<Installation & { close?(): Promise<void> }>,
): void {
  let installation: Awaited<ReturnType<typeof open>>;
  let agency: Agency;
  beforeAll(async () => {
    installation = await open();
    agency = await openAgency(installation);
  });
  afterAll(() => installation.close?.());

  it("compensates a completed saga in reverse, with its input and results, and ends it as cancelled", async () => {
    const { calls, undoable, invokeOf } = createSuppliers();
    const trip = await agency.book(
      defineSaga<{ guest: string }>("plain")
        .step("hotel", undoable("hotel"))
        .step("charge", {
          invoke: invokeOf("charge"),
          compensate: async ({ context }) =>
            void calls.push(`refund ${context.results.charge} to ${context.input.guest}`),
        })
        .onFailure(invokeOf("apologise"))
        .machine(),
    );
    expect(await trip.cancel()).toMatch(/^too_late/);
    expect(await trip.diagnose()).toMatchObject({
      causes: [{ actions: [] }],
      reversal: { undo: { request: { action: { kind: "undo" } } } },
    });
    expect(await trip.undo({ reason: "plans changed" })).toBe("taken");
    expect(await trip.undo()).toBe("taken");
    expect(await trip.cancel()).toBe("taken");

    expect(calls).toEqual(["hotel", "charge", "refund charge-1 to Ada", "undo hotel"]);
    expect(await trip.get()).toMatchObject({
      status: "cancelled",
      shownStatus: "cancelled",
      context: { cancellation: { reason: "plans changed" } },
      ledger: [{ state: "undone" }, { state: "undone" }],
    });
    await expect(agency.client.result(trip.id, trip.id)).rejects.toMatchObject({
      reason: "cancelled",
      message: expect.stringContaining("undone"),
    });
    expect(await trip.endings()).toEqual(["completed", "undone"]);
    expect(await trip.letters()).toEqual([]);
    expect((await trip.diagnose())?.summary).toContain("completed, but was then undone");
    expect((await trip.operate({ kind: "restart" })).outcome).toBe("refused");
  });

  it("lets watch follow the saga again, and runs nothing twice for an undo that arrives meanwhile", async () => {
    const { calls, invokeOf, slow, release } = createSuppliers();
    const trip = await agency.book(
      defineSaga("watched")
        .step("charge", { invoke: invokeOf("charge"), compensate: slow("refund") })
        .machine(),
    );
    await trip.undo();
    const watch = agency.client.watch(trip.id, trip.id);
    expect((await watch.next()).value).toMatchObject({
      status: "active",
      shownStatus: "compensating",
    });
    await watch.return?.();
    expect(await trip.undo()).toBe("taken");
    release("refund");
    await agency.pass();
    expect({ calls, status: await trip.status() }).toEqual({
      calls: ["charge", "refund"],
      status: "cancelled",
    });
  });

  it("is not blocked by waits, sleeps, skipped steps, or steps that declare that they need no compensation", async () => {
    const { calls, undoable, invokeOf } = createSuppliers();
    const trip = await agency.book(
      defineSaga("declared")
        .step("quote", { invoke: invokeOf("quote"), readOnly: true })
        .step("charge", undoable("charge"))
        .waitFor("approval", { event: "APPROVED" })
        .sleep("nap", { durationMs: 1_000 })
        .step("gift", { invoke: invokeOf("gift"), when: () => false })
        .step("email", { invoke: invokeOf("email"), compensate: false })
        .machine(),
    );
    await agency.client.send(trip.id, trip.id, { type: "APPROVED" });
    await agency.pass();
    await agency.pass(1_000);
    expect(await trip.status()).toBe("completed");
    expect(await trip.undo()).toBe("taken");
    expect({ calls, status: await trip.status() }).toEqual({
      calls: ["quote", "charge", "email", "undo charge"],
      status: "cancelled",
    });
  });

  it("does not report again an event that the saga left unused when it completed", async () => {
    const { undoable } = createSuppliers();
    const trip = await agency.book(
      defineSaga("leftover")
        .step("charge", undoable("charge"))
        .sleep("nap", { durationMs: 1_000 })
        .waitFor("approval", { event: "APPROVED" })
        .machine(),
    );
    for (const by of ["Ada", "Bo"])
      await agency.client.send(trip.id, trip.id, { type: "APPROVED", by }, { id: by });
    await agency.pass();
    await agency.pass(1_000);
    expect([await trip.status(), await trip.letters()]).toEqual(["completed", ["unused_event"]]);
    await trip.onLetter("resolve");
    expect(await trip.undo()).toBe("taken");
    expect([await trip.status(), await trip.letters()]).toEqual(["cancelled", []]);
  });

  it("cancels a running saga, although a later step could not be undone", async () => {
    const { calls, undoable, invokeOf } = createSuppliers();
    const trip = await agency.book(
      defineSaga("running")
        .step("charge", undoable("charge"))
        .waitFor("approval", { event: "APPROVED" })
        .step("ship", { invoke: invokeOf("ship") })
        .onFailure(invokeOf("apologise"))
        .machine(),
    );
    expect(await trip.undo()).toBe("taken");
    expect(calls).toEqual(["charge", "undo charge", "apologise"]);
    expect([await trip.status(), await trip.endings()]).toEqual(["cancelled", ["failed"]]);
  });

  it.each(["alone", "afterCancel"])(
    "applies when the saga completes, if its last step overrules the cancellation (%s)",
    async (name) => {
      const { calls, undoable, slow, release } = createSuppliers();
      const trip = await agency.book(
        defineSaga(name)
          .step("charge", undoable("charge"))
          .step("email", { invoke: slow("email"), compensate: false })
          .machine(),
      );
      if (name === "afterCancel") expect(await trip.cancel()).toBe("pending");
      expect(await trip.undo()).toBe("taken");
      release("email");
      await agency.pass();
      expect(calls).toEqual(["charge", "email", "undo charge"]);
      expect([await trip.status(), await trip.endings(), await trip.letters()]).toEqual([
        "cancelled",
        ["completed", "undone"],
        [],
      ]);
    },
  );

  it("is taken by a saga that has failed, and refused by one that was terminated or does not exist", async () => {
    const { calls, undoable } = createSuppliers();
    const failed = await agency.book(
      defineSaga("failing")
        .step("charge", undoable("charge"))
        .step("ship", { invoke: refuse })
        .machine(),
    );
    expect(await failed.undo()).toBe("taken");
    expect([calls, await failed.endings()]).toEqual([["charge", "undo charge"], ["failed"]]);
    expect(await agency.answerOf(agency.client.undo(failed.id, "nobody"))).toMatch(/^no_instance/);
    expect(await failed.letters()).toEqual([]);

    const ended = await agency.book(
      defineSaga("ended")
        .step("hotel", undoable("hotel"))
        .waitFor("approval", { event: "OK" })
        .machine(),
    );
    await ended.operate({ kind: "cancel" });
    expect(await ended.undo()).toMatch(/^too_late: .*was terminated/);
  });

  it.each([
    ["pivoted", { pivot: true }, "the pivot 'ship' has begun"],
    ["undeclared", {}, "step 'ship' has no compensation"],
  ] as const)(
    "is refused while a step that cannot be undone runs, and afterwards (%s)",
    async (name, options, why) => {
      const { calls, undoable, slow, release } = createSuppliers();
      const trip = await agency.book(
        defineSaga(name)
          .step("charge", undoable("charge"))
          .step("ship", { invoke: slow("ship"), ...options } as never)
          .machine(),
      );
      expect(await trip.undo()).toContain(why);
      release("ship");
      await agency.pass();
      expect(await trip.undo({ id: "u-1" })).toContain(why);
      expect((await trip.diagnose())?.reversal).toEqual({ text: expect.stringContaining(why) });
      expect((await trip.operate({ kind: "undo", force: true })).refusals).toEqual([
        expect.stringContaining(why),
      ]);
      expect([calls, await trip.status(), await trip.letters()]).toEqual([
        ["charge", "ship"],
        "completed",
        [],
      ]);
    },
  );

  it.each([
    ["byDefault", {}, undefined, 23 * HOUR_MS],
    ["shortKey", {}, 2 * HOUR_MS, 2 * HOUR_MS],
    ["longKey", {}, 30 * DAY_MS, 23 * HOUR_MS],
    ["declaredWindow", { undoWithinMs: 90 * DAY_MS }, HOUR_MS, 90 * DAY_MS],
  ])(
    "is refused after its window, unless an operator forces it (%s)",
    async (name, options, keyLifetimeMs, windowMs) => {
      const { calls, undoable } = createSuppliers();
      const trip = await agency.book(
        defineSaga(name, options)
          .step("charge", { ...undoable("charge"), keyLifetimeMs })
          .machine(),
      );
      await agency.pass(windowMs - 1_000);
      expect(await trip.operate({ kind: "undo" }, true)).toMatchObject({
        outcome: "processed",
        checks: expect.arrayContaining([
          expect.objectContaining({ detail: "compensates 'charge'" }),
        ]),
      });
      await agency.pass(2_000);
      expect(await trip.undo()).toMatch(/^too_late: .*completed more than/);
      expect((await trip.diagnose())?.reversal).toEqual({ text: expect.stringContaining("force") });
      expect((await trip.operate({ kind: "undo" })).outcome).toBe("refused");
      expect([calls, await trip.letters()]).toEqual([["charge"], []]);
      expect((await trip.operate({ kind: "undo", force: true })).outcome).toBe("processed");
      expect([calls, await trip.endings()]).toEqual([
        ["charge", "undo charge"],
        ["completed", "undone"],
      ]);
    },
  );

  it.each([
    ["oldKey", {}, undefined, /^too_late: .*step 'charge' began more than 23 hours ago/],
    ["oldLongKey", {}, 30 * DAY_MS, /^taken$/],
    ["oldKeyInWindow", { undoWithinMs: DAY_MS }, undefined, /^taken$/],
  ])(
    "is refused by default if a key has expired, although the saga has only just completed (%s)",
    async (name, options, keyLifetimeMs, answer) => {
      const { undoable } = createSuppliers();
      const trip = await agency.book(
        defineSaga(name, options)
          .step("charge", { ...undoable("charge"), keyLifetimeMs })
          .sleep("delivery", { durationMs: 2 * DAY_MS })
          .machine(),
      );
      await agency.pass(2 * DAY_MS);
      expect(await trip.status()).toBe("completed");
      const { outcome } = await trip.operate({ kind: "undo" }, true);
      expect(outcome).toBe(name === "oldKey" ? "refused" : "processed");
      expect(await trip.undo()).toMatch(answer);
    },
  );

  it("undoes completed children through their root, and refuses a child by naming that root", async () => {
    const { calls, undoable, invokeOf } = createSuppliers();
    const room = defineSaga("familyRoom")
      .step("room", undoable("room"))
      .step("email", { invoke: invokeOf("email"), compensate: false })
      .onFailure(invokeOf("apologise"))
      .machine();
    const stay = defineSaga("familyStay")
      .forEach("rooms", { items: () => [1, 2], invoke: room, input: () => ({}) } as never)
      .machine();
    const trip = await agency.book(
      defineSaga("family")
        .step("charge", undoable("charge"))
        .step("stay", { invoke: stay, input: () => ({}) } as never)
        .machine(),
      stay,
      room,
    );
    const grandchild = (await trip.get())?.ledger?.[1]?.child?.ledger[0]?.child?.subject ?? "";
    expect(await agency.answerOf(agency.client.undo("familyRoom", grandchild))).toContain(
      "undo its root, family/family",
    );
    calls.length = 0;
    expect(await trip.undo()).toBe("taken");
    expect(calls).toEqual(["undo room", "undo room", "undo charge"]);
    expect(await trip.endings("familyRoom")).toEqual([
      "completed",
      "completed",
      "undone",
      "undone",
    ]);
    expect([await trip.status(), await trip.letters()]).toEqual(["cancelled", []]);
  });

  it("undoes a running child whose last step overrules the cancellation", async () => {
    const { calls, undoable, slow, release } = createSuppliers();
    const room = defineSaga("busyRoom")
      .step("room", undoable("room"))
      .step("email", { invoke: slow("email"), compensate: false })
      .machine();
    const trip = await agency.book(
      defineSaga("busy")
        .step("charge", undoable("charge"))
        .step("stay", { invoke: room, input: () => ({}) } as never)
        .machine(),
      room,
    );
    expect(await trip.undo()).toBe("taken");
    release("email");
    await agency.pass();
    expect(calls).toEqual(["charge", "room", "email", "undo room", "undo charge"]);
    expect([await trip.status(), await trip.letters()]).toEqual(["cancelled", []]);
  });

  it("is refused before any call if a child's step cannot be undone", async () => {
    const { calls, undoable, invokeOf } = createSuppliers();
    const room = defineSaga("stuckRoom")
      .step("key", { invoke: invokeOf("key") })
      .step("room", undoable("room"))
      .machine();
    const trip = await agency.book(
      defineSaga("stuck")
        .step("stay", { invoke: room, input: () => ({}) } as never)
        .step("charge", undoable("charge"))
        .machine(),
      room,
    );
    expect(await trip.undo()).toContain("step 'stay › key' has no compensation");
    expect((await trip.diagnose())?.reversal).toEqual({
      text: expect.stringContaining("stay › key"),
    });
    expect(calls).toEqual(["key", "room", "charge"]);
  });

  it("is refused while its version's code is gone", async () => {
    const { calls, undoable } = createSuppliers();
    const old = defineSaga("deployed", { version: "1" }).step("hotel", undoable("hotel")).machine();
    const next = defineSaga("deployed", { version: "2" })
      .step("flight", undoable("flight"))
      .machine();
    const trip = await agency.book(old);
    await agency.deploy(next);
    expect(await trip.undo()).toMatch(/^too_late: .*the code of the saga is gone/);
    expect((await trip.operate({ kind: "undo" })).refusals).toEqual([
      expect.stringContaining("is gone"),
    ]);
    await agency.deploy({ ...next, previous: [old] });
    expect(await trip.undo()).toBe("taken");
    expect([calls, await trip.letters()]).toEqual([["hotel", "undo hotel"], []]);
  });

  it("follows a declaration that the current version has added to a step", async () => {
    const { calls, undoable, invokeOf } = createSuppliers();
    const versionOf = (version: string, email: object) =>
      defineSaga("amended", { version })
        .step("charge", undoable("charge"))
        .step("email", { invoke: invokeOf("email"), ...email })
        .machine();
    const trip = await agency.book(versionOf("1", {}));
    await agency.deploy({
      ...versionOf("2", { compensate: false }),
      previous: [versionOf("1", {})],
    });
    expect((await trip.operate({ kind: "undo" }, true)).refusals).toEqual([]);
    expect(await trip.undo()).toBe("taken");
    expect([calls, await trip.status()]).toEqual([["charge", "email", "undo charge"], "cancelled"]);
  });

  it("dead-letters a compensation that fails, and publishes undone once it has been repaired", async () => {
    const { calls, undoable, invokeOf } = createSuppliers();
    let refund: () => Promise<unknown> = refuse;
    const trip = await agency.book(
      defineSaga("repaired")
        .step("hotel", undoable("hotel"))
        .step("charge", { invoke: invokeOf("charge"), compensate: () => refund() })
        .onFailure(invokeOf("apologise"))
        .machine(),
    );
    await trip.undo();
    expect(await trip.letters()).toHaveLength(1);
    expect(await trip.undo()).toBe("taken");
    refund = invokeOf("refund");
    expect((await trip.operate({ kind: "resume" })).refusals).toEqual([]);
    expect(calls).toEqual(["hotel", "charge", "refund", "undo hotel"]);
    expect((await trip.endings()).filter((one) => one !== "compensationFailed")).toEqual([
      "completed",
      "undone",
    ]);
    expect([await trip.status(), await trip.letters()]).toEqual(["cancelled", []]);
  });

  it("waits for migrate --require, and reports a refusal that its sender did not wait for", async () => {
    const { calls, undoable } = createSuppliers();
    const trip = await agency.book(
      defineSaga("upgraded").step("charge", undoable("charge")).machine(),
    );
    agency.world.hasOlderWorkers = true;
    expect(await trip.undo()).toContain("migrate --require");
    expect((await trip.operate({ kind: "undo" })).refusals).toEqual([
      expect.stringContaining("migrate --require"),
    ]);
    expect(await trip.undo({ waitMs: 0 })).toBe("pending");
    agency.world.hasOlderWorkers = false;
    expect([calls, await trip.letters()]).toEqual([["charge"], ["unknown_event"]]);
    expect(await trip.onLetter("replay")).toMatchObject({ refusals: [], outcome: "processed" });
    expect([calls, await trip.letters()]).toEqual([["charge", "undo charge"], []]);
  });

  it("keeps an undo with an id that arrives before the start", async () => {
    const { calls, undoable } = createSuppliers();
    const early = defineSaga("early")
      .step("hotel", undoable("hotel"))
      .step("charge", undoable("charge"))
      .machine();
    await agency.deploy(early);
    expect(await agency.answerOf(agency.client.undo("early", "early", { id: "u-1" }))).toBe(
      "pending",
    );
    const trip = await agency.book(early);
    expect([calls, await trip.status(), await trip.letters()]).toEqual([
      ["hotel", "undo hotel"],
      "cancelled",
      [],
    ]);
  });
}
