import { gather } from "../../../kernel/gather.ts";
import { asPiece } from "../../../kernel/pieced-text.ts";
import { resultText } from "../../../kernel/result-texts.ts";
import { WITHDRAWN_QUEUE } from "../../../ports/call-limits.ts";
import { ENDING } from "../../../ports/ending-calls.ts";
import type { Settlement, StepCommit } from "../../../ports/step-commit.ts";
import { checked } from "../checked.ts";
import { escapedJson } from "../escaped-json.ts";
import { overRows, splitLargeRows } from "../over-rows.ts";
import type { Statement } from "../statement.ts";

/**
 * A call can end only while it is pending and its lease token matches. The check uses `finished_at`, because a
 * condition on `status` would let the planner choose the index of all pending calls.
 *
 * A call that succeeded on its first attempt drops its copy of a large context. Other calls keep it, because the
 * secrets in it are needed to mask their errors. A later attempt may drop that of a failed call; see `writeEffects`.
 */
const updateEnded = overRows(
  "end service calls",
  { id: "bigint", token: "bigint", status: "text", outcome: "json", is_result: "int" },
  (rows) =>
    checked(
      "service call",
      `
  UPDATE sagascope.effect e
  SET status = s.status, output = CASE WHEN s.status = 'done' THEN s.outcome END, is_result = s.is_result::boolean,
      errors = CASE WHEN s.status = 'done' THEN e.errors ELSE s.outcome END,
      call = CASE WHEN e.brief_call IS NOT NULL AND s.status = 'done' AND e.attempts = 1 AND e.deaths = 0
                       AND e.errors::text = '[]' AND e.late IS NULL THEN e.brief_call::json ELSE e.call END,
      brief_call = CASE WHEN s.status = 'failed' THEN e.brief_call END, finished_at = clock_timestamp(), leased_by = NULL, leased_until = NULL, alone = false
  FROM ${rows} s
  WHERE e.id = s.id AND e.token = s.token AND e.finished_at IS NULL`,
      6,
    ),
);

/**
 * Restarts a dead-lettered call with the same idempotency key. The operator command that requested the retry waits for
 * the outcome.
 */
const RESTART_EFFECTS = checked(
  "service call",
  `
  UPDATE sagascope.effect e
  SET status = 'pending', attempts = 0, due_at = clock_timestamp(), finished_at = NULL, command_id = s.command_id,
      replay = s.replay::json, accepted_at = NULL,
      leased_by = NULL, leased_until = NULL
  FROM unnest($1::bigint[], $2::text[], $3::text[]) AS s (id, command_id, replay)
  WHERE e.id = s.id AND e.status = 'dead'`,
  4,
);

const REOPEN_EFFECTS = checked(
  "service call",
  `
  UPDATE sagascope.effect e
  SET status = 'pending', finished_at = NULL, command_id = s.command_id, replay = s.replay::json
  FROM unnest($1::bigint[], $2::text[], $3::text[], $4::text[]) AS s (id, expected, command_id, replay)
  WHERE e.id = s.id AND e.status = 'dead' AND e.command_id IS NOT DISTINCT FROM s.expected`,
  5,
);

/**
 * Cancels calls for an operator, provided that each still has the status that was read earlier. A call that has since
 * ended or been dead-lettered needs different handling.
 */
const CUT_EFFECTS = checked(
  "service call",
  `
  UPDATE sagascope.effect e
  SET status = 'cancelled', finished_at = clock_timestamp(), leased_by = NULL, leased_until = NULL
  FROM unnest($1::bigint[], $2::text[], $3::bigint[]) AS s (id, status, token)
  WHERE e.id = s.id AND e.status = s.status AND (s.token IS NULL OR e.token = s.token)`,
  4,
);

const DROP_WAITING_ITEMS = `
  WITH groups AS MATERIALIZED (
    SELECT machine_id, subject, revision FROM sagascope.effect WHERE id = ANY ($1::bigint[]) AND items ? 'total'
  )
  DELETE FROM sagascope.effect e USING groups g
  WHERE e.machine_id = g.machine_id AND e.subject = g.subject AND e.revision = g.revision AND e.status = 'waiting'`;

