// Browser-safe.

import type { SuggestedAction } from "./advice.ts";
import type { DiagnosedCause } from "./diagnosis.ts";

/** A cause's actions without those for its `otherFailures` and `lateEvents`, which are no advice for the subject. */
export function ownActionsOf({
  actions = [],
  otherFailures = [],
  lateEvents = [],
}: Partial<
  Pick<DiagnosedCause, "actions" | "otherFailures" | "lateEvents">
>): readonly SuggestedAction[] {
  return actions.filter(
    ({ request }) =>
      request.kind === "instance" ||
      ![...otherFailures, ...lateEvents].some(
        ({ letterId }) => letterId === request.target.letterId,
      ),
  );
}
