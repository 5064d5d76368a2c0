// A week of hotel bookings with default settings. Webhooks come early or twice, managers click twice, customers cancel
// late, cards are declined, and the hotel's API is down twice for an hour.
import { env } from "node:process";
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
const FIRST_SEED = Number(env.SAGASCOPE_TEST_SEED ?? 1);
const BOOKINGS = 1_000;

/** Each lasts an hour. */
const OUTAGES = [
  { fromMs: 2 * DAY_MS + 10 * HOUR_MS, fail: refuseConnection },
  { fromMs: 5 * DAY_MS + 3 * HOUR_MS, fail: announceMaintenance },
];

function refuseConnection(): never {
  const fields = { code: "ECONNREFUSED", syscall: "connect" };
  throw new TypeError("fetch failed", { cause: Object.assign(new Error("ECONNREFUSED"), fields) });
}

function announceMaintenance(remainingMs: number): never {
  const headers = { "retry-after": `${Math.ceil(remainingMs / SECOND_MS)}` };
  throw new Error("maintenance", { cause: new Response(null, { status: 503, headers }) });
}

function drawBooking(seed: number, at: number) {
  const dice = createDice("week", seed, at);
  const input = { needsApproval: dice.chance(0.2), isDeclined: dice.chance(0.04) };
  return {
    subject: `b-${at}`,
    input,
    placedMs: dice.int(MINUTE_MS, 7 * DAY_MS),
    verifiedMs: dice.chance(0.05) ? -2 * SECOND_MS : 20 * SECOND_MS,
    isVerifiedTwice: dice.chance(0.1),
    clicks: input.needsApproval ? 1 + Number(dice.chance(0.3)) : 0,
    cancels: !input.isDeclined && dice.chance(0.06) ? dice.pick(["early", "late"]) : "never",
  };
}

/** The hotel and the bank keep, by idempotency key, the subject of each room and charge that is in effect. */
function openAgency() {
  const [rooms, charges] = [new Map<string, string>(), new Map<string, string>()];
  const outagesMet = new Set<unknown>();
  const reachHotel = (): void => {
    for (const outage of OUTAGES) {
      const remainingMs = outage.fromMs + HOUR_MS - nowMs();
      if (remainingMs <= 0 || remainingMs > HOUR_MS) continue;
      outagesMet.add(outage);
      outage.fail(remainingMs);
    }
  };
  const saga = defineSaga<{ needsApproval: boolean; isDeclined: boolean }>("booking")
    .waitFor("identity", { event: "VERIFIED", timeoutMs: 2 * HOUR_MS })
    .waitFor("approval", {
      when: ({ context }) => context.input.needsApproval,
      event: "APPROVE",
      timeoutMs: DAY_MS,
    })
    .step("room", {
      async invoke({ subject, idempotencyKey }) {
        reachHotel();
        rooms.set(idempotencyKey, subject);
      },
      async compensate({ stepIdempotencyKey }) {
        reachHotel();
        rooms.delete(stepIdempotencyKey);
      },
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
  const startMs = engine.clock.now().getTime();
  const nowMs = (): number => engine.clock.now().getTime() - startMs;
  return { engine, saga, rooms, charges, outagesMet, nowMs };
}

it.for(times(sized(1, 10), (at) => FIRST_SEED + at))(
  "an ordinary week of bookings leaves the books right and needs no operator (seed %i)",
  { timeout: 600_000 },
  async (seed) => {
    const bookings = times(BOOKINGS, (at) => drawBooking(seed, at));
    const { engine, saga, rooms, charges, outagesMet, nowMs } = openAgency();
    const { client } = engine;
    const undone: string[] = [];
    const cancel = (subject: string) =>
      client.cancel(saga, subject).catch((error) => {
        if (error.code !== "EVENT_REFUSED") throw error;
        undone.push(subject);
        return client.undo(saga, subject, { reason: "the customer cancelled" });
      });

    const agenda: { atMs: number; act(): Promise<unknown> }[] = [];
    for (const { subject, input, placedMs, verifiedMs, clicks, cancels, ...rest } of bookings) {
      const plan = (afterMs: number, act: () => Promise<unknown>) =>
        agenda.push({ atMs: placedMs + afterMs, act });
      const webhook = (type: string, data: object) => () =>
        engine.publish(
          "bus",
          createEnvelope({ type, subject, data, id: `${type}/${subject}`, source: "/web" }),
        );
      plan(0, webhook("booking.placed", input));
      if (cancels !== "never")
        plan(cancels === "early" ? 10 * SECOND_MS : 5 * HOUR_MS, () => cancel(subject));
      if (cancels === "early") continue;
      plan(verifiedMs, webhook("identity.verified", {}));
      if (rest.isVerifiedTwice) plan(verifiedMs + 30 * SECOND_MS, webhook("identity.verified", {}));
      for (let click = 0; click < clicks; click += 1)
        plan(40 * MINUTE_MS + click * 300, () =>
          client.send("booking", subject, { type: "APPROVE", by: "finance" }),
        );
    }
    for (const { atMs, act } of agenda.sort((first, second) => first.atMs - second.atMs)) {
      await engine.advance(atMs - nowMs());
      await act();
    }
    await engine.advance(2 * DAY_MS);

    const subjectsOf = (matches: (booking: (typeof bookings)[number]) => boolean) =>
      bookings.flatMap((booking) => (matches(booking) ? booking.subject : [])).sort();
    const wanted = subjectsOf(({ input, cancels }) => !input.isDeclined && cancels === "never");
    const letters = await engine.openLetters();
    expect(letters.map(({ subject, reason }) => `${subject} ${reason}`)).toEqual([]);
    expect([...rooms.values()].sort()).toEqual(wanted);
    expect([...charges.values()].sort()).toEqual(wanted);
    expect(undone.sort()).toEqual(subjectsOf(({ cancels }) => cancels === "late"));
    expect(undone).not.toEqual([]);
    expect(outagesMet.size).toBe(OUTAGES.length);
  },
);
