import type { Confirmation } from "@/components/command/command-panel.tsx";

const LETTER_ACTIONS = [
  { value: "replay", label: "Replay" },
  { value: "resolve", label: "Resolve without a replay" },
] as const;

const IMPORTED_ACTIONS = [
  { value: "replay", label: "Replay" },
  { value: "resolve", label: "Resolve" },
  { value: "put-back", label: "Put back" },
] as const;

export type LetterAction = (typeof IMPORTED_ACTIONS)[number]["value"];

export const RESOLVE = {
  kind: "plain",
  glyph: "check",
  verb: "Resolve 1 dead letter",
  hint: "Nothing is sent. The dead letter is closed.",
} as const satisfies Confirmation;

const IMPORTED_HINTS = {
  replay: "Sends the original bytes. A second replay would send them again.",
  resolve: RESOLVE.hint,
  "put-back": "Returns the message to its dead-letter queue. The source must be paused.",
} satisfies Record<LetterAction, string>;

const REPLAY: Confirmation = {
  kind: "danger",
  glyph: "replay",
  verb: "Replay 1 dead letter",
  hint: "Replays the original bytes with the same id; a second replay has no effect.",
};

const RETRY: Confirmation = {
  ...REPLAY,
  verb: "Retry the call",
  hint: "Uses the same idempotency key.",
};

const REPLAY_BY_REASON: Readonly<Record<string, Confirmation>> = {
  unknown_outcome: {
    kind: "danger",
    glyph: "replay",
    verb: "Undo the step",
    hint: "Runs its compensation, whose success resolves the dead letter.",
  },
  // This button is styled as secondary, because the recommended action is to supply the call's result manually.
  unstorable_result: {
    kind: "plain",
    glyph: "replay",
    verb: "Call the service again",
    hint: "Uses the same idempotency key.",
  },
  too_late: {
    ...REPLAY,
    kind: "plain",
    hint: "A replay cannot cancel a saga that has passed its point of no return.",
  },
  unused_event: { ...REPLAY, hint: "Delivers the event to the instance again." },
};

export function confirmationOf(
  action: LetterAction,
  letter: { readonly source: string; readonly reason: string },
): Confirmation {
  const button = {
    replay: REPLAY_BY_REASON[letter.reason] ?? (letter.source === "effect" ? RETRY : REPLAY),
    resolve: RESOLVE,
    "put-back": { ...RESOLVE, verb: "Put back 1 dead letter" },
  }[action];
  return letter.source === "external" ? { ...button, hint: IMPORTED_HINTS[action] } : button;
}

/** The choices for a dead letter. The replay of a call is named after what it does, as its button is. */
export function actionsOf(
  letter: Parameters<typeof confirmationOf>[1],
): readonly { readonly value: LetterAction; readonly label: string }[] {
  if (letter.source === "external") return IMPORTED_ACTIONS;
  if (letter.source !== "effect") return LETTER_ACTIONS;
  return [{ value: "replay", label: confirmationOf("replay", letter).verb }, LETTER_ACTIONS[1]];
}
