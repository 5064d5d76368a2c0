import { runInThisContext } from "node:vm";
import { describe, expect, it } from "vitest";
import { createEnvelope } from "../envelope/create-envelope.ts";
import { defineProject, type Project } from "../projects/define-project.ts";
import type { ProjectOptions } from "../projects/project-defaults.ts";
import { createMemoryEngine } from "../testing/kit/memory-engine.ts";
import { findSharedTopics, sharedTopicWarningsOf, topicUsesOf } from "./shared-topics.ts";

/** A machine that answers each event with a publication. */
function machine(id: string, topic: string, answers: Readonly<Record<string, string>>) {
  const on = Object.entries(answers).map(([event, publish]) => [event, { meta: { publish } }]);
  const states = { open: { on: Object.fromEntries(on) } };
  return { topic, logic: {}, chart: { id, initial: "open", states } };
}

const ordering = defineProject({
  name: "ordering",
  machines: [machine("order", "orders", { PLACE: "order.placed", NOTE: "order.noted" })],
  routes: ["PLACE", "NOTE"].map((type) => ({ topic: "till", type, machine: "order" })),
});
const route = (topic: string, type: string) => ({ topic, type, machine: "payment", event: "PAY" });
const billing = (more: Partial<ProjectOptions> = {}): Project =>
  defineProject({
    name: "billing",
    machines: [machine("payment", "payments", { PAY: "payment.opened" })],
    routes: [route("orders", "order.placed"), route("desk", "PAY")],
    ...more,
  });
const findingsOf = (...projects: Project[]) => findSharedTopics(projects.flatMap(topicUsesOf));

async function deadLetteredBy(project: Project): Promise<unknown[]> {
  const producer = createMemoryEngine(ordering);
  const { database, clock } = producer;
  const consumer = createMemoryEngine(project, { database, clock, workerId: "consumer" });
  const event = (type: string) => createEnvelope({ type, source: "/test", subject: "order-1" });
  await producer.publish("till", event("PLACE"), event("NOTE"));
  await producer.publish("desk", event("TYPO"));
  await producer.runUntilQuiet();
  await consumer.runUntilQuiet();
  expect(await consumer.findInstance("payment", "order-1")).toBeDefined();
  return (await consumer.openLetters()).map(({ eventType }) => eventType).sort();
}

describe("a shared topic", () => {
  it("is reported with a line that ends its dead letters, and no others", async () => {
    const findings = findingsOf(ordering, billing());
    expect(findings).toMatchObject([
      {
        project: "billing",
        topics: [{ topic: "orders", types: ["order.noted"], others: ["ordering"] }],
      },
    ]);
    expect(await deadLetteredBy(billing())).toEqual(["TYPO", "order.noted"]);

    const fixed = billing(runInThisContext(`({ ${findings[0]?.line} })`));
    expect(findingsOf(ordering, fixed)).toEqual([]);
    expect(await deadLetteredBy(fixed)).toEqual(["TYPO"]);
  });

  it("is not reported if the project routes every type, or only publishes there", () => {
    const routes = [route("orders", "order.placed"), route("orders", "order.noted")];
    const strict = defineProject({ ...ordering, topics: ["till", "orders"] });
    expect(findingsOf(strict, billing({ routes }))).toEqual([]);
  });

  it("is reported for two projects that consume different types of an external producer", () => {
    expect(findingsOf(ordering, billing({ routes: [route("till", "PAY")] }))).toMatchObject([
      { project: "billing", topics: [{ topic: "till", types: ["NOTE", "PLACE"] }] },
      { project: "ordering", topics: [{ topic: "till", types: ["PAY"] }] },
    ]);
  });

  it("is a warning for both projects, but not for a third or for code that fixes it", () => {
    const registered = [ordering, billing()].flatMap(topicUsesOf);
    const warnings = sharedTopicWarningsOf(billing(), registered);
    expect(warnings).toEqual([expect.stringContaining('{ name: "orders", onUnknown: "ignore" }')]);
    expect(sharedTopicWarningsOf(ordering, registered)).toEqual(warnings);
    expect(sharedTopicWarningsOf(defineProject({ name: "mail" }), registered)).toEqual([]);
    expect(sharedTopicWarningsOf(billing({ routes: [] }), registered)).toEqual([]);
  });
});
