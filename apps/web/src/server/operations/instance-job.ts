import { OperationRefusedError } from "@sagascope/core";
import {
  type ApprovalRequester,
  appliesToFailed,
  type BulkAction,
  describeLetters,
  failurePattern,
  findInstanceSelection,
  findReplayJob,
  freezeInstances,
  type InstanceSelection,
  type InstanceTarget,
  isBulkAction,
  type JobRequest,
  RETRYING_KEYS,
  type ReplayJobView,
  SELECTED_INSTANCES_MAX,
  startReplayJob,
} from "@sagascope/core/internal";
import { parseFold } from "@sagascope/core/internal/reasons";
import { fromPgPool } from "@sagascope/core/postgres";
import { Prisma, type PrismaClient } from "@sagascope/database";
import type pg from "pg";
import type { Actor } from "../access/actor.ts";
import { requireVisibleChildren } from "../access/hidden-children.ts";
import type { DatabaseHandles } from "../access/narrow-database.ts";
import { isExportTruncated } from "../export/export-instances.ts";
import { KEYS_MAX } from "../reads/attention/attention-keys.ts";
import { SelectionNotFoundError } from "../reads/dead-letters/errors.ts";
import { causeCondition, type InstanceFilter } from "../reads/instances/instance-filter.ts";
import { chooseSource, listChartNames } from "../reads/instances/instance-source.ts";
import { isAmong, matchingInstances } from "../reads/instances/matching-instances.ts";
import { getJob } from "./replay-job.ts";

/** The phases in which only a restart or an undo applies to an instance. */
const SETTLED_PHASES: readonly string[] = ["completed", "compensated", "cancelled"];

/** The instance list's filter for one machine, optionally narrowed to some subjects. */
type TargetFilter = InstanceFilter & {
  readonly machine: string;
  readonly subjects?: readonly string[];
  readonly cause?: string;
};

/**
 * Create a frozen selection of the instances that match the instance list's filter and are eligible for the action.
 *
 * @throws {OperationRefusedError} if the action is malformed, the machine is unknown, or too many instances match
 */
export async function previewInstances(
  { prisma, pool }: DatabaseHandles,
  actor: Actor,
  { action, ...filter }: TargetFilter & { readonly action: BulkAction },
): Promise<InstanceSelection> {
  const [targets, isPart] = await Promise.all([
    listTargets(prisma, filter, action),
    isExportTruncated(prisma, filter),
  ]);
  const kept = {
    ...filter,
    ...(await describeCause({ prisma, pool }, filter)),
    subjects: filter.subjects?.length,
    consideredMax: isPart ? KEYS_MAX : undefined,
  };
  const request = { machineId: filter.machine, action, targets, filter: kept, actor: actor.email };
  return freezeInstances(fromPgPool(pool), { ...request, named: filter.subjects });
}

/** The step and error of the filter's cause, as `freezeInstances` stores those of a group of failures. */
async function describeCause(
  { prisma, pool }: DatabaseHandles,
  { cause, machine }: TargetFilter,
): Promise<Record<string, string>> {
  if (cause === undefined) return {};
  const [sample] = await prisma.$queryRaw<{ id: string }[]>`
    SELECT id FROM sagascope.dead_letter WHERE ${causeCondition(cause)} AND machine_id = ${machine} AND resolved_at IS NULL LIMIT 1`;
  const [letter] = await describeLetters(fromPgPool(pool), sample ? [sample.id] : []);
  if (letter === undefined) return {};
  return {
    [letter.step?.isCompensation ? "failedCompensation" : "failedStep"]: letter.name,
    failedWith: parseFold(cause)
      ? "Several causes"
      : failurePattern({ reason: "error", error: letter.error }),
  };
}

async function listTargets(
  prisma: PrismaClient,
  { subjects, cause, ...filter }: TargetFilter,
  action: BulkAction,
): Promise<InstanceTarget[]> {
  const source = await chooseSource(prisma, filter, await listChartNames(prisma));
  const named = subjects
    ? Prisma.sql`AND i.subject = ANY (${[...subjects]}::text[])`
    : Prisma.empty;
  const { condition: applies, hasPhase } = eligibilityOf(action);
  // A job that only asks about pending calls must not start another call's attempt.
  const retrying =
    action.kind === "retry"
      ? Prisma.sql`AND (${isAmong(Prisma.raw(RETRYING_KEYS))}) = ${filter.lookups === undefined}::boolean`
      : Prisma.empty;
  const ofCause =
    cause === undefined
      ? Prisma.empty
      : Prisma.sql`AND ${isAmong(Prisma.sql`
        SELECT machine_id, subject FROM sagascope.dead_letter WHERE ${causeCondition(cause)} AND resolved_at IS NULL`)}`;
  const condition = Prisma.sql`${source.condition} ${named} ${retrying} ${ofCause} AND ${applies}`;
  const place = source.place && {
    ...source.place,
    phases: source.place.phases.filter(hasPhase),
  };
  const columns = Prisma.sql`i.subject, i.revision`;
  const wanted = { columns, order: "oldest", limit: SELECTED_INSTANCES_MAX + 1 } as const;
  return prisma.$queryRaw<InstanceTarget[]>(
    matchingInstances({ ...source, place, condition }, wanted),
  );
}

/** The instances `i` that an action can apply to, and the phases that they may be in. */
function eligibilityOf(action: BulkAction): {
  readonly condition: Prisma.Sql;
  readonly hasPhase: (phase: string) => boolean;
} {
  switch (action.kind) {
    case "restart":
      return {
        condition: Prisma.sql`(i.machine_id, i.subject) IN (SELECT machine_id, subject FROM sagascope.saga_failure)`,
        hasPhase: () => true,
      };
    case "undo":
      return {
        condition: Prisma.sql`(i.status = 'done' AND i.phase = 'completed')`,
        hasPhase: (phase) => phase === "completed",
      };
    default:
      return {
        condition: Prisma.sql`(i.status = 'active' OR (${appliesToFailed(action)}::boolean AND i.status = 'done' AND i.phase = 'failed'))`,
        hasPhase: (phase) => !SETTLED_PHASES.includes(phase),
      };
  }
}

/**
 * Start a job on a selection of instances.
 *
 * @throws {SelectionNotFoundError} if the selection does not exist or is a selection of dead letters, which needs a
 *   different permission
 */
export async function startInstanceJob(
  pool: pg.Pool,
  actor: Actor,
  request: Omit<JobRequest & ApprovalRequester, "actor" | "kind" | "force">,
): Promise<ReplayJobView> {
  const sql = fromPgPool(pool);
  const selection = await findInstanceSelection(sql, request.selectionId);
  if (selection === undefined) throw new SelectionNotFoundError(request.selectionId);
  await requireVisibleChildren(pool, actor, request.selectionId);
  return getJob(
    pool,
    await startReplayJob(sql, {
      ...request,
      kind: selection.purpose,
      actor: actor.email,
      account: actor,
    }),
  );
}

/**
 * Require that a job acts on the given kind of item. Jobs on instances and jobs on dead letters need different
 * permissions, so each kind has its own tRPC procedures.
 *
 * @throws {OperationRefusedError} if the job is of the other kind
 */
export async function requireJobOf(
  pool: pg.Pool,
  id: string,
  items: "instances" | "dead letters",
): Promise<void> {
  const job = await findReplayJob(fromPgPool(pool), id);
  if (job === undefined || isBulkAction(job.kind) === (items === "instances")) return;
  const router = items === "instances" ? "replayJobs" : "instanceJobs";
  throw new OperationRefusedError(
    `job '${id}' is not a job on ${items}: use the ${router} procedures`,
  );
}
