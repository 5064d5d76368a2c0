import { parseChart } from "../../../charts/parse-chart.ts";
import type { SagaReading } from "../../../client/client-store.ts";
import { WAITING_EVENT_SUFFIX } from "../../../dead-letters/envelope-work-key.ts";
import { defaultEventName, isCancelOrUndo } from "../../../envelope/event-names.ts";
import { readJson } from "../../../kernel/read-json.ts";
import { type SagaLedger, sagaLedgerOf } from "../../../ledger/entries/saga-ledger.ts";
import { awaitedChildOf } from "../../../ports/child-calls.ts";
import type { InstanceKey } from "../../../ports/engine-store.ts";
import { lateFactsOf, lateOutputOf } from "../../../ports/late-output.ts";
import type {
  KeyCall,
  PastCall,
  PastLetter,
  SagaPast,
  SagaRecords,
} from "../../../ports/records.ts";
import { type SagaModel, sagaModelOf } from "../../../sagas/saga-model.ts";
import { LOOKUP_PREFIX, stepOfCompensation } from "../../../sagas/saga-names.ts";
import { toEffectRecord } from "../effects/to-effect-record.ts";
import type { MemoryDatabase } from "../memory-database.ts";
import { toLetterRecord } from "../operations/to-letter-record.ts";
import type { EffectRow } from "../rows.ts";
import { keyOf } from "../table.ts";
import { loadWork } from "./load-work.ts";

/** By the row of a chart. Reading a family's ledger would otherwise parse each member's chart once per ancestor. */
const models = new WeakMap<object, SagaModel | undefined>();

function modelOf(row: { readonly chart: unknown }): SagaModel | undefined {
  if (!models.has(row)) models.set(row, sagaModelOf(parseChart(row.chart)));
  return models.get(row);
}

/** A saga with its unmasked ledger; undefined if the instance does not exist or is not a saga. */
export function readLedger(
  db: MemoryDatabase,
  key: InstanceKey,
): (SagaReading & SagaLedger) | undefined {
  const instance = loadWork(db, [key], []).instance(key);
  const stored = db.charts.rows().find(({ id }) => id === instance?.chartId);
  const saga = stored && modelOf(stored);
  return (
    instance &&
    saga && {
      ...sagaLedgerOf(
        saga,
        instance,
        withChildren(db, findSagaRecords(db, key)),
        db.machines.get(key.machineId)?.mayRemain,
      ),
      instance,
    }
  );
}

/** A {@link SagaPast} without the children. */
export function findOwnPast(db: MemoryDatabase, key: InstanceKey): SagaPast {
  const isCancelRequested = db.events
    .rows()
    .some((row) => row.subject === key.subject && isCancelOrUndo(defaultEventName(row.type)));
  return { ...findSagaRecords(db, key), isCancelRequested };
}

/** See `LaneStore.findKeyCalls`. */
export function findKeyCalls(
  db: MemoryDatabase,
  { machineId, subject }: InstanceKey,
  keys: readonly string[],
): readonly KeyCall[] {
  return db.effects
    .rows()
    .filter((row) => row.machineId === machineId && row.subject === subject)
    .filter(
      ({ idempotencyKey, ref }) => keys.includes(idempotencyKey) && !ref.startsWith(LOOKUP_PREFIX),
    )
    .sort((first, second) => first.id - second.id)
    .map((row) => ({
      ...toPastCall(db, row),
      output:
        row.status === "done"
          ? readJson(row.output ?? "null")
          : lateOutputOf([row.late ?? null]).lateOutput,
    }));
}

export function toPastCall(db: MemoryDatabase, row: EffectRow): PastCall {
  const { call, ...record } = toEffectRecord(db, row);
  return {
    ...record,
    ...(row.startedAtMs !== undefined && { ageMs: db.nowMs() - row.startedAtMs }),
    ...(row.found && { found: row.found }),
    ...(row.notes && { notes: row.notes }),
    ...(call.hasLookup && { hasLookup: true }),
    ...(call.replays && { replays: call.replays }),
    ...lateFactsOf(row.late ?? null),
    isSupplied: row.items?.isSupplied === true,
    answer: row.items?.answer ?? null,
    status: row.status,
    stepIdempotencyKey: call.stepIdempotencyKey,
    child: awaitedChildOf(call.progress),
  };
}

/** The {@link SagaRecords} without the children. */
function findSagaRecords(db: MemoryDatabase, { machineId, subject }: InstanceKey): SagaRecords {
  const rows = db.effects
    .rows()
    .filter((row) => row.machineId === machineId && row.subject === subject);
  const calls = rows
    .filter(({ kind, ref }) => kind === "invoke" || stepOfCompensation(ref) !== undefined)
    .sort((first, second) => first.revision - second.revision || first.id - second.id)
    .map((row) => toPastCall(db, row));
  const followUps = rows
    .filter(({ ref, status }) => ref.startsWith(LOOKUP_PREFIX) && status === "pending")
    .filter(({ commandId }) => commandId === undefined)
    .map((row) => ({ key: row.idempotencyKey, pending: toEffectRecord(db, row).pending ?? null }));
  const letters = findPastLetters(db, { machineId, subject });
  const { undoneByHand } = db.instances.get(keyOf(machineId, subject)) ?? {};
  return { calls, followUps, letters, ...(undoneByHand && { undoneByHand }) };
}

function withChildren<Records extends SagaRecords>(db: MemoryDatabase, records: Records): Records {
  const { calls } = records;
  const keys = new Map(calls.flatMap(({ child }) => (child ? [[child.subject, child]] : [])));
  const children = [...keys.values()].flatMap((key) => {
    const found = readLedger(db, key);
    return found
      ? [[key.subject, { ...key, phase: found.instance.phase, ledger: found.ledger }] as const]
      : [];
  });
  return { ...records, children: new Map(children) };
}

/** See `LaneStore.findPastLetters`. */
export function findPastLetters(
  db: MemoryDatabase,
  { machineId, subject }: InstanceKey,
): readonly PastLetter[] {
  const current = db.instances.get(keyOf(machineId, subject))?.revision;
  return db.letters
    .rows()
    .filter((row) => row.consumer === machineId && row.subject === subject)
    .filter(
      ({ reason, source, revision, resolvedAtMs, workKey }) =>
        workKey.endsWith(WAITING_EVENT_SUFFIX) ||
        reason === "unknown_outcome" ||
        reason === "unused_event" ||
        (source === "state" && revision === current) ||
        (source === "effect" && resolvedAtMs === undefined),
    )
    .sort((first, second) => first.lastSeenAtMs - second.lastSeenAtMs)
    .map((row) => {
      const { id, workKey, source, effectId = null, resolution = null, revision = null } = row;
      const errorName = toLetterRecord(row).errorName ?? null;
      const isSent = row.sentOccurrence === row.occurrences;
      const sent = { isSent, sentOccurrence: row.sentOccurrence ?? null };
      const answers = { resolution, earlierAnswers: row.earlierAnswers ?? null };
      const report = row.errors.at(-1)?.report ?? null;
      return { id, workKey, source, effectId, errorName, report, ...sent, ...answers, revision };
    });
}
