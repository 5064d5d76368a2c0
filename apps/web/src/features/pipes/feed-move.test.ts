import { describe, expect, it } from "vitest";
import { describeFeedMove, nextPositionOf } from "./feed-move.ts";

describe("moving a feed's cursor", () => {
  it.each([
    [
      ["9600"],
      "9500",
      "Would move back from position 9,600 to after position 9,500. Later events are delivered again.",
    ],
    [
      ["9600"],
      "9700",
      "Would move forward from position 9,600 to after position 9,700. Events in between are skipped.",
    ],
    [
      ["9600"],
      null,
      "Would move back from position 9,600 to the beginning. Later events are delivered again.",
    ],
    [
      [null],
      "4",
      "Would move forward from the beginning to after position 4. Events in between are skipped.",
    ],
    [["4"], "4", "Would stay after position 4. Nothing changes."],
    [[null], null, "Would stay at the beginning. Nothing changes."],
  ])("the preview gives the direction and effect of a move from %j to %j", (from, to, words) => {
    expect(describeFeedMove({ from, to })).toEqual([words]);
  });

  it("the preview describes each partition separately, since partitions can move in opposite directions", () => {
    expect(describeFeedMove({ from: ["10", "6"], to: "8" })).toEqual([
      "Partition 1 would move back from position 10 to after position 8. Later events are delivered again.",
      "Partition 2 would move forward from position 6 to after position 8. Events in between are skipped.",
    ]);
  });

  it("nextPositionOf returns the position of the next event, which is the default target", () => {
    expect(nextPositionOf({ position: "9600" })).toBe("9601");
    expect(nextPositionOf({ position: null })).toBe("1");
  });
});
