import type { JsonValue } from "../../../kernel/json.ts";
import { redactWhatFits } from "../../../kernel/redaction/redact-what-fits.ts";
import type { Redactor } from "../../../kernel/redaction/redactor.ts";
import { maskLedger } from "../../../ledger/entries/ledger-of.ts";
import type { SagaLedger } from "../../../ledger/entries/saga-ledger.ts";
import { progressOf } from "../../../ledger/entries/saga-progress.ts";
import {
  type RemainingEffect,
  remainingEffectsOf,
} from "../../../operations/diagnosis/in-effect.ts";
import { lacksAnswer } from "../../../operations/diagnosis/restart-advice.ts";
import { failureFactsOf } from "../../../operations/diagnosis/saga-facts.ts";
import type { InstanceFacts, SubjectFacts } from "../../../operations/diagnosis/subject-facts.ts";
import { parentOf } from "../../../ports/child-calls.ts";
import { maskLastLookup } from "../../../ports/last-lookup.ts";
import type { LedgerEntry } from "../../../ports/ledger-entry.ts";
import type { PastCall } from "../../../ports/records.ts";
import type { DisplayRedaction } from "../../../projects/redaction-rules.ts";
import { sagaModelOf } from "../../../sagas/saga-model.ts";
import { LOOKUP_PREFIX } from "../../../sagas/saga-names.ts";
import { hasFailedToCompensate, hasPausedRequest } from "../../../sagas/saga-state.ts";
import { readLedger, readLedgers } from "../instances/read-ledger.ts";
import { findRevision } from "../operations/find-revision.ts";
import type { Sql } from "../sql.ts";

/** How many of the steps that remain in effect are listed. Those in doubt come first. */
const EFFECTS_MAX = 100;

const READ_RESULTS = `
  SELECT (SELECT e.output FROM sagascope.effect e
          WHERE e.machine_id = k.machine_id AND e.subject = k.subject AND e.idempotency_key = k.key AND e.status = 'done'
            AND NOT starts_with(e.ref, '${LOOKUP_PREFIX}')
          ORDER BY e.revision DESC LIMIT 1) AS output,
         CASE WHEN row_number() OVER (PARTITION BY k.machine_id, k.subject ORDER BY k.n) = 1 THEN (
           SELECT sagascope.whole(i.snapshot) FROM sagascope.instance i WHERE i.machine_id = k.machine_id AND i.subject = k.subject) END AS snapshot
  FROM unnest($1::text[], $2::text[], $3::text[]) WITH ORDINALITY AS k (machine_id, subject, key, n) ORDER BY k.n`;

/** The snapshot of a saga that has ended in `failed` or `compensationFailed`, and its calls that have errors. */
export interface FailedRow {
  readonly snapshot: unknown;
  readonly calls: readonly Pick<PastCall, "ref" | "errors">[];
}

/** How a saga belongs to the subject that is diagnosed. */
interface Role extends Pick<SubjectFacts, "letters"> {
  /** Whether it is the subject's own, or heads a family elsewhere in its story. `letters` are those of its family. */
  readonly isOwn: boolean;
  /** Whether a machine that is not a saga has invoked it. Such a machine has no ledger that would list its steps. */
  readonly isInvoked: boolean;
  /** Whether it or a descendant has a follow-up, or a step that was recorded as undone by hand. */
  readonly needsLedger: boolean;
}

/**
 * Add a saga's ledger, failure and remaining effects, all masked. Reading a ledger loads every call of the family, so
 * that is done only if something has gone wrong.
 */
