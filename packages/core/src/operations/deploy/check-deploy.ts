import { parseChart } from "../../charts/parse-chart.ts";
import { ambiguousFunctionsOf } from "../../charts/xstate/ambiguous-functions.ts";
import { COMPATIBLE_REMEDY, raiseVersionText } from "../../planner/machines/judge-code.ts";
import { compileVersion } from "../../planner/machines/machine-catalog.ts";
import type { MachineLookup } from "../../planner/machines/machine-runtime.ts";
import { findRenamedFields } from "../../planner/machines/renamed-fields.ts";
import type { ChartRecord } from "../../ports/records.ts";
import { type DataParserOf, dataParsersOf } from "../../projects/data-schemas.ts";
import { machineIdOf, type Project } from "../../projects/define-project.ts";
import { versionsOf } from "../../projects/machine-versions.ts";
import type { MachineDefinition } from "../../projects/project.ts";
import type { Subscription } from "../../projects/subscriptions.ts";
import { findChangedResult } from "../../sagas/missing-results.ts";
import { checkContext, type SampledInstance } from "./check-context.ts";
import { checkDelivery, type DeliveryCheck } from "./check-delivery.ts";
import { checkInput } from "./check-input.ts";

/** A chart version with unfinished work, and some example subjects. */
export interface VersionInUse extends ChartRecord {
  /** The number of running instances, plus finished instances whose side effects are still pending. */
  readonly instances: number;
  readonly examples: readonly string[];
  /** The states in which at least one running instance is. */
  readonly states?: readonly string[];
  readonly sample?: readonly SampledInstance[];
}

/** Whether a project's code could continue the instances of one version. */
export interface VersionVerdict
  extends Omit<
    VersionInUse,
    "chart" | "structureHash" | "id" | "fingerprints" | "chartAtUpgrade" | "sample" | "states"
  > {
  readonly chartId: number;
  /** Why the instances would be held; undefined if they would continue. */
  readonly problem: string | undefined;
  /**
   * Why the instances would continue on code that may not be meant for them, or would miss a message. Like
   * `problem`, it fails `project check`.
   */
  readonly risk?: string;
  readonly warning?: string;
  /**
   * A possible problem that cannot be verified. It does not fail `project check`, because it is also reported for
   * unchanged code.
   */
  readonly unchecked?: string;
}

/**
 * Check each version in use the way a worker of this project would when one of the version's instances has work. Also
 * look for risks that a worker would not notice.
 *
 * @param deployed - the routes and relays that are registered now
 */
export function checkDeploy(
  project: Project,
  versions: readonly VersionInUse[],
  deployed: readonly Subscription[] = [],
): readonly VersionVerdict[] {
  const parserOf = dataParsersOf(project);
  return versions.map((record) => {
    const { id: chartId, machineId, version, instances, examples, states } = record;
    const current = project.machines.find((one) => machineIdOf(one) === machineId);
    const lookup = compileVersion(record, current);
    const verdict = { machineId, version, chartId, instances, examples };
    if (lookup.kind === "missing") return { ...verdict, problem: lookup.why };
    const { runtime } = lookup;
    const delivery = checkDelivery({
      project,
      current: current ?? runtime.definition,
      runtime,
      states,
      deployed,
    });
    const warnings = [
      ...delivery.warnings,
      ...parentWarnings(project, record, current ?? runtime.definition),
    ];
    const { unchecked, ...objections } = objectionsTo(
      record,
      lookup,
      { ...delivery, warnings },
      parserOf,
    );
    // A definition under `previous` is declared to be the old code, so only proven problems are reported for it.
    // Unverifiable problems are reported only for the current definition.
    const isDoubtful = unchecked !== undefined && runtime.definition === current;
    return { ...verdict, problem: undefined, ...objections, ...(isDoubtful && { unchecked }) };
  });
}

/** A parent's code is typed against the child's current version, but also receives the results of older ones. */
function parentWarnings(
  { machines }: Project,
  { machineId, chart }: VersionInUse,
  current: MachineDefinition,
): readonly string[] {
  const parent = machines
    .flatMap(versionsOf)
    .find(({ logic }) =>
      Object.values(logic.children ?? {}).some((child) => child.machineId === machineId),
    );
  const result = parent && findChangedResult(parseChart(chart), parseChart(current.chart));
  if (parent === undefined || result === undefined) return [];
  return [
    `does not return the result of step '${result}' as the current version does: make sure that its parent '${machineIdOf(parent)}' accepts the results of both`,
  ];
}

function objectionsTo(
  record: VersionInUse,
  { runtime, risk, warning, isCompatible }: Extract<MachineLookup, { kind: "found" }>,
  delivery: DeliveryCheck,
  parserOf: DataParserOf,
): Pick<VersionVerdict, "risk" | "warning" | "unchecked"> {
  const { machineId, version, fingerprints, sample } = record;
  const name = `machine '${machineId}' version ${version}`;
  const chart = parseChart(record.chart);
  const { compiled } = runtime;
  const { tree } = compiled.internals;
  const { lacking = findRenamedFields(chart, runtime, sample), unchecked } = {
    ...checkInput(record, runtime, parserOf),
    ...checkContext(compiled, fingerprints, sample),
  };
  const ambiguous = tree === undefined ? [] : ambiguousFunctionsOf(chart, tree, fingerprints);
  const texts = {
    risk: [
      risk,
      lacking && !isCompatible && `${name} ${lacking}: ${raiseVersionText(chart)}`,
      ...delivery.risks.map((text) => `${name} ${text}`),
    ],
    warning: [
      warning,
      lacking && isCompatible && `${name} ${lacking}: ${COMPATIBLE_REMEDY}`,
      ...delivery.warnings.map((text) => `${name} ${text}`),
    ],
    unchecked: [
      ambiguous.length > 0 &&
        `${name} has inline functions that cannot be distinguished (${ambiguous.map((one) => `'${one}'`).join(", ")}), so its instances would run the wrong one if they have swapped places: make sure that they have not, and name them in setup() in the next version`,
      unchecked && `${name} ${unchecked}`,
    ],
  };
  const joined = Object.entries(texts).map(([key, all]) => [key, all.filter(Boolean).join("; ")]);
  return Object.fromEntries(joined.filter(([, text]) => text !== ""));
}
