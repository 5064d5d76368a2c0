import type { ReplayReport } from "@sagascope/core";
import type { Erasure, ReplayJobView } from "@sagascope/core/internal";
import type { LetterSummary, LetterView } from "@sagascope/core/postgres";
import { UsageError } from "../errors.ts";
import type { ConsoleApi } from "./console-api.ts";
import { consoleEngineClient } from "./console-engine-client.ts";
import { type CommandReply, followCommand } from "./follow-command.ts";
import type { LetterAct, LetterListFilter, OperatorClient } from "./operator-client.ts";

const PAGE_ROWS = 100;

/** Ask a console: it knows who the token belongs to, and what it may do. */
export function consoleClient(api: ConsoleApi): OperatorClient {
  return {
    ...consoleEngineClient(api),
    listLetters: (filter) => listLetters(api, filter),
    listSources: () => api.query("deadLetters.sources", {}),
    findLetter: (id) => findLetter(api, id),
    act: (act) => performAct(api, act),
    purge: (purge) => api.mutate("deadLetters.purge", purge),
    planErasure: (target) => api.mutate("erasure.dryRun", target),
    runErasure: (request) => api.mutate("erasure.run", request),
    findErasure: async (id) =>
      (await api.query<Erasure | null>("erasure.get", { id })) ?? undefined,
    archive: ({ kind, ...request }) => api.mutate(`deadLetters.${kind}`, request),
    unseal: (request) => api.mutate("deadLetters.unseal", request),
    listGroups: ({ consumer: machine, ...filter }) =>
      api.query("deadLetters.groups", { ...filter, machine }),
    findCare: (cause) => api.query("deadLetters.care", { cause }),
    assign: (cause, assignee, reason) =>
      api.mutate("deadLetters.assign", { cause, assignee, reason }),
    note: (cause, note, reason) => api.mutate("deadLetters.note", { cause, note, reason }),
    preview: (project, { consumer: machine, eventType: type, subject: q, ...filter }) =>
      api.mutate("replayJobs.preview", { project, machine, type, q, ...filter }),
    listFailureGroups: (machine) => api.query("failedSagas.groups", { machine }),
    selectInstances: (filter, action) => api.mutate("instanceJobs.preview", { ...filter, action }),
    async startJob({ dryRun = true, ...request }) {
      const { selectionId: id } = request;
      const ofInstances = await api.query("instanceJobs.selection", { id });
      if (ofInstances)
        return api.mutate(dryRun ? "instanceJobs.dryRun" : "instanceJobs.start", request);
      return api.mutate(dryRun ? "replayJobs.rehearse" : "replayJobs.start", request);
    },
    async changeJob(id, change, reason) {
      const job = await orUndefined(api.query<ReplayJobView>("replayJobs.get", { id }));
      return api.mutate(job?.machineId ? "instanceJobs.change" : "replayJobs.change", {
        id,
        change,
        reason,
      });
    },
    listJobs: (limit) => api.query("replayJobs.list", { limit }),
    findJob: (id) => orUndefined(api.query<ReplayJobView>("replayJobs.get", { id })),
    listItems: (id, all, limit) =>
      api.query("replayJobs.items", { id, which: all ? "all" : "notThrough", limit }),
    searchAudit: ({ text: q, ...filter }, page) =>
      api.query("audit.rows", { filter: { ...filter, q }, ...page }),
  };
}

interface Page {
  readonly rows: readonly LetterSummary[];
  readonly nextCursor: string | undefined;
}

async function listLetters(
  api: ConsoleApi,
  { all, machineId, cause, archived, limit }: LetterListFilter,
): Promise<readonly LetterSummary[]> {
  const state = archived ? "archived" : all ? "all" : "open";
  const filter = { state, machine: machineId, cause };
  const rows: LetterSummary[] = [];
  let cursor: string | undefined;
  do {
    const rest = Math.min(PAGE_ROWS, limit - rows.length);
    const page: Page = await api.query("deadLetters.list", { filter, cursor, limit: rest });
    rows.push(...page.rows);
    cursor = page.nextCursor;
  } while (cursor !== undefined && rows.length < limit);
  return rows.reverse(); // a console lists the newest first
}

type Shown = LetterView & { readonly sealKeyId: string | null };

async function findLetter(api: ConsoleApi, id: string): Promise<LetterView | undefined> {
  const letter = await orUndefined(api.query<Shown>("deadLetters.get", { id }));
  if (letter === undefined) return undefined;
  return { ...letter, originalKept: letter.sealKeyId !== null };
}

async function performAct(
  api: ConsoleApi,
  { kind, letterId: id, dryRun, force, reason, edit, timeoutMs }: LetterAct,
): Promise<ReplayReport> {
  if (kind === "resolve" && dryRun) {
    throw new UsageError("resolve has no dry run with --console: add --no-dry-run --yes --reason");
  }
  const own = kind === "resolve" ? "resolve" : dryRun ? "dryRun" : "replay";
  const path = kind === "put-back" ? "putBack" : edit === undefined ? own : "editAndReplay";
  const input =
    kind === "resolve"
      ? { id, reason }
      : { id, force, reason, ...(path === own ? {} : { edit, dryRun }) };
  const asked = await api.mutate<CommandReply<ReplayReport>>(`deadLetters.${path}`, input);
  return followCommand(api, "deadLetters.command", asked, timeoutMs);
}

/** What is not there is not an error of the caller's here. */
async function orUndefined<Found>(asked: Promise<Found>): Promise<Found | undefined> {
  try {
    return await asked;
  } catch (error) {
    if (error instanceof UsageError && error.message.startsWith("no ")) return undefined;
    throw error;
  }
}