export async function withSagaFacts(
  sql: Sql,
  { letters, isOwn, isInvoked, needsLedger }: Role,
  instance: InstanceFacts,
  failed: FailedRow | null,
  redaction: DisplayRedaction,
): Promise<InstanceFacts> {
  const saga = sagaModelOf(instance.chart);
  const isTroubled =
    failed !== null ||
    needsLedger ||
    instance.status === "cancelled" ||
    instance.calls.some(({ isDead }) => isDead) ||
    hasPausedRequest(instance) ||
    letters.some((letter) => isOwn || letter.subject === instance.subject);
  const reading = saga && isTroubled ? await readLedger(sql, instance) : undefined;
  if (saga === undefined || reading === undefined) return instance;
  const { ledger } = reading;
  const redactor = redaction.of(instance.machineId);
  const before = hasFailedToCompensate(instance)
    ? await findRevision(sql, instance, instance.revision - 1)
    : undefined;
  const failure =
    failed === null
      ? undefined
      : failureFactsOf(saga, { ...failed, snapshotBefore: before?.snapshot, ledger }, redactor);
  return {
    ...instance,
    ...(instance.status === "cancelled" ? { cancellation: failure } : { failure }),
    isChild: parentOf(reading.instance.snapshot) && true,
    ledger: maskLedger(ledger, redactor, reading.instance.snapshot),
    reading,
    lastLookups: lastLookupsOf(reading, redactor),
    effects: isOwn || isInvoked ? await readEffects(sql, instance, ledger, redaction) : undefined,
  };
}

function lastLookupsOf(
  { records, instance }: SagaLedger,
  redactor: Redactor,
): InstanceFacts["lastLookups"] {
  const mask = (text: string): string => redactor.redactErrorText(text, instance.snapshot);
  return new Map(
    records.followUps?.map(({ key, pending }) => [
      records.calls.find((call) => call.idempotencyKey === key)?.stepIdempotencyKey ?? key,
      maskLastLookup(pending?.lastLookup, mask),
    ]),
  );
}

/** See `SubjectFacts.letterOwners`. A ledger covers its whole family, but only some descendants are among the instances. */
export async function readLetterOwners(
  sql: Sql,
  instances: readonly InstanceFacts[],
): Promise<ReadonlyMap<string, SagaLedger>> {
  const keyOf = (one: Pick<InstanceFacts, "machineId" | "subject">): string =>
    `${one.machineId}\0${one.subject}`;
  const known = new Set(instances.filter(({ reading }) => reading).map(keyOf));
  const unread = instances
    .flatMap((instance) => remainingEffectsOf(instance, instance.ledger ?? []))
    .filter((effect) => lacksAnswer(effect) && !known.has(keyOf(effect)));
  const owners = new Map(unread.map((effect) => [keyOf(effect), effect]));
  const readings = await readLedgers(sql, [...owners.values()]);
  return new Map(
    readings.flatMap((reading) => reading.records.letters.map(({ id }) => [id, reading] as const)),
  );
}

async function readEffects(
  sql: Sql,
  root: InstanceFacts,
  ledger: readonly LedgerEntry[],
  redaction: DisplayRedaction,
): Promise<InstanceFacts["effects"]> {
  const all = remainingEffectsOf(root, ledger);
  const rank = ({ standing }: RemainingEffect): number => Number(standing === "in-effect");
  const kept = new Set(all.toSorted((one, other) => rank(one) - rank(other)).slice(0, EFFECTS_MAX));
  const effects = all.filter((effect) => kept.has(effect));
  if (effects.length === 0) return undefined;
  const rows = await sql.query<{ readonly output: JsonValue; readonly snapshot: unknown }>(
    "read results in effect",
    READ_RESULTS,
    (["machineId", "subject", "key"] as const).map((field) =>
      effects.map((effect) => effect[field] ?? null),
    ),
  );
  const listed = effects.map((effect, at): RemainingEffect => {
    const { machineId, subject, step, item, isSuperseded } = effect;
    const { snapshot } =
      rows[effects.findIndex((one) => one.machineId === machineId && one.subject === subject)] ??
      {};
    const { result: ofStep } = progressOf({ name: step }, { status: "", states: [], snapshot });
    // In place of an item's unknown outcome, the step's result holds the error that it tolerated.
    const isUnknown = effect.standing === "in-doubt" || effect.declared === "resolved";
    const ofItem =
      item !== undefined && !isUnknown && Array.isArray(ofStep) ? ofStep[item] : undefined;
    const result =
      rows[at]?.output ?? (isSuperseded ? undefined : item === undefined ? ofStep : ofItem);
    if (result === undefined || result === null) return effect;
    return { ...effect, result: redactWhatFits(redaction.of(machineId), result).value };
  });
  return { listed, count: all.length };
}
