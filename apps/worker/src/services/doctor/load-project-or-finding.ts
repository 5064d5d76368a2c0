import type { InvalidProjectError, Project } from "@sagascope/core";
import { EngineTooOldError, loadProject } from "../worker/load-project.ts";
import { codeOf, messageOf, nameOf } from "./error-facts.ts";
import { type Finding, problem } from "./finding.ts";
import { TIMED_OUT, within } from "./within.ts";

/** The codes of Sagascope's own errors about a project's definition. */
const DEFINITION_CODES: ReadonlySet<string | undefined> = new Set([
  "INVALID_PROJECT",
  "INVALID_SAGA",
  "INVALID_RETRY_POLICY",
]);

/** Load the project as a worker would, or return the finding that says why it cannot be loaded. */
export async function loadProjectOrFinding(
  file: string,
  loadMs: number,
): Promise<Project | Finding> {
  const fix = `'sagascope worker' prints the full error; if the worker starts, run doctor with its settings and packages`;
  try {
    const loading = loadProject(file, () => {}); // other versions are a separate finding
    const project = await within(loading, loadMs);
    return project === TIMED_OUT
      ? problem(
          "project",
          `did not load within ${loadMs / 1_000} s: its brokers were not checked`,
          fix,
        )
      : project;
  } catch (error) {
    if (error instanceof EngineTooOldError)
      return problem("project", error.message, "use one version of Sagascope throughout");
    if (DEFINITION_CODES.has(codeOf(error)) || isInvalidSetting(error))
      return problem("project", invalidSettingText(error), "correct the project's settings");
    // An error from project code may contain secrets, so report only its code or class.
    return problem(
      "project",
      `cannot be loaded (${nameOf(error)}): its brokers were not checked`,
      fix,
    );
  }
}

/** The message of an `InvalidProjectError` begins with the finding's own name, so its fields are used if it has them. */
function invalidSettingText(error: unknown): string {
  const invalid = error as Partial<InvalidProjectError>;
  return invalid.problem === undefined ? messageOf(error) : `${invalid.field} ${invalid.problem}`;
}

/** Whether this is Sagascope's own error about a setting, which never quotes a secret. */
function isInvalidSetting(error: unknown): boolean {
  return codeOf(error) === "INVALID_CONFIG" && "setting" in (error as Error);
}
