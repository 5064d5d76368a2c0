import {
  ABOVE_TROUBLED_CHILDREN,
  HOLD_KEY_PREFIX,
  isCauseOfStep,
  isEventOfLetter,
  RECENT_RUNS,
  STOP_OF_CHILD,
} from "@sagascope/core/internal";
import pg from "pg";
import { sourcesAmong } from "../../lib/role-scope.ts";
import { NotByMachineError } from "./errors.ts";

/**
 * SQL condition for the causes of the role's dead letters, and for those causes' families (the fingerprint up to the
 * dot), whose notes the causes inherit.
 */
const OWN_CAUSES = `fingerprint IN (
  SELECT unnest(ARRAY[fingerprint, split_part(fingerprint, '.', 1)]) FROM sagascope.dead_letter WHERE $OWN)`;

/**
 * SQL condition for the role's selections. Excludes a selection with an empty hash: retention is deleting it, so it has
 * lost the dead letters that identify its owner.
 */
const OWN_SELECTION =
  "hash <> '' AND (machine_id = ANY($M) OR (machine_id IS NULL AND NOT EXISTS ($OTHERS WHERE i.selection_no = letter_selection.no AND $OTHER)))";

/**
 * SQL condition for the gates and pauses of the role's services. A named limit belongs to no machine, so it is visible only
 * if one of the role's machines declares it, or has a call that waits for it.
 */
const OWN_TARGETS = `substring(target FROM '^service:([^/]*)/') = ANY($M)
  OR (starts_with(target, 'limit:') AND (project, target) IN (
    SELECT project, gate FROM sagascope.effect WHERE gate IS NOT NULL AND status = 'pending' AND machine_id = ANY($M)
    UNION ALL SELECT project, jsonb_path_query(gate_targets, '$.*[*]') #>> '{}' FROM sagascope.machine_version WHERE machine_id = ANY($M)))`;

/**
 * For each table, the SQL condition for the rows that a limited role may read; any other table is refused. `$M` stands
 * for the role's machines, `$S` for its dead-letter sources, and `$OWN` for the condition that a dead letter belongs to
 * one of them.
 */
