import { expect, it } from "vitest";
import { sagaBuilder } from "../sagas/saga-builder.ts";
import { defineProject } from "./define-project.ts";
import { versionsOf } from "./machine-versions.ts";
import { projectWarningsOf } from "./project-warnings.ts";

const saga = (version: string) =>
  sagaBuilder("order", { version })
    .step("charge", { invoke: async () => 1 })
    .machine();

it("warns of a previous version's invalid setting, and keeps its valid ones", () => {
  const previous = [{ ...saga("1"), attemptsMax: 0, receiptTtlMs: 5_000 }];
  const project = defineProject({
    name: "shop",
    machines: [{ ...saga("2"), attemptsMax: 3, previous }],
  });

  expect(projectWarningsOf(project)).toEqual([
    expect.stringContaining("machines[0].previous[0].attemptsMax"),
  ]);
  expect(project.machines.flatMap(versionsOf)[1]).toMatchObject({
    attemptsMax: 3,
    receiptTtlMs: 5_000,
  });
});
