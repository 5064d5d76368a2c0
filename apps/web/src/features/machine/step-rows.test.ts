import { defineSaga } from "@sagascope/core";
import { parseChart } from "@sagascope/core/charts";
import { type SagaModel, sagaModelOf } from "@sagascope/core/internal/sagas";
import { expect, it } from "vitest";
import type { StateRow } from "./state-rows.ts";
import { filterOfRow, fullestState, stepHeatOf, stepRowsOf, withStops } from "./step-rows.ts";

const { chart } = defineSaga("order")
  .step("charge", { invoke: "charge", compensate: "refund" })
  .step("ship", { invoke: "ship" })
  .machine();
const saga = sagaModelOf(parseChart(chart)) as SagaModel;
const row = (path: string, letters = 0) =>
  ({ path, isDrawn: true, active: 0, letters }) as StateRow;

it("counts failed compensations at their step, instead of at the saga's ending", () => {
  const path = "compensationFailed";
  const rows = withStops(
    [row("steps.charge"), row("steps.ship"), row(path, 2)],
    [
      {
        step: "charge",
        kind: "failedCompensation",
        path,
        events: ["failed"],
        ended: 3,
        letters: 2,
      },
    ],
  );
  expect(stepRowsOf(saga, rows).map(({ label, letters }) => [label, letters])).toEqual([
    ["charge", 0],
    ["charge, undo failed", 2],
    ["ship", 0],
  ]);
  expect(stepHeatOf(saga, rows, { letters: false }).get("charge")).toMatchObject({
    label: "3 not undone",
    counter: { label: "2" },
  });
  expect(saga.steps.map((step) => fullestState(step, rows))).toEqual([
    { state: path, endedBy: "failed" },
    { state: "steps.ship" },
  ]);
});

it("filters the row of unknown outcomes by its step", () => {
  const stop = {
    step: "charge",
    kind: "unknownOutcome",
    path: "failed",
    ended: 0,
    letters: 3,
  } as const;
  expect(withStops([row("failed", 3)], [stop]).map(filterOfRow)).toEqual([
    { state: "failed" },
    { state: "failed", unknownAt: "charge" },
  ]);
});
