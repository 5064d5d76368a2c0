import { cleanup, render } from "@testing-library/react";
import { afterEach, describe, expect, it } from "vitest";
import { buildFacts } from "../build-facts.ts";
import type { Moment } from "../instance.ts";
import { at, makeCall, makeMoment, makeStep } from "../testing/make-instance.ts";
import { RestartNotice } from "./restart-notice.tsx";

afterEach(cleanup);

const STEPS = [
  makeStep(1),
  makeStep(2, { states: ["failed"], phase: "compensated" }),
  makeStep(3, { event: "operator.restart" }),
  makeStep(4, { states: ["charge"] }),
];
const calls = [makeCall({ attempts: 5 }), makeCall({ id: "2", revision: 3 })];
const viewing = (revision?: number): Moment => makeMoment({ calls }, STEPS, revision);
const read = (moment: Moment) => render(<RestartNotice moment={moment} />).container.textContent;

describe("a restarted saga", () => {
  it.each([
    [undefined, [3, 4], [1]],
    [3, [3], [1]],
    [2, [1, 2], [5]],
  ])(
    "the chart shows only the steps on the same side of the restart as the viewed step (%s)",
    (revision, steps, attempts) => {
      const facts = buildFacts(viewing(revision), at(60));
      expect(facts.history.map((step) => step.revision)).toEqual(steps);
      expect(facts.effects.map(({ attempt }) => attempt)).toEqual(attempts);
    },
  );

  it("the chart omits summarised steps from before the restart, unless a step from before it is viewed", () => {
    const earlier = { visits: [], taken: [], from: 1 };
    expect(buildFacts({ ...viewing(), earlier }, at(60)).earlier).toBeUndefined();
    expect(buildFacts({ ...viewing(2), earlier }, at(60)).earlier).toBe(earlier);
  });

  it("the notice gives the restart time and says whether the chart shows the saga before or after it", () => {
    expect(read(viewing())).toMatch(
      /^Restarted .+ \(revision 3\)\. The earlier run failed and was compensated\. The chart shows only the latest run\.$/,
    );
    expect(read(viewing(2))).toContain("The chart shows an earlier run.");
    expect(read(makeMoment())).toBe("");
  });

  it("the notice lists the steps that were not compensated", () => {
    const sent = { id: "t", event: "done.invoke.mail", from: "steps.mail", to: [], actions: [] };
    const steps = [makeStep(1, { transitions: [sent] }), ...STEPS.slice(1)];
    const stepRemainders = [
      { step: "mail", state: "steps.mail", remainders: ["irreversible" as const] },
    ];
    expect(read(makeMoment({ stepRemainders }, steps))).toContain(
      "except for steps without a compensation: mail.",
    );
  });
});
