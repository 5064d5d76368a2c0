import { compileVersion } from "../dispatcher/machine-catalog.ts";
import type { ChartRecord } from "../ports/records.ts";
import { machineIdOf, type Project } from "../projects/define-project.ts";

/** A chart version with work left, and some of the subjects that it belongs to. */
export interface VersionInUse extends ChartRecord {
  /** Running instances, and finished ones with side effects that are still pending. */
  readonly instances: number;
  readonly examples: readonly string[];
}

/** Whether a project's code could continue the instances of one version. */
export interface VersionVerdict
  extends Omit<VersionInUse, "chart" | "structureHash" | "id" | "fingerprints" | "chartAtUpgrade"> {
  readonly chartId: number;
  /** Why they would be held; undefined if they would continue. */
  readonly problem: string | undefined;
  /** Why they would continue on code that may not be meant for them. It fails `project check`, as a problem does. */
  readonly risk?: string;
  readonly warning?: string;
}

/** Judge each version exactly as a worker of this project would when one of its instances has work. */
export function checkDeploy(
  project: Project,
  versions: readonly VersionInUse[],
): readonly VersionVerdict[] {
  return versions.map((record) => {
    const { id: chartId, machineId, version, instances, examples } = record;
    const lookup = compileVersion(
      record,
      project.machines.find((one) => machineIdOf(one) === machineId),
    );
    const verdict = { machineId, version, chartId, instances, examples };
    if (lookup.kind === "missing") return { ...verdict, problem: lookup.why };
    const { kind: _kind, runtime: _runtime, ...objections } = lookup;
    return { ...verdict, problem: undefined, ...objections };
  });
}
