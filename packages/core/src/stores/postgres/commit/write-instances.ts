import { isNextStep, type Settlement, type StepCommit } from "../../../ports/step-commit.ts";
import { checked } from "../checked.ts";
import { checkKeyTags } from "../instances/key-tags.ts";
import { overRows, type Row, splitLargeRows } from "../over-rows.ts";
import type { Statement } from "../statement.ts";
import type { SharedTexts } from "./shared-texts.ts";

const COLUMNS = {
  machine_id: "text",
  subject: "text",
  chart_id: "int",
  revision: "int",
  status: "text",
  phase: "text",
  states: "text[]",
  snapshot: "json",
} as const;

const insertInstances = overRows(
  "create instances",
  { ...COLUMNS, correlation_id: "text", accepted_ms: "bigint" },
  (rows) => `
  INSERT INTO sagascope.instance
    (machine_id, subject, chart_id, revision, status, phase, states, snapshot, correlation_id, accepted_at, project, finished_at)
  SELECT i.${Object.keys(COLUMNS).join(", i.")}, i.correlation_id, to_timestamp(i.accepted_ms / 1000::float8), $11,
         CASE WHEN i.status <> 'active' THEN clock_timestamp() END FROM ${rows} i`,
);

/** Compare-and-set: nothing is written if the revision has changed. */
const updateInstances = overRows("move instances", { ...COLUMNS, expected: "int" }, (rows) =>
  checked(
    "instance",
    `
  UPDATE sagascope.instance t
  SET chart_id = i.chart_id, revision = i.revision, status = i.status, phase = i.phase, states = i.states,
      snapshot = i.snapshot, updated_at = clock_timestamp(),
      finished_at = CASE WHEN i.status <> 'active' THEN clock_timestamp() END
  FROM ${rows} i
  WHERE t.machine_id = i.machine_id AND t.subject = i.subject AND t.revision = i.expected`,
    10,
  ),
);

/**
 * Restarts the time budget of active instances. If an effect id is given, that effect must be a service call, because a
 * replayed action does not restart the budget.
 */
const markResumed = overRows(
  "restart time budgets",
  { machine_id: "text", subject: "text", effect_id: "bigint" },
  (rows) => `
  UPDATE sagascope.instance t SET resumed_at = clock_timestamp()
  FROM ${rows} i
  WHERE t.machine_id = i.machine_id AND t.subject = i.subject AND t.status = 'active'
    AND (i.effect_id IS NULL OR EXISTS (SELECT FROM sagascope.effect e WHERE e.id = i.effect_id AND e.kind = 'invoke'))`,
);

const RESUMING_EVENTS: ReadonlySet<string> = new Set([
  "operator.restart",
  "operator.resume",
  "operator.rewind",
]);

type WithInstance = StepCommit & { readonly instance: NonNullable<StepCommit["instance"]> };

const HOLD_INSTANCES = `
  SELECT sagascope.expect_rows('instance', cardinality($3::int[]), count(*)::int)
  FROM unnest($1::text[], $2::text[], $3::int[]) AS k (machine_id, subject, revision) CROSS JOIN LATERAL (
    SELECT FROM sagascope.instance WHERE machine_id = k.machine_id AND subject = k.subject AND revision = k.revision FOR SHARE) held`;

/** The statement that keeps instances unchanged until the commit ends. It fails if one has changed or was deleted. */
export function holdInstances(
  read: readonly Extract<Settlement, { readonly kind: "instance-unchanged" }>[],
): readonly Statement[] {
  if (read.length === 0) return [];
  const fields = ["machineId", "subject", "revision"] as const;
  const values = fields.map((field) => read.map((one) => one[field]));
  return [{ operation: "check instances", text: HOLD_INSTANCES, values }];
}

const RECORD_ENTRIES = `
  UPDATE sagascope.instance SET undone_by_hand = $3::json WHERE machine_id = $1 AND subject = $2`;

/** The statements for `entries-recorded` settlements. */
export function recordEntries(
  recorded: readonly Extract<Settlement, { readonly kind: "entries-recorded" }>[],
): readonly Statement[] {
  return recorded.map(({ machineId, subject, undoneByHand }) => ({
    operation: "record entries as undone by hand",
    text: RECORD_ENTRIES,
    values: [machineId, subject, JSON.stringify(undoneByHand)],
  }));
}

/** The statements that create instances. They fail if an instance was created concurrently, or has an outdated key tag. */
export function createInstances(
  project: string,
  texts: SharedTexts,
  commits: readonly StepCommit[],
): readonly Statement[] {
  const created = withInstance(commits).filter((commit) => commit.instance.expectedRevision === 0);
  if (created.length === 0) return [];
  const rows = created.map((commit) => [
    ...rowOf(texts, commit),
    commit.instance.correlationId,
    commit.instance.acceptedAtMs ?? null,
  ]);
  return [insertInstances(rows, project), checkKeyTags(created)];
}

/**
 * The statements that update instances. They fail if an instance's revision has changed. For consecutive steps of one
 * instance, only the last snapshot is written.
 */
export function advanceInstances(
  texts: SharedTexts,
  commits: readonly StepCommit[],
): readonly Statement[] {
  const moved = withInstance(commits).filter((commit) => commit.instance.expectedRevision > 0);
  if (moved.length === 0) return [];
  const rows: Row[] = [];
  let expected: number | undefined;
  for (const [at, commit] of moved.entries()) {
    expected ??= commit.instance.expectedRevision;
    if (isNextStep(commit, moved[at + 1])) continue;
    rows.push([...rowOf(texts, commit), expected]);
    expected = undefined;
  }
  return splitLargeRows(rows).map((group) => updateInstances(group, group.length));
}

/** An instance gets its full time budget back when an operator restarts its work. */
export function restartTimeBudgets(commits: readonly StepCommit[]): readonly Statement[] {
  const rows: Row[] = [];
  for (const { machineId, subject, history, settlements } of commits) {
    if (history && RESUMING_EVENTS.has(history.event)) rows.push([machineId, subject, null]);
    for (const settlement of settlements)
      if (settlement.kind === "effect-again") rows.push([machineId, subject, settlement.effectId]);
  }
  return rows.length === 0 ? [] : [markResumed(rows)];
}

function withInstance(commits: readonly StepCommit[]): readonly WithInstance[] {
  return commits.filter((commit): commit is WithInstance => commit.instance !== undefined);
}

function rowOf(texts: SharedTexts, { machineId, subject, instance }: WithInstance): Row {
  const { chartId, revision, status, phase, states } = instance;
  return [
    machineId,
    subject,
    chartId,
    revision,
    status,
    phase,
    texts.list(states),
    texts.json(instance.snapshot),
  ];
}
