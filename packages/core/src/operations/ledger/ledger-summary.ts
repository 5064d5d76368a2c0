import type { LedgerEntry } from "../../ports/ledger-entry.ts";
import { findStep, type SagaModel } from "../../sagas/saga-model.ts";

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
}

/** What became of an entry's effect. */
export type Remainder = keyof LedgerSummary;

/** The list of a {@link LedgerSummary} that an entry belongs in; undefined if it has no effect to report. */
export function remainderOf(saga: SagaModel, entry: LedgerEntry): Remainder | undefined {
  const { state, declared, compensation, error } = entry;
  if (entry.isReadOnly || state === "refused" || state === "assumed") return undefined;
  if (state === "undone")
    return entry.isSuperseded && entry.deadLetterId === undefined ? undefined : "compensated";
  if (state === "unknown")
    return compensation?.error !== undefined && error === undefined ? "unconfirmed" : "unknown";
  if (declared === "resolved") return "resolved";
  if (declared === "undone") return "skipped";
  return findStep(saga, entry.step)?.compensation === undefined ? "irreversible" : "outstanding";
}

/** Group the steps of a ledger for a report. */
export function summarizeLedger(
  saga: SagaModel,
  ledger: readonly LedgerEntry[],
): Required<LedgerSummary> {
  const listed = ledger
    .map((entry) => ({ ...entry, list: remainderOf(saga, entry) }))
    .filter(({ list }) => list !== undefined);
  const labelsOf = (list: Remainder): readonly string[] => {
    const steps = new Set(listed.filter((one) => one.list === list).map(({ step }) => step));
    return [...steps].flatMap((step) => {
      const all = listed.filter((one) => one.step === step);
      const items = all.flatMap((one) => (one.list === list ? (one.item ?? []) : []));
      const isSplit = all.some((one) => one.list !== list);
      // Do not call a step compensated while another of its keys may be in effect.
      if (items.length === 0) return list === "compensated" && isSplit ? [] : step;
      return isSplit || list === "unknown" || list === "resolved" ? labelOf(step, items) : step;
    });
  };
  const unconfirmed = labelsOf("unconfirmed");
  return {
    compensated: labelsOf("compensated").toReversed(),
    irreversible: labelsOf("irreversible"),
    outstanding: [...labelsOf("outstanding"), ...unconfirmed],
    unknown: labelsOf("unknown"),
    resolved: labelsOf("resolved"),
    skipped: labelsOf("skipped"),
    unconfirmed,
  };
}

function labelOf(step: string, items: readonly number[]): string {
  const indexes = [...new Set(items)].sort((one, other) => one - other);
  const more = indexes.length - NAMED_MAX;
  const rest = more > 0 ? ` and ${more.toLocaleString("en-US")} more` : "";
  return `${step}[${indexes.slice(0, NAMED_MAX).join(", ")}${rest}]`;
}