const WITHDRAW_EFFECTS = `
  UPDATE sagascope.effect e
  SET queue = '${WITHDRAWN_QUEUE}', due_at = least(e.due_at, clock_timestamp())
  FROM unnest($1::text[], $2::text[], $3::text[]) AS s (machine_id, subject, ref)
  WHERE e.machine_id = s.machine_id AND e.subject = s.subject AND e.ref = s.ref AND e.kind = 'invoke' AND e.finished_at IS NULL`;

/** Revives dead-lettered calls `e`; see `ENDING`. Add the conditions that select them with `AND`. */
export const reviveSql = (from: string): string => `
  UPDATE sagascope.effect e
  SET status = 'pending', finished_at = NULL, queue = '${WITHDRAWN_QUEUE}', due_at = clock_timestamp(), accepted_at = NULL,
      attempts = greatest(0, e.attempts - 1), command_id = NULL, replay = '${JSON.stringify(ENDING)}'
  FROM ${from}
  WHERE e.kind = 'invoke' AND (e.status = 'dead') IS TRUE AND e.replay::text IS DISTINCT FROM '${JSON.stringify(ENDING)}'`;

const ERRORS = `(${escapedJson("e.errors")})::jsonb`;

/** The condition of `endsInRefusal`. */
const ENDS_IN_REFUSAL = `${ERRORS} -> -1 ->> 'refusal' = 'definite'
  AND (${ERRORS} -> -1 ?| '{found,child}' OR (e.deaths = 0 AND NOT ${ERRORS} @> '[{"outcomeUnknown": true}]'))`;

/** The condition of `neverConnected`. */
const NEVER_CONNECTED = `e.deaths = 0
  AND (SELECT bool_and(one ? 'isUnsent') FROM jsonb_array_elements(${ERRORS}) one)`;

/** Follows `WITHDRAW_EFFECTS`, so that its snapshot includes a dead letter's commit that the withdrawal has waited for. */
const REVIVE_EFFECTS = `${reviveSql("unnest($1::text[], $2::text[], $3::text[], $4::int[]) AS s (machine_id, subject, ref, if_refused)")}
    AND e.machine_id = s.machine_id AND e.subject = s.subject AND e.ref = s.ref AND (s.if_refused = 0 OR (${ENDS_IN_REFUSAL}) OR (${NEVER_CONNECTED}))`;

/** Cancels the open calls of exited states, stores the attempted ones as abandoned, and finishes any replay command that was retrying one of them. */
const CANCEL_EFFECTS = `
  WITH cancelled AS (
    UPDATE sagascope.effect e
    SET status = 'cancelled', finished_at = clock_timestamp()
    FROM unnest($1::text[], $2::text[], $3::text[]) AS s (machine_id, subject, ref)
    WHERE e.machine_id = s.machine_id AND e.subject = s.subject AND e.ref = s.ref
      AND e.kind = 'invoke' AND e.status IN ('pending', 'dead')
    RETURNING e.id, e.project, e.command_id, e.leased_until, e.deaths > 0 OR e.errors::text <> '[]' AS has_failed
  ), abandoned AS (
    INSERT INTO sagascope.abandoned_call (effect_id, project, ending, due_at)
    SELECT id, project, CASE WHEN leased_until IS NULL THEN 'stopped' ELSE 'running' END, coalesce(leased_until, clock_timestamp())
    FROM cancelled WHERE leased_until IS NOT NULL OR has_failed
    ON CONFLICT DO NOTHING
  )
  UPDATE sagascope.operator_command c
  SET status = 'done', finished_at = clock_timestamp(), claimed_until = NULL,
      result = (coalesce(c.result::jsonb, '{}') || '{"outcome": "cancelled"}')::json
  FROM cancelled WHERE c.id = cancelled.command_id AND c.status = 'running'`;

type Ended = Extract<
  Settlement,
  { readonly kind: "effect-done" | "effect-failed" | "effect-dead" }
>;
type Restart = Extract<Settlement, { readonly kind: "effect-again" }>;
type Reopening = Extract<Settlement, { readonly kind: "effect-reopened" }>;
type Cut = Extract<Settlement, { readonly kind: "effect-cut" }>;

const STATUS = { "effect-done": "done", "effect-failed": "failed", "effect-dead": "dead" } as const;

/**
 * The statements that record the outcomes of calls. They fail if a call is no longer pending under its lease.
 *
 * @param resultIds - the calls whose outputs snapshots may refer to
 */
