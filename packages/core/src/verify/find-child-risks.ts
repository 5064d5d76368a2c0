import { parseChart } from "../charts/parse-chart.ts";
import { isCancelling } from "../instances/cancel-saga.ts";
import { findChild } from "../planner/saga/child-links.ts";
import { machineIdOf, type Project } from "../projects/define-project.ts";
import {
  isInLastStage,
  isIrreversible,
  type ModelStep,
  type SagaModel,
  sagaModelOf,
} from "../sagas/saga-model.ts";
import { callLabel } from "./declarations.ts";
import type { Defect } from "./findings.ts";
import type { Model } from "./model.ts";
import { pivotHint } from "./pivot-hint.ts";
import { type Node, pathTo } from "./search.ts";

const WARNING = { kind: "effect_left", severity: "warning" } as const;

/**
 * Find paths that undo a child saga that cannot be undone. A dead letter would report them, but no replay could fix
 * them, so they are warnings.
 */
export function findChildRisks(
  project: Project,
  model: Model,
  nodes: readonly Node[],
): readonly Defect[] {
  const { saga, runtime } = model;
  const children = Object.values(runtime.definition.logic.children ?? {});
  return [...new Set(children.map(({ machineId }) => machineId))].flatMap((child) => {
    const why = whyIrreversible(project, child, []);
    if (why === undefined) return [];
    const problem = `the child saga '${child}' cannot be undone after ${why}`;
    if (saga === undefined) return interruptions(model, nodes, child, problem);
    return saga.steps
      .filter((step) => step.child === child)
      .flatMap((step) => failureAfter(model, saga, nodes, step, problem));
  });
}

function whyIrreversible(
  project: Project,
  id: string,
  parents: readonly string[],
): string | undefined {
  const definition = project.machines.find((machine) => machineIdOf(machine) === id);
  if (definition === undefined || parents.includes(id)) return undefined;
  const saga = sagaModelOf(parseChart(definition.chart));
  if (saga === undefined) return undefined;
  const { pivot, steps } = saga;
  if (pivot !== undefined) return `its pivot '${pivot.name}'`;
  const kept = steps.find(
    (step) =>
      (isIrreversible(step) && (!step.mayRemain || isInLastStage(saga, step))) ||
      (step.child && step.compensation && whyIrreversible(project, step.child, [...parents, id])),
  );
  return kept && `its step '${kept.name}'`;
}

function failureAfter(
  { runtime }: Model,
  saga: SagaModel,
  nodes: readonly Node[],
  { name, compensation, kind }: ModelStep,
  problem: string,
): readonly Defect[] {
  const node = nodes.find(
    ({ world: { calls, instance } }) =>
      calls.some(({ ref }) => ref === compensation?.ref) &&
      !isCancelling(runtime.compiled, instance?.snapshot ?? {}),
  );
  if (node === undefined) return [];
  const ofItems =
    kind === "forEach" ? "; if only other items can fail, set 'tolerate: { share: 1 }'" : "";
  return [
    {
      ...WARNING,
      name,
      message: `the saga can fail and compensate '${name}', but ${problem}`,
      fix: `make every step of the child compensable${pivotHint(saga, name)}${ofItems}`,
      path: () => pathTo(node),
    },
  ];
}

/** The steps of an XState machine that leave a state while it invokes this child. */
function interruptions(
  { runtime }: Model,
  nodes: readonly Node[],
  child: string,
  problem: string,
): readonly Defect[] {
  return nodes
    .flatMap(({ edges = [] }) => edges)
    .flatMap((edge) =>
      edge.stoppedCalls
        .filter(({ src }) => findChild(runtime, src)?.machineId === child)
        .map((call) => ({
          ...WARNING,
          name: callLabel(call),
          message: `the instance can leave the state that invokes '${callLabel(call)}', but ${problem}`,
          fix: "leave the state only through 'onDone' and 'onError', or make every step of the child compensable",
          path: () => [...pathTo(edge.from), edge],
        })),
    );
}
