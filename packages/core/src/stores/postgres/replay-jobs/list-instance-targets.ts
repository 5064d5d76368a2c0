import {
  appliesToFailed,
  type BulkAction,
  type InstanceTarget,
  SELECTED_INSTANCES_MAX,
} from "../../../operations/jobs/bulk-action.ts";
import type { InstancePhase } from "../../../ports/step-commit.ts";
import { addressOf, fieldKeyOf } from "../../../projects/searchable-fields.ts";
import { equalValuePattern } from "../../../projects/value-comparison.ts";
import { ABOVE_FAILED_CHILDREN } from "../instances/display-status-sql.ts";
import { findRetryGroup } from "../retries/list-retry-groups.ts";
import { RETRYING_KEYS } from "../retries/retry-sql.ts";
import type { Sql } from "../sql.ts";

/** The instances of a machine that a bulk action applies to; omitted fields match everything. */
export interface InstanceTargetFilter {
  readonly machine: string;
  readonly version?: string;
  /** Only instances in this state or one of its child states. */
  readonly state?: string;
  readonly phase?: InstancePhase;
  /** The name of a searchable field, whose whole value must match `value`. */
  readonly field?: string;
  readonly value?: string;
  readonly subjects?: readonly string[];
  /** The id under which `project check --save` stored a group of instances. */
  readonly preview?: string;
  /** The fingerprint of a group of failed sagas. */
  readonly failure?: string;
  /** The fingerprint of a group of retrying instances. */
  readonly retrying?: string;
  /** Only instances that started at or after this instant, in ISO 8601. */
  readonly from?: string;
}

/** Reads one instance more than a selection can hold, so that `freezeInstances` can detect that there are too many. */
const LIST_TARGETS = `
  SELECT i.subject, i.revision FROM sagascope.instance i
  WHERE i.chart_id = ANY (ARRAY(
      SELECT id FROM sagascope.machine_version WHERE machine_id = $1 AND ($2::text IS NULL OR version = $2)))
    AND (NOT $17 OR (i.status = 'done' AND i.phase = 'completed'))
    AND ($10 OR $17 OR i.status = 'active' OR ($3 AND i.status = 'done' AND i.phase = 'failed')
         OR ($3 AND i.subject IN (SELECT subject FROM (${ABOVE_FAILED_CHILDREN}) k WHERE k.machine_id = $1)))
    AND ((NOT $10 AND $11::text IS NULL) OR i.subject IN (
      SELECT f.subject FROM sagascope.saga_failure f
      WHERE f.machine_id = $1 AND ($11::text IS NULL OR f.fingerprint = $11)))
    AND (NOT $13 OR i.subject IN (SELECT subject FROM (${RETRYING_KEYS}) k WHERE k.machine_id = $1))
    AND ($14::text[] IS NULL OR i.subject IN (SELECT unnest($14::text[])))
    AND ($12::timestamptz IS NULL OR i.started_at >= $12)
    AND ($4::text IS NULL OR EXISTS (SELECT FROM unnest(i.states) s WHERE s = $4 OR starts_with(s, $4 || '.')))
    AND ($5::text IS NULL OR i.phase = $5) AND ($6::text[] IS NULL OR i.subject = ANY ($6))
    AND ($8::text IS NULL OR i.subject IN (
      SELECT v.subject FROM sagascope.searchable_field f JOIN sagascope.instance_field v ON v.field_id = f.id
      WHERE f.machine_id = $1 AND NOT f.retired AND ($7::text IS NULL OR f.field = $7) AND v.key = $8 AND v.whole AND v.value ~ $16
      UNION ALL
      SELECT a.subject FROM sagascope.searchable_field f
      JOIN sagascope.instance_address a ON a.field_id = f.id AND a.digest = sagascope.address_digest(f.salt, $15)
      WHERE f.machine_id = $1 AND NOT f.retired AND ($7::text IS NULL OR f.field = $7)))
    AND ($9::text IS NULL OR i.subject IN (
      SELECT m.subject FROM sagascope.letter_selection s JOIN sagascope.letter_selection_item m ON m.selection_no = s.no
      WHERE s.id = $9 AND s.machine_id = $1))
  ORDER BY i.started_at, i.subject LIMIT ${SELECTED_INSTANCES_MAX + 1}`;

/** The instances that match a filter and that an action can apply to, oldest first. */
export async function listInstanceTargets(
  sql: Sql,
  filter: InstanceTargetFilter,
  action: Pick<BulkAction, "kind">,
): Promise<readonly InstanceTarget[]> {
  const { machine, version, state, phase, subjects, field, value, preview, retrying } = filter;
  const key = value === undefined ? undefined : fieldKeyOf(value);
  const values = [
    machine,
    version,
    appliesToFailed(action),
    state,
    phase,
    subjects,
    field,
    key,
    preview,
    action.kind === "restart",
    filter.failure,
    filter.from,
    action.kind === "retry",
    retrying === undefined
      ? undefined
      : ((await findRetryGroup(sql, retrying, machine))?.subjects ?? []),
    addressOf(value ?? ""),
    equalValuePattern(value ?? "", field),
    action.kind === "undo",
  ];
  return sql.query<InstanceTarget>(
    "list instances to select",
    LIST_TARGETS,
    values.map((each) => each ?? null),
  );
}
