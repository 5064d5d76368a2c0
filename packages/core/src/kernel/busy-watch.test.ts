import { expect, it } from "vitest";
import { watchBusyReplies } from "./busy-watch.ts";

const MINUTE_MS = 60_000;
const BUSY = new Error("busy", { cause: new Response(null, { status: 503 }) });

/** The first minute in which a message that always fails is singled out, beside the messages of `others`. */
function minuteOfBlame(
  others: (minute: number) => { accepted?: string; busy?: string },
  error = BUSY,
) {
  let minute = 0;
  const watch = watchBusyReplies(() => minute * MINUTE_MS);
  for (; minute < 600; minute += 1) {
    const { accepted, busy } = others(minute);
    if (accepted) watch.accepted(accepted);
    if (busy) watch.isSingledOut(busy, BUSY);
    if (watch.isSingledOut("stuck", error)) return minute;
  }
  return undefined;
}

it("singles out a message that gets busy replies for ten minutes while others are accepted", () => {
  expect(minuteOfBlame((minute) => ({ accepted: `m-${minute}` }))).toBe(10);
});

it("singles it out later if others are rare", () => {
  expect(minuteOfBlame((minute) => (minute % 60 === 0 ? { accepted: "rare" } : {}))).toBe(300);
});

it("does not count the time of an outage, even if messages were accepted before and after it", () => {
  const isUp = (minute: number) => minute < 2 || minute >= 300;
  expect(minuteOfBlame((minute) => (isUp(minute) ? { accepted: `m-${minute}` } : {}))).toBe(307);
});

it("singles out no message of a backlog that a rate limit admits slowly", () => {
  expect(minuteOfBlame((minute) => ({ accepted: `m-${minute}`, busy: `m-${minute + 3}` }))).toBe(
    undefined,
  );
});

it("singles out no message for a failed connection", () => {
  const refused = Object.assign(new Error("connect"), { code: "ECONNREFUSED" });
  expect(minuteOfBlame((minute) => ({ accepted: `m-${minute}` }), refused)).toBe(undefined);
});
