import type { QuietOrders } from "@sagascope/core/internal";
import { describe, expect, it } from "vitest";
import type { ProcessView, SubjectPath } from "../choreography.ts";
import { foldProcess } from "./fold-process.ts";
import { processGraphOf } from "./process-graph.ts";
import { processScene, unblamedReceivers } from "./process-scene.ts";
import { traceOrder } from "./trace-order.ts";

const kind = (event: string) => ({ event, service: undefined, topic: "bus" });
const receiver = (name: string, type: string, reading?: object) =>
  ({ name, topic: "bus", types: [type], reading }) as unknown as ProcessView["receivers"][number];

/** Payment and stock run in parallel, and one order in a hundred is checked for fraud after its payment. */
const TYPES = ["placed", "paid", "reserved", "shipped", "checked"];
const SHOP: ProcessView = {
  sampled: 1_000,
  scale: 1,
  since: new Date(0),
  steps: TYPES.map((event) => ({
    ...kind(event),
    orders: event === "checked" ? 10 : 1_000,
    firstOf: event === "placed" ? 1_000 : 0,
    lastOf: event === "shipped" ? 1_000 : 0,
  })),
  lines: [
    [0, 1, 1_000],
    [0, 2, 1_000],
    [1, 3, 990],
    [2, 3, 1_000],
    [1, 4, 10],
    [4, 3, 10],
  ].map(([from = 0, to = 0, orders = 0]) => ({
    from,
    to,
    orders,
    medianMs: 2_000,
    isParallel: from === 0,
  })),
  receivers: [receiver("shipping_queue", "reserved")],
  letters: [],
};

/** `stall.named` lists the stall's culprit or its candidates. */
function draw(view: ProcessView, stall?: { after: string; next: string; named?: object[] }) {
  const usually = stall && { verdict: "quiet", after: kind(stall.after), next: [kind(stall.next)] };
  const quiet = {
    groups: usually ? [{ count: 12, usually, receivers: stall.named ?? [] }] : [],
    possible: [],
  };
  const graph = processGraphOf(view, quiet as unknown as QuietOrders, []);
  const { nodes, lines } = processScene(graph, foldProcess(graph, false));
  return {
    steps: nodes.map((node) => (node.quiet ? `${node.name}: ${node.quiet}` : node.name)),
    lines: lines.map(({ process }) => process?.description),
    unblamed: unblamedReceivers(graph).map(({ name }) => name),
    stalled: lines.flatMap(({ process }) => (process?.isStalled ? process.description : [])),
  };
}

