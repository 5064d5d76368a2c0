/*
 * A parent that has stopped because of its child continues once an operator has repaired the child. Both sides ask for
 * that: the parent when it stops, and the repair when it commits. Whichever comes second finds the other's change.
 */

import type { InstanceKey } from "../../ports/engine-store.ts";
import type { Settlement } from "../../ports/step-commit.ts";
import type { PlanEnvironment } from "../plan-environment.ts";

const ENGINE = { actor: "sagascope", reason: "its child saga was repaired" };

/** The command that resumes a parent if it has stopped at `step`, and that step's children are no longer stopped. */
export function continueAfterChild(
  env: Pick<PlanEnvironment, "newId">,
  { machineId, subject }: InstanceKey,
  step: string,
  { actor, reason = ENGINE.reason }: { readonly actor: string; readonly reason?: string } = ENGINE,
): Settlement {
  return {
    kind: "resume-requested",
    commandId: env.newId(),
    target: { machineId, subject },
    parameters: { afterChild: step },
    actor,
    reason,
  };
}
