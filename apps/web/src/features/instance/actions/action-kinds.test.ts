import { defineSaga } from "@sagascope/core";
import { parseChart } from "@sagascope/core/charts";
import { expect, it } from "vitest";
import { buildMoment } from "../build-moment.ts";
import type { Instance } from "../instance.ts";
import { makeDrawnChart, makeInstance, makeStep } from "../testing/make-instance.ts";
import { applicableKinds, defaultActionKind } from "./action-kinds.ts";

const done = async () => null;
const chart = parseChart(
  defineSaga("fulfil").step("charge", { invoke: done, compensate: done }).machine().chart,
);

it.each<[string, Partial<Instance>, string[]]>([
  ["steps.charge", { shownStatus: "paused" }, ["resume", "compensate", "cancel"]],
  ["failed", { status: "done", phase: "compensated" }, ["restart"]],
  ["compensationFailed", { status: "done", phase: "failed" }, ["resume", "skip"]],
  ["completed", { status: "done", phase: "completed" }, ["undo"]],
  ["failed", { status: "cancelled", phase: "cancelled" }, []],
])("a saga in %s is offered what applies, with nothing preselected", (state, facts, kinds) => {
  const states = [state];
  const history = { steps: [makeStep(1, { states })] };
  const moment = buildMoment(
    makeInstance({ states, ...facts }),
    makeDrawnChart({ chart }),
    history,
    undefined,
  );
  expect(applicableKinds(moment)).toEqual(kinds);
  expect(defaultActionKind(moment)).toBeUndefined();
});
