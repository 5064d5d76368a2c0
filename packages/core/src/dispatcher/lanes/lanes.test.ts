import { describe, expect, it } from "vitest";
import type { Work } from "../../planner/work/work.ts";
import type { DeliveryRecord, EffectRecord, TimerRecord } from "../../ports/records.ts";
import { createLanes, type Lanes } from "./lanes.ts";

const delivery = (id: number, subject: string, change: Partial<DeliveryRecord> = {}) => ({
  id: String(id),
  fence: { shard: 0, token: "1" },
  kind: "queue" as const,
  sink: "m",
  subject,
  topic: "t",
  envelope: "{}",
  deliveries: 0,
  attempts: 0,
  errors: [],
  dueInMs: 0,
  ...change,
});
const timerOf = (subject: string): TimerRecord => ({
  machineId: "m",
  subject,
  ref: "r",
  revision: 1,
  event: "e",
  label: "l",
  causeEventId: "c",
  causeDepth: 0,
  deliveries: 1,
  attempts: 0,
});
const ids = (works: readonly Work[]) =>
  works.map((taken) => (taken.kind === "delivery" ? taken.delivery.id : taken.kind));
const idsFrom = (from: number, upTo: number) =>
  Array.from({ length: upTo - from + 1 }, (_item, at) => from + at);

/** Add a page read for all lanes, or for `only` these. `isCut` means that it reached its limit. */
function readPage(
  lanes: Lanes,
  deliveries: readonly DeliveryRecord[],
  { only, isCut = false }: { only?: readonly string[]; isCut?: boolean } = {},
) {
  const names = only?.map((subject) => ({ machineId: "m", subject }));
  lanes.addPage({ deliveries, isCut, ...(names ? { only: names } : {}) }, 0);
}

const subjectsOf = (names: readonly { readonly subject: string }[]) =>
  names.map(({ subject }) => subject);

/** Take and finish up to `count` ready work items, one at a time. */
function doNext(lanes: Lanes, count: number): string[] {
  const done: string[] = [];
  for (let at = 0; at < count; at += 1) {
    const [work] = lanes.takeReady(1, 0);
    if (work === undefined) break;
    done.push(...ids([work]));
    lanes.finish(work);
  }
  return done;
}

/** Take one ready work item, or throw if there is none. */
function takeOne(lanes: Lanes): Work {
  const [work] = lanes.takeReady(1, 0);
  if (work === undefined) throw new Error("nothing was ready");
  return work;
}

describe("timers in a lane", () => {
  const timer = (ref: string, change: Partial<TimerRecord> = {}) => ({
    kind: "timer" as const,
    timer: { ...timerOf("a"), ref, ...change },
  });
  const effect = { id: "1", token: "1", kind: "invoke", machineId: "m", subject: "a", call: {} };
  const result = {
    kind: "effect-result",
    effect: effect as EffectRecord,
    outcome: { kind: "answered", output: null },
  } as const;

  it.each([
    ["a call's result", result],
    ["an earlier timer", timer("first")],
  ])("wait behind %s whose commit is being retried", (_what, earlier) => {
    const lanes = createLanes();
    lanes.add(earlier);
    lanes.putBack(takeOne(lanes), 500);
    lanes.add(timer("timeout"));
    expect(lanes.takeReady(1, 0)).toEqual([]);
    expect(lanes.nextDueMs(0)).toBe(500);
    expect(lanes.takeReady(1, 500)).toEqual([earlier]);
    lanes.finish(earlier);
    expect(lanes.takeReady(1, 500)).toEqual([timer("timeout")]);
  });

  it("wait for an earlier timer that is suspected of crashing a worker", () => {
    const lanes = createLanes();
    lanes.add(timer("first", { deliveries: 2 }));
    lanes.add(timer("second"));
    expect(lanes.takeReady(1, 0)).toEqual([]);
    expect(lanes.findSuspect(0)).toMatchObject({ timer: { ref: "first" } });
  });

  it("are all dropped from the buffer when an earlier timer of the lane cannot fire", () => {
    const lanes = createLanes();
    lanes.add(timer("first"));
    lanes.add(timer("second"));
    takeOne(lanes);
    lanes.dropTimers(timer("first"));
    expect([lanes.heldTimers(), lanes.takeReady(1, 0)]).toEqual([0, []]);
  });

  it("block later deliveries until they fire, while the lane polls the store with backoff", () => {
    const lanes = createLanes();
    const deliveries = [delivery(1, "a", { waitsForTimer: true }), delivery(2, "a")];
    const read = () => lanes.addPage({ deliveries, isCut: false }, 0);
    const isPolledAt = (...times: number[]) => times.map((ms) => lanes.refillable(ms).length > 0);
    expect([read(), ...isPolledAt(0)]).toEqual([true, true]);
    expect([read(), ...isPolledAt(249, 250)]).toEqual([false, false, true]);
    expect([read(), ...isPolledAt(499, 500)]).toEqual([false, false, true]);
    expect(lanes.heldDeliveries()).toBe(0);
    lanes.add(timer("r"));
    takeOne(lanes);
    lanes.dropTimers(timer("r"));
    expect(isPolledAt(0)).toEqual([false]);
    lanes.add(timer("r"));
    lanes.finish(takeOne(lanes));
    expect(isPolledAt(0)).toEqual([true]);
  });
});

