import { describe, expect, it } from "vitest";
import { chartedInstance } from "./charted-instance.ts";

const subject = "order-42";
const instances = [
  { machineId: "order", subject, status: "active", updatedAt: new Date(1) },
  { machineId: "payment", subject, status: "active", updatedAt: new Date(2) },
  { machineId: "warehouse", subject, status: "done", updatedAt: new Date(3) },
];

describe("chartedInstance", () => {
  it.each([
    ["the root cause's machine", [{ machineId: "order", subject }], undefined, "order"],
    ["the user's choice", [{ machineId: "order", subject }], "warehouse", "warehouse"],
    ["the root cause if the choice is unknown", [{ machineId: "order", subject }], "x", "order"],
    [
      "the most recently active instance if the root cause names no machine",
      [{ subject }],
      undefined,
      "payment",
    ],
    [
      "its own instance if the root cause belongs to another subject",
      [{ machineId: "order", subject: "b" }],
      undefined,
      "payment",
    ],
  ])("selects %s", (_what, causes, chosen, expected) => {
    expect(chartedInstance(instances, causes, chosen)?.machineId).toBe(expected);
  });

  it("selects the last instance to finish if none is active, and nothing from an empty list", () => {
    const done = instances.map((instance) => ({ ...instance, status: "done" }));
    expect(chartedInstance(done, [], undefined)?.machineId).toBe("warehouse");
    expect(chartedInstance([], [], undefined)).toBeUndefined();
  });
});
