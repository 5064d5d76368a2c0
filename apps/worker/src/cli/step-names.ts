import type { Labels } from "@sagascope/core/internal/sagas";
import type { OperatorClient } from "./client/operator-client.ts";

/** Translates a saga's generated names into those of its steps, for text output. JSON keeps the stored names. */
export interface StepNames extends Pick<Labels, "call" | "event" | "isGeneratedField"> {
  readonly states: (paths: readonly string[]) => string;
  /** Like `states`, next to a status. Every saga that has been compensated ends in `failed`, also after an undo, so that name is omitted. */
  readonly besideStatus: (paths: readonly string[]) => string;
  /** The states that a call would lead to. */
  readonly outcome: (paths: readonly string[]) => string;
}

/** The names of a machine that is not a saga. */
export const STORED_NAMES: StepNames = {
  states: (paths) => paths.join(", "),
  besideStatus: (paths) => paths.join(", "),
  outcome: (paths) => paths.join(", "),
  call: String,
  event: String,
  isGeneratedField: () => false,
};

/** A lookup of the names of these instances' charts, by chart id. */
export async function readStepNames(
  client: OperatorClient,
  instances: readonly { readonly chartId: number }[],
): Promise<(chartId: number | undefined) => StepNames> {
  const { parseChart } = await import("@sagascope/core");
  const { labelsOf, sagaModelOf } = await import("@sagascope/core/internal/sagas");
  const ids = [...new Set(instances.map(({ chartId }) => chartId))];
  const charts = ids.length === 0 ? [] : await client.listCharts(ids);
  const names = new Map(
    charts.map(({ id, chart }): [number | undefined, StepNames] => {
      const parsed = parseChart(chart);
      return [id, sagaModelOf(parsed) ? namesOfSaga(labelsOf(parsed)) : STORED_NAMES];
    }),
  );
  return (chartId) => names.get(chartId) ?? STORED_NAMES;
}

function namesOfSaga({ state, call, event, isGeneratedField }: Labels): StepNames {
  // The top-level states, such as `compensationFailed`, are documented.
  const states = (paths: readonly string[]): string =>
    paths.map((path) => (path.includes(".") ? state(path) : path)).join(", ");
  return {
    states,
    besideStatus: (paths) => (paths[0] === "failed" ? "-" : states(paths)),
    outcome: (paths) =>
      paths[0] === "failed" ? "ends, with nothing left to compensate" : states(paths),
    call,
    event,
    isGeneratedField: (path) => isGeneratedField(path) || /^(error|cancellation)(\.|$)/.test(path),
  };
}

/** Like {@link readStepNames}, for a subject's instances and by machine. */
export async function readStepNamesOfSubject(
  client: OperatorClient,
  subject: string,
): Promise<(machineId: string | null | undefined) => StepNames> {
  const instances = await client.listInstancesOfSubject(subject);
  const names = await readStepNames(client, instances);
  return (machineId) => names(instances.find((one) => one.machineId === machineId)?.chartId);
}

/** The names of the instance that a report or a dead letter describes. */
export async function readStepNamesOf(
  client: OperatorClient,
  {
    machineId,
    subject,
  }: { readonly machineId?: string | null | undefined; readonly subject: string },
): Promise<StepNames> {
  return machineId ? (await readStepNamesOfSubject(client, subject))(machineId) : STORED_NAMES;
}
