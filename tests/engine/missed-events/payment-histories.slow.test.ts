// Random histories of an order whose payments come early, late and twice, judged by the books of its payment provider.

import { expect, it } from "vitest";
import { sized } from "../../../packages/core/src/testing/fixtures/soak.ts";
import { openMemoryBackend } from "../simulation/memory-backend.ts";
import { createDice, times } from "../simulation/scenario.ts";
import { createProvider, orderOf, paymentIn, startOrder, WAIT_MS } from "./payment-shop.ts";

const MOVES = 16;

it.each(times(sized(40, 1_000), (seed) => seed))(
  "each payment is used, refunded once or kept: history %i",
  async (seed) => {
    const dice = createDice(seed, "payments");
    const provider = createProvider();
    const wait = {
      ...(dice.chance(0.3) && { onTimeout: "continue" }),
      ...(dice.chance(0.3) && { event: ["WIRED", "PAID"] }),
    };
    const order = orderOf(provider, {
      hasApproval: dice.chance(0.6),
      isNamed: dice.chance(0.3),
      wait,
    });
    const backend = await openMemoryBackend();
    const shop = await startOrder(backend, order);
    const paid: string[] = [];
    const kept: string[] = [];
    const story: string[] = [];
    let hasTakenPayment = false;

    const read = async () => Object(await shop.client.get("order", "o-1"));
    const openLetters = async (reason: string) =>
      (await backend.openLetters())
        .filter((letter) => letter.reason === reason)
        .map((letter) => ({ id: letter.id, payment: paymentIn(Object(letter).envelope) ?? "" }));
    const pickMissed = async () => dice.pick(await openLetters("unknown_outcome"));
    const toggle = (service: "refund" | "release" | "ship"): void => {
      if (!provider.faults.delete(service))
        provider.faults.set(
          service,
          service === "refund" ? dice.pick(["refused", "lost"] as const) : "refused",
        );
    };
    const pay = () => shop.pay(paid[paid.push(`p-${paid.length}`) - 1] ?? "");
    const moves: Record<string, () => unknown> = {
      pay,
      "pay more": pay,
      "pay twice": () => pay().then(pay),
      redeliver: () => paid.length > 0 && shop.pay(dice.pick(paid)),
      approve: () => shop.send({ type: "APPROVED" }),
      deny: () => shop.send({ type: "DENIED" }),
      wait: () => shop.pass(WAIT_MS),
      "wait more": () => shop.pass(WAIT_MS),
      crash: shop.crash,
      fault: () => toggle(dice.pick(["refund", "release", "ship"] as const)),
      end: () => shop.operate({ kind: dice.pick(["compensate", "cancel"] as const) }),
      restart: () => shop.operate({ kind: "restart" }),
      resume: () => shop.operate({ kind: "resume" }),
      // A rewind past a payment that the wait has taken is at the operator's risk.
      rewind: () => !hasTakenPayment && shop.operate({ kind: "rewind", revision: dice.int(2, 5) }),
      async replay() {
        const letters = (await shop.missed()).filter(({ answer }) => answer === undefined);
        if (letters.length > 0)
          await shop.settle("replay", dice.pick(letters).deadLetterId, { force: true });
      },
      async answer() {
        const letter = await pickMissed();
        if (letter === undefined) return;
        const isRefunded = provider.refunded().includes(letter.payment);
        const answer = isRefunded ? "undone" : dice.pick(["kept", "undone"] as const);
        expect(await shop.settle("resolve", letter.id, { answer })).toMatchObject({ refusals: [] });
        if (answer === "kept") kept.push(letter.payment);
        else if (!isRefunded) provider.refundByHand(letter.payment);
      },
    };

    /** The payments that the saga holds, and those that follow one which its wait has taken. */
    const heldBySaga = async (): Promise<string[]> => {
      const { context } = await read();
      const extra = (await openLetters("unused_event")).map(({ payment }) => payment);
      return [paymentIn(context.results.payment) ?? "", ...extra];
    };
    const unreturned = () => paid.filter((one) => !provider.refunded().includes(one));

    for (let at = 0; at < MOVES; at += 1) {
      const [name, move] = dice.pick(Object.entries(moves));
      story.push(name);
      await move();
      hasTakenPayment ||= (await heldBySaga())[0] !== "";
      const refunded = provider.refunded();
      expect(refunded, story.join()).toEqual([...new Set(refunded)]);
      const status = await shop.status();
      const owed = unreturned();
      if (status === "compensated" || status === "cancelled")
        expect(owed, story.join()).toEqual([]);
      if (status === "needs_decision") expect(owed, story.join()).not.toEqual([]);
      if (status === "completed")
        expect(refunded, story.join()).not.toContain((await heldBySaga())[0]);
    }

    provider.faults.clear();
    await shop.send({ type: "APPROVED" });
    await shop.operate({ kind: "resume" });
    await shop.pass(WAIT_MS);
    for (const { id } of await openLetters("unknown_outcome")) await shop.settle("replay", id);
    expect(await openLetters("unknown_outcome"), story.join()).toEqual([]);
    const explained = [...kept, ...(await heldBySaga())];
    expect(
      unreturned().filter((one) => !explained.includes(one)),
      story.join(),
    ).toEqual([]);
    const refunded = provider.refunded();
    expect(refunded, story.join()).toEqual(
      paid.filter((one) => refunded.includes(one) && !kept.includes(one)).sort(),
    );
  },
);