describe("lanes", () => {
  it("yield one work item per lane at a time, in id order, even if a lower id arrives late", () => {
    const lanes = createLanes();
    readPage(lanes, [delivery(2, "b"), delivery(3, "a")]);
    readPage(lanes, [delivery(1, "a")]);

    const first = lanes.takeReady(10, 0);
    expect(ids(first).sort()).toEqual(["1", "2"]);
    expect(lanes.takeReady(10, 0)).toEqual([]);
    for (const item of first) lanes.finish(item);
    expect(ids(lanes.takeReady(10, 0))).toEqual(["3"]);
  });

  it("never buffer a delivery twice", () => {
    const lanes = createLanes();
    readPage(lanes, [delivery(1, "a")]);
    readPage(lanes, [delivery(1, "a")]);
    expect(lanes.heldDeliveries()).toBe(1);
  });

  it("block only the lane of a delivery that is waiting to be retried", () => {
    const lanes = createLanes();
    readPage(lanes, [delivery(1, "a"), delivery(2, "a"), delivery(3, "b")]);
    const [head, other] = lanes.takeReady(10, 0);
    if (head === undefined || other === undefined) throw new Error("nothing was ready");
    lanes.putBack(head, 100);
    lanes.finish(other);

    expect(lanes.takeReady(10, 99)).toEqual([]);
    expect(lanes.nextDueMs(99)).toBe(100);
    expect(ids(lanes.takeReady(10, 100))).toEqual(["1"]);
  });

  it("hold back a delivery read from the store until its remaining retry delay has passed", () => {
    const lanes = createLanes();
    readPage(lanes, [delivery(1, "a", { dueInMs: 100 })]);
    expect(lanes.takeReady(10, 99)).toEqual([]);
    expect(ids(lanes.takeReady(10, 100))).toEqual(["1"]);
  });

  it("let timers and call results overtake a delivery that is waiting to be retried, except those that are waiting for a retry themselves", () => {
    const lanes = createLanes();
    readPage(lanes, [delivery(1, "a")]);
    lanes.putBack(takeOne(lanes), 1_000);
    lanes.add({ kind: "timer", timer: timerOf("a") });
    const timer = takeOne(lanes);
    expect(timer.kind).toBe("timer");
    lanes.putBack(timer, 50);
    expect(lanes.takeReady(10, 49)).toEqual([]);
    expect(lanes.nextDueMs(0)).toBe(50);
    expect(ids(lanes.takeReady(10, 50))).toEqual(["timer"]);
  });

  it("yield no deliveries or timers when only call results are requested, as during shutdown", () => {
    const lanes = createLanes();
    readPage(lanes, [delivery(1, "a")]);
    lanes.add({ kind: "timer", timer: timerOf("b") });
    expect(lanes.takeReady(10, 0, "results")).toEqual([]);
  });

  describe("with a backlog larger than the lane's buffer", () => {
    const all = idsFrom(1, 130).map((id) => delivery(id, "a"));

    it("leave the excess deliveries in the store, and request a refill once there is buffer space", () => {
      const lanes = createLanes();
      readPage(lanes, all.slice(0, 60));
      expect(lanes.heldDeliveries()).toBe(50);
      expect(subjectsOf(lanes.withBacklog())).toEqual(["a"]);
      expect(lanes.refillable(0)).toEqual([]);
      doNext(lanes, 26);
      expect(subjectsOf(lanes.refillable(0))).toEqual(["a"]);
    });

    it("are refilled by lane-specific reads until the backlog is empty", () => {
      const lanes = createLanes();
      readPage(lanes, all.slice(0, 60));
      const done = doNext(lanes, 50);
      readPage(lanes, all.slice(50), { only: ["a"] });
      expect(lanes.heldDeliveries()).toBe(50);
      expect(subjectsOf(lanes.withBacklog())).toEqual(["a"]);
      done.push(...doNext(lanes, 50));
      readPage(lanes, all.slice(100), { only: ["a"] });
      expect(lanes.withBacklog()).toEqual([]);
      done.push(...doNext(lanes, 99));
      expect(done).toEqual(idsFrom(1, 130).map(String));
    });

    it("remain marked as having a backlog if a refill read hit its row limit", () => {
      const lanes = createLanes();
      readPage(lanes, all.slice(0, 60));
      doNext(lanes, 50);
      readPage(lanes, all.slice(50, 60), { only: ["a"], isCut: true });
      expect(subjectsOf(lanes.withBacklog())).toEqual(["a"]);
      expect(doNext(lanes, 99)).toEqual(idsFrom(51, 60).map(String));
    });
  });

  it("drop and reread a lane's buffered deliveries when one of them was already completed elsewhere", () => {
    const lanes = createLanes();
    readPage(lanes, [delivery(1, "a"), delivery(2, "a"), delivery(3, "b")]);
    const [first] = lanes.takeReady(1, 0);
    if (first === undefined) throw new Error("nothing was ready");
    lanes.abandon(first);

    expect(lanes.heldDeliveryIds()).toEqual(["3"]);
    expect(subjectsOf(lanes.refillable(0))).toEqual(["a"]);
    readPage(lanes, [delivery(2, "a"), delivery(4, "a")], { only: ["a"] });
    expect(lanes.refillable(0)).toEqual([]);
    expect(doNext(lanes, 9)).toEqual(["3", "2", "4"]);
  });

  it("wait for the given delay before rereading a lane whose work this worker cannot run", () => {
    const lanes = createLanes();
    readPage(lanes, [delivery(1, "a"), delivery(2, "b")]);
    const [first] = lanes.takeReady(1, 0);
    if (first === undefined) throw new Error("nothing was ready");
    lanes.abandon(first, 5_000);

    expect(lanes.heldDeliveryIds()).toEqual(["2"]);
    expect(subjectsOf(lanes.withBacklog())).toEqual(["a"]);
    expect(lanes.refillable(4_999)).toEqual([]);
    expect(subjectsOf(lanes.refillable(5_000))).toEqual(["a"]);
  });

  it("skip a suspected poison delivery and the deliveries queued after it until the suspect is taken explicitly", () => {
    const lanes = createLanes();
    const suspect = delivery(1, "a", { deliveries: 2, attempts: 1 });
    readPage(lanes, [suspect, delivery(2, "a"), delivery(3, "b", { deliveries: 1, attempts: 1 })]);
    expect(doNext(lanes, 9)).toEqual(["3"]);
    const found = lanes.findSuspect(0);
    expect(found).toEqual({ kind: "delivery", delivery: suspect });

    if (found !== undefined) lanes.finish(lanes.take(found));
    expect(lanes.findSuspect(0)).toBeUndefined();
    expect(doNext(lanes, 9)).toEqual(["2"]);
  });

  it("skip a suspected poison timer until it is taken explicitly, and continue with other work", () => {
    const lanes = createLanes();
    const suspect = { kind: "timer" as const, timer: { ...timerOf("a"), deliveries: 2 } };
    lanes.add(suspect);
    lanes.add(suspect);
    lanes.add({ kind: "timer", timer: timerOf("b") });
    readPage(lanes, [delivery(1, "a")]);
    expect(doNext(lanes, 9)).toEqual(["timer", "1"]);
    expect(lanes.findSuspect(0)).toEqual(suspect);

    const taken = lanes.take(suspect);
    expect(lanes.findSuspect(0)).toBeUndefined();
    lanes.putBack(taken, 5);
    expect(lanes.findSuspect(4)).toBeUndefined();
    expect(lanes.findSuspect(5)).toEqual(suspect);
    lanes.finish(lanes.take(suspect));
    expect(doNext(lanes, 9)).toEqual([]);
    expect(lanes.findSuspect(9)).toBeUndefined();
  });

  it("drop the queued deliveries of a shard that the worker no longer owns, but keep those in flight", () => {
    const lanes = createLanes();
    const lost = { fence: { shard: 7, token: "1" } };
    const kept = { fence: { shard: 8, token: "1" } };
    readPage(lanes, [delivery(1, "a", lost), delivery(2, "a", lost), delivery(3, "b", kept)]);
    const [busy] = lanes.takeReady(1, 0);
    lanes.dropShards(new Set([7]));
    expect(busy).toMatchObject({ delivery: { id: "1" } });
    expect([...lanes.heldDeliveryIds()].sort()).toEqual(["1", "3"]);
    expect(lanes.isBusyIn(7)).toBe(true);
  });
});
