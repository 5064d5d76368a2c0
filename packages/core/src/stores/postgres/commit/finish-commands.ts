import { storable } from "../../../dead-letters/message-view.ts";
import type { Settlement } from "../../../ports/step-commit.ts";
import { checked } from "../checked.ts";
import { escapedJson } from "../escaped-json.ts";
import { overRows } from "../over-rows.ts";
import type { Statement } from "../statement.ts";
import { COMMANDS_CHANNEL } from "../workers/channels.ts";

/**
 * Finishes running commands. `|| ''` stops the planner from scanning the index of open commands once per row, which it
 * would do because it estimates that index to be empty.
 */
const FINISH_COMMANDS = overRows(
  "finish commands",
  { id: "text", status: "text", result: "json" },
  (rows) =>
    checked(
      "operator command",
      `
  UPDATE sagascope.operator_command c
  SET status = s.status, result = s.result, finished_at = clock_timestamp(), claimed_until = NULL,
      parameters = CASE WHEN ${escapedJson("c.parameters")} -> 'edit' IS NULL THEN c.parameters ELSE '{}'::json END
  FROM ${rows} s
  WHERE c.id = s.id AND c.status || '' = 'running'`,
      4,
    ),
);

/**
 * Records a command's progress while the service call that it replays is in flight. The command stays open, and needs
 * no lease because the call has one.
 */
const NOTE_PROGRESS = checked(
  "operator command",
  `
  UPDATE sagascope.operator_command c
  SET result = s.result::json, claimed_until = NULL
  FROM unnest($1::text[], $2::text[]) AS s (id, result)
  WHERE c.id = s.id AND c.status = 'running'`,
  3,
);

const CONCLUDE_COMMANDS = `
  UPDATE sagascope.operator_command c
  SET status = 'done', finished_at = clock_timestamp(), claimed_until = NULL,
      result = (coalesce(c.result::jsonb, '{}') || s.ending::jsonb)::json
  FROM unnest($1::text[], $2::text[]) AS s (id, ending)
  WHERE c.id = s.id AND c.status = 'running'`;

const REQUEST_RESUME = `
  WITH inserted AS (
    INSERT INTO sagascope.operator_command (id, project, kind, target, parameters, dry_run, force, reason, actor, shard)
    VALUES ($1, $2, 'resume', $3::json, $4::json, false, false, $5, $6, sagascope.shard_of($7::text))
    RETURNING project)
  SELECT pg_notify('${COMMANDS_CHANNEL}', project) FROM inserted`;

type SettlementOf<Kind> = Extract<Settlement, { readonly kind: Kind }>;

/**
 * The statement that finishes commands. It fails if a command has already finished, so a replay happens only once. It
 * also clears the parameters of an edit, which may contain secrets.
 */
export function finishCommands(
  finished: readonly SettlementOf<"command-finished">[],
): readonly Statement[] {
  if (finished.length === 0) return [];
  const rows = finished.map((one) => [one.commandId, one.status, JSON.stringify(one.result)]);
  return [FINISH_COMMANDS(rows, finished.length)];
}

/**
 * The statement that records the progress of commands. It fails if a command has already finished, so a command
 * restarts a call only once.
 */
export function noteCommandProgress(
  again: readonly SettlementOf<"effect-again" | "command-waits">[],
): readonly Statement[] {
  if (again.length === 0) return [];
  const values = [
    again.map((settlement) => settlement.commandId),
    again.map((settlement) => JSON.stringify(settlement.progress)),
    again.length,
  ];
  return [{ operation: "record command progress", text: NOTE_PROGRESS, values }];
}

/** The statements that store follow-up commands, one each, because they are rare. */
export function requestResumes(
  project: string,
  requested: readonly SettlementOf<"resume-requested">[],
): readonly Statement[] {
  return requested.map(({ commandId, target, parameters, reason, actor }) => ({
    operation: "request a resume",
    text: REQUEST_RESUME,
    values: [
      commandId,
      project,
      JSON.stringify(target),
      JSON.stringify(parameters),
      reason,
      actor,
      target.subject,
    ],
  }));
}

/** Finish commands whose retried service call has ended. */
export function concludeCommands(
  concluded: readonly SettlementOf<"command-concluded">[],
): readonly Statement[] {
  if (concluded.length === 0) return [];
  const values = [
    concluded.map((settlement) => settlement.commandId),
    concluded.map(({ outcome, error }) => JSON.stringify(storable({ outcome, error }))),
  ];
  return [{ operation: "conclude commands", text: CONCLUDE_COMMANDS, values }];
}