export function endEffects(
  ended: readonly Ended[],
  resultIds: ReadonlySet<string | undefined>,
): readonly Statement[] {
  if (ended.length === 0) return [];
  const rows = ended.map((one) => [
    one.effectId,
    one.token,
    STATUS[one.kind],
    one.kind === "effect-done" ? asPiece(resultText(one.output)) : JSON.stringify(one.errors),
    resultIds.has(one.effectId) ? 1 : null,
  ]);
  return splitLargeRows(rows).map((group) => updateEnded(group, group.length));
}

/** The statement that restarts dead-lettered calls. It fails if a call is not dead-lettered. */
export function restartDeadEffects(restarts: readonly Restart[]): readonly Statement[] {
  if (restarts.length === 0) return [];
  const values = [
    restarts.map((settlement) => settlement.effectId),
    restarts.map((settlement) => settlement.commandId),
    restarts.map((settlement) => JSON.stringify(settlement.replay)),
    restarts.length,
  ];
  return [{ operation: "restart service calls", text: RESTART_EFFECTS, values }];
}

/** The statement that reopens dead-lettered calls. It must precede {@link endEffects}. */
export function reopenDeadEffects(reopenings: readonly Reopening[]): readonly Statement[] {
  if (reopenings.length === 0) return [];
  const values = [
    reopenings.map(({ effectId }) => effectId),
    reopenings.map(({ expectedCommandId }) => expectedCommandId ?? null),
    reopenings.map(({ commandId }) => commandId),
    reopenings.map(({ replay }) => JSON.stringify(replay)),
    reopenings.length,
  ];
  return [{ operation: "reopen paused calls", text: REOPEN_EFFECTS, values }];
}

/** The statements that cancel calls for an operator. They fail if a call's status has changed since it was read. */
export function cutEffects(cut: readonly Cut[]): readonly Statement[] {
  if (cut.length === 0) return [];
  const values = [
    cut.map((settlement) => settlement.effectId),
    cut.map((settlement) => settlement.status),
    cut.map((settlement) => settlement.token ?? null),
    cut.length,
  ];
  return [
    { operation: "interrupt service calls", text: CUT_EFFECTS, values },
    { operation: "interrupt service calls", text: DROP_WAITING_ITEMS, values: values.slice(0, 1) },
  ];
}

/**
 * The statements that move withdrawn and revived calls to `WITHDRAWN_QUEUE` and make them due. They must run after the
 * commits' new calls are written.
 */
export function withdrawEffects(commits: readonly StepCommit[]): readonly Statement[] {
  const calls = gather(commits, ({ machineId, subject, settlements }) =>
    settlements
      .filter((one) => one.kind === "effect-withdrawn" || one.kind === "effect-revived")
      .map((settlement) => ({ machineId, subject, ...settlement })),
  );
  if (calls.length === 0) return [];
  const withdrawn = calls.filter((call) => call.kind === "effect-withdrawn");
  const revived = calls.filter((call) => call.kind === "effect-revived");
  const keysOf = (some: typeof calls) => [
    some.map((call) => call.machineId),
    some.map((call) => call.subject),
    some.map((call) => call.ref),
  ];
  const withdrawal = {
    operation: "withdraw service calls",
    text: WITHDRAW_EFFECTS,
    values: keysOf(withdrawn),
  };
  const values = [...keysOf(revived), revived.map((call) => Number(call.onlyIfRefused === true))];
  const revival = { operation: "revive service calls", text: REVIVE_EFFECTS, values };
  return [
    ...(withdrawn.length === 0 ? [] : [withdrawal]),
    ...(revived.length === 0 ? [] : [revival]),
  ];
}

/** Cancel the open calls of exited states. A call already in flight returns as a late result. */
export function cancelEffects(
  cancelled: readonly {
    readonly machineId: string;
    readonly subject: string;
    readonly ref: string;
  }[],
): readonly Statement[] {
  if (cancelled.length === 0) return [];
  const values = [
    cancelled.map((effect) => effect.machineId),
    cancelled.map((effect) => effect.subject),
    cancelled.map((effect) => effect.ref),
  ];
  return [{ operation: "cancel service calls", text: CANCEL_EFFECTS, values }];
}
