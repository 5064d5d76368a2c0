import { createHash } from "node:crypto";
import { newId } from "../../../kernel/ids.ts";
import type { JsonObject } from "../../../kernel/json.ts";
import { OperationRefusedError } from "../../../operations/errors.ts";
import { failurePattern } from "../../../operations/failures/failure-group.ts";
import { suppliedMasks } from "../../../operations/instances/mask-findings.ts";
import {
  type BulkAction,
  type InstanceTarget,
  parseBulkAction,
  SELECTED_INSTANCES_MAX,
} from "../../../operations/jobs/bulk-action.ts";
import type { BulkActionKind } from "../../../ports/replay-jobs.ts";
import { withoutAddress } from "../../../projects/searchable-fields.ts";
import { refuseCopiedMask } from "../operations/find-copied-mask.ts";
import { requireVersion } from "../projects/find-chart.ts";
import { readDisplayRedaction } from "../projects/read-redaction.ts";
import { listRetryGroups } from "../retries/list-retry-groups.ts";
import { listFailureGroups } from "../saga-failures/list-failure-groups.ts";
import type { Sql, SqlPool } from "../sql.ts";
import { requireNoOlderWorkers } from "../workers/exclude-older-workers.ts";
import { LONG_STATEMENT } from "./long-statement.ts";

const SAMPLE_MAX = 5;

/** A frozen set of one machine's instances, with the action to apply. Start it with `startReplayJob`. */
export interface InstanceSelection {
  readonly id: string;
  readonly project: string;
  readonly machineId: string;
  readonly purpose: BulkActionKind;
  /** The action, with secrets masked. */
  readonly action: JsonObject;
  readonly instances: number;
  /** The subjects of the first few instances. */
  readonly sample: readonly string[];
  /** The named subjects that were not selected. They are not stored, so only a new selection has them. */
  readonly unselected?: readonly string[];
  readonly cutOffAt: Date;
  /** SHA-256 in hex over the machine, the masked action, and each subject with its revision. */
  readonly hash: string;
}

/** Writes the selection and its items. Each instance gets its own lane, so the items do not wait for each other. */
const FREEZE = `
  WITH made AS (
    INSERT INTO sagascope.letter_selection
      (id, project, machine_id, purpose, parameters, action, filter, created_by, hash, letters, subjects, cut_off_at, left_out)
    SELECT $1, project, machine_id, $3, $4::json, $5::json, $6::json, $7, $8, cardinality($9::text[]), cardinality($9::text[]),
           statement_timestamp(), '{}'
    FROM sagascope.machine WHERE machine_id = $2
    RETURNING no
  )
  INSERT INTO sagascope.letter_selection_item (selection_no, ordinal, subject, revision, lane, turn)
  SELECT made.no, t.n, t.subject, t.revision, t.n, 1
  FROM made, unnest($9::text[], $10::int[]) WITH ORDINALITY AS t (subject, revision, n)`;

const FIND = `
  SELECT id, project, machine_id AS "machineId", purpose, action, letters AS instances, cut_off_at AS "cutOffAt", hash,
         ARRAY(SELECT subject FROM sagascope.letter_selection_item
               WHERE selection_no = s.no AND ordinal <= ${SAMPLE_MAX} ORDER BY ordinal) AS sample
  FROM sagascope.letter_selection s WHERE id = $1 AND machine_id IS NOT NULL AND purpose <> 'preview'`;

/**
 * Store a selection for a job: a fixed list of instances and the action to apply. No instance is changed. The job skips
 * an instance that has taken a step since it was selected.
 *
 * @param request.filter - the filter that found the targets, stored for display
 * @throws {OperationRefusedError} if the action is malformed or holds a mask, the machine is unknown, the action or the filter names an
 *   unknown `version`, there are too many targets, or older workers would misread the job
 */
