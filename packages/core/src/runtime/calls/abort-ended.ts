import type { EffectCalls } from "../../dispatcher/effect-calls.ts";
import type { CommandOutcome } from "../../operations/commands/run-command.ts";

/**
 * Abort the running service calls that an operator command's commit cancelled or cut short. This runs before any new
 * calls from that commit are started.
 */
export function abortEnded(
  effects: Pick<EffectCalls, "cancel" | "abort">,
  outcome: CommandOutcome,
): CommandOutcome {
  const { commit } = outcome;
  if (commit === undefined) return outcome;
  const { machineId, subject, cancelledEffects, settlements } = commit;
  if (cancelledEffects.length > 0) effects.cancel(machineId, subject, cancelledEffects);
  effects.abort(
    settlements.flatMap((settlement) =>
      settlement.kind === "effect-cut" ? [settlement.effectId] : [],
    ),
  );
  return outcome;
}
