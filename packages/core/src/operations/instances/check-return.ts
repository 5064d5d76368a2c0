import { progressOf } from "../../ledger/entries/saga-progress.ts";
import { standingOf } from "../../ledger/ledger-standing.ts";
import { type ReturnRisk, returnRisksOf } from "../../ledger/return-risks.ts";
import type { LedgerEntry } from "../../ports/ledger-entry.ts";
import type { RevisionRecord } from "../../ports/records.ts";
import { findStep, type SagaModel } from "../../sagas/saga-model.ts";
import { type Finding, finding } from "../findings.ts";
import type { ActionContext } from "./action-context.ts";

/** What a return to a chosen revision means for a saga's effects. */
interface CheckedReturn {
  readonly findings: readonly Finding[];
  /** The steps that the revision waits for, and that have been undone since. They need new keys. */
  readonly renewed: ReadonlySet<string>;
}

/**
 * Check that a saga which resumes from a chosen revision loses track of no effect. A step or compensation that it has
 * started since would run again under a new key, and a result that it holds there may have been undone.
 */
export function checkReturn({ read }: ActionContext, record: RevisionRecord): CheckedReturn {
  if (read === undefined) return { findings: [], renewed: new Set() };
  const { saga, ledger } = read;
  const then = { ...record, status: "active" };
  const risks = returnRisksOf(read, saga, record);
  // A resume repeats the keys of the calls that the revision waits for.
  const lost = new Set(
    risks.flatMap(({ entry, risk }) => (risk === "later" || risk === "undone" ? entry.step : [])),
  );
  const renewed = new Set(
    [...saga.calls.values()]
      .filter((step) => lost.has(step.name) && progressOf(step, then).isAtStep)
      .map(({ name }) => name)
      .filter((name) => ledger.every((one) => one.step !== name || standingOf(one) === "cleared")),
  );
  const steps = [...lost].filter((step) => !renewed.has(step));
  const why = `since revision ${record.revision}, the saga has run or compensated '${steps.join("', '")}', which a resume from there could repeat or overlook: resume without a revision, restart it, or rewind it if you accept that`;
  const refusals = steps.length === 0 ? [] : [finding("Revision", "refusal", why)];
  const ahead = warningsOf(risks.filter(({ risk }) => risk === "ahead"));
  return { findings: [...refusals, ...resentUndoFindings(saga, risks), ...ahead], renewed };
}

/** A warning for each effect that a rewind could repeat or lose. It gives every call a new key, and undoes nothing. */
export function rewindFindings(
  { read }: ActionContext,
  saga: SagaModel | undefined,
  record: RevisionRecord,
): readonly Finding[] {
  if (read === undefined || saga === undefined) return [];
  const risks = returnRisksOf(read, saga, record);
  // A request's compensation keeps its id, and a child saga is undone only once.
  const keepsKey = ({ step, child }: LedgerEntry): boolean =>
    child !== undefined || findStep(saga, step)?.kind === "request";
  const missed = read.ledger.flatMap(({ step, isMissed }) => (isMissed ? step : []));
  return [
    ...resentUndoFindings(saga, risks),
    ...warningsOf(
      risks.filter(({ entry, risk }) => risk !== "undoing" || !(keepsKey(entry) || entry.recorded)),
    ),
    ...[...new Set(missed)].map((step) =>
      finding(
        "Wait",
        "warning",
        `step '${step}' missed an event, which a rewind does not deliver again`,
      ),
    ),
  ];
}

/**
 * Refuse a return to the compensation of a request that was undone by hand. That would send the compensating command again, and
 * no worker could intercept it.
 */
function resentUndoFindings(
  saga: SagaModel,
  risks: ReturnType<typeof returnRisksOf>,
): readonly Finding[] {
  return risks
    .filter(({ entry, risk }) => risk === "undoing" && entry.recorded)
    .filter(({ entry }) => findStep(saga, entry.step)?.kind === "request")
    .map(({ entry }) =>
      finding(
        "Revision",
        "refusal",
        `step '${entry.step}' was recorded as undone by hand, and that revision would send its compensating command again: choose another one`,
      ),
    );
}

function warningsOf(risks: ReturnType<typeof returnRisksOf>): readonly Finding[] {
  const details = risks.map(({ entry, risk }) => `step '${entry.step}' ${riskText(entry, risk)}`);
  return [...new Set(details)].map((detail) => finding("Revision", "warning", detail));
}

function riskText(entry: LedgerEntry, risk: ReturnRisk): string {
  if (risk === "undone" && entry.recorded)
    return "was recorded as undone by hand, so the saga would start no further step";
  if (risk === "undone" || risk === "undoing") {
    const undone = `${standingOf(entry) === "cleared" ? "has" : "may have"} been undone`;
    return risk === "undone"
      ? `${undone}, but the saga would go on as if it were in effect, and could compensate it again`
      : `${undone}, and would be compensated again with a new idempotency key`;
  }
  const known = standingOf(entry) === "in-effect" ? "is in effect" : "may be in effect";
  return `${known}, and would never be compensated: if the step runs again, it gets a new idempotency key and can take effect twice`;
}