const ROWS_BY_TABLE: Readonly<Record<string, string>> = {
  instance: "machine_id = ANY($M)",
  instance_address: "machine_id = ANY($M)",
  instance_field: "machine_id = ANY($M)",
  instance_note: "machine_id = ANY($M)",
  saga_failure: "machine_id = ANY($M)",
  left_effect: "machine_id = ANY($M)",
  left_effect_change: "machine_id = ANY($M)",
  outcome_tally: "machine_id = ANY($M)",
  outcome_change: "machine_id = ANY($M)",
  outcome_progress: "true", // names no machine
  searchable_field: "machine_id = ANY($M)",
  history: "machine_id = ANY($M)",
  effect: "machine_id = ANY($M)",
  timer: "machine_id = ANY($M)",
  inbox: "split_part(scope, '/', 2) = ANY($M)",
  machine: "machine_id = ANY($M)",
  machine_version: "machine_id = ANY($M)",
  dead_letter: "$OWN",
  dead_letter_occurrence: "letter_id IN ($LETTERS)",
  letter_field:
    "EXISTS (SELECT FROM sagascope.dead_letter WHERE id = letter_field.letter_id AND $OWN OFFSET 0)",
  letter_group: OWN_CAUSES,
  letter_note: OWN_CAUSES,
  // Tallies are keyed by consumer name. Filtering by that name is safe, because a machine never shares its name with a
  // relay or feed.
  letter_tally: "consumer = ANY($M || $S)",
  letter_tally_change: "consumer = ANY($M || $S)",
  letter_source: "name = ANY($S)",
  work_count: "machine_id = ANY($M)",
  work_entry: "machine_id = ANY($M)",
  // Events published or consumed by one of the role's machines, successfully or not. Matching on the event id alone
  // would be unsafe, because senders choose the ids.
  event: `machine_id = ANY($M)
    OR EXISTS (SELECT 1 FROM sagascope.history h
               WHERE h.machine_id = ANY($M) AND h.subject = event.subject AND ${isCauseOfStep("event", "h")})
    OR EXISTS (SELECT 1 FROM sagascope.dead_letter d
               WHERE d.machine_id = ANY($M) AND d.subject = event.subject AND ${isEventOfLetter("event", "d")})`,
  asyncapi_document: "kind = 'machine' AND name = ANY($M)",
  operator_command: "target->>'machineId' = ANY($M) OR target->>'letterId' IN ($LETTERS)",
  audit_entry:
    "chain_target IN (SELECT 'dead letter ' || id FROM sagascope.dead_letter WHERE $OWN)",
  delivery: "sink = ANY($M)",
  subscription: "sink = ANY($M)",
  // External producers on topics that the machines consume. These rows name no machine.
  observer: "topic IN (SELECT topic FROM sagascope.subscription WHERE sink = ANY($M))",
  topic: "name IN (SELECT topic FROM sagascope.subscription WHERE sink = ANY($M))",
  project_revision: "false", // its receivers and subject prefixes may be those of other teams
  receiver_reading: "false",
  broker_survey: "false",
  // Observed orders belong to no machine.
  observed_index: "false",
  observed_order: "false",
  observed_step: "false",
  observed_visit: "false",
  order_field: "false",
  pipe_sample: "kind = 'queue' AND name = ANY($M)",
  redaction_rule: "true", // all rows, because other machines' rules also mask shared data
  remembered_place: "true", // all rows, because the queries already filter by user
  saved_view: "NOT shared", // shared views are hidden, because they may name other machines
  worker: "true", // needed for the banner that warns that no worker is running; the workers page is still refused
  oldest_release: "true", // the diagnosis offers an undo only after `migrate --require`
  call_permit: "machine_id = ANY($M)",
  service_limit: "machine_id = ANY($M)",
  service_gate: OWN_TARGETS,
  service_pause: OWN_TARGETS,
  lane_shard: "true", // needed to report stalled work; the rows name no machine
  share: "true", // names no machine
  // Holds decide whether the role's own instances are overdue. No query returns their values.
  setting: `key IN ('asyncapi.public', 'approval.required') OR starts_with(key, '${HOLD_KEY_PREFIX}')`,
  letter_selection: OWN_SELECTION,
  approval: `target_id IN (SELECT id FROM sagascope.letter_selection WHERE ${OWN_SELECTION})`,
  letter_selection_item: "letter_id IN ($LETTERS) OR selection_no IN ($SELECTIONS)",
  replay_job: `selection_no IN ($SELECTIONS)
    OR (kind IN ('replay', 'resolve', 'lookup') AND NOT EXISTS ($OTHERS WHERE i.selection_no = replay_job.selection_no AND $OTHER))`,
  replay_item:
    "letter_id IN ($LETTERS) OR job_no IN (SELECT no FROM sagascope.replay_job WHERE selection_no IN ($SELECTIONS))",
};

/** Sagascope's SQL functions that read no table, and `whole`, which reads only the results of the saga whose row it is given. */
const SAFE_FUNCTIONS: ReadonlySet<string> = new Set([
  "shard_of",
  "letter_state",
  "tally_hour",
  "search_key",
  "address_digest",
  "error_words",
  "event_key",
  "whole",
]);

/**
 * The only fragments that read other machines' rows, matched by their whole text. They say that one of the role's own sagas
 * has a child that needs a person, and return nothing of that child but its machine. The runs of schedules are only joined to
 * the role's own instances, whose subjects already contain the schedule's name.
 */
const ACROSS_MACHINES = [
  { text: STOP_OF_CHILD, narrowed: () => STOP_OF_CHILD },
  { text: RECENT_RUNS, narrowed: () => RECENT_RUNS },
  {
    text: ABOVE_TROUBLED_CHILDREN,
    narrowed: (machines: readonly string[]) =>
      `SELECT * FROM (${ABOVE_TROUBLED_CHILDREN}) ancestors WHERE machine_id = ANY(${arrayOf(machines)})`,
  },
];

