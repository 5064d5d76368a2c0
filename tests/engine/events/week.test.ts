import { expect, it } from "vitest";
import {
  createEnvelope,
  defineProject,
  defineSaga,
  NonRetryableError,
} from "../../../packages/core/src/index.ts";
import { sized } from "../../../packages/core/src/testing/fixtures/soak.ts";
import { createMemoryEngine } from "../../../packages/core/src/testing/kit/memory-engine.ts";
import { createDice, times } from "../simulation/scenario.ts";

const [SECOND_MS, MINUTE_MS, HOUR_MS, DAY_MS] = [1_000, 60_000, 3_600_000, 86_400_000];

/** Each habit is far more frequent than in a real week, so that a small sample has every one. */
function drawBooking(at: number) {
  const dice = createDice("week", at);
  const input = { needsApproval: dice.chance(0.5), isDeclined: dice.chance(0.15) };
  return {
    subject: `b-${at}`,
    input,
    placedMs: dice.int(MINUTE_MS, 7 * DAY_MS),
    verifiedMs: dice.chance(0.3) ? -2 * SECOND_MS : 20 * SECOND_MS,
    isVerifiedTwice: dice.chance(0.3),
    clicks: input.needsApproval ? dice.int(1, 2) : 0,
    cancels: input.isDeclined ? "never" : dice.pick(["never", "never", "never", "early", "late"]),
  };
}

it(
  "an ordinary week of bookings leaves the books right and needs no operator",
  async () => {
    const bookings = times(sized(40, 1_000), drawBooking);
    // By idempotency key, the subject of each room and charge that is in effect.
    const [rooms, charges] = [new Map<string, string>(), new Map<string, string>()];
    const saga = defineSaga<{ needsApproval: boolean; isDeclined: boolean }>("booking")
      .waitFor("identity", { event: "VERIFIED", timeoutMs: 2 * HOUR_MS })
      .waitFor("approval", {
        when: ({ context }) => context.input.needsApproval,
        event: "APPROVE",
        timeoutMs: DAY_MS,
      })
      .step("room", {
        invoke: async ({ subject, idempotencyKey }) => void rooms.set(idempotencyKey, subject),
        compensate: async ({ stepIdempotencyKey }) => rooms.delete(stepIdempotencyKey),
      })
      .step("charge", {
        async invoke({ subject, context, idempotencyKey }) {
          if (context.input.isDeclined) throw new NonRetryableError("card declined");
          charges.set(idempotencyKey, subject);
        },
        compensate: async ({ stepIdempotencyKey }) => charges.delete(stepIdempotencyKey),
      })
      .machine();
    const routes = [
      { topic: "bus", type: "booking.placed", machine: "booking", event: "sagascope.start" },
      { topic: "bus", type: "identity.verified", machine: "booking", event: "VERIFIED" },
    ];
    const engine = createMemoryEngine(defineProject({ name: "travel", machines: [saga], routes }));
    const { client, clock } = engine;

    const refused: string[] = [];
    const agenda: { atMs: number; act(): Promise<unknown> }[] = [];
    for (const {
      subject,
      input,
      placedMs,
      verifiedMs,
      isVerifiedTwice,
      clicks,
      cancels,
    } of bookings) {
      const plan = (afterMs: number, act: () => Promise<unknown>) =>
        agenda.push({ atMs: clock.now().getTime() + placedMs + afterMs, act });
      const webhook = (type: string, data: object) => () =>
        engine.publish(
          "bus",
          createEnvelope({ type, subject, data, id: `${type}/${subject}`, source: "/web" }),
        );
      const cancel = () =>
        client.cancel(saga, subject).catch(({ code }) => refused.push(`${subject} ${code}`));
      plan(0, webhook("booking.placed", input));
      if (cancels !== "never") plan(cancels === "early" ? 10 * SECOND_MS : 5 * HOUR_MS, cancel);
      if (cancels === "early") continue;
      plan(verifiedMs, webhook("identity.verified", {}));
      if (isVerifiedTwice) plan(verifiedMs + 30 * SECOND_MS, webhook("identity.verified", {}));
      for (let click = 0; click < clicks; click += 1)
        plan(40 * MINUTE_MS + click * 300, () =>
          client.send("booking", subject, { type: "APPROVE", by: "finance" }),
        );
    }
    for (const { atMs, act } of agenda.sort((first, second) => first.atMs - second.atMs)) {
      await engine.advance(atMs - clock.now().getTime());
      await act();
    }
    await engine.advance(2 * DAY_MS);

    // A cancellation that is refused leaves its booking in effect.
    const inEffect = bookings
      .filter(({ input, cancels }) => !input.isDeclined && cancels !== "early")
      .map(({ subject }) => subject);
    const tooLate = bookings
      .filter(({ cancels }) => cancels === "late")
      .map(({ subject }) => `${subject} EVENT_REFUSED`);
    const letters = await engine.openLetters();
    expect(letters.map(({ subject, reason }) => `${subject} ${reason}`)).toEqual([]);
    expect([...rooms.values()].sort()).toEqual(inEffect.toSorted());
    expect([...charges.values()].sort()).toEqual(inEffect.toSorted());
    expect(refused.sort()).toEqual(tooLate.toSorted());
    expect(tooLate).not.toEqual([]);
  },
  sized(60_000, 600_000),
);
