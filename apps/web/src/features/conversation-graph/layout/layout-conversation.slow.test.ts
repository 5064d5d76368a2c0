import { describe, expect, it } from "vitest";
import { overlap } from "../../../lib/geometry.ts";
import type { ConversationLayout } from "./conversation-layout.ts";
import { type Drawing, drawConversation } from "./draw-conversation.ts";
import type { EnvelopeFacts, ExpectedEnvelope } from "./envelope-facts.ts";
import { DEFAULT_FOLDING } from "./fold-envelopes.ts";
import { readCausation } from "./read-causation.ts";
import { at, envelope, many } from "./testing/make-envelopes.ts";

function draw(
  envelopes: readonly EnvelopeFacts[],
  expected: readonly ExpectedEnvelope[] = [],
): { readonly counts: Drawing["counts"]; readonly layout: ConversationLayout } {
  const options = { view: "graph", folding: DEFAULT_FOLDING, activity: [], expected } as const;
  const { counts, layout } = drawConversation(readCausation(envelopes), options);
  if (layout.view !== "graph") throw new Error("not a graph");
  return { counts, layout };
}

describe("layoutConversation", () => {
  const envelopes = [
    envelope("placed", undefined, { machineId: "order", machineVersion: "7" }),
    envelope("start", "placed", { machineId: "order", machineVersion: "7", ...at(1) }),
    envelope("mail", "placed", { source: "/mail" }),
    envelope("charge", "start", { source: "/payment" }),
    envelope("declined", "charge", { source: "/payment", status: "waiting", attempts: 2 }),
    envelope("letter", "charge", {
      source: "/mail",
      status: "dead-letter",
      attempts: 5,
      error: "template not found",
    }),
    envelope("late", "lost", { source: "/fraud" }),
    ...many(30, "start", { source: "/warehouse" }),
  ];
  const { layout, counts } = draw(envelopes, [
    { type: "stock.released", causationId: "declined", source: "/warehouse" },
  ]);
  const box = (id: string) => {
    const found = layout.items.find(({ item }) => item.id === id);
    if (!found) throw new Error(`no box ${id}`);
    return found;
  };

  it("counts individually drawn, grouped and missing envelopes", () => {
    expect(counts).toMatchObject({ envelopes: 37, drawn: 7, folded: 30, stacks: 1, gaps: 1 });
    expect(counts).toMatchObject({ services: 5, shut: 0, hidden: 0 });
  });

  it("draws a late, dead-lettered event below the start", () => {
    const { items } = draw([
      envelope("start", undefined, at(0)),
      envelope("repeat", undefined, { status: "dead-letter", ...at(6) }),
    ]).layout;
    const topDown = items.toSorted((a, b) => a.box.y - b.box.y);
    expect(topDown.map(({ item }) => item.id)).toEqual(["start", "repeat"]);
  });

  it("gives each service a swimlane, subtitled with its machine version or 'no chart'", () => {
    expect(
      layout.lanes.map(({ name, subtitles, count }) => [name, subtitles.join(" "), count]),
    ).toEqual([
      ["order", "order v7", 2],
      ["fraud", "observed, no chart", 1],
      ["mail", "observed, no chart", 2],
      ["payment", "observed, no chart", 2],
      ["warehouse", "observed, no chart", 30],
    ]);
  });

  it("labels an observed service with its name and topics", () => {
    const carrier = { source: "/eu/carrier", service: "carrier", topic: "parcels" };
    const { lanes } = draw([
      envelope("packed"),
      envelope("scanned", "packed", carrier),
      envelope("lost", "packed", { ...carrier, topic: "claims" }),
    ]).layout;
    expect(lanes.map(({ name, subtitles }) => [name, ...subtitles])).toEqual([
      ["order", "observed,", "no chart"],
      ["carrier", "observed on", "claims, parcels"],
    ]);
  });

  it("places each box inside its swimlane without overlaps", () => {
    for (const [index, one] of layout.items.entries()) {
      for (const other of layout.items.slice(index + 1)) {
        expect(overlap(one.box, other.box), `${one.item.id} on ${other.item.id}`).toBe(false);
      }
      const lane = layout.lanes.find(({ name }) => name === one.item.lane);
      expect(one.box.y).toBeGreaterThanOrEqual(lane?.y ?? Number.NaN);
      expect(one.box.y + one.box.height).toBeLessThanOrEqual((lane?.y ?? 0) + (lane?.height ?? 0));
    }
  });

  it("draws one service's chain of envelopes in a straight line, with every arrow pointing right", () => {
    expect(box("start").box.y).toBe(box("placed").box.y);
    expect(layout.links.find(({ to }) => to === "start")?.points).toHaveLength(2);
    for (const { points } of layout.links) {
      expect(points.at(-1)?.x).toBeGreaterThan(points[0]?.x ?? Number.NaN);
    }
  });

  it("stacks many dead letters apart from the healthy envelopes of their type", () => {
    const failure = { status: "dead-letter", error: "no sku", consumers: ["stock"] } as const;
    const mixed = many(17, "placed").map((one, at) => (at < 9 ? one : { ...one, ...failure }));
    const { items } = draw([envelope("placed"), ...mixed]).layout;
    expect(items.filter(({ item }) => item.kind === "stack")).toMatchObject([
      {
        item: { status: "dead-letter", count: 8, first: failure },
        captions: ["stock: 8 dead letters", "no sku"],
      },
      { item: { status: "recorded", count: 9 }, captions: [] },
    ]);
  });

  it.each([
    ["com.example.entry.posted.v1", "com.example.entry", "posted.v1"],
    ["order.paid.v2beta1", "order", "paid.v2beta1"],
    ["order.paid.1.0", "order", "paid.1.0"],
    ["paid.v1", "", "paid.v1"],
    ["order.voided", "order", "voided"],
  ])("names %s by its last word, with any version", (type, prefix, word) => {
    expect(draw([envelope("a", undefined, { type })]).layout.items).toMatchObject([
      { prefix, word },
    ]);
  });

  it.each([
    [6, 4, "graph"],
    [7, 4, "sequence"],
    [7, 5, "graph"],
  ])("opens a chain of %i envelopes from %i services in the %s view", (length, services, view) => {
    const chain = Array.from({ length }, (_, at) =>
      envelope(`${at}`, at === 0 ? undefined : `${at - 1}`, { source: `/${at % services}` }),
    );
    const options = { view: undefined, folding: DEFAULT_FOLDING, activity: [] };
    expect(drawConversation(readCausation(chain), options).layout.view).toBe(view);
  });

  it("leaves out generated envelopes that led to nothing, but no cause, failure, service or selection", () => {
    const all = [
      envelope("start"),
      ...["idle", "cause", "failed", "chosen"].map((id) => envelope(id, "start")),
      envelope("effect", "cause"),
      envelope("dead", "start", { status: "dead-letter" }),
      envelope("step", "start", { source: "/payout" }),
      envelope("wrap-up", "start", { source: "/payout" }),
    ];
    const generatedTypes = all.map(({ type }) => type).filter((type) => type !== "shop.effect");
    const missing = (showsGenerated: boolean) => {
      const folding = { ...DEFAULT_FOLDING, reveal: "chosen" };
      const options = { view: undefined, folding, activity: [], generatedTypes, showsGenerated };
      const { items, counts } = drawConversation(readCausation(all), options);
      expect(counts).toMatchObject({ envelopes: all.length, services: 2 });
      return all.map(({ id }) => id).filter((id) => !items.some((item) => item.id === id));
    };
    expect(missing(false)).toEqual(["idle", "step"]);
    expect(missing(true)).toEqual([]);
  });

  it("captions a dead letter with its error, and an envelope that has not arrived yet with 'expected next'", () => {
    expect(box("letter").captions).toEqual(["dead letter, 5 attempts", "template not found"]);
    expect(box("expected declined stock.released")).toMatchObject({
      item: { status: "expected" },
      captions: ["expected next"],
    });
  });

  it("handles an empty conversation", () => {
    expect(draw([])).toMatchObject({ counts: { drawn: 0 }, layout: { items: [], lanes: [] } });
  });
});
