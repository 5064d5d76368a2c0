import { describe, expect, it } from "vitest";
import { actionOf, type BulkForm, targetOf } from "./bulk-form.ts";

const FORM: BulkForm = { kind: "send", event: "GO", payload: "", version: "", states: "" };

describe("the form for bulk actions on instances", () => {
  it("targets the checked rows if there are any, and otherwise the filter", () => {
    const filter = { machine: "order", state: "open" };
    expect(targetOf(filter, [])).toEqual(filter);
    expect(targetOf(filter, [{ machineId: "payment", subject: "a" }])).toEqual({
      machine: "payment",
      subjects: ["a"],
    });
  });

  it("requires all targeted instances to belong to one machine", () => {
    const two = ["order", "payment"].map((machineId) => ({ machineId, subject: "a" }));
    expect(targetOf({}, two)).toMatch(/several machines/);
    expect(targetOf({ state: "open" }, [])).toMatch(/Filter by a machine/);
  });

  it("parses each action's fields and reports invalid input", () => {
    expect(actionOf({ ...FORM, payload: '{"n":1}' })).toEqual({
      kind: "send",
      event: "GO",
      payload: { n: 1 },
    });
    expect(actionOf({ ...FORM, payload: "{" })).toMatch(/not valid JSON/);
    expect(actionOf({ ...FORM, kind: "cancel" })).toEqual({ kind: "cancel" });
    expect(actionOf({ ...FORM, kind: "migrate", states: "a = b, c=d" })).toEqual({
      kind: "migrate",
      states: { a: "b", c: "d" },
    });
    expect(actionOf({ ...FORM, kind: "migrate", states: "a=" })).toMatch(/old=new/);
  });
});
