import { setTimeout as sleep } from "node:timers/promises";
import type { InstanceReport, ReplayReport } from "@sagascope/core";
import { readShare } from "@sagascope/core/internal/share";
import { actionName } from "@sagascope/core/internal/words";
import type { CommandView } from "@sagascope/core/postgres";
import { getReport, isOpen, stoppedWaitingText } from "../ask-worker.ts";
import { UsageError } from "../errors.ts";
import { rethrowInterrupted } from "../throw-if-interrupted.ts";
import { type ConsoleApi, unlessNotFound } from "./console-api.ts";
import type { InstanceAct, LetterAct, OperatorClient, Reported } from "./operator-client.ts";
import { readLetterPages, readOnePage, readPages } from "./pages.ts";

const INSTANCES_MAX = 10_000;
const GROUPS_MAX = 1_000;
const POLL_INTERVAL_MS = 200;
const DECIDE = {
  replay: "decideReplay",
  resolve: "decideResolve",
  operate: "decideOperate",
  erase: "decideErase",
} as const;

/** An `OperatorClient` that calls a console's API. The console derives the actor and its permissions from the token. */
export function consoleClient(api: ConsoleApi, signal?: AbortSignal): OperatorClient {
  const { commandLine, deadLetters, erasure, instanceJobs, replayJobs } = api;
  const findJob = (id: string) => unlessNotFound(replayJobs.get.query({ id }));
  return {
    listInstances: (filter) =>
      readOnePage(filter.limit, INSTANCES_MAX, (limit) =>
        commandLine.instances.query({ ...filter, limit }),
      ),
    listInstancesOfSubject: (subject) => commandLine.instancesOfSubject.query({ subject }),
    findInstance: async (machineId, subject) =>
      (await commandLine.instance.query({ machineId, subject })) ?? undefined,
    noteInstance: (request) => api.instances.note.mutate(request),
    findShare: () =>
      api.shares.own.query().then(
        ({ share }) => readShare(share),
        () => undefined,
      ),
    listCharts: (ids) => commandLine.charts.query({ ids: [...ids] }),
    async diagnoseSubject(subject, machineId) {
      const { labelled: _labelled, ...report } = await api.subjects.diagnosis.query({
        subject,
        machineId,
      });
      return report;
    },
    requireVersion: (machineId, version) =>
      commandLine.requireVersion.query({ machineId, version }),
    actOnInstance: (act) =>
      awaitReport(act, requestAction(api, act), api.operations.command, signal),
    findRepairResult: async (id, on) =>
      (await (on === "letter" ? deadLetters : api.operations).command.query({ id })).repair,
    listServices: () => api.services.list.query(),
    pauseService: ({ endsAt, ...action }) =>
      api.services.pause.mutate({ ...action, endsAt: endsAt?.toISOString() }),
    resumeService: (action) => api.services.resume.mutate(action),
    listFeeds: (project) => commandLine.feeds.query({ project }),
    listFeedHolders: () => commandLine.feedHolders.query(),
    moveFeed: (act) => commandLine.moveFeed.mutate(act),
    forgetFeed: (act) => commandLine.forgetFeed.mutate(act),
    listLetters: (filter) =>
      readLetterPages(filter, (search, page) => commandLine.letters.query({ ...search, ...page })),
    listSources: () => deadLetters.sources.query(),
    findLetter: async (id) => (await commandLine.letter.query({ id })) ?? undefined,
    act: (act) => awaitReport(act, requestLetterAct(api, act), deadLetters.command, signal),
    purge: (purge) => deadLetters.purge.mutate(purge),
    planErasure: (target) => erasure.dryRun.mutate(writable(target)),
    runErasure: (request) => erasure.run.mutate(request),
    findErasure: async (id) => (await erasure.get.query({ id })) ?? undefined,
    archive: ({ kind, ...request }) => deadLetters[kind].mutate(writable(request)),
    unseal: (request) => deadLetters.unseal.mutate(writable(request)),
    listGroups: ({ consumer: machine, ...filter }) =>
      readOnePage(filter.limit, GROUPS_MAX, (limit) =>
        deadLetters.groups.query({ ...filter, machine, limit }),
      ),
    findTriage: (cause) => deadLetters.care.query({ cause }),
    assign: (cause, assignee, reason) => deadLetters.assign.mutate({ cause, assignee, reason }),
    note: (cause, note, reason) => deadLetters.note.mutate({ cause, note, reason }),
    preview: (project, { consumer: machine, eventType: type, ...filter }, purpose) =>
      replayJobs.preview.mutate({
        project,
        purpose,
        machine,
        type,
        ...writable(filter),
      }),
    withAnswer: async (selectionId, answer) =>
      (await replayJobs.withAnswer.mutate({ selectionId, answer })).id,
    listFailureGroups: (machine) => api.failedSagas.groups.query({ machine }),
    selectInstances: (filter, action) =>
      instanceJobs.preview.mutate({ ...writable(filter), action: writable(action) }),
    listRetryGroups: (machine) => api.failedSagas.retrying.query({ machine }),
    selectSucceeded: (id) => instanceJobs.selectSucceeded.mutate({ id }),
    listApprovals: async () =>
      (await api.approvals.list.query()).map(
        ({ isOwn: _own, isPermitted: _permitted, ...request }) => request,
      ),
    decideApproval: ({ id, permission }, decision, reason) =>
      api.approvals[DECIDE[permission]].mutate({ id, decision, reason }),
    async startJob({ dryRun = true, reason = "", ...settings }) {
      const request = { ...settings, reason };
      if (await instanceJobs.selection.query({ id: request.selectionId })) {
        return instanceJobs[dryRun ? "dryRun" : "start"].mutate(request);
      }
      if (dryRun) return replayJobs.rehearse.mutate(request);
      const selection = await unlessNotFound(
        replayJobs.selection.query({ id: request.selectionId }),
      );
      if (selection?.purpose !== "resolve") return replayJobs.start.mutate(request);
      if (
        request.canary ||
        (request.ratePerSecond ?? request.parallel ?? request.pauseShare) !== undefined
      )
        throw new UsageError(
          "a console sets the pace of a bulk answer: leave out --canary, --rate, --parallel and --pause-at",
        );
      return replayJobs.resolve.mutate(request);
    },
    async changeJob(id, change, reason, retryFailed) {
      const job = await findJob(id);
      const jobs = job?.machineId ? instanceJobs : replayJobs;
      return jobs.change.mutate({ id, change, reason, ...(retryFailed && { retryFailed }) });
    },
    listJobs: (limit) =>
      readPages(limit, (rows, last) => replayJobs.list.query({ limit: rows, afterId: last?.id })),
    findJob,
    listItems: (id, all, limit, afterOrdinal) =>
      readPages(limit, (rows, last) =>
        replayJobs.items.query({
          id,
          which: all ? "all" : "notThrough",
          limit: rows,
          afterOrdinal: last?.ordinal ?? afterOrdinal,
        }),
      ),
    searchAudit: ({ text: q, ...filter }, page) =>
      api.audit.rows.query({ filter: { ...filter, q }, ...page }),
  };
}

