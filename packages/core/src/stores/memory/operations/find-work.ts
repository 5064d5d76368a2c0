import type { InstanceKey } from "../../../ports/engine-store.ts";
import { lateOutputsOf } from "../../../ports/late-output.ts";
import type { EarlierCall, InstanceWork, OpenCall } from "../../../ports/records.ts";
import { isPaused } from "../effects/memory-gate-store.ts";
import { PAUSED_DUE_AT_MS } from "../effects/put-effect.ts";
import { toEffectRecord } from "../effects/to-effect-record.ts";
import { toTimerRecord } from "../lanes/to-timer-record.ts";
import type { MemoryDatabase } from "../memory-database.ts";
import type { EffectRow } from "../rows.ts";
import { toLetterRecord } from "./to-letter-record.ts";

/** An instance's open calls, timers and dead letters. */
export function findWork(db: MemoryDatabase, project: string, key: InstanceKey): InstanceWork {
  const isOurs = (row: InstanceKey) =>
    row.machineId === key.machineId && row.subject === key.subject;
  const calls = db.openEffects
    .rows()
    .filter(isOurs)
    .sort((first, second) => first.id - second.id)
    .map((row) => ({
      ...toEffectRecord(db, row),
      status: row.status as OpenCall["status"],
      ...(isInBackoff(db, row) && { isInBackoff: true as const }),
      ...(row.status === "pending" &&
        row.gate && {
          waitsFor: isPaused(db, row.project, row.gate.target)
            ? ("pause" as const)
            : ("outage" as const),
        }),
    }));
  const letters = db.letters
    .rows()
    .filter(
      (row) =>
        row.consumer === key.machineId &&
        row.subject === key.subject &&
        row.project === project &&
        row.resolvedAtMs === undefined,
    )
    .sort((first, second) => first.capturedAtMs - second.capturedAtMs)
    .map(toLetterRecord);
  const timers = db.timers
    .rows()
    .filter(isOurs)
    .sort((first, second) => first.dueAtMs - second.dueAtMs)
    .map(toTimerRecord);
  const cause = db.history
    .rows()
    .filter((row) => isOurs(row) && row.causeKind === "event")
    .sort((first, second) => second.revision - first.revision)[0];
  const causeEventId = cause === undefined ? {} : { causeEventId: cause.causeId };
  return { calls, timers, letters, ...causeEventId };
}

/** For each ref, the latest service call requested up to `upToRevision`, and whether it had finished by then. */
export function findCalls(
  db: MemoryDatabase,
  key: InstanceKey,
  refs: readonly string[],
  upToRevision: number,
): readonly EarlierCall[] {
  const rows = db.effects
    .rows()
    .filter(
      (row) =>
        row.machineId === key.machineId &&
        row.subject === key.subject &&
        row.kind === "invoke" &&
        refs.includes(row.ref) &&
        row.revision <= upToRevision,
    )
    .sort((first, second) => first.revision - second.revision);
  const wasOver = ({ ref, revision: asked }: EffectRow) =>
    db.history
      .rows()
      .some(
        ({ machineId, subject, revision, event }) =>
          machineId === key.machineId &&
          subject === key.subject &&
          revision > asked &&
          revision <= upToRevision &&
          [`done.invoke.${ref}`, `error.platform.${ref}`].includes(event),
      );
  const lateOf = ({ machineId, idempotencyKey }: EffectRow) =>
    db.effects
      .rows()
      .filter((row) => row.machineId === machineId && row.idempotencyKey === idempotencyKey)
      .flatMap(({ late }) => late ?? []);
  return [...new Map(rows.map((row) => [row.ref, row])).values()].map((row) => ({
    ...toEffectRecord(db, row),
    wasOver: wasOver(row),
    ...lateOutputsOf(lateOf(row)),
  }));
}

function isInBackoff(
  db: MemoryDatabase,
  { status, leasedBy, dueAtMs, errors, accepted }: EffectRow,
): boolean {
  const isDelayed = dueAtMs > db.nowMs() && dueAtMs < PAUSED_DUE_AT_MS;
  return (
    status === "pending" &&
    leasedBy === undefined &&
    isDelayed &&
    (errors.length > 0 || accepted !== undefined)
  );
}
