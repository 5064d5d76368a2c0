import { describe, expect, it } from "vitest";
import {
  actionsOf,
  branchLines,
  describeContextChanges,
  isForcible,
  type Report,
  stateChangeOf,
} from "./report-format.ts";
import { verdictOf } from "./verdict.ts";

const REPORT: Report = {
  letterId: "l-1",
  dryRun: true,
  at: "2026-08-21T14:47:03.000Z",
  outcome: "processed",
  refusals: [],
  warnings: [],
  checks: [],
  subject: "order-42",
  transitions: [],
  effects: [],
  publications: [],
  timers: [],
  contextChanges: [],
  branches: [],
};

describe("verdictOf", () => {
  it.each([
    ["processed", "Would be processed", "Processed", "green"],
    ["retrying", "Would be retried", "Retrying", "teal"],
    ["duplicate", "Would change nothing", "Changed nothing", "plain"],
    ["ignored", "Would be ignored", "Ignored", "amber"],
    ["dead_lettered", "Would fail again", "Failed again", "red"],
    ["refused", "Would be refused", "Refused", "red"],
  ] as const)(
    "gives the outcome %s one title for a dry run and another for a real replay",
    (outcome, dry, real, tone) => {
      expect(verdictOf({ ...REPORT, outcome })).toMatchObject({ title: dry, tone });
      expect(verdictOf({ ...REPORT, outcome, dryRun: false }).title).toBe(real);
    },
  );

  it("does not call a step undone if the replay only repeats an earlier undo", () => {
    const checks = ["Compensation", "Later success"].map((name) => ({
      name,
      ok: false,
      detail: "",
    }));
    const predicted = { ...REPORT, checks, outcome: "retrying" } as const;
    expect(verdictOf(predicted).title).toBe("Would repeat the earlier undo");
    expect(branchLines(predicted)).toMatchObject([{ steps: ["the dead letter stays open"] }]);
    expect(verdictOf({ ...REPORT, checks, dryRun: false })).toMatchObject({
      title: "Repeated the earlier undo",
      tone: "amber",
    });
  });

  it("shows the error of a step that would fail again, and the reasons for a refusal", () => {
    const error = { name: "TypeError", message: "x is undefined" };
    expect(verdictOf({ ...REPORT, outcome: "dead_lettered", error }).detail).toBe(
      "TypeError: x is undefined",
    );
    const refusals = ["a reason is required", "the original was not kept"];
    expect(verdictOf({ ...REPORT, outcome: "refused", refusals }).detail).toBe(
      "A reason is required; the original was not kept",
    );
  });
});

describe("replay report formatting", () => {
  it("stateChangeOf returns the resulting states, and no previous states for a new instance", () => {
    const after = { states: ["rendering"], status: "active" } as const;
    expect(stateChangeOf(REPORT)).toBeUndefined();
    expect(stateChangeOf({ ...REPORT, after })).toEqual({
      from: [],
      to: ["rendering"],
      isDone: false,
    });
  });

  it("actionsOf lists an action once even if several transitions run it", () => {
    const transition = { id: "t", event: "GO", from: "a", to: ["b"], actions: ["keep", "count"] };
    expect(actionsOf({ transitions: [transition, transition] })).toEqual(["keep", "count"]);
  });

  it.each([
    [[], "nothing changed"],
    [["changed"], "1 field changed"],
    [["changed", "added", "added"], "1 field changed, 2 added"],
    [["removed", "removed"], "2 fields removed"],
  ] as const)(
    "describeContextChanges summarizes the context changes %j as counts",
    (kinds, words) => {
      expect(describeContextChanges(kinds.map((kind, at) => ({ path: `f${at}`, kind })))).toBe(
        words,
      );
    },
  );
});

describe("isForcible", () => {
  const check = (detail: string, forcible?: true) => ({
    name: detail,
    ok: false,
    detail,
    ...(forcible && { forcible }),
  });
  const refused = (...checks: ReturnType<typeof check>[]) => ({
    outcome: "refused" as const,
    checks,
    refusals: checks.map(({ detail }) => detail),
  });

  it("is true only if forcing the replay would override every reason for its refusal", () => {
    expect(isForcible(refused(check("structure", true), check("version", true)))).toBe(true);
    expect(isForcible(refused(check("structure", true), check("route")))).toBe(false);
    expect(isForcible({ ...refused(check("structure", true)), outcome: "processed" })).toBe(false);
    expect(isForcible({ ...refused(), refusals: ["the instance kept moving"] })).toBe(false);
    expect(isForcible(refused())).toBe(false);
  });
});

describe("branchLines", () => {
  const branch = {
    when: "answers",
    states: ["captured"],
    status: "done",
    transitions: [],
    publications: [{ type: "payment.captured" }],
    effects: [],
  } as const;

  it("describes the result of a retried call that succeeds, and says that another unhandled failure reopens the dead letter", () => {
    expect(branchLines({ outcome: "retrying", branches: [branch] })).toEqual([
      {
        when: "if it succeeds",
        states: ["captured"],
        steps: ["publishes payment.captured", "the instance is done"],
      },
      { when: "if it fails again", states: [], steps: ["the dead letter reopens"] },
    ]);
  });

  it("names the guard of a success branch, and does not say that the dead letter reopens when the chart handles the failure", () => {
    const guarded = { id: "t", event: "e", from: "a", to: ["b"], guard: "isApproved", actions: [] };
    const lines = branchLines({
      outcome: "retrying",
      branches: [
        { ...branch, transitions: [guarded] },
        { ...branch, when: "fails", states: ["undoing"], status: "active", publications: [] },
      ],
    });
    expect(lines.map(({ when }) => when)).toEqual([
      "if it succeeds and isApproved",
      "if it fails again",
    ]);
    expect(lines[1]?.steps).toEqual([]);
  });

  it("labels the unguarded fallback branch 'if it succeeds and no guard passes'", () => {
    const guarded = { id: "t", event: "e", from: "a", to: ["b"], guard: "isApproved", actions: [] };
    const lines = branchLines({
      outcome: "retrying",
      branches: [{ ...branch, transitions: [guarded] }, branch],
    });
    expect(lines[1]?.when).toBe("if it succeeds and no guard passes");
  });

  it("returns no lines unless the outcome is 'retrying'", () => {
    expect(branchLines({ outcome: "processed", branches: [] })).toEqual([]);
  });

  it.each([
    ["invoke", "pay[2]", "Instance", ["if it fails again, the item counts as failed"]],
    ["invoke", "pay[2]", "Pause", ["if it fails without pausing, the item counts as failed"]],
    ["invoke", "pay[2]", "Cancellation", []],
    ["invoke", "pay", "Cancellation", []],
    ["action", "notify", "Instance", ["if it fails again the dead letter reopens"]],
  ] as const)(
    "predicts the failure of the %s '%s' with the check %s",
    (kind, ref, name, expected) => {
      const lines = branchLines({
        outcome: "retrying",
        branches: [],
        checks: [{ name, ok: true, detail: "" }],
        effects: [{ kind, ref, src: "pay" }],
      });
      expect(lines.map(({ when, steps }) => `${when} ${steps[0]}`)).toEqual(expected);
    },
  );

  it("qualifies the failure branch of a step that can pause", () => {
    const checks = [{ name: "Pause", ok: true, detail: "" }];
    expect(
      branchLines({ outcome: "retrying", checks, branches: [{ ...branch, when: "fails" }] }),
    ).toMatchObject([{ when: "if it fails without pausing" }]);
  });
});
