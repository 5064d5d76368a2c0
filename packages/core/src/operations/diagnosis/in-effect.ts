import type { JsonValue } from "../../kernel/json.ts";
import {
  type Disposition,
  dispositionOf,
  isKnownInEffect,
  isNotSent,
  leavesOf,
  remainsInEffect,
  type Standing,
  standingOf,
} from "../../ledger/ledger-standing.ts";
import type { Answer, LedgerEntry } from "../../ports/ledger-entry.ts";
import type { PathLevel, Position } from "./place.ts";

/** A step of a saga, or of one of its descendants, that is or may be in effect. */
export interface RemainingEffect extends Position {
  readonly step: string;
  readonly item?: number | undefined;
  /** From the diagnosed saga down to this step. */
  readonly path: readonly PathLevel[];
  readonly key?: string | undefined;
  /** `in-effect`, `in-doubt` or `unanswered`. */
  readonly standing: Standing;
  readonly disposition: Disposition;
  /** Set if its disposition is `unknown`, but its service has reported that it took effect. */
  readonly isConfirmed?: true;
  readonly declared?: LedgerEntry["declared"];
  readonly answer?: Answer | undefined;
  readonly isIrreversible?: true | undefined;
  readonly mayRemain?: true;
  readonly isSuperseded?: true | undefined;
  readonly letterId?: string | undefined;
  /** What the step returned, masked; absent if no result is stored. */
  readonly result?: JsonValue | undefined;
}

/** What remains of a family's ledger, in its order, and without results. */
export function remainingEffectsOf(
  root: Position,
  ledger: readonly LedgerEntry[],
): readonly RemainingEffect[] {
  return leavesOf(ledger)
    .filter(({ entry }) => remainsInEffect(entry) && !isNotSent(entry))
    .map(({ entry, path: above }) => {
      const ownerAt = (depth: number): Position => {
        const { machineId, subject } = above[depth - 1]?.child ?? root;
        return { machineId, subject };
      };
      const { step, item, key, declared, answer, isIrreversible, isSuperseded } = entry;
      return {
        ...ownerAt(above.length),
        step,
        item,
        path: [...above, entry].map((one, depth) => ({
          ...ownerAt(depth),
          step: one.step,
          item: one.item,
        })),
        key,
        standing: standingOf(entry),
        disposition: dispositionOf(entry),
        ...(isKnownInEffect(entry) && { isConfirmed: true as const }),
        declared,
        answer,
        isIrreversible,
        ...(entry.mayRemain && { mayRemain: true as const }),
        isSuperseded,
        letterId: entry.deadLetterId,
      };
    });
}
