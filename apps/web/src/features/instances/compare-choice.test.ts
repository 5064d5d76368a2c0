import { describe, expect, it } from "vitest";
import { readChoice, toggleChosen } from "./compare-choice.ts";

const order = (subject: string) => ({ machineId: "order", subject });

describe("readChoice", () => {
  it("returns a pair for two instances of one machine, in selection order", () => {
    const chosen = toggleChosen(toggleChosen([], order("order-43")), order("order-42"));
    expect(readChoice(chosen)).toMatchObject({
      kind: "pair",
      a: "order/order-43",
      b: "order/order-42",
    });
  });

  it("explains why other selections cannot be compared", () => {
    const [one, two, three] = [order("order-1"), order("order-2"), order("order-3")];
    expect(readChoice([])).toEqual({ kind: "none" });
    expect(readChoice([one])).toMatchObject({
      kind: "not yet",
      message: expect.stringMatching(/another instance of order/),
    });
    expect(readChoice([one, two, three])).toMatchObject({
      kind: "not yet",
      message: expect.stringMatching(/Only two/),
    });
    const other = { machineId: "payment", subject: "order-1" };
    expect(readChoice([one, other])).toMatchObject({
      kind: "not yet",
      message: expect.stringMatching(/of one machine/),
    });
  });
});

describe("toggleChosen", () => {
  it("deselects an instance that is already selected", () => {
    const chosen = toggleChosen([], order("order-1"));
    expect(toggleChosen(chosen, order("order-1"))).toEqual([]);
  });
});
