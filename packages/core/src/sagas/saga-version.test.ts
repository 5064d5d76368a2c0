import { expect, it } from "vitest";
import { checkDeploy } from "../operations/deploy/check-deploy.ts";
import { chartVersionOf } from "../projects/chart-version.ts";
import { defineProject } from "../projects/define-project.ts";
import type { MachineDefinition } from "../projects/project.ts";
import type { SagaOptions } from "./builder-types.ts";
import { defineSaga } from "./define-saga.ts";
import { InvalidSagaError } from "./errors.ts";

const rental = (options?: SagaOptions, step = "bill") =>
  defineSaga("rental", options)
    .step(step, { invoke: async () => 1 })
    .machine();

it("a saga's version option sets the chart's version and changes nothing else in the chart", () => {
  const { chart } = rental({ version: "2" });
  const { version: _version, ...rest } = chart;

  expect(chartVersionOf(chart).version).toBe("2");
  expect(JSON.stringify(rest)).toBe(JSON.stringify(rental().chart));
});

it.each([undefined, { version: undefined }])(
  "a saga with options %o has no version in its chart, and defaults to 0.0.0",
  (options) => {
    const { chart } = rental(options);

    expect(Object.keys(chart)).toEqual(["id", "initial", "context", "states"]);
    expect(chartVersionOf(chart).version).toBe("0.0.0");
  },
);

it.each([2, "", " ", {}])("defineSaga rejects the invalid version %o", (version) => {
  const declare = () => defineSaga("rental", { version: version as string });

  expect(declare).toThrow(InvalidSagaError);
  expect(declare).toThrow("version must be a non-empty string");
});

it("the deploy check reports missing logic after a saga step is renamed, unless the old version is listed in `previous`", () => {
  const v1 = rental({ version: "1" });
  const inUse = [{ id: 1, ...chartVersionOf(v1.chart), instances: 1, examples: ["r-1"] }];
  const problemWith = (machine: MachineDefinition) =>
    checkDeploy(defineProject({ name: "p", machines: [machine] }), inUse)[0]?.problem;
  const renamed = rental({ version: "2" }, "charge");

  expect(problemWith({ ...rental({ version: "2" }), compatibleWith: ["1"] })).toBeUndefined();
  expect(problemWith(renamed)).toContain("version 1 needs logic that is missing");
  expect(problemWith({ ...renamed, previous: [v1] })).toBeUndefined();
});
