import { parseChart } from "../../../charts/parse-chart.ts";
import { isOutcomeReport } from "../../../dead-letters/saga-errors.ts";
import { ownerOfCall } from "../../../ledger/entries/ledger-of.ts";
import { isInDoubt, stepRefOfLetter } from "../../../operations/diagnosis/letter-step.ts";
import { lastErrorText } from "../../../operations/diagnosis/saga-facts.ts";
import { failureIn } from "../../../operations/failures/step-failure.ts";
import type { LetterWork } from "../../../operations/incidents/incident.ts";
import { callIdOf, itemIndexOf } from "../../../ports/item-groups.ts";
import type { DeclaredKeys } from "../../../projects/declared-keys.ts";
import { workLabel } from "../../../sagas/call-labels.ts";
import { findStep, type SagaModel, sagaModelOf } from "../../../sagas/saga-model.ts";
import { serviceOfGroup, stepOfCompensation } from "../../../sagas/saga-names.ts";
import { readCallErrors } from "../effects/read-call-errors.ts";
import { isOfEarlierLife } from "../instances/life-sql.ts";
import { readDisplayRedaction } from "../projects/read-redaction.ts";
import type { Sql } from "../sql.ts";

export interface DescribedLetter extends LetterWork {
  readonly id: string;
  readonly subject: string;
  /** What the service or the code threw, masked. If nothing was thrown, what the dead letter reports. */
  readonly error: string;
  /** Whether any attempt may have taken effect. */
  readonly isInDoubt: boolean;
  /** Set if its step is declared `readOnly`. */
  readonly isReadOnly?: true;
  /** Whether its provider can be asked about it. */
  readonly canBeAsked: boolean;
}

const READ_LETTERS = `
  SELECT l.id, l.consumer, l.source, l.reason, l.machine_id AS "machineId", l.subject, l.work_key AS "workKey",
         l.event_type AS "eventType", l.cause_title AS title, l.errors, l.states, l.chart_id AS "chartId",
         CASE WHEN l.source = 'state' THEN l.snapshot END AS snapshot, ${isOfEarlierLife("l")} AS "isEarlier",
         (SELECT e.ref FROM sagascope.effect e WHERE e.id = l.effect_id) AS ref,
         (SELECT m.keys -> 'current' FROM sagascope.machine m WHERE m.machine_id = l.machine_id) AS keys,
         (SELECT v.content_hash FROM sagascope.machine_version v WHERE v.id = l.chart_id) AS hash
  FROM sagascope.dead_letter l WHERE l.id = ANY ($1::text[])`;

const READ_CHARTS =
  "SELECT content_hash AS hash, chart FROM sagascope.machine_version WHERE id = ANY ($1::int[])";

interface Row extends Pick<DescribedLetter, "id" | "consumer" | "source" | "reason"> {
  readonly machineId: string | null;
  readonly subject: string;
  readonly workKey: string;
  readonly eventType: string;
  readonly title: string;
  readonly errors: readonly Partial<Record<"name" | "code" | "source" | "report", string>>[];
  readonly states: readonly string[] | null;
  readonly chartId: number | null;
  readonly hash: string | null;
  readonly snapshot: unknown;
  readonly isEarlier: boolean;
  readonly ref: string | null;
  readonly keys: DeclaredKeys["current"] | null;
}

/** In place of the engine's report, which names one item. */
const SUCCESS_TEXT = "the service reported a success after the instance had gone on";
const SUCCESS_TEXTS_BY_REPORT: Readonly<Record<string, string>> = {
  "result-lost": "the call succeeded, but its result was not stored",
  missed: "its event arrived, but the saga did not take it",
};
const CACHED_MAX = 500;
const sagasByHash = new Map<string, SagaModel | undefined>();

