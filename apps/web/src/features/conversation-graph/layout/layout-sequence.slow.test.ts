import { describe, expect, it } from "vitest";
import type { DrawnActivity } from "./envelope-activity.ts";
import { foldEnvelopes } from "./fold-envelopes.ts";
import { layoutSequence } from "./layout-sequence.ts";
import { readCausation } from "./read-causation.ts";
import { at, envelope, many } from "./testing/make-envelopes.ts";

const NO_ACTIVITY: Omit<DrawnActivity, "seq"> = { taken: [] };

describe("layoutSequence", () => {
  const causation = readCausation([
    envelope("placed", undefined, { machineId: "order", machineVersion: "7", ...at(9) }),
    envelope("charge", "placed", { source: "/payment", ...at(1) }),
    envelope("bad", "placed", {
      machineId: "order",
      machineVersion: "7",
      status: "dead-letter",
      consumers: ["mail"],
      ...at(10),
    }),
    envelope("held", "charge", {
      source: "/payment",
      status: "waiting",
      consumers: ["ship"],
      ...at(11),
    }),
    ...many(30, "charge", { source: "/warehouse", ...at(12) }),
  ]);
  const taken = [{ machineId: "ledger" }];
  const activity = new Map([["placed", { ...NO_ACTIVITY, seq: "placed", taken }]]);
  const { rows, lifelines } = layoutSequence(foldEnvelopes(causation), causation, activity);
  const row = (id: string) => rows.find(({ item }) => item.id === id);
  const arrivals = (id: string) => row(id)?.arrivals.map(({ lane, how }) => [lane, how]);

  it("orders messages by causation regardless of timestamps", () => {
    expect(rows.map(({ item }) => item.id).slice(0, 4)).toEqual([
      "placed",
      "charge",
      "bad",
      "held",
    ]);
  });

  it("has a lifeline for every producer and consumer", () => {
    expect(lifelines.map(({ name }) => name)).toEqual([
      "order",
      "payment",
      "ledger",
      "warehouse",
      "mail",
      "ship",
    ]);
    expect(lifelines[0]?.subtitle).toBe("order v7");
    expect(new Set(lifelines.map(({ x }) => x)).size).toBe(lifelines.length);
  });

  it("distinguishes confirmed, inferred, dead-lettered and pending deliveries", () => {
    expect(arrivals("placed")).toEqual([
      ["payment", "led-on"],
      ["order", "led-on"],
      ["ledger", "taken"],
    ]);
    expect(arrivals("bad")).toEqual([["mail", "dead-letter"]]);
    expect(arrivals("held")).toEqual([["ship", "waiting"]]);
  });

  it("shows the number of envelopes in a grouped row", () => {
    expect(rows.at(-1)?.words).toBe("30 × stock.level.changed");
  });
});