export async function freezeInstances(
  sql: SqlPool,
  request: {
    readonly machineId: string;
    readonly action: BulkAction;
    readonly targets: readonly InstanceTarget[];
    readonly filter: object;
    /** The subjects that the operator named, if any. */
    readonly named?: readonly string[] | undefined;
    readonly actor: string;
  },
): Promise<InstanceSelection> {
  const { machineId, targets, actor } = request;
  const { kind, ...parameters } = parseBulkAction(request.action);
  if (kind === "undo") await requireNoOlderWorkers(sql, "misread an undo");
  for (const named of [parameters, request.filter]) {
    if ("version" in named && typeof named.version === "string") {
      await requireVersion(sql, machineId, named.version);
    }
  }
  if (targets.length > SELECTED_INSTANCES_MAX) {
    throw new OperationRefusedError(
      `${kind}: more than ${SELECTED_INSTANCES_MAX} instances match: narrow the filter`,
    );
  }
  const redactor = (await readDisplayRedaction(sql)).of(machineId);
  const payload =
    "payload" in parameters ? { payload: redactor.redact(parameters.payload).value } : {};
  const action = JSON.stringify({ kind, ...parameters, ...payload });
  const subjects = targets.map(({ subject }) => subject);
  await refuseCopiedMask(sql, { masks: suppliedMasks(parameters), subjects });
  const revisions = targets.map(({ revision }) => revision);
  const hash = createHash("sha256")
    .update(JSON.stringify([machineId, action, subjects, revisions]))
    .digest("hex");
  const described = {
    ...withoutAddress(request.filter),
    ...(await describeRetries(sql, machineId, request.filter)),
    ...(await describeFailure(sql, machineId, request.filter)),
  };
  const filter = JSON.stringify(redactor.redact(JSON.parse(JSON.stringify(described))).value);
  const id = newId();
  const selection = await sql.transaction("freeze instances", async (tx) => {
    await tx.query("allow a long statement", LONG_STATEMENT);
    const frozen = [id, machineId, kind, JSON.stringify(parameters), action, filter, actor, hash];
    await tx.query("freeze instances", FREEZE, [...frozen, subjects, revisions]);
    return findInstanceSelection(tx, id);
  });
  if (selection === undefined)
    throw new OperationRefusedError(`${kind}: no machine '${machineId}'`);
  const selected = new Set(subjects);
  const unselected = [...new Set(request.named)].filter((subject) => !selected.has(subject));
  return unselected.length === 0 ? selection : { ...selection, unselected };
}

/**
 * The failed step and error of the saga failure group that the filter names. They are stored with the selection,
 * because restarting the sagas empties the group.
 */
async function describeFailure(sql: Sql, machine: string, filter: object): Promise<JsonObject> {
  if (!("failure" in filter) || typeof filter.failure !== "string") return {};
  const { groups } = await listFailureGroups(sql, { machine, fingerprints: [filter.failure] });
  const [group] = groups;
  if (group === undefined) return {};
  const stepKey = group.reason === "compensation" ? "failedCompensation" : "failedStep";
  return { [stepKey]: group.step, failedWith: group.pattern };
}

/** Like {@link describeFailure}, for a group of retrying instances. */
async function describeRetries(sql: Sql, machine: string, filter: object): Promise<JsonObject> {
  if (!("retrying" in filter) || typeof filter.retrying !== "string") return {};
  const { groups } = await listRetryGroups(sql, machine);
  const group = groups.find(({ fingerprint }) => fingerprint === filter.retrying);
  if (group === undefined) return {};
  const stepKey = group.isCompensation ? "failedCompensation" : "failedStep";
  return { [stepKey]: group.step, failedWith: failurePattern({ ...group, reason: "error" }) };
}

/**
 * Find a frozen selection of instances. Returns undefined if the id is unknown, or names a selection of dead letters or
 * a saved preview, which has no action.
 */
export async function findInstanceSelection(
  sql: Sql,
  id: string,
): Promise<InstanceSelection | undefined> {
  const [row] = await sql.query<InstanceSelection>("find instance selection", FIND, [id]);
  return row;
}
