import { expect, it } from "vitest";
import type { SendFailure } from "./send-failure.ts";
import { createSendGate } from "./send-gate.ts";

const MINUTE_MS = 60_000;
const BUSY: SendFailure = { kind: "outage", isReply: true };

/** The first minute in which a message that always fails is singled out, beside the messages of `others`. */
function minuteOfBlame(
  others: (minute: number) => { accepted?: string; busy?: string },
  failure = BUSY,
) {
  let minute = 0;
  const gate = createSendGate(() => minute * MINUTE_MS);
  for (; minute < 600; minute += 1) {
    const { accepted, busy } = others(minute);
    if (accepted) gate.start(accepted, accepted).accepted();
    if (busy) gate.start(busy, busy).failed(BUSY, undefined);
    if (gate.start("stuck", "stuck").failed(failure, undefined)) return minute;
  }
  return undefined;
}

it("singles out a message that gets busy replies for ten minutes while others are accepted", () => {
  expect(minuteOfBlame((minute) => ({ accepted: `m-${minute}` }))).toBe(10);
});

it("singles it out later if others are rare", () => {
  // Each accepted message shows that the destination worked in the minute before it, and in two minutes after it.
  expect(minuteOfBlame((minute) => (minute % 60 === 0 ? { accepted: "rare" } : {}))).toBe(240);
});

it("does not count the time of an outage, even if messages were accepted before and after it", () => {
  const isUp = (minute: number) => minute < 2 || minute >= 300;
  expect(minuteOfBlame((minute) => (isUp(minute) ? { accepted: `m-${minute}` } : {}))).toBe(306);
});

it("singles out no message of a backlog that a rate limit admits slowly", () => {
  expect(minuteOfBlame((minute) => ({ accepted: `m-${minute}`, busy: `m-${minute + 3}` }))).toBe(
    undefined,
  );
});

it("singles out no message for a failed connection", () => {
  expect(minuteOfBlame((minute) => ({ accepted: `m-${minute}` }), { kind: "outage" })).toBe(
    undefined,
  );
});

/** A gate that the messages a, b and c have kept closed for ten minutes, and the probes in order. */
function closedGate() {
  const clock = { ms: 0 };
  const gate = createSendGate(() => clock.ms);
  const probes: string[] = [];
  for (; clock.ms < 10 * MINUTE_MS; clock.ms += 500)
    for (const id of ["a", "b", "c"]) {
      const isProbe = gate.isClosed();
      if (gate.admit(id) > 0) continue;
      if (isProbe) probes.push(id);
      gate.start(id, id).failed(BUSY, undefined);
    }
  return { clock, gate, probes };
}

it("lets the waiting messages take turns as the probe, although they always ask in the same order", () => {
  expect(closedGate().probes.join("")).toMatch(/^(abc){8,}(ab?)?$/);
});

it("lets one new message per interval pass a closed gate, and opens when that is accepted", () => {
  const { gate } = closedGate();
  expect([gate.admit("new"), gate.admit("newer") > 0]).toEqual([0, true]);
  gate.start("new", "new").accepted();
  expect(["newer", "a", "b", "c"].map(gate.admit)).toEqual([0, 0, 0, 0]);
});

it("probes again if the message whose turn it is never returns", () => {
  const { clock, gate } = closedGate();
  let probes = 0;
  for (const endMs = clock.ms + 10 * MINUTE_MS; clock.ms < endMs; clock.ms += 500)
    if (gate.admit("a") === 0) {
      probes += 1;
      gate.start("a", "a").failed(BUSY, undefined);
    }
  expect(probes).toBeGreaterThanOrEqual(8);
});

it("opens if no message has reached it for two minutes", () => {
  const { clock, gate } = closedGate();
  clock.ms += 2 * MINUTE_MS;
  expect(["a", "b", "c"].map(gate.admit)).toEqual([0, 0, 0]);
});
