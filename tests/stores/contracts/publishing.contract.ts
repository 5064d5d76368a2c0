import { describe, expect, it } from "vitest";
import { createEnvelope } from "../../../packages/core/src/envelope/create-envelope.ts";
import { commitOf } from "../../../packages/core/src/testing/fixtures/stores/commit-makers.ts";
import {
  contractBench,
  type EngineContractOptions,
} from "../../../packages/core/src/testing/fixtures/stores/contract-stores.ts";

/** The contract for routing published events to consumers. */
export function publishingContract(options: EngineContractOptions): void {
  describe("publishing", () => {
    const bench = contractBench(options);
    const envelope = (type: string, fields = {}) =>
      createEnvelope({ type, source: "/contract", subject: "o-1", ...fields });
    const consumers = async () =>
      (await bench().under.inspect.deliveries()).map(({ kind, sink }) => `${kind} ${sink}`).sort();

    it("delivers an event to every machine that routes its type, and to relays for that type or for all types", async () => {
      const counts = await bench().under.publish("events", [envelope("order.placed")]);

      expect(counts).toEqual({ events: 1, deliveries: 4 });
      expect(await consumers()).toEqual([
        "queue audit",
        "queue order",
        "relay copy",
        "relay placed-only",
      ]);
    });

    it("routes events from a broker intake like any other, and returns the number of events and deliveries written", async () => {
      const { stores, under } = bench();
      const counts = await stores.intake.receive([
        { topic: "events", envelope: envelope("order.placed", { id: "a" }) },
        { topic: "events", envelope: envelope("of.somebody.else", { id: "b" }) },
      ]);

      expect(counts).toEqual({ events: 2, deliveries: 5 });
      expect(await under.inspect.events()).toMatchObject([
        { id: "a", direction: "received" },
        { id: "b", direction: "received" },
      ]);
    });

    it("creates a delivery for the project itself when no route matches the event's type", async () => {
      await bench().under.publish("commands", [envelope("never.heard.of")]);
      expect(await consumers()).toEqual(["queue contract"]);
    });

    it("creates no delivery for the project itself when a route matches the event's type", async () => {
      await bench().under.publish("commands", [envelope("order.place")]);
      expect(await consumers()).toEqual(["queue order"]);
    });

    it("delivers an event with an unrouted type only to relays when its topic ignores unknown types", async () => {
      await bench().under.publish("events", [envelope("of.somebody.else")]);
      expect(await consumers()).toEqual(["relay copy"]);
    });

    it("records events published on a topic without subscriptions", async () => {
      const counts = await bench().under.publish("elsewhere", [envelope("order.place")]);

      expect(counts).toEqual({ events: 1, deliveries: 0 });
      expect(await bench().under.inspect.events()).toMatchObject([
        { topic: "elsewhere", direction: "received", type: "order.place" },
      ]);
    });

    it("sets a delivery's event name only if its route specifies one", async () => {
      await bench().under.publish("events", [envelope("order.placed")]);

      const events = (await bench().read()).map(({ sink, event }) => [sink, event]);

      expect(events).toContainEqual(["audit", "GO"]);
      expect(events).toContainEqual(["order", undefined]);
    });

    it("creates a separate delivery for a repeated envelope id", async () => {
      const twice = envelope("order.place", { id: "e-1" });
      await bench().under.publish("commands", [twice]);
      await bench().under.publish("commands", [twice]);
      expect((await bench().read()).length).toBe(2);
    });

    it("records a commit's events with the direction `published`, and delivers them in order", async () => {
      const { stores, under } = bench();
      await stores.lanes.commit([
        commitOf("o-1", [], {
          events: [
            { topic: "events", revision: 3, envelope: envelope("order.placed", { id: "a" }) },
            { topic: "commands", revision: 3, envelope: envelope("order.place", { id: "b" }) },
          ],
        }),
      ]);

      expect(await under.inspect.events()).toMatchObject([
        { id: "a", direction: "published", revision: 3 },
        { id: "b", direction: "published", revision: 3 },
      ]);
      expect((await under.inspect.deliveries()).map(({ envelopeId }) => envelopeId)).toEqual([
        "a",
        "a",
        "a",
        "a",
        "b",
      ]);
    });

    it("reports whether a commit created deliveries for this project", async () => {
      const commit = async (subject: string, ...topics: readonly string[]) => {
        const events = topics.map((topic) => ({
          topic,
          revision: 1,
          envelope: envelope("order.place"),
        }));
        const { hasDeliveries } = await bench().stores.lanes.commit([
          commitOf(subject, [], { events }),
        ]);
        return hasDeliveries;
      };
      expect(await commit("o-1")).toBe(false);
      expect(await commit("o-2", "elsewhere")).toBe(false);
      expect(await commit("o-3", "elsewhere", "commands")).toBe(true);
    });
  });
}
