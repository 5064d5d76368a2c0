import { describe, expect, it } from "vitest";
import { CallControl } from "./call-control.ts";

describe("CallControl", () => {
  it.each(["before", "after"])(
    "keeps the first abort reason, even if its signal is first accessed %s the abort",
    (when) => {
      const control = new CallControl();
      const reasons: Error[] = [];
      control.onAbort = (reason) => reasons.push(reason);
      const early = when === "before" ? control.signal : undefined;
      const first = new Error("first");

      control.abort(first);
      control.abort(new Error("second"));

      expect((early ?? control.signal).reason).toBe(first);
      expect(reasons).toEqual([first]);
    },
  );
});