const LETTERS = "SELECT id FROM sagascope.dead_letter WHERE $OWN";
/** SQL for the role's selections of instances. Each such selection belongs to one machine. */
const SELECTIONS = "SELECT no FROM sagascope.letter_selection WHERE machine_id = ANY($M)";
const OTHERS = `SELECT 1 FROM sagascope.letter_selection_item i
  LEFT JOIN sagascope.dead_letter d ON d.id = i.letter_id`;
const OTHER = "($OWN) IS NOT TRUE";
const OF_MACHINES = "machine_id = ANY($M)";
const OF_MACHINES_OR_SOURCES = `(${OF_MACHINES} OR (source = 'external' AND consumer = ANY($S)))`;
const QUALIFIED = /"sagascope"\."(\w+)"|\bsagascope\.(\w+)/g;
const TRANSACTION = /^\s*(BEGIN|COMMIT|ROLLBACK|SET TRANSACTION)\b/i;

/**
 * Rewrite a statement so that it sees only the rows of `machines`. Each Sagascope table is shadowed by a filtered
 * common table expression of the same name, which PostgreSQL inlines. This needs no session setting or database role,
 * so it also works behind a pooler and for a superuser.
 *
 * @throws {NotByMachineError} if the statement reads an unlisted table, calls an unlisted Sagascope function or is not
 *   a SELECT
 */
export function narrowSql(text: string, machines: readonly string[]): string {
  if (TRANSACTION.test(text)) return text;
  const tables = new Set<string>();
  const unqualify = (part: string): string =>
    part.replace(QUALIFIED, (all, quoted?: string, plain?: string) => {
      const table = quoted ?? plain ?? "";
      if (SAFE_FUNCTIONS.has(table)) return all;
      if (!Object.hasOwn(ROWS_BY_TABLE, table)) throw new NotByMachineError(table);
      tables.add(table);
      return `"${table}"`;
    });
  const narrow = (part: string, [kept, ...others] = ACROSS_MACHINES): string =>
    kept
      ? part
          .split(kept.text)
          .map((one) => narrow(one, others))
          .join(kept.narrowed(machines))
      : unqualify(part);
  const rest = narrow(text).trimStart();
  if (!/^(WITH|SELECT)\b/i.test(rest)) throw new NotByMachineError("a change");
  if (tables.size === 0) return rest;
  const expressions = [...tables].map((table) => expressionOf(table, machines)).join(", ");
  const own = /^WITH\s+(RECURSIVE\s+)?/i.exec(rest);
  if (own === null) return `WITH ${expressions} ${rest}`;
  return `WITH ${own[1] ?? ""}${expressions}, ${rest.slice(own[0].length)}`;
}

function expressionOf(table: string, machines: readonly string[]): string {
  const sources = sourcesAmong(machines);
  const rows = (ROWS_BY_TABLE[table] ?? "false")
    .replaceAll("$LETTERS", LETTERS)
    .replaceAll("$SELECTIONS", SELECTIONS)
    .replaceAll("$OTHERS", OTHERS)
    .replaceAll("$OTHER", OTHER)
    .replaceAll("$OWN", sources.length === 0 ? OF_MACHINES : OF_MACHINES_OR_SOURCES)
    // Replace `$M` and `$S` in one pass, because a substituted name may itself contain a placeholder.
    .replace(/\$[MS]/g, (found) => arrayOf(found === "$M" ? machines : sources));
  return `"${table}" AS NOT MATERIALIZED (SELECT * FROM sagascope."${table}" WHERE ${rows})`;
}

function arrayOf(names: readonly string[]): string {
  return `ARRAY[${names.map((name) => pg.escapeLiteral(name)).join(", ")}]::text[]`;
}
