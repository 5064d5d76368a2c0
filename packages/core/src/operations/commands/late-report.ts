// A resolution that is not bound to a dry run must not silently close a late report that its operator has not seen.

import type { LetterEvidence } from "../../dead-letters/evidence.ts";
import { LATE_COMPENSATION } from "../../dead-letters/saga-errors.ts";
import type { CommandRecord, LateReport, LetterRecord } from "../../ports/records.ts";
import { type Finding, finding } from "../findings.ts";
import type { OperationDependencies } from "../operation-dependencies.ts";
import type { RepairFacts } from "./repair-facts.ts";

/**
 * The late report that an unbound resolution would close, or whose answer it would replace.
 *
 * @param planned - the dead letter as the command's first plan read it. A report that is written before the request, but
 *   committed after that plan, is new although its time is earlier.
 * @throws {StoreUnavailableError} if the store cannot be reached
 */
export async function loadLateReport(
  { commands }: OperationDependencies,
  { id, kind, target, parameters }: CommandRecord,
  letter: LetterRecord | undefined,
  planned = letter,
): Promise<LateReport | undefined> {
  if (kind !== "resolve" || target.seen !== undefined || letter === undefined) return undefined;
  if (letter.reason !== "unknown_outcome" && letter.errorName !== LATE_COMPENSATION)
    return undefined;
  if (letter.resolvedAt !== undefined && parameters.answer === undefined) return undefined;
  const report = await commands.findLateReport(id, letter.id);
  if (report === undefined) return undefined;
  return { ...report, isNew: report.isNew || report.occurrence > (planned ?? letter).occurrences };
}

/** The evidence for which a job skips a dead letter that has got this report. Undefined if the report was selected with it. */
export function newEvidenceOf(report: LateReport | undefined): LetterEvidence | undefined {
  if (!report?.isNew) return undefined;
  if (report.name === "LateSuccess") return "applied";
  return report.name === "Rejected" ? "undo_failed" : "reopened";
}

/** A refusal for a report that the operator cannot have seen, and a warning for an open one that the operator may have missed. */
export function lateReportFindings({ letter, lateReport }: RepairFacts): readonly Finding[] {
  if (lateReport === undefined) return [];
  const { isNew, message } = lateReport;
  if (isNew) {
    const why = `a late report has arrived since this resolution was requested (${message}): look at the saga again`;
    return [finding("Target", "refusal", why)];
  }
  const closes = `this closes a late report: ${message}`;
  return letter?.resolvedAt === undefined ? [finding("Evidence", "warning", closes)] : [];
}
