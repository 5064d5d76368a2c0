import type { LetterRecord, OpenCall } from "../../ports/records.ts";
import type { Settlement } from "../../ports/step-commit.ts";

/** The writes that abort open service calls. */
export interface CutCalls {
  readonly settlements: readonly Settlement[];
  /** The ids of these calls' dead letters, which can no longer be replayed. */
  readonly letters: readonly string[];
}

/**
 * Abort open service calls. Their late results no longer affect the instance, their dead letters are resolved, and any
 * replay command that retried one of the calls is settled.
 */
export function cutCalls(
  calls: readonly OpenCall[],
  letters: readonly LetterRecord[],
  resolution: string,
): CutCalls {
  const ids = new Set(calls.map(({ id }) => id));
  return {
    settlements: calls.flatMap(({ id, status, commandId }) => [
      { kind: "effect-cut" as const, effectId: id, status },
      { kind: "letters-of-effect-resolved" as const, effectId: id, resolution },
      ...(commandId === undefined
        ? []
        : [{ kind: "command-concluded" as const, commandId, outcome: "cancelled" }]),
    ]),
    letters: letters
      .filter(({ source, effectId }) => source === "effect" && ids.has(effectId ?? ""))
      .map(({ id }) => id),
  };
}

/** Resolve dead letters that have no open call. */
export function resolveLetters(open: readonly LetterRecord[], resolution: string): CutCalls {
  const letters = open.map(({ id }) => id);
  const settlements = letters.map(
    (letterId): Settlement => ({ kind: "letter-resolved", letterId, resolution }),
  );
  return { letters, settlements };
}
