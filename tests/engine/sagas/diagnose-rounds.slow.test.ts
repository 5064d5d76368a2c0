import { expect, it } from "vitest";
import { NonRetryableError } from "../../../packages/core/src/kernel/retry-errors.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { diagnoseInMemory } from "../../../packages/core/src/testing/fixtures/operations/diagnose-in-memory.ts";
import { sagaBench } from "../../../packages/core/src/testing/fixtures/sagas/saga-bench.ts";
import { sized } from "../../../packages/core/src/testing/fixtures/soak.ts";
import { createDice, times } from "../simulation/scenario.ts";

const DAY_MS = 86_400_000;
const FAILS = "the saga fails and compensates.";
const SEND = "A client or an operator can send it.";

/** An order, and how far its people take it. */
function drawOrder(seed: number) {
  const dice = createDice(seed, "diagnosis of rounds");
  const [reminders, cards] = [dice.pick([2, 3, 4]), dice.pick([2, 3])];
  return {
    reminders,
    cards,
    silentRounds: dice.pick([0, ...times(reminders + 1, (at) => at)]),
    isApproved: dice.chance(0.75),
    declines: dice.pick(times(cards + 1, (at) => at)),
    /** What the customer does after the last of the declines. */
    customer: dice.pick(["pays", "pays", "hesitates", "leaves"]),
    notifies: dice.pick([false, "sent", "bounced"]),
    isCouponRefused: dice.chance(0.5),
    canShip: dice.chance(0.5),
  };
}
type Order = ReturnType<typeof drawOrder>;

/** The summary, from the order alone. */
function predict(order: Order, nowMs: number): string {
  const { reminders, cards, silentRounds, declines, customer } = order;
  const inDays = (days: number) => `at ${new Date(nowMs + days * DAY_MS).toISOString()}`;
  const clean = "No step needed compensation.";
  if (silentRounds === reminders)
    return `order failed at step approval in round ${reminders} of ${reminders} (step 'approval' timed out waiting for its event). ${clean}`;
  if (!order.isApproved) {
    const round = silentRounds > 0 ? ` in round ${silentRounds + 1} of ${reminders}` : "";
    const timer =
      silentRounds + 1 === reminders
        ? `If the step times out ${inDays(1)}, ${FAILS}`
        : `Its round ${silentRounds + 2} of ${reminders} is due ${inDays(1)}, and the step times out only after the last.`;
    return `order is waiting at step approval for APPROVE${round}. ${SEND} ${timer}`;
  }
  const undone = (...steps: string[]) => {
    const all = [...steps, ...(order.isCouponRefused ? [] : ["coupon"])];
    return all.length === 0 ? clean : `Compensated: ${all.join(", ")}.`;
  };
  if (declines === cards)
    return `order failed at step charge in round ${cards} of ${cards} (decline ${cards}). ${undone()}`;
  const after = `after round ${declines} of ${cards} was refused (decline ${declines})`;
  if (declines > 0 && customer === "hesitates")
    return `order is waiting at step charge for NEW_CARD, ${after}. ${SEND} If the step times out ${inDays(3)}, ${FAILS}`;
  if (declines > 0 && customer === "leaves")
    return `order failed at step charge (step 'charge' timed out waiting for NEW_CARD), ${after}. ${undone()}`;
  return order.canShip
    ? "order completed."
    : `order failed at step ship (no route). ${undone("charge")}`;
}

async function play(order: Order) {
  const nothing = async () => {};
  const refuseIf = (isRefused: boolean, message: string) => async () => {
    if (isRefused) throw new NonRetryableError(message);
  };
  const notify = order.notifies && { notify: refuseIf(order.notifies === "bounced", "bounced") };
  let now = () => 0;
  const bench = sagaBench((clock) => {
    now = () => clock.now().getTime();
    return defineSaga("order")
      .waitFor("approval", {
        event: "APPROVE",
        timeoutMs: DAY_MS,
        rounds: order.reminders,
        between: { ...notify },
      })
      .step("coupon", {
        invoke: refuseIf(order.isCouponRefused, "expired"),
        compensate: nothing,
        continueOn: "refusal",
      })
      .step("charge", {
        invoke: ({ round }) => refuseIf(round <= order.declines, `decline ${round}`)(),
        compensate: nothing,
        rounds: order.cards,
        between: { ...notify, event: "NEW_CARD", timeoutMs: 3 * DAY_MS },
      })
      .step("ship", { invoke: refuseIf(!order.canShip, "no route") })
      .machine();
  });
  const send = async (type: string) => {
    await bench.client.send("order", "o-1", { type });
    await bench.runUntilQuiet();
  };
  await bench.client.start("order", "o-1");
  await bench.runUntilQuiet();
  for (let round = 0; round < order.silentRounds; round += 1) await bench.advance(DAY_MS);
  if (order.isApproved && order.silentRounds < order.reminders) {
    await send("APPROVE");
    const isLastSent = order.customer === "pays" && order.declines < order.cards;
    for (let card = isLastSent ? 0 : 1; card < order.declines; card += 1) await send("NEW_CARD");
    if (order.customer === "leaves") await bench.advance(3 * DAY_MS);
  }
  return { bench, nowMs: now() };
}

it.each(times(sized(40, 600), (seed) => seed))(
  "names one step, its round and its deadline, and blames no refusal that was survived: seed %i",
  async (seed) => {
    const order = drawOrder(seed);
    const { bench, nowMs } = await play(order);
    const { diagnosis, letters } = diagnoseInMemory(bench.database, "o-1");
    expect(diagnosis?.summary).toBe(predict(order, nowMs));
    expect(letters).toEqual([]);
    const requests = diagnosis?.causes[0]?.actions.map(({ request }) => request) ?? [];
    expect(requests).toHaveLength(diagnosis?.summary === "order completed." ? 0 : 1);
    for (const request of requests)
      expect(
        request.kind === "instance" && (await bench.act(request.action, { dryRun: true })),
      ).toMatchObject({ refusals: [], outcome: "processed" });
  },
);

it("offers to replay a card that came too late, once the restarted order waits for one", async () => {
  const plain = { ...drawOrder(0), silentRounds: 0, isApproved: true, canShip: true };
  const { bench } = await play({ ...plain, cards: 2, declines: 1, customer: "leaves" });
  const actionsNow = () =>
    diagnoseInMemory(bench.database, "o-1").diagnosis?.causes[0]?.actions.map(({ kind }) => kind);
  await bench.client.send("order", "o-1", { type: "NEW_CARD" });
  await bench.runUntilQuiet();
  expect(actionsNow()).toEqual(["resolve"]);

  await bench.act({ kind: "restart" });
  expect(actionsNow()).toEqual(["replay", "resolve"]);
  await bench.client.send("order", "o-1", { type: "APPROVE" });
  await bench.runUntilQuiet();
  expect(actionsNow()).toEqual(["replay", "resolve"]);
  expect(diagnoseInMemory(bench.database, "o-1").diagnosis?.summary).toContain(
    "NEW_CARD was not used, and can be replayed now.",
  );

  await bench.replay();
  expect(diagnoseInMemory(bench.database, "o-1").diagnosis?.summary).toBe("order completed.");
});
