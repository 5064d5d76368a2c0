import { LATE_COMPENSATION } from "../../dead-letters/saga-errors.ts";
import type { LedgerEntry } from "../../ports/ledger-entry.ts";
import {
  awaitsDecision,
  DISPOSITIONS,
  dispositionOf,
  leavesOf,
  mostSerious,
  remainsInEffect,
  standingOf,
} from "../ledger-standing.ts";
import { UNORDERED_REPORT } from "./ledger-of.ts";

/** The most items that a step's label names. */
const NAMED_MAX = 10;

/** The steps of a saga, by what became of their effects. A `forEach` whose items differ is split: `pay[0, 2]`. */
export interface LedgerSummary {
  /** The compensated steps, in the order of their compensations. */
  readonly compensated: readonly string[];
  /** Steps that took effect and have no compensation. */
  readonly irreversible: readonly string[];
  /** Steps that took effect, and whose compensation failed or did not run. */
  readonly outstanding: readonly string[];
  /** Steps that may be in effect. */
  readonly unknown: readonly string[];
  /** Steps that may have taken effect, and whose dead letter an operator resolved without running the compensation. */
  readonly resolved: readonly string[];
  /** Steps whose compensation an operator skipped. */
  readonly skipped?: readonly string[];
  /** Steps whose compensation failed, but may have worked. They are also listed as `outstanding`. */
  readonly unconfirmed?: readonly string[];
  /** Steps of `unknown` that are known to be in effect. Absent if there are none. */
  readonly confirmed?: readonly string[];
  /** Steps of `unknown` whose dead letter reports a late compensation. Absent if there are none. */
  readonly compensatedLate?: readonly string[];
  /** Steps that an operator found to be in effect, and decided to keep. */
  readonly kept?: readonly string[];
  /** Steps that an operator undid by hand. */
  readonly undoneByHand?: readonly string[];
  /** Steps whose child saga was erased, or is hidden from the reader. */
  readonly missing?: readonly string[];
}

/** What became of an entry's effect. */
export type Remainder = Exclude<keyof LedgerSummary, "confirmed" | "compensatedLate">;

/** The list of a {@link LedgerSummary} that an entry belongs in; undefined if it has no effect to report. */
export function remainderOf(entry: LedgerEntry): Remainder | undefined {
  const decisive = remainsInEffect(entry) ? decisiveOf(entry) : entry;
  const { compensation, error, isIrreversible, isSuperseded, deadLetterId } = decisive;
  const { remainder } = DISPOSITIONS[dispositionOf(decisive)];
  if (remainder === "compensated" && isSuperseded && deadLetterId === undefined) return undefined;
  if (remainder === "unknown" && compensation?.error && !error) return "unconfirmed";
  return remainder === "outstanding" && isIrreversible ? "irreversible" : remainder;
}

/** The entry, or for a child that has ended without completing, the child's entry that gives it its standing. */
function decisiveOf(entry: LedgerEntry): LedgerEntry {
  if (entry.child === undefined || entry.child.phase === "completed") return entry;
  const same = leavesOf([entry]).filter((leaf) => standingOf(leaf.entry) === standingOf(entry));
  const worst = mostSerious(same.map((leaf) => leaf.entry));
  return worst ?? entry;
}

/** Group the steps of a ledger for a report. */
export function summarizeLedger(
  ledger: readonly LedgerEntry[],
): LedgerSummary & Record<Remainder, readonly string[]> {
  const listed = ledger
    .map((entry) => ({ ...entry, list: remainderOf(entry) }))
    .filter(({ list }) => list !== undefined);
  const labelsOf = (list: Remainder, isWanted = (_step: string) => true): readonly string[] => {
    const steps = new Set(listed.filter((one) => one.list === list).map(({ step }) => step));
    return [...steps].filter(isWanted).flatMap((step) => {
      const all = listed.filter((one) => one.step === step);
      const items = all.flatMap((one) => (one.list === list ? (one.item ?? []) : []));
      const isSplit = all.some((one) => one.list !== list);
      // Do not call a step compensated while another of its keys may be in effect.
      if (items.length === 0) return list === "compensated" && isSplit ? [] : step;
      return isSplit || list === "unknown" || list === "resolved" ? labelOf(step, items) : step;
    });
  };
  const unconfirmed = labelsOf("unconfirmed");
  const doubtful = listed.filter(
    (one) => one.list === "unknown" && !awaitsDecision(decisiveOf(one)),
  );
  const confirmed = labelsOf("unknown", (step) => doubtful.every((one) => one.step !== step));
  const untouched = listed.filter(
    (one) => one.list === "unknown" && !isCompensatedLate(decisiveOf(one)),
  );
  const compensatedLate = labelsOf("unknown", (step) =>
    untouched.every((one) => one.step !== step),
  );
  return {
    ...(confirmed.length > 0 && { confirmed }),
    ...(compensatedLate.length > 0 && { compensatedLate }),
    compensated: labelsOf("compensated").toReversed(),
    irreversible: labelsOf("irreversible"),
    outstanding: [...labelsOf("outstanding"), ...unconfirmed],
    unknown: labelsOf("unknown"),
    resolved: labelsOf("resolved"),
    skipped: labelsOf("skipped"),
    unconfirmed,
    kept: labelsOf("kept"),
    undoneByHand: labelsOf("undoneByHand"),
    missing: labelsOf("missing"),
  };
}

function isCompensatedLate({ error }: LedgerEntry): boolean {
  return error?.name === LATE_COMPENSATION || error?.code === UNORDERED_REPORT.code;
}

function labelOf(step: string, items: readonly number[]): string {
  const indexes = [...new Set(items)].sort((one, other) => one - other);
  const more = indexes.length - NAMED_MAX;
  const rest = more > 0 ? ` and ${more.toLocaleString("en-US")} more` : "";
  return `${step}[${indexes.slice(0, NAMED_MAX).join(", ")}${rest}]`;
}