type WritableArray<Value> = Value extends readonly (infer Item)[] ? Item[] : Value;
type Writable<Input> = { [Key in keyof Input]: WritableArray<Input[Key]> };

/**
 * Cast an input's readonly arrays to the mutable arrays that the router's types require. This is safe, because a call
 * only serializes them.
 */
function writable<Input>(input: Input): Writable<Input> {
  return input as Writable<Input>;
}

interface CommandReply<Report> {
  readonly commandId: string;
  readonly status: CommandView["status"];
  readonly report?: Report;
}

function requestAction(
  api: ConsoleApi,
  { action, project: _project, timeoutMs: _timeoutMs, ...target }: InstanceAct,
): Promise<CommandReply<InstanceReport>> {
  const { kind, ...parameters } = action;
  // The cast is needed because TypeScript cannot tell that `parameters` matches the procedure selected by `kind`.
  return api.operations[actionName(kind)].mutate({ ...target, ...parameters } as never);
}

async function requestLetterAct(
  { deadLetters }: ConsoleApi,
  { kind, letterId: id, dryRun, force, reason, edit, original, answer, seen }: LetterAct,
): Promise<CommandReply<ReplayReport>> {
  const required = { id, seen, reason: reason ?? "" }; // only a dry run may lack a reason
  if (kind === "resolve")
    return deadLetters[dryRun ? "dryRunResolve" : "resolve"].mutate({ ...required, answer });
  if (kind === "lookup") return deadLetters[dryRun ? "dryRunLookup" : "lookup"].mutate(required);
  const input = { id, force, reason, seen };
  if (kind === "put-back") return deadLetters.putBack.mutate({ ...input, dryRun });
  if (edit !== undefined) {
    const procedure = original ? "editOriginalAndReplay" : "editAndReplay";
    return deadLetters[procedure].mutate(writable({ ...input, edit, dryRun }));
  }
  if (original) return deadLetters.replayOriginal.mutate({ ...input, dryRun });
  return deadLetters[dryRun ? "dryRun" : "replay"].mutate({
    ...required,
    force,
    ...(answer === "no-effect" && { answer }),
  });
}

/** Poll until the command has ended. @throws {CommandFailedError} if no worker answered in time */
async function awaitReport<Report>(
  { project, dryRun, timeoutMs }: InstanceAct | LetterAct,
  first: Promise<CommandReply<Report>>,
  procedure: { query(input: { id: string }): Promise<CommandReply<Report>> },
  signal: AbortSignal | undefined,
): Promise<Reported<Report>> {
  const deadline = performance.now() + timeoutMs;
  let reply = await first;
  while (isOpen(reply) && performance.now() < deadline && !signal?.aborted) {
    await sleep(POLL_INTERVAL_MS);
    reply = await procedure
      .query({ id: reply.commandId })
      .catch(rethrowInterrupted(signal, stoppedWaitingText(reply.commandId, dryRun)));
  }
  const { commandId: id, status, report } = reply;
  const command = { id, project, dryRun, status, result: report ?? null };
  return { commandId: id, report: getReport<Report>(command, timeoutMs, signal) };
}
