import type { SealKeyRing } from "@sagascope/core";
import {
  archiveLetters,
  assignLetterGroup,
  changeReplayJob,
  chooseLetterProject,
  diagnoseSubject,
  findCommand,
  findErasure,
  findInstanceSelection,
  findReplayJob,
  findSelection,
  findShare,
  findShownInstance,
  findShownLetter,
  forgetFeed,
  freezeAnswer,
  freezeInstances,
  freezeSelection,
  freezeSucceededInstances,
  getCause,
  listApprovals,
  listFeedHolders,
  listFeeds,
  listInstances,
  listInstancesOfSubject,
  listInstanceTargets,
  listLetterGroups,
  listLetterSources,
  listReplayItems,
  listReplayJobs,
  listRetryGroups,
  listServices,
  listStoredCharts,
  moveFeedCursor,
  noteInstance,
  noteLetterGroup,
  pauseService,
  planErasure,
  purgeLetters,
  type ReplayJobView,
  rankFailureGroups,
  readRepairWithAftermath,
  recordExport,
  requireVersion,
  resumeService,
  runErasure,
  searchAudit,
  searchLetters,
  startReplayJob,
  unsealLetter,
} from "@sagascope/core/internal";
import type { SqlPool } from "@sagascope/core/postgres";
import { askWorker } from "../ask-worker.ts";
import { UsageError } from "../errors.ts";
import type { OperatorClient } from "./operator-client.ts";
import { readLetterPages } from "./pages.ts";

/** An `OperatorClient` that works directly on the database, without a console. */
export function databaseClient(
  sql: SqlPool,
  actor: string,
  findKeys: () => Promise<SealKeyRing | undefined>,
  signal: AbortSignal,
): OperatorClient {
  return {
    listInstances: (filter) => listInstances(sql, filter),
    listInstancesOfSubject: (subject) => listInstancesOfSubject(sql, subject),
    findInstance: (machineId, subject) => findShownInstance(sql, machineId, subject),
    noteInstance: (request) => noteInstance(sql, { ...request, actor }),
    findShare: () => findShare(sql).catch(() => undefined),
    listCharts: (ids) => listStoredCharts(sql, ids),
    diagnoseSubject: (subject, machineId) => diagnoseSubject(sql, subject, { machineId }),
    requireVersion: (machineId, version) => requireVersion(sql, machineId, version),
    actOnInstance: ({ machineId, subject, seen, timeoutMs, ...request }) =>
      askWorker(
        sql,
        { ...request, kind: "instance", target: { machineId, subject, seen }, actor },
        timeoutMs,
        signal,
      ),
    async findRepairResult(id) {
      const command = await findCommand(sql, id);
      return command && readRepairWithAftermath(sql, command);
    },
    listServices: () => listServices(sql),
    pauseService: (action) => pauseService(sql, { ...action, actor }),
    resumeService: (action) => resumeService(sql, { ...action, actor }),
    listFeeds: (project) => listFeeds(sql, { project }),
    listFeedHolders: () => listFeedHolders(sql),
    moveFeed: (act) => moveFeedCursor(sql, { ...act, actor }),
    forgetFeed: (act) => forgetFeed(sql, { ...act, actor }),

    listLetters: (filter) =>
      readLetterPages(filter, (search, page) =>
        searchLetters(sql, search, { ...page, order: "oldest" }),
      ),
    listSources: () => listLetterSources(sql),
    findLetter: (id) => findShownLetter(sql, id),
    act: ({ letterId, seen, timeoutMs, ...request }) =>
      askWorker(sql, { ...request, target: { letterId, seen }, actor }, timeoutMs, signal),
    purge: (purge) => purgeLetters(sql, { ...purge, actor }),
    planErasure: async (target) => planErasure(sql, { ...target, actor }, await findKeys()),
    runErasure: async (request) => runErasure(sql, { ...request, actor }, await findKeys()),
    findErasure: (id) => findErasure(sql, id),
    archive: (request) => archiveLetters(sql, { ...request, actor }),
    unseal: async (request) => unsealLetter(sql, await findKeys(), { ...request, actor }),
    listGroups: ({ all, consumer, limit }) =>
      listLetterGroups(sql, { state: all ? "all" : "open", consumer }, limit),
    findTriage: (fingerprint) => getCause(sql, fingerprint),
    assign: (fingerprint, assignee, reason) =>
      assignLetterGroup(sql, { fingerprint, assignee, reason, actor }),
    note: (fingerprint, note, reason) => noteLetterGroup(sql, { fingerprint, note, reason, actor }),
    async preview(named, filter, purpose) {
      const project = await chooseLetterProject(sql, named, filter);
      return freezeSelection(sql, { project, filter, actor, purpose });
    },
    withAnswer: (selectionId, answer) => freezeAnswer(sql, { selectionId, answer, actor }),
    listFailureGroups: (machine) => rankFailureGroups(sql, { machine }),
    async selectInstances(filter, action) {
      const targets = await listInstanceTargets(sql, filter, action);
      const kept = { ...filter, subjects: filter.subjects?.length };
      return freezeInstances(sql, {
        machineId: filter.machine,
        action,
        targets,
        named: filter.subjects,
        filter: kept,
        actor,
      });
    },
    listRetryGroups: (machine) => listRetryGroups(sql, machine),
    selectSucceeded: (jobId) => freezeSucceededInstances(sql, { jobId, actor }),
    listApprovals: async () =>
      (await listApprovals(sql, true)).map(({ requesterIds: _ids, ...request }) => request),
    async decideApproval() {
      throw new UsageError(
        "a database connection does not identify a person: use --console with your token in SAGASCOPE_TOKEN",
      );
    },
    async startJob(request) {
      // Only a replay can be forced.
      const force = request.force && !(await findInstanceSelection(sql, request.selectionId));
      // As in the console, a resolution has no canary, because it calls no service.
      const isResolution = (await findSelection(sql, request.selectionId))?.purpose === "resolve";
      const canary = request.canary ?? (isResolution ? 0 : undefined);
      return getJob(sql, await startReplayJob(sql, { ...request, canary, force, actor }));
    },
    async changeJob(id, change, reason, retryFailed) {
      await changeReplayJob(sql, { id, change, reason, retryFailed, actor });
      return getJob(sql, id);
    },
    listJobs: (limit) => listReplayJobs(sql, { limit }),
    findJob: (id) => findReplayJob(sql, id),
    listItems: (jobId, all, limit, afterOrdinal) =>
      listReplayItems(sql, { jobId, which: all ? "all" : "notThrough", limit, afterOrdinal }),
    async searchAudit(filter, { isExport, ...page }) {
      const rows = await searchAudit(sql, filter, page);
      const detail = { filter, beforeSeq: page.beforeSeq, rows: rows.length };
      if (isExport)
        await recordExport(sql, { actor, what: "audit log", detail }).catch(warnIfReadOnly);
      return rows;
    },
  };
}

/**
 * Only warn if the export cannot be audited because of a standby or a read-only role: such a user could read the audit
 * table directly anyway. Other errors are rethrown.
 */
function warnIfReadOnly(error: Error): void {
  const { code } = (error.cause ?? error) as { readonly code?: string };
  if (code !== "25006" && code !== "42501") throw error;
  process.emitWarning("the export is not audited: this database connection is read-only");
}

async function getJob(sql: SqlPool, id: string): Promise<ReplayJobView> {
  const job = await findReplayJob(sql, id);
  if (job === undefined) throw new UsageError(`no replay job with id '${id}'`);
  return job;
}
