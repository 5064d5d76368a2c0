import { expect, it } from "vitest";
import type { InstanceAction } from "../../../packages/core/src/operations/instances/instance-action.ts";
import type { TargetConditions } from "../../../packages/core/src/ports/records.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { createBank } from "../children/family-shop.ts";
import { CHARGE, startIncident } from "./incident-shop.ts";

const input = () => ({});

const onOrder = (action: InstanceAction, conditions: TargetConditions = {}) =>
  ({
    kind: "skip",
    request: {
      kind: "instance",
      target: { machineId: "order", subject: "o-1", ...conditions },
      action,
    },
  }) as const;

/** An order that cannot be shipped, and whose charge and deposit cannot be undone. They may be in child sagas. */
async function withFailedRefunds(shape: "flat" | "child" | "children") {
  const bank = createBank({ ship: "refused", "undo charge": "refused", "undo deposit": "refused" });
  const steps = (name: string) =>
    defineSaga(name).step("deposit", bank.step("deposit")).step("charge", bank.step("charge"));
  const payment = steps("payment").machine();
  const paid =
    shape === "flat"
      ? steps("order")
      : shape === "child"
        ? defineSaga("order").step("pay", { invoke: payment, input })
        : defineSaga("order").forEach("pay", { items: () => [1, 2], invoke: payment, input });
  const order = (paid as ReturnType<typeof steps>).step("ship", bank.step("ship")).machine();
  return { bank, ...(await startIncident(bank, [order, payment])) };
}

it.each(["flat", "child"] as const)(
  "a second skip from the same diagnosis is refused, and names the first (%s)",
  async (shape) => {
    const { advice, run } = await withFailedRefunds(shape);
    const skip = advice("skip");
    expect(await run(skip, { answer: "undone" })).toMatchObject({ refusals: [] });
    expect((await run(skip, { answer: "undone", actor: "bob" })).refusals[0]).toMatch(
      /^step 'charge' was in effect when this action was offered, and is now undone by hand \(the last action was 'skip', by ada at /,
    );
    expect(advice("skip").request).toMatchObject({ action: { call: "compensate_deposit" } });
  },
);

it("a skip is refused after a colleague's failed retry", async () => {
  const { advice, run } = await withFailedRefunds("flat");
  const skip = advice("skip");
  await run("resume", { actor: "bob" });
  expect((await run(skip, { answer: "undone" })).refusals).toEqual([
    expect.stringContaining("the last action was 'resume', by bob"),
  ]);
});

it("an answer is refused if the service has replied since it was offered", async () => {
  const order = defineSaga("order").request("charge", CHARGE).machine();
  const { advice, run, work } = await startIncident(createBank(), [order]);
  const resolve = advice("resolve");
  await work();
  expect((await run(resolve, { answer: "undone" })).refusals[0]).toContain(
    "its service has reported an outcome since",
  );
});

it("a second answer from the same diagnosis does not replace the first", async () => {
  const order = defineSaga("order").request("charge", CHARGE).machine();
  const { advice, run, summary } = await startIncident(createBank(), [order]);
  const resolve = advice("resolve");
  await run(resolve, { answer: "kept" });
  expect(await run(resolve, { answer: "no-effect" })).toMatchObject({ outcome: "refused" });
  expect(await summary()).toMatchObject({ entries: ["charge: kept"] });
});

it("a second restart from the same diagnosis is refused, although the saga has failed again", async () => {
  const bank = createBank({ ship: "refused" });
  const { advice, run } = await startIncident(bank, [
    defineSaga("order").step("ship", bank.step("ship")).machine(),
  ]);
  const restart = advice("restart");
  await run(restart);
  expect((await run(restart)).refusals).toEqual([expect.stringContaining("the saga has changed")]);
});

it("a parent's dry run binds a skip to the step of the child that it named", async () => {
  const { run } = await withFailedRefunds("child");
  const action = { kind: "skip", answer: "undone" } as const;
  const { seen } = await run(onOrder(action), { dryRun: true });
  expect(await run(onOrder(action, { seen }))).toMatchObject({
    cause: { machineId: "payment" },
    refusals: [],
  });
  expect(await run(onOrder(action, { seen }))).toMatchObject({ outcome: "refused" });
});

it("a skip that is passed down heeds its call and the parent's revision", async () => {
  const { run, engine, ledger } = await withFailedRefunds("child");
  const ifRevision = (await engine.findInstance("order", "o-1"))?.revision;
  const skip = (more: object) => run(onOrder({ kind: "skip", answer: "undone", ...more }));
  expect(await skip({ call: "compensate_deposit" })).toMatchObject({ outcome: "refused" });
  expect(await skip({ call: "compensate_charge", ifRevision })).toMatchObject({ refusals: [] });
  expect(await skip({ call: "compensate_charge" })).toMatchObject({ outcome: "refused" });
  expect(await skip({ ifRevision })).toMatchObject({ outcome: "refused" });
  expect((await ledger())[0]?.child?.ledger).toMatchObject([
    { state: "applied" },
    { answer: "undone" },
  ]);
});

it("a skip without a target is refused if it fits several children", async () => {
  const { run } = await withFailedRefunds("children");
  expect((await run(onOrder({ kind: "skip", answer: "kept" }))).refusals).toEqual([
    expect.stringContaining("2 child sagas have stopped"),
  ]);
  expect(
    await run(onOrder({ kind: "skip", call: "compensate_pay[1]", answer: "kept" })),
  ).toMatchObject({
    cause: { subject: "order/o-1/pay/1/1" },
    refusals: [],
  });
});

it.each([{ kind: "resume" }, { kind: "skip", answer: "kept" }] as const)(
  "a role that is limited to the parent cannot $kind its child",
  async (action) => {
    const { run, ledger } = await withFailedRefunds("child");
    const before = await ledger();
    const report = await run(onOrder(action, { machines: ["order"] }));
    expect(report.refusals[0]).toContain(
      "ask an operator whose role includes the machine 'payment'",
    );
    expect(report.cause).toBeUndefined();
    expect(await ledger()).toEqual(before);
  },
);

it("a parent's entry has the dead letter of its cause", async () => {
  const { ledger, engine } = await withFailedRefunds("child");
  const [letter] = await engine.openLetters();
  expect(letter?.consumer).toBe("payment");
  expect((await ledger())[0]).toMatchObject({ step: "pay", deadLetterId: letter?.id });
});

it("resuming a parent succeeds once after the repair of its child has set it going", async () => {
  const { bank, run } = await withFailedRefunds("child");
  bank.faults.clear();
  await run("resume");
  expect(await run(onOrder({ kind: "resume" }))).toMatchObject({
    outcome: "processed",
    effects: [],
  });
  expect(await run(onOrder({ kind: "resume" }))).toMatchObject({ outcome: "refused" });
  expect(bank.books()).toEqual([]);
});

it("a child's entry that is given with the parent's key is refused with the child's key", async () => {
  const { advice, run } = await withFailedRefunds("child");
  const { seen } = advice("resume").request.target;
  expect((await run(onOrder({ kind: "resume" }, { seen }))).refusals).toEqual([
    expect.stringContaining("the child saga payment/order/o-1/pay/1: name that saga instead"),
  ]);
});
