import type { LetterSelection, SelectionPurpose } from "@sagascope/core/internal";
import {
  type ApprovalRequester,
  changeReplayJob,
  chooseLetterProject,
  findReplayJob,
  findSelection,
  freezeSelection,
  type JobPace,
  type JobRequest,
  listReplayItems,
  listReplayJobs,
  type ReplayItemView,
  type ReplayJobView,
  type SelectionView,
  setJobPace,
  startReplayJob,
} from "@sagascope/core/internal";
import { fromPg, fromPgPool } from "@sagascope/core/postgres";
import type pg from "pg";
import type { Actor } from "../access/actor.ts";
import { requireVisibleChildren } from "../access/hidden-children.ts";
import { ReplayJobNotFoundError, SelectionNotFoundError } from "../reads/dead-letters/errors.ts";
import { type LetterFilter, searchOf } from "../reads/dead-letters/letter-filter.ts";

const RESOLVE_CONCURRENCY = 500;

/** The user's filter for a selection of dead letters. */
export interface SelectionInput {
  readonly project?: string;
  readonly machine?: string;
  readonly reason?: string;
  readonly cause?: string;
  readonly evidence?: LetterFilter["evidence"];
  readonly type?: string;
  readonly q?: string;
  readonly subject?: string;
  readonly capturedFrom?: Date;
  readonly capturedBefore?: Date;
  readonly since?: LetterFilter["since"];
  readonly purpose?: SelectionPurpose;
  readonly ids?: readonly string[];
  readonly exceptIds?: readonly string[];
  readonly succeededIn?: string;
}

/**
 * Freeze the dead letters that match a filter.
 *
 * @throws {OperationRefusedError} if several projects have dead letters and none is named, or if `succeededIn` is not a
 *   finished dry run
 */
export async function previewSelection(
  pool: pg.Pool,
  actor: Actor,
  input: SelectionInput,
): Promise<LetterSelection> {
  const sql = fromPgPool(pool);
  const { project: named, machine, type, q, since, purpose, capturedFrom, ...filter } = input;
  const project = await chooseLetterProject(sql, named, { ...filter, consumer: machine });
  const narrowed = {
    ...filter,
    consumer: machine,
    eventType: type,
    subject: filter.subject ?? (q || undefined),
    capturedFrom: capturedFrom ?? searchOf({ state: "open", since }, new Date()).capturedFrom,
  };
  return freezeSelection(sql, { project, filter: narrowed, purpose, actor: actor.email });
}

/**
 * Start a replay or a lookup, or the dry run of one of them or of a resolution.
 *
 * @throws {ReplayRefusedError} if the selection was frozen for something else, or cannot be replayed
 */
export async function startJob(
  pool: pg.Pool,
  actor: Actor,
  request: Omit<JobRequest & ApprovalRequester, "actor">,
): Promise<ReplayJobView> {
  const sql = fromPgPool(pool);
  await requireVisibleChildren(pool, actor, request.selectionId);
  const purpose = await findPurpose(pool, request.selectionId);
  const isAsFrozen = purpose === "lookup" || (purpose === "resolve" && request.dryRun);
  const id = await startReplayJob(sql, {
    ...request,
    kind: isAsFrozen ? purpose : "replay",
    actor: actor.email,
    account: actor,
  });
  return getJob(pool, id);
}

async function findPurpose(pool: pg.Pool, selectionId: string): Promise<string | undefined> {
  const text = "SELECT purpose FROM sagascope.letter_selection WHERE id = $1";
  const [row] = await fromPg(pool).query<{ purpose: string }>("find purpose", text, [selectionId]);
  return row?.purpose;
}

/** @throws {ReplayRefusedError} if the selection was not frozen for resolving, or is already being resolved */
export async function startResolution(
  pool: pg.Pool,
  actor: Actor,
  request: Pick<JobRequest & ApprovalRequester, "selectionId" | "hash" | "reason" | "requestOnly">,
): Promise<ReplayJobView> {
  const sql = fromPgPool(pool);
  // Resolving calls no downstream service, so it needs no canary or rate limit.
  const pace = { canary: 0, parallel: RESOLVE_CONCURRENCY };
  const how = { ...pace, dryRun: false, kind: "resolve" as const, actor: actor.email };
  return getJob(pool, await startReplayJob(sql, { ...request, ...how, account: actor }));
}

/** @throws {ReplayRefusedError} if a value is out of range, or the job has ended */
export async function setPace(
  pool: pg.Pool,
  actor: Actor,
  request: JobPace & { readonly id: string; readonly reason?: string },
): Promise<ReplayJobView> {
  await setJobPace(fromPgPool(pool), { ...request, actor: actor.email });
  return getJob(pool, request.id);
}

/** @throws {SelectionNotFoundError} */
export async function getSelection(pool: pg.Pool, id: string): Promise<SelectionView> {
  const selection = await findSelection(fromPg(pool), id);
  if (selection === undefined) throw new SelectionNotFoundError(id);
  return selection;
}

/** @throws {ReplayRefusedError} if the job's state does not allow the change, or no reason is given */
export async function changeJob(
  pool: pg.Pool,
  actor: Actor,
  request: Omit<Parameters<typeof changeReplayJob>[1], "actor">,
): Promise<ReplayJobView> {
  if (request.retryFailed)
    await requireVisibleChildren(pool, actor, (await getJob(pool, request.id)).selectionId);
  await changeReplayJob(fromPgPool(pool), { ...request, actor: actor.email });
  return getJob(pool, request.id);
}

/** @throws {ReplayJobNotFoundError} */
export async function getJob(pool: pg.Pool, id: string): Promise<ReplayJobView> {
  const job = await findReplayJob(fromPg(pool), id);
  if (job === undefined) throw new ReplayJobNotFoundError(id);
  return job;
}

export function listJobs(
  pool: pg.Pool,
  page: Parameters<typeof listReplayJobs>[1],
): Promise<readonly ReplayJobView[]> {
  return listReplayJobs(fromPg(pool), page);
}

export function listJobItems(
  pool: pg.Pool,
  page: Parameters<typeof listReplayItems>[1],
): Promise<readonly ReplayItemView[]> {
  return listReplayItems(fromPg(pool), page);
}
