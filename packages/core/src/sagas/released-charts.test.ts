import { createHash } from "node:crypto";
import { expect, it } from "vitest";
import { parseChart } from "../charts/parse-chart.ts";
import { structureHashOf } from "../charts/structure-hash.ts";
import { canonicalJson } from "../kernel/canonical-json.ts";
import { defineSaga } from "./define-saga.ts";
import { RetryPolicy } from "./retry-policy.ts";
import { sagaBuilder } from "./saga-builder.ts";

const invoke = async () => null;
const when = () => true;
const items = () => [];
const full = { invoke, when, compensate: invoke, retry: new RetryPolicy(), timeoutMs: 5 };
const request = (command: string) => ({
  service: "s",
  command,
  success: `${command}.ok`,
  timeoutMs: 5,
});
const { chart } = sagaBuilder("all", {
  version: "1",
  startEvent: "GO",
  pauseOn: "programming-error",
})
  .step("a", { invoke })
  .step("b", { ...full, compensateOnFailure: true })
  .parallel("c", { d: full, e: { invoke } })
  .forEach("f", { ...full, items })
  .forEach("g", { invoke, items })
  .waitFor("h", { event: "H" })
  .waitFor("i", { event: "I", rejectEvent: "NO", timeoutMs: 5, compensate: invoke, when })
  .sleep("j", { durationMs: 5 })
  .sleep("k", { durationMs: () => 5, when })
  .request("l", { ...request("l") })
  .request("m", { ...request("m"), failure: "m.no", when, compensate: { command: "m.undo" } })
  .request("n", {
    ...request("n"),
    compensate: { command: "n.undo", success: "n.undone", timeoutMs: 5 },
  })
  .machine();
const hashes = {
  structure: structureHashOf(parseChart(chart)),
  content: createHash("sha256").update(canonicalJson(chart)).digest("hex"),
};

// Release 0.3.0 computed these hashes. Never update them: an upgrade would give unchanged sagas a new chart.
it("a saga with every kind of step and only released options keeps its chart and structure hash", () => {
  expect(hashes).toEqual({
    structure: "sha256:bfb60ec853d42dbe1acb0f8484f69dd7a51d5cd8962f4bcdeb944155d73e7e6a",
    content: "30c20927b43d29273fefff4690cc505fd0ec20f90cb4dceb7837a8bf3bf6f49c",
  });
});

// Release 0.9.0 computed this hash.
it("a saga with the released forms of between keeps its chart", () => {
  const { chart } = defineSaga("rounds")
    .step("a", { invoke, rounds: 2 })
    .step("b", { invoke, rounds: 2, between: { notify: invoke, event: "B" } })
    .step("c", { invoke, rounds: 3, between: { event: "C", timeoutMs: 5 } })
    .step("d", { invoke, rounds: 3, between: { event: "D", timeoutMs: () => 5 } })
    .waitFor("e", {
      event: "E",
      timeoutMs: 5,
      onTimeout: "continue",
      rounds: 2,
      between: { notify: invoke },
    })
    .machine();
  expect(createHash("sha256").update(JSON.stringify(chart)).digest("hex")).toBe(
    "a0f6e491c2df5d7428edaca8ff2c2b8ca1db6b225bfc508fb03846529b2772d4",
  );
});
