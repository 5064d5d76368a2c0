import { parseChart } from "@sagascope/core/charts";
import { describe, expect, it } from "vitest";
import { buildMoment } from "./build-moment.ts";
import { pastTimers } from "./build-past-timers.ts";
import type { Moment } from "./instance.ts";
import { at, makeDrawnChart, makeInstance, makeMoment, makeStep } from "./testing/make-instance.ts";

const entering = makeStep(1, { entered: ["reserve"], states: ["reserve"] });
const later = makeStep(2, { states: ["charge"], entered: ["charge"] });

describe("pastTimers", () => {
  it("derives a step's timers from the time its states were entered", () => {
    const moment = makeMoment({ revision: 2, states: ["charge"] }, [entering, later], 1);
    expect(pastTimers(moment)).toEqual([
      {
        state: "reserve",
        label: "after.5000",
        delay: undefined,
        scheduledAt: at(10),
        dueAt: at(15),
      },
    ]);
  });

  it("returns no timers for a state that was exited", () => {
    expect(pastTimers(makeMoment({ states: ["charge"] }, [entering, later], 2))).toEqual([]);
  });

  it("leaves a timer's start and due times unknown if an operator command restarted it", () => {
    const rewound = makeStep(2, { causeKind: "command", entered: [], states: ["reserve"] });
    const moment = makeMoment({ revision: 3 }, [entering, rewound, makeStep(3)], 2);
    expect(pastTimers(moment)).toEqual([
      {
        state: "reserve",
        label: "after.5000",
        delay: undefined,
        scheduledAt: undefined,
        dueAt: undefined,
      },
    ]);
  });

  describe("with a named delay", () => {
    const chart = parseChart({
      id: "fulfil",
      initial: "idle",
      states: {
        idle: { on: { START: "reserve" } },
        reserve: { after: { patience: "failed" }, on: { LOOK: { actions: [] } } },
        failed: { type: "final" },
      },
    });
    const steps = [entering, makeStep(2, { causeKind: "event" }), makeStep(3)];
    const timer = { ref: "t", label: "after.patience", state: "reserve" };
    const timersAt = (timers: Moment["instance"]["timers"], revision: number) =>
      pastTimers(
        buildMoment(
          makeInstance({ revision: 3, timers: [...timers] }),
          makeDrawnChart({ chart }),
          { steps },
          revision,
        ),
      );

    it("uses the recorded due time of a timer that is still running", () => {
      const running = { ...timer, revision: 1, scheduledAt: at(10), dueAt: at(47) };
      expect(timersAt([running], 2)).toEqual([
        {
          state: "reserve",
          label: "after.patience",
          delay: "patience",
          scheduledAt: at(10),
          dueAt: at(47),
        },
      ]);
    });

    it("names the delay but gives no due time for a timer that was deleted or restarted since", () => {
      const gone = { state: "reserve", label: "after.patience", delay: "patience" };
      const unknown = [{ ...gone, scheduledAt: at(10), dueAt: undefined }];
      expect(timersAt([], 2)).toEqual(unknown);
      const restarted = { ...timer, revision: 3, scheduledAt: at(30), dueAt: at(67) };
      expect(timersAt([restarted], 2)).toEqual(unknown);
    });
  });
});
