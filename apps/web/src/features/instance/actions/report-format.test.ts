import { describe, expect, it } from "vitest";
import {
  type ActionAnswer,
  type ActionReport,
  actionDisabledReason,
  checksOf,
  factLines,
  verdictOf,
} from "./report-format.ts";

const report = (more: Partial<ActionReport> = {}): ActionReport => ({
  kind: "send",
  machineId: "fulfil",
  subject: "order-42",
  dryRun: true,
  at: "2026-08-21T12:00:00.000Z",
  outcome: "processed",
  refusals: [],
  warnings: [],
  checks: [],
  transitions: [],
  effects: [],
  publications: [],
  timers: [],
  contextChanges: [],
  branches: [],
  moved: [],
  ended: { calls: [], timers: [] },
  kept: { calls: [], timers: [] },
  resolves: [],
  ...more,
});
const answer = (more: Partial<ActionReport> = {}): ActionAnswer => ({
  commandId: "c-1",
  kind: "send",
  dryRun: true,
  status: "done",
  requestedAt: new Date(0),
  finishedAt: new Date(0),
  report: report(more),
});

describe("verdictOf", () => {
  it("describes what would happen for a dry run, and what happened for a real run", () => {
    const move = {
      before: { revision: 1, states: ["a"] },
      after: { states: ["b"], status: "done" as const },
    };
    expect(verdictOf(report(move))).toMatchObject({
      title: "Would succeed",
      detail: "From a to b, and is done.",
    });
    expect(verdictOf(report({ ...move, dryRun: false })).title).toBe("Done");
    const ended = {
      ...move,
      kind: "cancel" as const,
      after: { states: ["a"], status: "cancelled" as const },
    };
    expect(verdictOf(report(ended)).detail).toBe("It ends in a, without compensation.");
  });

  it("gives the reason for a refusal", () => {
    const refused = report({ outcome: "refused", refusals: ["nothing has failed"] });
    expect(verdictOf(refused)).toMatchObject({ detail: "Nothing has failed", tone: "red" });
  });
});

describe("factLines", () => {
  it("says 'nothing in this step' when an action would publish no events", () => {
    expect(factLines(report())).toEqual([
      { name: "Would publish", value: "nothing in this step", mono: false },
    ]);
  });

  it("lists started calls, ended calls and timers, and resolved dead letters", () => {
    const lines = factLines(
      report({
        effects: [{ kind: "invoke", src: "chargeCard", ref: "charge" }],
        ended: {
          calls: [{ src: "reserveStock", ref: "reserve" }],
          timers: [{ label: "after.5000" }],
        },
        resolves: ["l-1"],
        publications: [{ type: "sent" }],
      }),
    );
    expect(lines.map(({ name, value }) => [name, value])).toEqual([
      ["Would call", "chargeCard"],
      ["Would end", "reserveStock, after 5 s"],
      ["Would resolve", "1 dead letter"],
    ]);
  });
});

describe("checksOf", () => {
  it("orders passed checks first and refusals last", () => {
    const lines = checksOf({
      checks: [
        { name: "Version", ok: false, detail: "no such version" },
        { name: "Event", ok: true, detail: "the chart takes it" },
        { name: "Calls", ok: false, detail: "a call is running" },
      ],
      refusals: ["no such version"],
      warnings: ["nothing moves"],
    });
    expect(lines.map(({ kind, text }) => [kind, text])).toEqual([
      ["fine", "The chart takes it"],
      ["warning", "A call is running"],
      ["warning", "Nothing moves"],
      ["refusal", "No such version"],
    ]);
  });
});

describe("actionDisabledReason", () => {
  const ready = {
    missing: undefined,
    dryRun: answer(),
    isFresh: true,
    isRunning: false,
    isInFlight: false,
    reason: "because",
  };

  it("allows an action that has a reason and an up-to-date dry run", () => {
    expect(actionDisabledReason(ready)).toBeUndefined();
  });

  it.each([
    ["Choose a step.", { missing: "Choose a step." }],
    ["Run a dry run first.", { isFresh: false }],
    ["Run a dry run first.", { dryRun: undefined }],
    ["The dry run was refused.", { dryRun: answer({ outcome: "refused" }) }],
    ["Waiting for the dry run.", { isRunning: true }],
    ["Enter a reason.", { reason: "  " }],
    ["In progress.", { isInFlight: true }],
  ])(
    "disables the action with the message '%s' when the matching condition applies",
    (words, more) => {
      expect(actionDisabledReason({ ...ready, ...more })).toBe(words);
    },
  );
});
