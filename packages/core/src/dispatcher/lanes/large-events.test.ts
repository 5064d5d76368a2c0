import { expect, it } from "vitest";
import type { Work } from "../../planner/work/work.ts";
import type { DeliveryRecord } from "../../ports/records.ts";
import { createLanes } from "./lanes.ts";
import { createLargeEvents } from "./large-events.ts";

const SMALL = { isLarge: false, envelope: "{}" };
const RELAYED = { kind: "relay", sink: "crm" } as const;
const idsOf = (works: readonly Work[]) =>
  works.map((work) => "delivery" in work && work.delivery.id);

/** Each envelope has 100 bytes, and two fit. The ids count from 1. */
function setUp(differences: readonly Partial<DeliveryRecord>[]) {
  const state = { nowMs: 0, isBehind: false, gone: "" };
  const lanes = createLanes();
  const deliveries = differences.map(
    (own, at): DeliveryRecord => ({
      id: `${at + 1}`,
      fence: { shard: 0, token: "1" },
      kind: "queue",
      sink: "order",
      subject: `o-${at + 1}`,
      topic: "orders",
      envelope: "",
      isLarge: true,
      deliveries: 0,
      attempts: 0,
      errors: [],
      dueInMs: 0,
      ...own,
    }),
  );
  lanes.addPage({ deliveries, isCut: false }, 0);
  const events = createLargeEvents({
    store: {
      readEnvelopes: async (ids, bytesMax) =>
        ids
          .slice(0, Math.ceil(bytesMax / 100))
          .map((id) => (id === state.gone ? undefined : "x".repeat(100))),
    },
    lanes,
    inFlightBytes: 64 * 200,
    heldMax: 100,
    nowMs: () => state.nowMs,
    areCallsBehind: () => state.isBehind,
  });
  const take = async () => {
    for (let loading = events.load(); loading; loading = events.load()) await loading;
    return lanes.takeReady(100, state.nowMs);
  };
  return { state, lanes, events, take };
}

it("a large event waits for room, and holds back only its own lane", async () => {
  const { lanes, take } = setUp([{}, {}, {}, { ...SMALL, subject: "o-3" }, SMALL]);
  const first = await take();
  expect(idsOf(first)).toEqual(["5", "1", "2"]);
  expect(await take()).toEqual([]);
  for (const work of first) lanes.finish(work);
  expect(await take()).toMatchObject([{ delivery: { id: "3", envelope: "x".repeat(100) } }]);
});

it("events that are retried give up their room, and their turn", async () => {
  const { state, lanes, take } = setUp([{}, {}, {}]);
  for (const work of await take()) lanes.putBack(work, 500);
  state.nowMs = 500;
  expect(idsOf(await take())).toEqual(["3", "1"]);
});

it("a relay that does not answer leaves room for the machines", async () => {
  const { take } = setUp([RELAYED, RELAYED, RELAYED, {}]);
  expect(idsOf(await take())).toEqual(["1", "4"]);
});

it("only large events for machines wait while calls lack memory", async () => {
  const { state, events, take } = setUp([{}, RELAYED, SMALL]);
  state.isBehind = true;
  expect([idsOf(await take()), events.pausedCount()]).toEqual([["3", "2"], 1]);
  state.isBehind = false;
  expect(idsOf(await take())).toEqual(["1"]);
});

it("one large event per second is handled while calls stay behind", async () => {
  const { state, lanes, take } = setUp([{}, {}, {}]);
  state.isBehind = true;
  const taken = [];
  for (const nowMs of [0, 999, 1_000, 1_999, 2_000]) {
    state.nowMs = nowMs;
    const works = await take();
    for (const work of works) lanes.finish(work);
    taken.push(idsOf(works));
  }
  expect(taken).toEqual([[], [], ["1"], [], ["2"]]);
});

it("a lane continues if its large event has been erased", async () => {
  const { state, take } = setUp([{}, { subject: "o-1" }]);
  state.gone = "1";
  expect(idsOf(await take())).toEqual(["2"]);
});

it("an event without its envelope neither joins a run nor runs as a suspect", async () => {
  const { lanes, take } = setUp([SMALL, { subject: "o-1" }, { deliveries: 1 }]);
  expect(lanes.findSuspect(0)).toBeUndefined();
  const [small] = await take();
  expect(lanes.following(small as Work, 10)).toEqual([]);
  expect(lanes.findSuspect(0)).toMatchObject({ delivery: { id: "3", envelope: "x".repeat(100) } });
});
