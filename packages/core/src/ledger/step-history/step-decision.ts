// The only place that decides what a step's compensations have done. Workers obey it, and dry runs and diagnoses predict with it.

/** One idempotency key or request id under which a step's compensation has been sent. */
export interface Undo {
  readonly key: string;
  /**
   * - `confirmed`: its provider has reported a success.
   * - `open`: it may have been made, or may still be.
   * - `assumed`: it failed, and is assumed to have had no effect.
   * - `refused`: it had no effect.
   */
  readonly outcome: "confirmed" | "open" | "assumed" | "refused";
  /**
   * A compensation that runs before its step takes effect does nothing, and still uses up its key.
   *
   * - `after`: the step's success was known when it was sent.
   * - `unknown`: the step was in doubt then.
   * - `overtaken`: there is a sign that the step took effect after it was sent.
   * - `before`: an operator has found the step in effect since it was confirmed.
   */
  readonly order: "after" | "unknown" | "overtaken" | "before";
  /** Set if it was confirmed only after nothing waited for it, and so possibly after a later key was sent. */
  readonly isLate?: boolean;
  /** Set if the saga itself sent it, and it was confirmed late, after the step's own late success. It has then probably undone the step. */
  readonly isCrossed?: boolean;
}

/** What is known of one key of a step, and of its compensations. */
export interface StepHistory {
  /** Oldest first. */
  readonly undos: readonly Undo[];
  readonly isUndoneByHand: boolean;
  /** Whether its provider has refused the step, and no operator has since answered that it was done in another way. */
  readonly isRefused: boolean;
  /** Whether the saga's current run counts on the step, although an earlier run or an operator got its result, or an operator has recorded it as undone. */
  readonly isReliedOn: boolean;
}

/** What the late confirmation of a compensation must report; see `Evidence`. */
export type UndoReport =
  | "undone-late"
  | "undone-twice"
  | "undone-repeated"
  | "undone-after-restart"
  | "undone-unordered";

export interface StepDecision {
  /** `stands`: whatever the step did remains, unless an open compensation has undone it. */
  readonly effect: "stands" | "refused" | "undone" | "undone-twice" | "order-unknown";
  /** Whether nothing is left to compensate. */
  readonly isCleared: boolean;
  /** The compensation whose key the next one must use. If undefined, the next one needs a new key. */
  readonly repeats: Undo | undefined;
  readonly report: UndoReport | undefined;
  /** Whether the latest compensation needs that report even if its confirmation is in time. */
  readonly isSecondUndo: boolean;
  /** Whether the saga must start no further step. */
  readonly isContradicted: boolean;
}

export function decideStep(history: StepHistory): StepDecision {
  const effect = effectOf(history);
  return {
    effect,
    isCleared: effect !== "stands" && effect !== "order-unknown",
    repeats: history.undos.findLast(mayHaveBeenMade),
    report: reportOf(history, effect),
    isSecondUndo: effect === "undone-twice" && history.undos.slice(0, -1).some(hasProbablyUndone),
    isContradicted: history.isReliedOn && effect !== "stands",
  };
}

/** Repeating such a key undoes nothing twice. An assumed failure is trusted only if the key may be used up. */
function mayHaveBeenMade({ outcome, order }: Undo): boolean {
  return outcome === "open" || (outcome === "assumed" && order !== "overtaken");
}

function hasProbablyUndone({ outcome, order, isCrossed }: Undo): boolean {
  return outcome === "confirmed" && order === "overtaken" && isCrossed === true;
}

function effectOf({ undos, isUndoneByHand, isRefused }: StepHistory): StepDecision["effect"] {
  // A key follows a confirmed one only if an operator has found that the step was still in effect.
  const made = undos.filter(
    ({ outcome, order, isLate, isCrossed }, at) =>
      outcome === "confirmed" &&
      order !== "before" &&
      (order !== "overtaken" || isLate || isCrossed || at === undos.length - 1),
  );
  if (made.length + Number(isUndoneByHand) > 1) return "undone-twice";
  if (made[0]?.order === "overtaken") return "order-unknown";
  if (made.length > 0 || isUndoneByHand) return "undone";
  return isRefused ? "refused" : "stands";
}

function reportOf(
  { undos, isReliedOn }: StepHistory,
  effect: StepDecision["effect"],
): UndoReport | undefined {
  const at = undos.findLastIndex(({ outcome }) => outcome === "confirmed");
  if (at < 0 || effect === "stands" || effect === "refused") return undefined;
  if (effect === "undone-twice") return effect;
  if (effect === "order-unknown") return "undone-unordered";
  // Releases before 0.8 sent a second key while the first was open.
  if (undos.slice(at + 1).some(({ outcome }) => outcome === "open"))
    return undos[at]?.order === "after" ? "undone-repeated" : "undone-unordered";
  return isReliedOn ? "undone-after-restart" : "undone-late";
}
