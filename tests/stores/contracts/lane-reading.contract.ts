import { describe, expect, it } from "vitest";
import { envelopeWorkKey } from "../../../packages/core/src/dead-letters/envelope-work-key.ts";
import { createEnvelope } from "../../../packages/core/src/envelope/create-envelope.ts";
import type {
  DeliveryRequest,
  EnvelopeUse,
} from "../../../packages/core/src/ports/engine-store.ts";
import {
  type ContractBench,
  contractBench,
  type EngineContractOptions,
} from "../../../packages/core/src/testing/fixtures/stores/contract-stores.ts";

const SUBJECTS = ["o-1", "o-2", "o-3", "o-4", "o-5"];

const publishAll = ({ under }: ContractBench) =>
  under.publish(
    "commands",
    SUBJECTS.map((subject) =>
      createEnvelope({ type: "order.place", source: "/contract", subject }),
    ),
  );

/** The contract for reading deliveries. */
export function laneReadingContract(options: EngineContractOptions): void {
  describe("reading deliveries", () => {
    const bench = contractBench(options);
    const read = (request: Partial<DeliveryRequest>) =>
      bench().stores.lanes.readDeliveries({
        shards: bench().fences,
        exceptIds: [],
        limit: 100,
        ...request,
      });

    it("reads in publication order across shards, with the envelope as it was sent", async () => {
      await publishAll(bench());

      const all = await read({});

      expect(all.map(({ subject }) => subject)).toEqual(SUBJECTS);
      expect(all.map(({ id }) => BigInt(id))).toEqual(
        all.map(({ id }) => BigInt(id)).sort((a, b) => (a < b ? -1 : 1)),
      );
      expect(JSON.parse(all[0]?.envelope ?? "")).toMatchObject({
        type: "order.place",
        subject: "o-1",
        source: "/contract",
      });
      expect(all[0]).toMatchObject({
        kind: "queue",
        sink: "order",
        topic: "commands",
        event: "GO",
        deliveries: 0,
        attempts: 0,
        errors: [],
        dueInMs: 0,
      });
    });

    it("omits the deliveries listed in exceptIds, and returns at most `limit`", async () => {
      await publishAll(bench());
      const ids = (await read({})).map(({ id }) => id);
      const [first = "", second = "", third = ""] = ids;

      expect((await read({ limit: 2 })).map(({ id }) => id)).toEqual([first, second]);
      expect((await read({ exceptIds: [first, third] })).map(({ id }) => id)).toEqual([
        second,
        ...ids.slice(3),
      ]);
    });

    it("can include or exclude specific lanes", async () => {
      await publishAll(bench());
      const names = ["o-2", "o-4", "o-9"].map((subject) => ({ machineId: "order", subject }));
      const subjectsOf = async (kind: "only" | "except") =>
        (await read({ lanes: { kind, names } })).map(({ subject }) => subject);

      expect(await subjectsOf("only")).toEqual(["o-2", "o-4"]);
      expect(await subjectsOf("except")).toEqual(["o-1", "o-3", "o-5"]);
      expect(await read({ lanes: { kind: "only", names: [] } })).toEqual([]);
    });

    it("reads only the requested shards, and returns their fencing token", async () => {
      await publishAll(bench());
      const all = await read({});
      const { fence } = all[0] ?? { fence: { shard: -1, token: "" } };

      const some = await bench().stores.lanes.readDeliveries({
        shards: [fence],
        exceptIds: [],
        limit: 100,
      });

      const own = all.filter((delivery) => delivery.fence.shard === fence.shard);
      // The wait grows between the two reads.
      expect(some).toEqual(own.map((delivery) => ({ ...delivery, waitedMs: expect.any(Number) })));
      expect(bench().fences).toContainEqual(fence);
      expect(await read({ limit: 0 })).toEqual([]);
    });

    it("returns nothing from a shard when the fencing token is stale", async () => {
      await publishAll(bench());
      const [first] = await read({});
      const { shard = -1, token = "0" } = first?.fence ?? {};

      const stale = await bench().stores.lanes.readDeliveries({
        shards: [{ shard, token: String(BigInt(token) - 1n) }],
        exceptIds: [],
        limit: 100,
      });

      expect(stale).toEqual([]);
    });

    it("returns each claimed delivery's instance, or 'none' if there is no instance", async () => {
      const { stores, chartId, deliver } = bench();
      const { id, fence } = await deliver("o-1");
      await stores.lanes.commit([
        {
          ...EMPTY,
          settlements: [{ kind: "delivery-done", deliveryId: id, fence }],
          instance: {
            expectedRevision: 0,
            revision: 1,
            chartId,
            status: "active",
            phase: "running",
            states: ["here"],
            snapshot: { value: "here" },
            correlationId: "c-1",
          },
        },
      ]);
      await deliver("o-1");
      await deliver("o-2");

      const claimed = await read({ claimWith: [] });

      expect(claimed.map(({ subject, instance }) => [subject, instance])).toEqual([
        [
          "o-1",
          {
            machineId: "order",
            subject: "o-1",
            chartId,
            revision: 1,
            status: "active",
            phase: "running",
            states: ["here"],
            snapshot: { value: "here" },
            correlationId: "c-1",
          },
        ],
        ["o-2", "none"],
      ]);
      expect((await read({})).every(({ instance }) => instance === undefined)).toBe(true);
      expect(await read({ claimWith: [], exceptIds: claimed.map((row) => row.id) })).toEqual([]);
    });

    it("reports a delivery's remaining retry delay", async () => {
      const { stores, under, deliver } = bench();
      const { id, fence } = await deliver("o-1");
      await stores.lanes.commit([
        {
          ...EMPTY,
          settlements: [
            {
              kind: "delivery-retry",
              deliveryId: id,
              fence,
              attempts: 1,
              delayMs: 5_000,
              errors: [],
            },
          ],
        },
      ]);

      const [waiting] = await read({});
      expect(waiting).toMatchObject({ attempts: 1, deliveries: 1 });
      expect(waiting?.dueInMs).toBeGreaterThan(0);
      expect(waiting?.dueInMs).toBeLessThanOrEqual(5_000);

      await under.passTime(5_000);
      expect(await read({})).toMatchObject([{ dueInMs: 0 }]);
    });
  });

  describe("loading data to plan a step", () => {
    const bench = contractBench(options);

    it("returns undefined for missing instances, receipts and envelopes", async () => {
      const { lanes } = bench().stores;
      const key = { machineId: "order", subject: "o-1" };
      const loaded = await lanes.load([key], [{ scope: "s", key: "k" }]);
      expect(loaded.instance(key)).toBeUndefined();
      expect(loaded.receipt({ scope: "s", key: "k" })).toBeUndefined();
      expect(await lanes.findEnvelope("never")).toBeUndefined();
    });

    it("returns the earliest of several envelopes with the same id, unchanged", async () => {
      const { under, stores } = bench();
      const first = createEnvelope({ id: "e-1", type: "a", source: "/1", subject: "o-1" });
      await under.publish("events", [first]);
      await under.publish("events", [{ ...first, source: "/2" }]);

      const found = await stores.lanes.findEnvelope("e-1");

      expect(JSON.parse(found ?? "")).toMatchObject({ id: "e-1", source: "/1" });
    });

    it("picks among envelopes with the same id by the step or dead letter that used them, and finds none if that is ambiguous", async () => {
      const { under, stores } = bench();
      const first = createEnvelope({ id: "e-1", type: "a", source: "/1", subject: "o-1" });
      const second = { ...first, source: "/2" };
      await under.publish("events", [first, second, { ...first, source: "/3", subject: "o-3" }]);
      const sourceFor = async (use: EnvelopeUse) =>
        JSON.parse((await stores.lanes.findEnvelope("e-1", use)) ?? "{}").source;

      const letter = { subject: "o-1", topic: "events", eventType: "a" };
      expect(await sourceFor({ ...letter, workKey: envelopeWorkKey(second) })).toBe("/2");
      expect(await sourceFor({ machineId: "order", subject: "o-3", revision: 1 })).toBe("/3");
      expect(await sourceFor({ machineId: "order", subject: "o-1", revision: 1 })).toBeUndefined();
    });

    it("finds registered chart versions", async () => {
      const { stores, chartId } = bench();
      expect(await stores.charts.findChart(chartId)).toMatchObject({
        id: chartId,
        machineId: "order",
        version: "0.0.0",
        chart: { id: "order" },
      });
      expect(await stores.charts.findChart(999_999)).toBeUndefined();
    });
  });
}

const EMPTY = {
  machineId: "order",
  subject: "o-1",
  settlements: [],
  events: [],
  effects: [],
  cancelledEffects: [],
  timers: [],
  cancelledTimers: [],
  deadLetters: [],
  audit: [],
};
