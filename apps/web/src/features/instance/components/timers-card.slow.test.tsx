import { parseChart } from "@sagascope/core/charts";
import { cleanup, render, screen } from "@testing-library/react";
import { afterEach, describe, expect, it } from "vitest";
import { buildMoment } from "../build-moment.ts";
import type { Instance } from "../instance.ts";
import { at, makeDrawnChart, makeInstance, makeStep } from "../testing/make-instance.ts";
import { TimersCard } from "./timers-card.tsx";

afterEach(cleanup);

/** The card's text when the first of two steps is viewed. */
function cardTextAtPastStep(timers: Instance["timers"]): string {
  const chart = parseChart({
    id: "fulfil",
    initial: "reserve",
    states: { reserve: { after: { patience: "failed" } }, failed: { type: "final" } },
  });
  const steps = [makeStep(1, { entered: ["reserve"] }), makeStep(2)];
  const instance = makeInstance({ revision: 2, timers });
  render(<TimersCard moment={buildMoment(instance, makeDrawnChart({ chart }), { steps }, 1)} />);
  return screen.getByRole("region", { name: "Timers" }).textContent ?? "";
}

describe("TimersCard", () => {
  it("shows a timeout as paused while its service call is held back by a rate or concurrency limit", () => {
    const chart = parseChart({ id: "fulfil", initial: "reserve", states: { reserve: {} } });
    const pausedTimers = [{ ref: "t", label: "after.5000", state: "reserve" }];
    const instance = makeInstance({ revision: 1, timers: [], pausedTimers });
    const history = { steps: [makeStep(1)] };
    render(
      <TimersCard moment={buildMoment(instance, makeDrawnChart({ chart }), history, undefined)} />,
    );

    const words = screen.getByRole("region", { name: "Timers" }).textContent;
    expect(words).toContain(
      "reserve, paused while its call waits for a worker, a limit or a retry",
    );
    expect(words).not.toContain("No timers");
  });

  it("says that due timers wait for an intake", () => {
    const chart = parseChart({ id: "fulfil", initial: "reserve", states: { reserve: {} } });
    const instance = makeInstance({ revision: 1, hasHeldTimer: true });
    const history = { steps: [makeStep(1)] };
    render(
      <TimersCard moment={buildMoment(instance, makeDrawnChart({ chart }), history, undefined)} />,
    );

    expect(screen.getByRole("region", { name: "Timers" }).textContent).toContain(
      "wait for an intake that is behind",
    );
  });

  it("shows the recorded due time of a named delay at a past step", () => {
    const timer = { ref: "t", label: "after.patience", state: "reserve", revision: 1 };
    const words = cardTextAtPastStep([{ ...timer, scheduledAt: at(10), dueAt: at(47) }]);
    expect(words).toContain("reserve, due");
    expect(words).not.toContain("not recorded");
  });

  it("shows the delay's name when no due time is recorded", () => {
    expect(cardTextAtPastStep([])).toContain(
      "reserve, delay named patience, when it was due is not recorded",
    );
  });
});
