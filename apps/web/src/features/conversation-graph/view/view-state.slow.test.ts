import { describe, expect, it } from "vitest";
import { foldEnvelopes, type GraphItem } from "../layout/fold-envelopes.ts";
import { readCausation } from "../layout/read-causation.ts";
import { envelope } from "../layout/testing/make-envelopes.ts";
import { readViewState, toggle, unfold, type ViewChange } from "./view-state.ts";

const stateOf = (params: ViewChange) => readViewState((name) => params[name] || undefined);
const [item] = foldEnvelopes(readCausation([envelope("a"), envelope("b", "a")]));
if (!item) throw new Error("no item");
const shut: GraphItem = { ...item, isCollapsed: true };

describe("a conversation's view state in the URL", () => {
  it("leaves the view open, and reads the parameters that are set", () => {
    expect(stateOf({})).toEqual({
      view: undefined,
      folding: { by: "type", opened: {}, shut: [] },
      showPath: true,
      showsGenerated: false,
    });
    expect(stateOf({ view: "graph" }).view).toBe("graph");
    expect(stateOf({ view: "time" }).view).toBe("graph");
    const params = {
      view: "sequence",
      generated: "on",
      group: "lane",
      open: "a1~3.b2",
      shut: "c3",
      path: "off",
    };
    expect(stateOf(params)).toEqual({
      view: "sequence",
      showsGenerated: true,
      folding: { by: "lane", opened: { a1: 3, b2: 1 }, shut: ["c3"] },
      showPath: false,
    });
  });

  it("ignores invalid values", () => {
    const params = {
      view: "x",
      group: "constructor",
      open: "A~1.~2.a~b..",
      shut: "../..",
      path: "",
    };
    expect(stateOf(params)).toEqual(stateOf({}));
    expect(Object.keys(stateOf({ open: "x.".repeat(500) }).folding.opened)).toEqual(["x"]);
  });

  it("records one more expanded page of an envelope group with each click", () => {
    const once = unfold(stateOf({ open: "b2" }), "a1");
    expect(once).toEqual({ open: "b2.a1" });
    expect(unfold(stateOf(once), "a1")).toEqual({ open: "b2.a1~2" });
  });

  it("records a collapsed box, and clears the record when the box is expanded again", () => {
    const closed = toggle(stateOf({}), item);
    expect(stateOf(closed).folding.shut).toEqual([item.key]);
    const opened = toggle(stateOf(closed), shut);
    expect(stateOf(opened)).toEqual(stateOf({}));
  });

  it("records expanding and then collapsing a box that was collapsed automatically because there were too many boxes", () => {
    const opened = toggle(stateOf({}), shut);
    expect(stateOf(opened).folding).toMatchObject({ opened: { [item.key]: 1 }, shut: [] });
    const closed = toggle(stateOf(opened), item);
    expect(stateOf(closed).folding).toMatchObject({ opened: {}, shut: [item.key] });
  });
});
