import { setTimeout as sleep } from "node:timers/promises";
import type { InstanceReport, ReplayReport } from "@sagascope/core";
import type { LetterSummary } from "@sagascope/core/postgres";
import { CommandFailedError, UsageError } from "../errors.ts";
import { type ConsoleApi, unlessNotFound } from "./console-api.ts";
import type {
  InstanceAct,
  LetterAct,
  LetterListFilter,
  OperatorClient,
} from "./operator-client.ts";

const PAGE_ROWS = 100;
const POLL_INTERVAL_MS = 200;
const DECIDE = {
  replay: "decideReplay",
  resolve: "decideResolve",
  operate: "decideOperate",
  erase: "decideErase",
} as const;

/** An `OperatorClient` that calls a console's API. The console derives the actor and its permissions from the token. */
export function consoleClient(api: ConsoleApi): OperatorClient {
  const { commandLine, deadLetters, erasure, instanceJobs, replayJobs } = api;
  const findJob = (id: string) => unlessNotFound(replayJobs.get.query({ id }));
  return {
    listInstances: (filter) => commandLine.instances.query(filter),
    listInstancesOfSubject: (subject) => commandLine.instancesOfSubject.query({ subject }),
    findInstance: async (machineId, subject) =>
      (await commandLine.instance.query({ machineId, subject })) ?? undefined,
    diagnoseSubject: (subject) => api.subjects.diagnosis.query({ subject }),
    actOnInstance: async (act) =>
      awaitReport<InstanceReport>(
        await requestAction(api, act),
        api.operations.command,
        act.timeoutMs,
      ),
    listFeeds: (project) => commandLine.feeds.query({ project }),
    listFeedHolders: () => commandLine.feedHolders.query(),
    moveFeed: (act) => commandLine.moveFeed.mutate(act),
    forgetFeed: (act) => commandLine.forgetFeed.mutate(act),
    listLetters: (filter) => listLetters(api, filter),
    listSources: () => deadLetters.sources.query(),
    async findLetter(id) {
      const letter = await unlessNotFound(deadLetters.get.query({ id }));
      return letter && { ...letter, originalKept: letter.sealKeyId !== null };
    },
    act: async (act) =>
      awaitReport<ReplayReport>(
        await requestLetterAct(api, act),
        deadLetters.command,
        act.timeoutMs,
      ),
    purge: (purge) => deadLetters.purge.mutate(purge),
    planErasure: (target) => erasure.dryRun.mutate(writable(target)),
    runErasure: (request) => erasure.run.mutate(request),
    findErasure: async (id) => (await erasure.get.query({ id })) ?? undefined,
    archive: ({ kind, ...request }) => deadLetters[kind].mutate(writable(request)),
    unseal: (request) => deadLetters.unseal.mutate(writable(request)),
    listGroups: ({ consumer: machine, ...filter }) =>
      deadLetters.groups.query({ ...filter, machine }),
    findTriage: (cause) => deadLetters.care.query({ cause }),
    assign: (cause, assignee, reason) => deadLetters.assign.mutate({ cause, assignee, reason }),
    note: (cause, note, reason) => deadLetters.note.mutate({ cause, note, reason }),
    preview: (project, { consumer: machine, eventType: type, subject: q, ...filter }) =>
      replayJobs.preview.mutate({ project, machine, type, q, ...writable(filter) }),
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
      return replayJobs[dryRun ? "rehearse" : "start"].mutate(request);
    },
    async changeJob(id, change, reason) {
      const jobs = (await findJob(id))?.machineId ? instanceJobs : replayJobs;
      return jobs.change.mutate({ id, change, reason });
    },
    listJobs: (limit) => replayJobs.list.query({ limit }),
    findJob,
    listItems: (id, all, limit, afterOrdinal) =>
      replayJobs.items.query({ id, which: all ? "all" : "notThrough", limit, afterOrdinal }),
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

async function listLetters(
  api: ConsoleApi,
  { all, machineId, cause, archived, limit }: LetterListFilter,
): Promise<readonly LetterSummary[]> {
  const state = archived ? "archived" : all ? "all" : "open";
  const filter = { state, machine: machineId, cause } as const;
  const rows: LetterSummary[] = [];
  let cursor: string | undefined;
  do {
    const rest = Math.min(PAGE_ROWS, limit - rows.length);
    const page = await api.deadLetters.list.query({ filter, cursor, limit: rest });
    rows.push(...page.rows);
    cursor = page.nextCursor;
  } while (cursor !== undefined && rows.length < limit);
  return rows.reverse(); // the console lists the newest first, and the CLI the oldest
}

interface CommandReply<Report> {
  readonly commandId: string;
  readonly status: string;
  readonly report?: Report;
}

function requestAction(
  api: ConsoleApi,
  { action, project: _project, timeoutMs: _timeoutMs, ...target }: InstanceAct,
): Promise<CommandReply<InstanceReport>> {
  const { kind, ...parameters } = action;
  // The cast is needed because TypeScript cannot tell that `parameters` matches the procedure selected by `kind`.
  return api.operations[kind].mutate({ ...target, ...parameters } as never);
}

async function requestLetterAct(
  { deadLetters }: ConsoleApi,
  { kind, letterId: id, dryRun, force, reason, edit }: LetterAct,
): Promise<CommandReply<ReplayReport>> {
  const required = { id, reason: reason ?? "" }; // only a dry run may lack a reason
  if (kind === "resolve") {
    if (!dryRun) return deadLetters.resolve.mutate(required);
    throw new UsageError("resolve has no dry run with --console: add --no-dry-run --yes --reason");
  }
  const input = { id, force, reason };
  if (kind === "put-back") return deadLetters.putBack.mutate({ ...input, dryRun });
  if (edit !== undefined)
    return deadLetters.editAndReplay.mutate(writable({ ...input, edit, dryRun }));
  return deadLetters[dryRun ? "dryRun" : "replay"].mutate({ ...required, force });
}

/** Poll until the command has ended. @throws {CommandFailedError} if no worker answered in time */
async function awaitReport<Report>(
  first: CommandReply<Report>,
  procedure: { query(input: { id: string }): Promise<CommandReply<Report>> },
  timeoutMs: number,
): Promise<Report> {
  const deadline = performance.now() + timeoutMs;
  let reply = first;
  while (reply.status === "waiting" || reply.status === "running") {
    if (performance.now() > deadline) {
      throw new CommandFailedError(`no worker answered within ${timeoutMs / 1_000} s`);
    }
    await sleep(POLL_INTERVAL_MS);
    reply = await procedure.query({ id: reply.commandId });
  }
  if (reply.report === undefined) throw new CommandFailedError("the response contains no report");
  return reply.report;
}
