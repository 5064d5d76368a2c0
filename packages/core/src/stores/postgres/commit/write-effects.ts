import { gather } from "../../../kernel/gather.ts";
import type { PiecedText } from "../../../kernel/pieced-text.ts";
import { findCachedText } from "../../../kernel/result-texts.ts";
import { isOrderedAction } from "../../../ports/ordered-actions.ts";
import type { EffectRecord } from "../../../ports/records.ts";
import type { EffectCall, EffectWrite, StepCommit } from "../../../ports/step-commit.ts";
import type { CallRanks } from "../effects/call-ranks.ts";
import { inMs } from "../effects/effect-row.ts";
import { nextActionSql } from "../effects/next-actions.ts";
import { LARGE_SNAPSHOT_LENGTH } from "../history/snapshot-patch.ts";
import { overRows, type Row, splitLargeRows } from "../over-rows.ts";
import { storedCallText } from "../results/refer-to-results.ts";
import { isReferringText } from "../results/referring-text.ts";
import { isPieces, type Statement, type TextRow } from "../statement.ts";

export const WRITE_EFFECTS = "write service calls";

const COLUMNS = {
  machine_id: "text",
  subject: "text",
  revision: "int",
  ref: "text",
  kind: "text",
  src: "text",
  call: "json",
  idempotency_key: "text",
  cause_event_id: "text",
  cause_depth: "int",
  attempts: "int",
  brief_call: "json text",
  queue: "text",
  priority: "int",
} as const;

/**
 * Inserts calls together with their leases, so that they can start after the commit without a separate claim. A queued
 * call has no attempt or lease yet.
 */
const insertSql = (rows: string): string => `
  INSERT INTO sagascope.effect
    (project, shard, machine_id, subject, revision, ref, kind, src, call, idempotency_key, cause_event_id, cause_depth, attempts,
     brief_call, queue, priority, status, leased_by, token, leased_until, started_at)
  SELECT $15, sagascope.shard_of(e.subject), e.*, 'pending', CASE WHEN e.attempts = 1 THEN $16 END, 1,
         CASE WHEN e.attempts = 1 THEN clock_timestamp() + $17::double precision * interval '1 millisecond' END,
         CASE WHEN e.attempts = 1 THEN clock_timestamp() END
  FROM ${rows} e
  RETURNING id, ${inMs("created_at")}`;

const insertEffects = overRows(WRITE_EFFECTS, COLUMNS, insertSql);

/** Also returns whether an action's instance had no pending action before this statement, which saves a query. */
const insertWithActions = overRows(
  WRITE_EFFECTS,
  COLUMNS,
  (rows) => `${insertSql(rows)}, kind = 'action' AND NOT EXISTS (${nextActionSql("effect")})`,
);

/** Stands for the saga's input in a call's texts. JSON text never contains this character. */
const INPUT_MARK = 0x1f;
/** A shorter input is sent again, so that many calls share one statement. */
const SENT_ONCE_LENGTH_MIN = 32_000;

/** A saga's first call holds the input in its context, its event and its brief form. This statement sends it only once, as `$18`. */
const insertWithInput = overRows(WRITE_EFFECTS, { ...COLUMNS, call: "json text" }, (rows) => {
  const columns = Object.entries(COLUMNS).map(([name, type]) =>
    type.startsWith("json")
      ? `replace(${name}, chr(${INPUT_MARK}), $18::text)${type === "json" ? "::json" : ""} AS ${name}`
      : name,
  );
  return insertSql(`(SELECT ${columns.join(", ")} FROM ${rows} r)`);
});

const LINK_COMMAND = `
  UPDATE sagascope.effect SET command_id = $5, replay = $6::json
  WHERE machine_id = $1 AND subject = $2 AND revision = $3 AND ref = $4`;

/** Replaces the call before this one with its brief form, if that attempt has ended and had the same key. */
const DROP_EARLIER_CONTEXT = `
  UPDATE sagascope.effect SET call = brief_call::json, brief_call = NULL
  WHERE id = (
    SELECT id FROM sagascope.effect WHERE machine_id = $1 AND subject = $2 AND revision < $3 AND ref = $4
    ORDER BY revision DESC LIMIT 1)
    AND idempotency_key = $5 AND status IN ('failed', 'cancelled') AND brief_call IS NOT NULL`;

interface RequestedEffect {
  readonly commit: StepCommit;
  readonly effect: EffectWrite;
}

/** The service calls that the commits request, in order. */
export function requestedEffects(commits: readonly StepCommit[]): readonly RequestedEffect[] {
  return gather(commits, (commit) => commit.effects.map((effect) => ({ commit, effect })));
}

/**
 * Insert calls leased to this worker, with their first attempt counted. The inserts return their ids, which ascend in
 * input order.
 */
