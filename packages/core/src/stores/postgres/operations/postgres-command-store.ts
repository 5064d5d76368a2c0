import { StoreUnavailableError } from "../../../kernel/errors.ts";
import { groupCalls, upToWeight } from "../../../kernel/group-calls.ts";
import type { CommandStore } from "../../../ports/engine-store.ts";
import { findLetters } from "../dead-letters/find-letter.ts";
import { isLastSendUnconfirmed } from "../dead-letters/last-send.ts";
import { postgresImportedLetters } from "../dead-letters/postgres-imported-letters.ts";
import { EFFECT_COLUMNS, type EffectRow, toEffect } from "../effects/effect-row.ts";
import { escapedJson } from "../escaped-json.ts";
import { findNewEvidence } from "../replay-jobs/find-new-evidence.ts";
import type { SqlPool } from "../sql.ts";
import { COMMAND_LEASE_MS, claimCommands } from "./claim-commands.ts";
import { findLateReport } from "./find-late-report.ts";
import { findRevision } from "./find-revision.ts";
import { findCalls, findWork } from "./find-work.ts";
import { listLastActions } from "./list-last-actions.ts";

/** Maximum dead letters per statement, when concurrent requests for dead letters are batched. */
const LETTERS_PER_READ_MAX = 200;

const FIND_EFFECT = `SELECT ${EFFECT_COLUMNS} FROM sagascope.effect e WHERE id = $1`;

const FIND_SELECTION_TIME = `
  SELECT s.created_at AS at FROM sagascope.replay_job j JOIN sagascope.letter_selection s ON s.no = j.selection_no WHERE j.id = $1`;

const LIST_OTHER_ROUTES = `
  SELECT s.topic, s.type, s.sink AS "machineId", s.event, s.key_from AS "keyFrom", t.key_from AS "topicKeyFrom"
  FROM sagascope.subscription s LEFT JOIN sagascope.topic t ON t.name = s.topic
  WHERE s.topic = $1 AND s.project <> $2 AND s.kind = 'queue' AND s.type <> '*' ORDER BY s.type, s.sink`;

/** A command that waits for its call has no `claimed_until`. */
const RELEASE_COMMAND = `
  UPDATE sagascope.operator_command SET status = 'waiting', claimed_by = NULL, claimed_until = NULL
  WHERE id = $1 AND status = 'running' AND claimed_by = $2 AND claimed_until IS NOT NULL`;

const FINISH_COMMAND = `
  UPDATE sagascope.operator_command
  SET status = $2, result = $3::json, finished_at = clock_timestamp(), claimed_until = NULL,
      parameters = CASE WHEN ${escapedJson("parameters")} -> 'edit' IS NULL THEN parameters ELSE '{}'::json END
  WHERE id = $1 AND status = 'running'`;

/** {@link CommandStore} for one worker, on PostgreSQL. */
export function postgresCommandStore(
  sql: SqlPool,
  owner: { readonly project: string; readonly workerId: string },
): CommandStore {
  return {
    claimCommands: (shards, limit) =>
      claimCommands(sql, { ...owner, leaseMs: COMMAND_LEASE_MS }, shards, limit),
    findLetter: groupCalls({
      run: (letterIds: readonly string[]) => findLetters(sql, owner.project, letterIds),
      choose: upToWeight(() => 1, LETTERS_PER_READ_MAX),
      groupsMax: 1,
      isShared: (error) => error instanceof StoreUnavailableError,
    }),
    isLastSendUnconfirmed: (letterIds) => isLastSendUnconfirmed(sql, letterIds),
    findSelectionTime: async (jobId) =>
      (await sql.query<{ at: Date }>("find time of selection", FIND_SELECTION_TIME, [jobId]))[0]
        ?.at,
    imported: postgresImportedLetters(sql, owner.project),

    findEffect: async (effectId) => {
      const [row] = await sql.query<EffectRow>("find service call", FIND_EFFECT, [effectId]);
      return row === undefined ? undefined : { ...toEffect(row), status: row.status };
    },

    findWork: (key) => findWork(sql, owner.project, key),
    listOtherRoutes: (topic) =>
      sql.query("list routes of other projects", LIST_OTHER_ROUTES, [topic, owner.project]),
    findRevision: (key, revision) => findRevision(sql, key, revision),
    findCalls: (key, refs, upToRevision) => findCalls(sql, key, refs, upToRevision),
    findNewEvidence: (jobId, letterId) => findNewEvidence(sql, jobId, letterId),
    findLateReport: (commandId, letterId) => findLateReport(sql, commandId, letterId),
    listLastActions: (keys) => listLastActions(sql, keys),

    releaseCommand: async (commandId) =>
      void (await sql.query("release command", RELEASE_COMMAND, [commandId, owner.workerId])),
    finishCommand: async (commandId, status, result) => {
      await sql.query("finish command", FINISH_COMMAND, [
        commandId,
        status,
        JSON.stringify(result),
      ]);
      const payload = JSON.stringify({ c: [commandId] });
      await sql.query("notify of changes", "SELECT pg_notify('sagascope_change', $1)", [payload]);
    },
  };
}
