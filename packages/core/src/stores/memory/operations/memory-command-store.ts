import type { JsonValue } from "../../../kernel/json.ts";
import { readJson } from "../../../kernel/read-json.ts";
import { instanceTarget } from "../../../operations/commands/command-request.ts";
import type { CommandStore, InstanceKey } from "../../../ports/engine-store.ts";
import type { CommandRecord, PastAction, RevisionRecord } from "../../../ports/records.ts";
import { ANY_TYPE } from "../../../projects/names.ts";
import { finishCommand } from "../commit/finish-commands.ts";
import { memoryImportedLetters } from "../dead-letters/memory-imported-letters.ts";
import { toEffectRecord } from "../effects/to-effect-record.ts";
import type { MemoryDatabase } from "../memory-database.ts";
import type { MemoryWorker } from "../memory-worker.ts";
import { findNewEvidence } from "../replay-jobs/find-new-evidence.ts";
import type { CommandRow, HistoryRow } from "../rows.ts";
import { keyOf } from "../table.ts";
import { findCalls, findWork } from "./find-work.ts";
import { toLetterRecord } from "./to-letter-record.ts";

/**
 * The lease duration of a command, long enough for any dry run. A dead worker holds a command for at most this long.
 */
const COMMAND_LEASE_MS = 15_000;

/** {@link CommandStore} of one worker in process memory. */
export function memoryCommandStore(
  db: MemoryDatabase,
  { project, workerId }: MemoryWorker,
): CommandStore {
  return {
    claimCommands: async (shards, limit) =>
      db.transaction(() =>
        claimable(db, project, new Set(shards))
          .slice(0, limit)
          .map((row) => {
            const claimedUntilMs = db.nowMs() + COMMAND_LEASE_MS;
            db.commands.put(row.id, {
              ...row,
              status: "running",
              claimedBy: workerId,
              claimedUntilMs,
            });
            const lease = db.shards.get(keyOf(project, row.shard ?? ""));
            if (lease === undefined) return toCommandRecord(row);
            // For another worker's shard, the token matches no lease.
            const token = (lease.owner ?? workerId) === workerId ? String(lease.token) : "-1";
            return { ...toCommandRecord(row), fence: { shard: lease.shard, token } };
          }),
      ),

    findLetter: async (letterId) => {
      const row = db.letters.rows().find(({ id }) => id === letterId);
      return row?.project === project ? toLetterRecord(row) : undefined;
    },
    isLastSendUnconfirmed: async (letterIds) =>
      db.audit
        .rows()
        .filter(({ target }) => letterIds.some((id) => target === `dead letter ${id}`))
        .findLast(({ outcome }) => outcome === "unknown" || outcome === "processed")?.outcome ===
      "unknown",
    findSelectionTime: async (jobId) =>
      db.selections.get(db.jobs.get(jobId)?.selectionId ?? "")?.cutOffAt,
    imported: memoryImportedLetters(db, project),

    findEffect: async (effectId) => {
      const row = db.effects.get(effectId);
      return row === undefined ? undefined : { ...toEffectRecord(db, row), status: row.status };
    },

    findWork: async (key) => findWork(db, project, key),
    listOtherRoutes: async (topic) =>
      db.subscriptions
        .rows()
        .filter((row) => row.topic === topic && row.project !== project)
        .filter(({ kind, type }) => kind === "queue" && type !== ANY_TYPE)
        .map((row) => ({
          ...row,
          machineId: row.sink,
          topicKeyFrom: db.topics.get(topic)?.keyFrom,
        })),
    findRevision: async ({ machineId, subject }, revision) => {
      const row = db.history.get(keyOf(machineId, subject, revision));
      return row === undefined ? undefined : toRevision(row);
    },
    findCalls: async (key, refs, upToRevision) => findCalls(db, key, refs, upToRevision),
    findNewEvidence: async (jobId, letterId) => findNewEvidence(db, jobId, letterId),
    findLateReport: async (commandId, letterId) => {
      const report = db.letters.rows().find(({ id }) => id === letterId)?.lateReport;
      const known = db.commands.get(commandId)?.knownOccurrences ?? 0;
      return report && { ...report, isNew: report.occurrence > known };
    },
    listLastActions: async (keys) => listLastActions(db, keys),

    releaseCommand: async (commandId) => {
      const row = db.commands.get(commandId);
      if (row?.status !== "running" || row.claimedBy !== workerId || !row.claimedUntilMs) return;
      const released = { ...row, status: "waiting", claimedUntilMs: undefined } as const;
      db.transaction(() => db.commands.put(commandId, released));
    },
    finishCommand: async (commandId, status, result) => {
      db.transaction(() =>
        finishCommand(db, { kind: "command-finished", commandId, status, result }),
      );
    },
  };
}

function listLastActions(db: MemoryDatabase, keys: readonly InstanceKey[]): readonly PastAction[] {
  const letters = db.letters
    .rows()
    .filter((row) =>
      keys.some((key) => key.subject === row.subject && key.machineId === row.consumer),
    )
    .map(({ id }) => `dead letter ${id}`);
  const targets = new Set([...keys.map(instanceTarget), ...letters]);
  return db.audit
    .rows()
    .filter(({ target, outcome }) => targets.has(target) && outcome !== "refused")
    .flatMap(({ target, actor, action, at, outcome, detail }) => {
      const { commandId, force, isFollowUp = false } = JSON.parse(detail);
      const isRequest = letters.includes(target) ? force !== undefined : outcome === "requested";
      return isRequest || commandId === undefined
        ? []
        : { commandId, actor, action, at, isFollowUp };
    })
    .reverse();
}

/** Commands that are unclaimed or whose claim has expired, oldest first. */
function claimable(
  db: MemoryDatabase,
  project: string,
  shards: ReadonlySet<number>,
): readonly CommandRow[] {
  const nowMs = db.nowMs();
  const isFree = ({ status, claimedUntilMs }: CommandRow) =>
    status === "waiting" ||
    (status === "running" && claimedUntilMs !== undefined && claimedUntilMs < nowMs);
  return db.commands
    .rows()
    .filter((row) => row.project === project && isFree(row))
    .filter(({ shard }) => shard === undefined || shards.has(shard))
    .sort((first, second) => first.requestedAtMs - second.requestedAtMs);
}

function toCommandRecord(row: CommandRow): CommandRecord {
  const { id, kind, target, parameters, dryRun, force, reason, actor } = row;
  const why = reason === undefined ? {} : { reason };
  return { id, kind, target, parameters, dryRun, force, ...why, actor };
}

function toRevision({ revision, chartId, phase, states, snapshot }: HistoryRow): RevisionRecord {
  return { revision, chartId, phase, states, snapshot: readJson(snapshot) as JsonValue };
}