export function writeEffects(
  owner: {
    readonly project: string;
    readonly workerId: string;
    readonly leaseMs: number;
    readonly ranks: CallRanks;
  },
  requested: readonly RequestedEffect[],
): readonly Statement[] {
  const lease = [owner.project, owner.workerId, owner.leaseMs];
  let at = 0;
  const inserts = splitLargeRows(requested.map((one) => rowOf(one, owner.ranks))).map((group) => {
    const input = findCachedText(requested[at]?.effect.call.context.input) ?? "";
    const hasAction = requested
      .slice(at, at + group.length)
      .some(({ effect }) => isOrderedAction(effect));
    at += group.length;
    if (hasAction) return insertWithActions(group, ...lease);
    if (input.length < SENT_ONCE_LENGTH_MIN) return insertEffects(group, ...lease);
    const marked = group.map((row) => row.map((value) => withInputMarks(value, input)));
    return insertWithInput(marked, ...lease, input);
  });
  return [...inserts, ...requested.flatMap(linkCommand), ...requested.flatMap(dropEarlierContext)];
}

function withInputMarks(value: Row[number], input: string): Row[number] {
  if (!isPieces(value)) return value;
  const mark = String.fromCharCode(INPUT_MARK);
  const pieces = value.pieces.map((piece) => (piece === input ? mark : piece));
  return { pieces, length: pieces.reduce((sum, piece) => sum + piece.length, 0) };
}

/**
 * Only the first and the latest attempt of a saga's step keep a copy of a large context. The attempts between them have the
 * same input and results.
 */
function dropEarlierContext({ commit, effect }: RequestedEffect): readonly Statement[] {
  const { revision, ref, idempotencyKey, call } = effect;
  if ((call.earlierAttempts ?? 0) < 2 || !isLarge(storedCallText(commit, call))) return [];
  const values = [commit.machineId, commit.subject, revision, ref, idempotencyKey];
  return [{ operation: "drop an attempt's context", text: DROP_EARLIER_CONTEXT, values }];
}

/**
 * Link a call to its operator command in a separate statement. Few calls have a command, so the insert has no columns
 * for it.
 */
function linkCommand({ commit, effect }: RequestedEffect): readonly Statement[] {
  const { revision, ref, commandId, replay } = effect;
  if (commandId === undefined && replay === undefined) return [];
  const origin = replay === undefined ? null : JSON.stringify(replay);
  const values = [commit.machineId, commit.subject, revision, ref, commandId ?? null, origin];
  return [{ operation: "link a service call to its command", text: LINK_COMMAND, values }];
}

function rowOf({ commit, effect }: RequestedEffect, ranks: CallRanks): Row {
  const call = storedCallText(commit, effect.call);
  return [
    commit.machineId,
    commit.subject,
    effect.revision,
    effect.ref,
    effect.kind,
    effect.src,
    call,
    effect.idempotencyKey,
    effect.causeEventId,
    effect.causeDepth,
    effect.isQueued ? 0 : 1,
    isLarge(call) ? briefCall(commit, effect.call, call) : null,
    effect.queue ?? "",
    ranks.storedRankOf(effect.call.priority),
  ];
}

/** A call with references is large for its readers, however short its text. */
function isLarge(text: PiecedText): boolean {
  return text.length >= LARGE_SNAPSHOT_LENGTH || isReferringText(text);
}

/** The call's JSON without its context; null if dropping the context would save too little space. */
function briefCall(commit: StepCommit, call: EffectCall, text: PiecedText): PiecedText | null {
  const brief = storedCallText(commit, { ...call, context: {} });
  return isReferringText(text) || text.length - brief.length >= LARGE_SNAPSHOT_LENGTH
    ? brief
    : null;
}

/** The records of the inserted calls. Ids are assigned in input order, but `RETURNING` may return them in any order. */
export function writtenEffects(
  requested: readonly RequestedEffect[],
  rows: readonly TextRow[],
): readonly EffectRecord[] {
  const sorted = rows.toSorted(([one], [other]) => Number(one) - Number(other));
  // The insert does not see its own rows, so only an instance's first new action can be its next one.
  const withAction = new Set<string>();
  return requested
    .map(({ commit, effect }, at): EffectRecord => {
      const record = toRecord(commit, effect, sorted[at] ?? []);
      if (!isOrderedAction(effect)) return record;
      const instance = `${commit.machineId}\0${commit.subject}`;
      if (withAction.has(instance)) return record;
      withAction.add(instance);
      return sorted[at]?.[2] === "t" ? { ...record, isNextAction: true } : record;
    })
    .filter((_, at) => !requested[at]?.effect.isQueued);
}

function toRecord(commit: StepCommit, effect: EffectWrite, [id, atMs]: TextRow): EffectRecord {
  const { machineId, subject, instance } = commit;
  const { revision, ref, kind, src, call, idempotencyKey, causeEventId, causeDepth } = effect;
  const chartId = instance?.chartId ?? effect.chartId;
  return {
    id: String(id),
    token: "1",
    machineId,
    subject,
    revision,
    ref,
    kind,
    src,
    call,
    idempotencyKey,
    causeEventId,
    causeDepth,
    attempts: 1,
    deaths: 0,
    errors: [],
    startedAtMs: Number(atMs),
    ...(chartId === undefined ? {} : { chartId }),
    ...(effect.commandId === undefined ? {} : { commandId: effect.commandId }),
    ...(effect.replay === undefined ? {} : { replay: effect.replay }),
  };
}
