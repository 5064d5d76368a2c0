import { describe, expect, it } from "vitest";
import { historyLines } from "./history-lines.ts";

const at = (minute: number) => new Date(Date.UTC(2026, 7, 21, 14, minute));

const command = (minute: number, fields: object = {}) => ({
  id: `c-${minute}`,
  kind: "replay",
  dryRun: true,
  force: false,
  reason: null,
  actor: "mara",
  status: "done",
  outcome: "processed",
  requestedAt: at(minute),
  finishedAt: at(minute),
  ...fields,
});
const occurrence = (number: number, minute: number, attempts = 5) => ({
  number,
  at: at(minute),
  reason: "max_attempts",
  attempts,
  lastError: undefined,
});
const NOTHING = { occurrences: [], commands: [], audit: [], more: false };
const textsOf = (history: object) =>
  historyLines({ ...NOTHING, ...history }, { source: "envelope", sealKeyId: "k3" }).map(
    ({ actor, text }) => [actor, text],
  );

it("historyLines does not show a compensation's late confirmation as a failure", () => {
  const occurrences = [{ ...occurrence(2, 5), lastError: { name: "LateCompensation" } }];
  expect(textsOf({ occurrences })).toEqual([
    [undefined, "A late reply confirmed the compensation."],
  ]);
});

it("historyLines does not show a step's late success as a failure", () => {
  const occurrences = [{ ...occurrence(2, 5), lastError: { name: "LateSuccess" } }];
  expect(textsOf({ occurrences })).toEqual([
    [undefined, "The service reported that the step succeeded."],
  ]);
});

describe("historyLines", () => {
  it("lists a dead letter's failures and operator commands in chronological order", () => {
    const history = {
      occurrences: [occurrence(2, 9, 1), occurrence(1, 1)],
      commands: [
        command(8, { dryRun: false, reason: "mail v4 is out", outcome: "dead_lettered" }),
        command(5),
      ],
    };
    expect(textsOf(history)).toEqual([
      [
        undefined,
        "Captured after attempt 5: all attempts failed. The original is sealed with key k3.",
      ],
      ["mara", "ran a dry run of “Replay”: would be processed"],
      ["mara", "chose “Replay”: failed again"],
      [undefined, "Failed again after attempt 1: all attempts failed."],
    ]);
  });

  it("merges identical dry runs into one line only when they are consecutive", () => {
    const commands = [
      command(6),
      command(5),
      command(4, { actor: "jonas" }),
      command(3, { outcome: "refused" }),
      command(2),
    ];
    expect(textsOf({ commands })).toEqual([
      ["mara", "ran a dry run of “Replay”: would be processed"],
      ["mara", "ran a dry run of “Replay”: would be refused"],
      ["jonas", "ran a dry run of “Replay”: would be processed"],
      ["mara", "ran 2 dry runs of “Replay”: would be processed"],
    ]);
  });

  it("describes waiting and running commands", () => {
    const commands = [
      command(4, { dryRun: false, status: "running", outcome: "retrying", finishedAt: null }),
      command(3, { status: "waiting", outcome: null, finishedAt: null }),
      command(2, { kind: "resolve", dryRun: false, outcome: "processed" }),
    ];
    expect(textsOf({ commands }).map(([, text]) => text)).toEqual([
      "chose “Resolve”: resolved",
      "ran a dry run of “Replay”: waiting for a worker",
      "chose “Replay”: retrying",
    ]);
  });

  it("includes an audit entry only if its command is not already listed", () => {
    const audit = [
      {
        seq: "2",
        at: at(3),
        actor: "cli",
        action: "replay",
        reason: "why",
        outcome: "refused",
        commandId: "gone",
      },
      {
        seq: "1",
        at: at(2),
        actor: "mara",
        action: "replay",
        reason: "x",
        outcome: "processed",
        commandId: "c-2",
      },
    ];
    expect(textsOf({ audit, commands: [command(2, { dryRun: false })] })).toEqual([
      ["mara", "chose “Replay”: processed"],
      ["cli", "replay: refused"],
    ]);
  });
});
