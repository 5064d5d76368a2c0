import { chainRedactors } from "../../kernel/redaction/chain-redactors.ts";
import type { Redactor } from "../../kernel/redaction/redactor.ts";
import { createPlanEnvironment } from "../../planner/create-plan-environment.ts";
import type { LazyMachineCatalog } from "../../planner/machines/machine-catalog.ts";
import type { PlanEnvironment } from "../../planner/plan-environment.ts";
import { chartVersionOf } from "../../projects/chart-version.ts";
import type { Project } from "../../projects/define-project.ts";
import {
  createDisplayRedaction,
  namesOfMachines,
  redactionRulesOf,
} from "../../projects/redaction-rules.ts";
import type { PreviewSource, StoredVersion } from "./preview-source.ts";

/** An undeployed project, compiled as its workers would compile it, and the database to preview it against. */
export interface Preview {
  readonly project: Project;
  readonly source: PreviewSource;
  readonly env: PlanEnvironment & { readonly machines: LazyMachineCatalog };
  readonly versions: readonly StoredVersion[];
  /**
   * When the preview started. Later steps and dead letters are excluded, so that a preview of a busy database
   * terminates.
   */
  readonly startedAt: Date;
  /** Applies all redaction rules: those that the project declares and those stored in the database. */
  readonly redactor: Redactor;
}

/** @throws {InvalidChartError} if a chart does not match its logic */
export async function preparePreview(project: Project, source: PreviewSource): Promise<Preview> {
  const startedAt = await source.now();
  const versions = await source.listVersions();
  const charts = project.machines.map(({ chart }, index) => {
    const version = chartVersionOf(chart);
    const stored = versions.find(({ contentHash }) => contentHash === version.contentHash);
    // An unregistered version gets a negative id, which cannot collide with a stored one.
    return { ...version, id: stored?.id ?? -1 - index };
  });
  const env = createPlanEnvironment({ project, charts, keys: undefined }, source.charts);
  const declared = createDisplayRedaction(
    redactionRulesOf(project),
    namesOfMachines(project.machines),
  );
  const redactor = chainRedactors(declared.shared, (await source.readRedaction()).shared);
  return { project, source, env, versions, startedAt, redactor };
}
