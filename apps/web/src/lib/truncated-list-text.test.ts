import { describe, expect, it } from "vitest";
import { truncatedListText } from "./truncated-list-text.ts";

describe("truncatedListText", () => {
  it("includes the total if it is known", () => {
    const cut = { which: "first", shown: 500, of: 1_234, what: "machines" } as const;
    expect(truncatedListText(cut)).toBe("the first 500 of 1,234 machines");
  });

  it("notes that there are more if the total is unknown", () => {
    const cut = { which: "newest", shown: 100, of: undefined, what: "actors" } as const;
    expect(truncatedListText(cut)).toBe("the newest 100 actors; there are more");
  });
});
