import { describe, expect, it } from "vitest";
import { defineSaga } from "../sagas/define-saga.ts";
import { defineProject } from "./define-project.ts";
import type { ProjectDefinition, RelayDefinition } from "./project.ts";

const machine = { chart: { id: "m", initial: "a", states: { a: {} } }, logic: {} };
const relay: RelayDefinition = { name: "mailer", topic: "mail", publish: async () => undefined };

const onUnknownOf = (relays: readonly RelayDefinition[], routed: readonly string[] = []) =>
  defineProject({
    name: "shop",
    topics: ["mail", "events"],
    machines: [machine],
    routes: routed.map((topic) => ({ topic, type: "t", machine: "m" })),
    relays,
  }).topics.find(({ name }) => name === "mail")?.onUnknown;

describe("a topic's onUnknown setting", () => {
  it("defaults to dead_letter, or to ignore if the topic has no routes and a relay takes all its events", () => {
    expect(onUnknownOf([])).toBe("dead_letter");
    expect(onUnknownOf([relay])).toBe("ignore");
    expect(onUnknownOf([{ ...relay, types: ["t"] }])).toBe("dead_letter");
    expect(onUnknownOf([relay], ["mail"])).toBe("dead_letter");
  });
});

describe("a project's consumers (machines, relays and feeds)", () => {
  const define = (fields: Partial<ProjectDefinition>) => () =>
    defineProject({
      name: "shop",
      topics: ["mail", "events"],
      machines: [machine],
      routes: [],
      ...fields,
    });
  const feed = { name: "copy", topic: "events", sink: async () => undefined };

  it.each<[string, Partial<ProjectDefinition>]>([
    ["machines[0].chart.id 'm' is taken by the project", { name: "m" }],
    ["machines[1].chart.id 'm' is taken by machines[0]", { machines: [machine, machine] }],
    ["relays[0].name 'm' is taken by machines[0]", { relays: [{ ...relay, name: "m" }] }],
    ["relays[0].name 'shop' is taken by the project", { relays: [{ ...relay, name: "shop" }] }],
    ["relays[1].name 'mailer' is taken by relays[0]", { relays: [relay, relay] }],
    [
      "feeds[0].name 'mailer' is taken by relays[0]",
      { relays: [relay], feeds: [{ ...feed, name: "mailer" }] },
    ],
    ["feeds[1].name 'copy' is taken by feeds[0]", { feeds: [feed, feed] }],
  ])("must have unique names, or the project is rejected with: %s", (problem, fields) => {
    expect(define(fields)).toThrow(problem);
  });

  it("may have the same name as a topic", () => {
    expect(
      define({ name: "events", relays: [{ ...relay, name: "mail" }], feeds: [feed] }),
    ).not.toThrow();
  });

  it("must not list an event type twice in a relay's `types`", () => {
    expect(define({ relays: [{ ...relay, types: ["t", "t"] }] })).toThrow(
      "relays[0].types 't' appears twice",
    );
  });
});

it.each([
  ["a saga without .machine()", defineSaga("order").step("pay", { invoke: "pay" })],
  ["a bare chart", { id: "m", initial: "a", states: { a: {} } }],
  ["a failed import", undefined],
])("defineProject says what to list instead of %s", (_, machine) => {
  expect(() => defineProject({ name: "shop", machines: [machine as never] })).toThrow(
    "machines[0] has no chart; use the result of defineMachine(), or end a saga with .machine()",
  );
});
