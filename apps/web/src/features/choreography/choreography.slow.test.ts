import { describe, expect, it } from "vitest";
import { formatEventRate, hoursCounted, orphansOf } from "./choreography.ts";

describe("formatEventRate", () => {
  it("picks a unit that suits the rate", () => {
    expect(formatEventRate(0, 24)).toBe("");
    expect(formatEventRate(2, 24)).toBe("2 per day");
    expect(formatEventRate(84, 24)).toBe("3.5 per h");
    expect(formatEventRate(17_280, 24)).toBe("12 per min");
    expect(formatEventRate(20_000, 0.1)).toBe("3,333 per min");
  });
});

describe("hoursCounted", () => {
  it("returns the hours since event counting began, with a minimum of one minute", () => {
    const since = new Date(0);
    expect(formatEventRate(59, hoursCounted({ since }, 180_000))).toBe("20 per min");
    expect(formatEventRate(1, hoursCounted({ since }, 5))).toBe("1 per min");
    expect(hoursCounted({ since }, 86_400_000)).toBe(24);
  });
});

describe("orphansOf", () => {
  it("counts, per machine, the event types that have no consumer or no producer", () => {
    const published = { topic: "events", type: "t" };
    const orphans = orphansOf({
      unheard: [
        { ...published, machine: "order", count: 3 },
        { ...published, machine: "order", count: 0 },
      ],
      unsaid: [{ ...published, machine: "mail" }],
    });
    expect([...orphans]).toEqual([
      ["order", { unheard: 2, unsaid: 0 }],
      ["mail", { unheard: 0, unsaid: 1 }],
    ]);
  });
});
