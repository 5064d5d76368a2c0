import { describe, expect, it } from "vitest";
import { outlineOf } from "../asyncapi/outline.ts";
import { choreographyOfProject } from "../choreography/choreography-of-project.ts";
import { defineSaga } from "../sagas/define-saga.ts";
import { defineProject } from "./define-project.ts";
import { machineDocumentOf } from "./project-documents.ts";

const payout = defineSaga("payout")
  .step("reserve", { invoke: async () => 1 })
  .request("pay", { service: "bank", command: "bank.pay", success: "bank.paid", timeoutMs: 1_000 })
  .machine();
const log = {
  chart: { id: "log", initial: "on", states: { on: { on: { "audit.*": "on" } } } },
  logic: {},
};
const project = defineProject({
  name: "claims",
  machines: [payout, log],
  routes: [
    { topic: "in", type: "payout.requested", machine: "payout", event: "sagascope.start" },
    { topic: "in", type: "payout.withdrawn", machine: "payout", event: "sagascope.cancel" },
    { topic: "in", type: "bank.paid", machine: "payout" },
    { topic: "in", type: "audit.read", machine: "log" },
    { topic: "in", type: "log.withdrawn", machine: "log", event: "sagascope.cancel" },
  ],
});
const typesOf = (direction: string) =>
  project.machines.map((machine) =>
    outlineOf(machineDocumentOf(project, machine))
      .messages.filter((message) => message.direction === direction)
      .map(({ type }) => type),
  );

describe("routes whose event no transition names", () => {
  it("are unhandled in the choreography only if the engine refuses them too", () => {
    expect(choreographyOfProject(project).unhandled).toMatchObject([{ type: "log.withdrawn" }]);
  });

  it("are listed in the AsyncAPI document", () => {
    expect(typesOf("receives")).toEqual([
      ["bank.paid", "payout.requested", "payout.withdrawn"],
      ["audit.read"],
    ]);
  });
});

it("lists a saga's commands before its progress events", () => {
  expect(typesOf("sends")[0]?.slice(0, 2)).toEqual(["bank.pay", "payout.reserve.completed"]);
});
