import type { ErrorRecord } from "../dead-letters/letter.ts";
import { LOOKED_UP } from "../dead-letters/lookups.ts";
import type { JsonValue } from "../kernel/json.ts";
import { isEnding } from "../ports/ending-calls.ts";
import type { EffectRecord } from "../ports/records.ts";
import type { AuditEntry, Settlement } from "../ports/step-commit.ts";
import { resolveOutcomeLetter } from "./machine-calls.ts";
import type { Plan } from "./plan.ts";

export function doneSettlements(effect: EffectRecord, output: JsonValue): readonly Settlement[] {
  return [
    { kind: "effect-done", effectId: effect.id, token: effect.token, output },
    ...resolved(effect),
    // A resume repeated this call with the same idempotency key, so its result resolves the earlier call's unknown
    // outcome.
    ...(effect.call.keyRevision === undefined ? [] : [resolveOutcomeLetter(effect, "resumed")]),
    ...concluded(effect, "processed"),
  ];
}

/** Reopen a paused call in the commit that ends it with a lookup's finding, so that no command finds it running in between. */
export function withReopening(effect: EffectRecord, plan: Plan): Plan {
  const { id: effectId, whileDead, commandId, replay } = effect;
  if (!whileDead || !commandId || !replay || !plan.commit) return plan;
  const expectedCommandId = whileDead.commandId;
  const settlements: readonly Settlement[] = [
    { kind: "effect-reopened", effectId, expectedCommandId, commandId, replay },
    ...plan.commit.settlements,
  ];
  return { ...plan, commit: { ...plan.commit, settlements } };
}

/** The settlements that resolve a dead letter when the call that an operator requested for it succeeds, or its saga ends that call. */
export function resolved(effect: EffectRecord): readonly Settlement[] {
  if (effect.commandId === undefined && !isEnding(effect)) return [];
  const { id: effectId, call, replay } = effect;
  if (call.replays === undefined || replay?.letterId === undefined) {
    return [{ kind: "letters-of-effect-resolved", effectId, resolution: resolutionOf(effect) }];
  }
  // Resolve the dead letter only if it has no new occurrences: if the step succeeded late in the meantime, it must stay
  // open.
  const { occurrences } = call.replays;
  return [
    { kind: "letter-resolved", letterId: replay.letterId, resolution: "compensated", occurrences },
  ];
}

/** The settlement that concludes the operator command that retried this call, if any. */
export function concluded(
  effect: EffectRecord,
  outcome: string,
  failure?: ErrorRecord,
): readonly Settlement[] {
  const { commandId } = effect;
  const error = failure && { error: { name: failure.name, message: failure.message } };
  return commandId === undefined || isEndedByLookup(effect)
    ? []
    : [{ kind: "command-concluded", commandId, outcome, ...error }];
}

/** Whether an operator's lookup has given this call its outcome. The lookup's own call then concludes the command. */
function isEndedByLookup({ replay, call }: EffectRecord): boolean {
  return replay?.action === "lookup" && call.asks === undefined;
}

function resolutionOf({ replay }: EffectRecord): string {
  if (replay?.isEnding) return "cancelled";
  if (replay?.action === "lookup") return LOOKED_UP;
  return replay?.action === "resume" ? "resumed" : "replayed";
}

/** The audit entries for a replay's outcome, attributed to the actor who requested it. */
export function concludedAudit(
  effect: EffectRecord,
  outcome: string,
  answered = false,
): readonly AuditEntry[] {
  const { commandId, replay } = effect;
  if (commandId === undefined || replay === undefined || isEndedByLookup(effect)) return [];
  const letter = `dead letter ${replay.letterId}`;
  const ended = {
    actor: replay.actor,
    action: replay.action ?? "replay",
    target: replay.target ?? letter,
    ...(replay.reason === undefined ? {} : { reason: replay.reason }),
    outcome,
    detail: { commandId, subject: effect.subject, idempotencyKey: effect.idempotencyKey },
  };
  const { target, letterId } = replay;
  const closesLetter = answered && target !== undefined && letterId !== undefined;
  return closesLetter ? [ended, { ...ended, target: letter, outcome: "resolved" }] : [ended];
}
