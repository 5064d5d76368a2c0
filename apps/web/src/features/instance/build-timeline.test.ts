import { describe, expect, it } from "vitest";
import { buildNext, buildTimeline } from "./build-timeline.ts";
import { at, makeCall, makeMoment, makeStep } from "./testing/make-instance.ts";

const timelineLines = (moment: ReturnType<typeof makeMoment>) =>
  buildTimeline(moment, at(30)).map((entry) =>
    entry.kind === "step"
      ? `step ${entry.step.revision}${entry.failed ? " failed" : ""}`
      : entry.kind === "call"
        ? `${entry.call.src} ${entry.attempt} ${entry.state}`
        : entry.note.note,
  );

describe("buildTimeline", () => {
  it("lists steps and call attempts chronologically", () => {
    const call = makeCall({
      status: "done",
      attempts: 2,
      startedAt: at(14),
      finishedAt: at(19),
      errors: [{ name: "Error", message: "no answer", at: at(13), attempt: 1 }],
    });
    const steps = [makeStep(1), makeStep(2, { event: "done.invoke.reserve" })];
    expect(timelineLines(makeMoment({ calls: [call] }, steps))).toEqual([
      "step 1",
      "reserveStock 1 failed",
      "reserveStock 2 done",
      "step 2",
    ]);
  });

  it("orders entries with the same timestamp as call result, then step, then next call", () => {
    const answered = makeCall({ id: "1", status: "done", finishedAt: at(20) });
    const next = makeCall({ id: "2", src: "chargeCard", createdAt: at(20), startedAt: at(20) });
    const moment = makeMoment({ calls: [next, answered] }, [makeStep(1), makeStep(2)]);
    expect(timelineLines(moment)).toEqual([
      "step 1",
      "reserveStock 1 done",
      "step 2",
      "chargeCard 1 running",
    ]);
  });

  it("marks a step caused by an error as failed", () => {
    const steps = [makeStep(1, { event: "error.platform.reserve" })];
    expect(timelineLines(makeMoment({}, steps))).toEqual(["step 1 failed"]);
  });

  it("shows a pending call without a lease as waiting", () => {
    const waiting = makeCall({ leasedUntil: null, attempts: 1 });
    expect(timelineLines(makeMoment({ calls: [waiting] }))).toContain("reserveStock 1 waiting");
  });
});

describe("buildNext", () => {
  it("lists possible next events, with the due time of timers", () => {
    const timer = {
      ref: "t",
      label: "after.5000",
      state: "reserve",
      revision: 1,
      scheduledAt: at(10),
      dueAt: at(15),
    };
    const next = buildNext(makeMoment({ timers: [timer] }));
    expect(next.find(({ event }) => event === "after.5000")).toMatchObject({
      to: ["failed"],
      dueAt: at(15),
    });
    expect(next.find(({ event }) => event === "done.invoke.reserve")).toMatchObject({
      to: ["charge"],
      dueAt: undefined,
    });
  });

  it("is empty for a finished instance and for a past step", () => {
    expect(buildNext(makeMoment({ status: "done", states: ["completed"] }))).toEqual([]);
    expect(buildNext(makeMoment({}, [makeStep(1), makeStep(2)], 1))).toEqual([]);
  });
});
