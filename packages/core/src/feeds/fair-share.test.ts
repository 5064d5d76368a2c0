import { describe, expect, it } from "vitest";
import { mayLead } from "./fair-share.ts";

const partitions = (...led: readonly number[]) =>
  [0, 1, 2, 3].map((partition) => ({ partition, isLeading: led.includes(partition) }));

describe("mayLead", () => {
  it("lets a worker acquire feed partitions only until it has its fair share", () => {
    expect(mayLead(2, partitions(0), 2)).toBe(true);
    expect(mayLead(2, partitions(0, 1), 2)).toBe(false);
  });

  it("makes a worker with more than its fair share release its highest-numbered partitions", () => {
    expect([0, 1, 2, 3].map((one) => mayLead(one, partitions(0, 1, 2, 3), 2))).toEqual([
      ...[true, true, false, false],
    ]);
    expect(mayLead(3, partitions(3), 1)).toBe(true);
  });
});
