// Browser-safe.

import type { SuggestedAction } from "./advice.ts";
import type { DiagnosedCause } from "./diagnosis.ts";

/** A cause's actions without those for its `otherFailures`, which are no advice for the subject. */
export function ownActionsOf({
  actions = [],
  otherFailures = [],
}: Partial<Pick<DiagnosedCause, "actions" | "otherFailures">>): readonly SuggestedAction[] {
  return actions.filter(
    ({ request }) =>
      request.kind === "instance" ||
      !otherFailures.some(({ letterId }) => letterId === request.target.letterId),
  );
}
