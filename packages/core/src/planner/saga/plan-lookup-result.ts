import { LOOKED_UP, type LookupOutcome } from "../../dead-letters/lookups.ts";
import type { Found } from "../../ports/key-notes.ts";
import { type Settlement, settleOnly } from "../../ports/step-commit.ts";
import { concluded, concludedAudit } from "../conclude-call.ts";
import { effectError } from "../effect-error.ts";
import type { Plan } from "../plan.ts";
import type { PlanEnvironment } from "../plan-environment.ts";
import type { EffectResultWork } from "../work/effect-result-work.ts";

/** End an operator's lookup, whose finding is already stored on the call that it asked about. A failure is not retried. */
export function planLookupResult(
  env: PlanEnvironment,
  { effect, outcome }: Pick<EffectResultWork, "effect" | "outcome">,
): Plan {
  const { id: effectId, token, call, replay } = effect;
  if (outcome.kind === "failed") {
    const error = effectError(env, effect, outcome.error);
    const settlements: readonly Settlement[] = [
      { kind: "effect-failed", effectId, token, errors: [...effect.errors, error] },
      ...concluded(effect, "failed", error),
    ];
    const audit = concludedAudit(effect, "failed");
    return { outcome: "processed", error, commit: settleOnly(effect, settlements, { audit }) };
  }
  const { found } = outcome.output as { readonly found: Found };
  const ending: LookupOutcome = `found_${found}`;
  const { isPaused, occurrences } = call.asks ?? {};
  // A late success that has been reported since the request keeps the dead letter open.
  const letterId = found === "refused" && !isPaused ? replay?.letterId : undefined;
  const settlements: readonly Settlement[] = [
    { kind: "effect-done", effectId, token, output: { found } },
    ...(letterId === undefined
      ? []
      : [{ kind: "letter-resolved", letterId, resolution: LOOKED_UP, occurrences } as const]),
    ...concluded(effect, ending),
  ];
  const audit = concludedAudit(effect, ending);
  return { outcome: "processed", commit: settleOnly(effect, settlements, { audit }) };
}