/** Describe a few dead letters, such as one of each cause. Ids that do not exist are left out. */
export async function describeLetters(
  sql: Sql,
  ids: readonly string[],
): Promise<readonly DescribedLetter[]> {
  if (ids.length === 0) return [];
  const rows = await sql.query<Row>("read dead letters to describe", READ_LETTERS, [ids]);
  const refOf = (row: Row): string =>
    stepRefOfLetter(row.workKey) ?? row.ref ?? row.eventType.replace("error.platform.", "");
  // These hold the engine's report or a lookup's error. The call has the error that was thrown.
  const indirect = rows.filter(({ errors, isEarlier }) => {
    if (isEarlier) return false;
    const { name, code } = errors.at(-1) ?? {};
    return name === "UnknownOutcome" || name === "LateSuccess" || code === "LOOKUP_FAILED";
  });
  // In turn, because `sql` may be a transaction.
  const sagas = await readSagas(sql, rows);
  const redaction = await readDisplayRedaction(sql);
  const calls = await readCallErrors(
    sql,
    indirect.map((row) => ({ machineId: row.consumer, subject: row.subject, ref: refOf(row) })),
  );
  return rows.map((row) => {
    const { id, consumer, subject, source, reason, errors } = row;
    const redactor = redaction.of(row.machineId ?? undefined);
    const name = errors.at(-1)?.name;
    const success = SUCCESS_TEXTS_BY_REPORT[errors.at(-1)?.report ?? ""] ?? SUCCESS_TEXT;
    const own = name === "LateSuccess" ? success : lastErrorText(errors, redactor);
    const saga = sagas.get(row.hash ?? "");
    const place = placeOf(row, saga);
    const isReadOnly = saga !== undefined && findStep(saga, place.name)?.isReadOnly === true;
    const isCallInDoubt = source === "effect" && isInDoubt(errors) && !isReadOnly;
    const isOpen = reason === "paused" ? isCallInDoubt : name === "UnknownOutcome";
    return {
      ...{ id, consumer, subject, source, reason },
      ...place,
      ...(reason === "unknown_outcome" && saga === undefined && { isMachineCall: true }),
      error: calls[indirect.indexOf(row)]?.error ?? own ?? redactor.redactText(row.title),
      isInDoubt: reason === "unknown_outcome" || isCallInDoubt,
      ...(isReadOnly && { isReadOnly }),
      canBeAsked: isOpen && row.keys?.[callIdOf(refOf(row))]?.hasLookup === true,
    };
  });
}

function placeOf(row: Row, saga: SagaModel | undefined): Pick<LetterWork, "name" | "step"> {
  const found = saga && stepOf(row, saga);
  if (saga === undefined || found === undefined)
    return { name: (row.source === "state" && row.states?.[0]) || workLabel(row.eventType) };
  const { step: name, isCompensation, isItem = false } = found;
  const hasCompensation = findStep(saga, name)?.compensation !== undefined;
  return { name, step: { isCompensation, isItem, hasCompensation } };
}

function stepOf(
  { source, reason, workKey, ref: callRef, errors, snapshot, states }: Row,
  saga: SagaModel,
): { step: string; isCompensation: boolean; isItem?: boolean } | undefined {
  const ref = stepRefOfLetter(workKey) ?? callRef;
  if (ref !== null) {
    const { step, isCompensation } = ownerOfCall(saga, { ref });
    // A replay of an unknown outcome runs the compensation, whose error then replaces the report.
    const hasUndoFailed = reason === "unknown_outcome" && !isOutcomeReport(errors.at(-1)?.name);
    const isItem = itemIndexOf(ref) !== undefined;
    return { step, isCompensation: isCompensation || hasUndoFailed, isItem };
  }
  if (source === "state") {
    const step =
      failureIn(snapshot)?.step ??
      saga.steps.find(({ name }) => errors.some((one) => isErrorOfUndo(one, name)))?.name;
    return step === undefined ? undefined : { step, isCompensation: true };
  }
  const paused = saga.steps.find(
    (step) => step.kind === "request" && states?.includes(step.request.paused ?? ""),
  );
  return paused && reason === "paused" ? { step: paused.name, isCompensation: false } : undefined;
}

/** For a machine that leaves its snapshot out of dead letters. */
function isErrorOfUndo({ source = "" }: Row["errors"][number], step: string): boolean {
  return stepOfCompensation(serviceOfGroup(source) ?? source) === step;
}

async function readSagas(
  sql: Sql,
  rows: readonly Row[],
): Promise<ReadonlyMap<string, SagaModel | undefined>> {
  const sagas = new Map(sagasByHash);
  const missing = rows.flatMap(({ hash, chartId }) => (hash && !sagas.has(hash) ? chartId : []));
  if (missing.length === 0) return sagas;
  const charts = await sql.query<{ hash: string; chart: unknown }>("read charts", READ_CHARTS, [
    missing,
  ]);
  if (sagasByHash.size > CACHED_MAX) sagasByHash.clear();
  for (const { hash, chart } of charts) {
    const saga = sagaModelOf(parseChart(chart));
    sagas.set(hash, saga);
    sagasByHash.set(hash, saga);
  }
  return sagas;
}
