import { InvalidConfigError, SagascopeError } from "../../kernel/errors.ts";
import type { Project } from "../../projects/define-project.ts";
import {
  type Finding,
  isFailing,
  type MachineVerification,
  SEVERITIES,
  type Severity,
  verificationLines,
} from "../../verify/report.ts";
import { type VerifyOptions, verifyProject } from "../../verify/verify-project.ts";

/** What {@link assertVerified} checks. */
export interface AssertVerifiedOptions extends VerifyOptions {
  /** The lowest severity that fails the assertion: `silent` (the default), `warning` or `dead_letter`. */
  readonly failOn?: Severity;
  /** Whether to pass even if a search was incomplete because it reached a limit. */
  readonly allowBounded?: boolean;
}

class VerificationFailedError extends SagascopeError {
  readonly code = "VERIFICATION_FAILED";
  readonly fault = "caller";
}

/**
 * Explore every failure path of a project's machines, as `sagascope verify` does. No service or side-effect action runs.
 *
 * @returns the result for each machine
 * @throws an error with the code `VERIFICATION_FAILED` and the paths, if there is a silent finding or a search was bounded
 */
export function assertVerified(
  project: Project,
  { failOn = "silent", allowBounded = false, ...options }: AssertVerifiedOptions = {},
): readonly MachineVerification[] {
  if (!SEVERITIES.includes(failOn))
    throw new InvalidConfigError(
      "failOn",
      `must be one of ${SEVERITIES.join(", ")}, got '${failOn}'`,
    );
  const results = verifyProject(project, options);
  const fails = (finding: Finding) => isFailing(finding, failOn);
  const failed = results
    .map((result) => ({ result, findings: result.findings.filter(fails) }))
    .filter(
      ({ result, findings }) => findings.length > 0 || (result.bounds.length > 0 && !allowBounded),
    );
  if (failed.length === 0) return results;
  const lines = failed.flatMap(({ result, findings }) =>
    verificationLines({ ...result, findings }, fails),
  );
  throw new VerificationFailedError(["verification failed", ...lines].join("\n"));
}
