import { describe, expect, it } from "vitest";
import { deadLetterTitle, failedAgainLabel, letterMachineLabel } from "./letter-format.ts";

describe("deadLetterTitle", () => {
  const causeTitle = "Error: card gateway is down";

  it("is the last error's exact message", () => {
    const errors = [{ message: "timed out" }, { message: "card answered 503" }];
    expect(deadLetterTitle({ causeTitle, errors })).toBe("card answered 503");
  });

  it("falls back to the title of the dead letter's cause when there is no error message", () => {
    expect(deadLetterTitle({ causeTitle, errors: [{ message: "" }] })).toBe("Card gateway is down");
    expect(deadLetterTitle({ causeTitle, errors: [] })).toBe("Card gateway is down");
  });
});

describe("letterMachineLabel", () => {
  it("names the machine that rejected the event, or returns 'none' if no machine consumes the type", () => {
    const letter = { reason: "unknown_event", project: "shop" };
    expect(letterMachineLabel({ ...letter, consumer: "shop" })).toBe("none");
    expect(letterMachineLabel({ ...letter, consumer: "payment" })).toBe("payment");
    expect(
      letterMachineLabel({ ...letter, reason: "corrupt", consumer: "shop", subject: "" }),
    ).toBe("none");
    expect(
      letterMachineLabel({ ...letter, reason: "corrupt", consumer: "shop", source: "intake" }),
    ).toBe("none");
    expect(letterMachineLabel({ ...letter, reason: "corrupt", consumer: "shop" })).toBe("shop");
    expect(letterMachineLabel({ ...letter, reason: "corrupt", consumer: "payment" })).toBe(
      "payment",
    );
  });
});

describe("failedAgainLabel", () => {
  it("does not count the original failure", () => {
    expect(
      [2, 3].map((occurrences) => failedAgainLabel({ occurrences, reason: "paused" })),
    ).toEqual(["failed again", "failed again, 2×"]);
  });

  it("does not call a new finding about an unknown outcome a failure", () => {
    expect(failedAgainLabel({ occurrences: 2, reason: "unknown_outcome" })).toBe("updated");
  });
});
