import { choreographyOfProject } from "@sagascope/core/internal";
import { createEnvelope } from "sagascope";
import { assertVerified, createMemoryEngine } from "sagascope/testing";
import { describe, expect, it } from "vitest";
import project from "./sagascope.config.ts";
import { MACHINES } from "./testing/shop-in-memory.ts";

const eventOf = ({ type, event }: (typeof project.routes)[number]) =>
  event ?? type.replace(/^xsm\.[^.]+\./, "");

describe("the shop project", () => {
  it("compiles every chart with its logic", () => {
    expect([...MACHINES.keys()]).toEqual([
      "fulfil",
      "order",
      "paperwork",
      "payment",
      "purchase",
      "sale",
      "settlement",
      "shipment",
      "warehouse",
    ]);
  });

  it("passes 'sagascope verify' with only the expected warnings", () => {
    const findings = assertVerified(project).flatMap((machine) => machine.findings);
    const warnings = findings.filter(({ severity }) => severity === "warning");

    expect(warnings.map(({ id }) => id)).toEqual([
      "lost_event:shop.order.cancel",
      "wait_without_timeout:captured",
      "wait_without_timeout:packed",
    ]);
  });

  it("routes only events that the target machine handles", () => {
    for (const route of project.routes) {
      expect(MACHINES.get(route.machine)?.consumedEvents).toContain(eventOf(route));
    }
  });

  it("has a route for every event that a machine handles", () => {
    for (const machine of MACHINES.values()) {
      const routed = project.routes.filter((route) => route.machine === machine.id).map(eventOf);
      expect(new Set(routed)).toEqual(new Set(machine.consumedEvents));
    }
  });

  it("has a producer for every event type that it consumes from the topic 'events'", () => {
    const { unsaid } = choreographyOfProject(project);
    expect(new Set(unsaid.map(({ topic }) => topic))).toEqual(new Set(["commands"]));
  });

  it("records the carrier's scans without handling them", async () => {
    const engine = createMemoryEngine(project);
    const scanned = createEnvelope({
      type: "parcel.scanned",
      source: "/carrier",
      subject: "order-42",
    });
    expect(await engine.handle(scanned, "events")).toBe("ignored");
    expect(await engine.inspect.events()).toMatchObject([{ id: scanned.id }]);
    expect(await engine.inspect.deliveries()).toEqual([]);
    expect(await engine.openLetters()).toEqual([]);
  });

  it("defines no onError handler for capturePayment, so that a card outage produces a dead letter", () => {
    const capturing = MACHINES.get("payment")?.chart.states?.capturing;
    expect(capturing?.invoke?.[0]).toMatchObject({ src: "capturePayment" });
    expect(capturing?.invoke?.[0]?.onError ?? []).toEqual([]);
  });
});
