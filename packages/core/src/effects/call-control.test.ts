import { describe, expect, it } from "vitest";
import { CallControl } from "./call-control.ts";

describe("the control of a call", () => {
  it.each(["before", "after"])(
    "aborts a signal that is asked for %s, with the first reason",
    (when) => {
      const control = new CallControl();
      const told: Error[] = [];
      control.onAbort = (reason) => told.push(reason);
      const early = when === "before" ? control.signal : undefined;
      const first = new Error("first");

      control.abort(first);
      control.abort(new Error("second"));

      expect((early ?? control.signal).reason).toBe(first);
      expect(told).toEqual([first]);
    },
  );
});