describe("the process", () => {
  it("names its steps without the package that all share, and keeps their types", () => {
    const steps = SHOP.steps.map((step) => ({ ...step, event: `com.shop.On${step.event}` }));
    const graph = processGraphOf({ ...SHOP, steps }, undefined, []);
    expect(graph.steps.map(({ name, event }) => [name, event])).toEqual(
      TYPES.map((type) => [`On${type}`, `com.shop.On${type}`]),
    );
  });

  it("labels each common line with its orders, time and receiver", () => {
    expect(draw(SHOP).lines).toEqual([
      "paid to shipped, 990 orders, 2 s",
      "placed to paid, 1,000 orders, 2 s, in parallel",
      "placed to reserved, 1,000 orders, 2 s, in parallel",
      "reserved to shipped, 1,000 orders, 2 s, via shipping_queue",
    ]);
  });

  it("rounds the counts of a sample, and marks them as estimates", () => {
    expect(draw({ ...SHOP, scale: 128 }).lines[0]).toBe("paid to shipped, ~130,000 orders, 2 s");
  });

  it("shows quiet orders on the parallel line that they wait for, with the broker's reason", () => {
    const receivers = [receiver("stock_queue", "placed", { noConsumerMs: 840_000 })];
    expect(
      draw({ ...SHOP, receivers }, { after: "paid", next: "reserved", named: receivers }),
    ).toMatchObject({
      steps: ["paid", "placed: 12 quiet", "reserved", "shipped"],
      stalled: [
        "placed to reserved, 1,000 orders, 2 s, in parallel, stock_queue: no consumer for 14 min",
      ],
      unblamed: [],
    });
  });

  it("blames a stuck receiver on no parallel line that its orders have passed", () => {
    const receivers = [
      receiver("payment_queue", "placed"),
      receiver("stock_queue", "placed", { noConsumerMs: 0 }),
    ];
    const { lines } = draw(
      { ...SHOP, receivers },
      { after: "paid", next: "reserved", named: receivers },
    );
    const both = "1,000 orders, 2 s, in parallel, via payment_queue or stock_queue";
    expect(lines.slice(1, 3)).toEqual([
      `placed to paid, ${both}`,
      `placed to reserved, ${both}, stock_queue: no consumer`,
    ]);
  });

  it.each([
    [1, "shipping_queue: no consumer"],
    [2, "via shipping_queue or mail_queue, shipping_queue: no consumer, mail_queue: no consumer"],
  ])("shows the %i of two stuck receivers that the quiet orders name", (count, label) => {
    const receivers = ["shipping_queue", "mail_queue"].map((name) =>
      receiver(name, "reserved", { noConsumerMs: 0 }),
    );
    const stall = { after: "reserved", next: "shipped", named: receivers.slice(0, count) };
    expect(draw({ ...SHOP, receivers }, stall).stalled).toEqual([
      `reserved to shipped, 1,000 orders, 2 s, ${label}`,
    ]);
  });

  it.each([
    ["beside a working one", "reserved", SHOP.receivers],
    ["as a step's only declared one", "paid", SHOP.receivers],
    ["of the last step", "shipped", SHOP.receivers],
  ])(
    "blames no line for a stuck receiver that only listens, %s, and names it",
    (_, type, others) => {
      const receivers = [...others, receiver("mail_queue", type, { noConsumerMs: 120_000 })];
      const { lines, unblamed } = draw({ ...SHOP, receivers });
      expect(lines.join()).not.toContain("no consumer");
      expect(unblamed).toEqual(["mail_queue"]);
    },
  );

  it.each([
    ["quiet", ["reserved to shipped, usually 2 s, shipping_queue: no consumer"]],
    ["on-its-way", ["reserved to shipped, usually 2 s, via shipping_queue"]],
    ["usual-end", []],
  ])("draws the next step of an order that is %s as %j", (verdict, expected) => {
    const receivers = [receiver("shipping_queue", "reserved", { noConsumerMs: 0 })];
    const events = [{ topic: "bus", service: null, type: "reserved", atMs: 0, consumers: [] }];
    const usually = { verdict, after: kind("reserved"), next: [kind("shipped")], waitedMs: 0 };
    const causes = [{ links: [], at: {}, problem: { kind: "last-seen", usually } }];
    const path = { envelopes: events, diagnosis: { causes } } as unknown as SubjectPath;
    const graph = processGraphOf({ ...SHOP, receivers }, undefined, path.envelopes);
    const { scene, marks } = traceOrder(graph, foldProcess(graph, false), path);
    const drawn = scene.lines.filter(({ id }) => marks.arrows.get(id) === "expected");
    expect(drawn.map(({ process }) => process?.description)).toEqual(expected);
  });

  it.each([
    ["quiet orders", () => draw(SHOP, { after: "checked", next: "shipped" })],
    ["dead letters", () => draw({ ...SHOP, letters: [{ type: "checked", open: 1 }] })],
  ])("keeps a rare step with %s, and its ways in and out", (_, drawn) => {
    expect(drawn().lines.filter((line) => line?.includes("checked"))).toHaveLength(2);
  });

  it("blames no rare line for ended orders whose last message is in a stuck queue", () => {
    const receivers = [receiver("mail_queue", "paid", { noConsumerMs: 120_000 })];
    const usually = { verdict: "usual-end", after: kind("paid"), next: [kind("checked")] };
    const quiet = { groups: [], possible: [{ count: 12, usually, receivers }] };
    const graph = processGraphOf({ ...SHOP, receivers }, quiet as unknown as QuietOrders, []);
    expect([...graph.steps, ...graph.lines].filter((one) => one.possiblyQuiet > 0)).toEqual([]);
    expect(unblamedReceivers(graph)).toEqual(receivers);
  });

  it("shows quiet orders at a step that the sample missed", () => {
    expect(draw(SHOP, { after: "held", next: "released" }).steps).toContain("held: 12 quiet");
  });
});
