import type { JobChange, ReplayJobView } from "@sagascope/core/internal";
import {
  argumentsOf,
  durationMsOf,
  instantOf,
  limitOf,
  numberOf,
  textOf,
  wholeNumberOf,
} from "../arguments.ts";
import { ACT_HELP, readConsent } from "../ask-worker.ts";
import type { OperatorClient } from "../client/operator-client.ts";
import { CLIENT_HELP, CLIENT_OPTIONS, withClient } from "../client/with-client.ts";
import type { Command, Invocation } from "../command.ts";
import { CommandFailedError, UsageError } from "../errors.ts";
import { itemsText, jobsText, jobText, selectionText, shortfallText } from "../replay-job-text.ts";

const LIST_LIMIT = 50;
const ITEMS_LIMIT = 100;
const LOOK_MS = 500;

/** `sagascope replay-job preview` */
export const replayJobPreview: Command = {
  summary:
    "Freeze a selection of open dead letters that match a filter, and summarize it. Replays nothing.",
  usage:
    "[--machine ID] [--reason-code R] [--cause FINGERPRINT] [--type T] [--subject PART] [--id ID,ID] [--except ID,ID] [--succeeded-in JOB] [--captured-from T] [--captured-before T] [--project P]",
  options: {
    ...CLIENT_OPTIONS,
    ...Object.fromEntries(
      "project machine reason-code cause type subject id except succeeded-in captured-from captured-before"
        .split(" ")
        .map((name) => [name, { type: "string" as const }]),
    ),
  },
  help: {
    ...CLIENT_HELP,
    machine: "filter by machine",
    "reason-code": "filter by reason, such as max_attempts",
    cause: "filter by cause fingerprint (see dlq groups)",
    type: "filter by event type",
    subject: "filter by part of the subject",
    id: "select only these ids",
    except: "exclude the dead letters with these ids",
    "succeeded-in": "select only those that this bulk dry run predicts to succeed",
    "captured-from": "captured at this time or later, such as 2026-11-30T06:00:00Z",
    "captured-before": "captured before this time",
    project: "required if several projects have dead letters",
  },
  run: async (invocation) => {
    const { options, positionals, output } = invocation;
    argumentsOf(positionals, []);
    const filter = {
      consumer: textOf(options, "machine"),
      reason: textOf(options, "reason-code"),
      cause: textOf(options, "cause"),
      eventType: textOf(options, "type"),
      subject: textOf(options, "subject"),
      ids: textOf(options, "id")?.split(","),
      exceptIds: textOf(options, "except")?.split(","),
      succeededIn: textOf(options, "succeeded-in"),
      capturedFrom: instantOf("--captured-from", textOf(options, "captured-from")),
      capturedBefore: instantOf("--captured-before", textOf(options, "captured-before")),
    };
    const project = textOf(options, "project");
    const selection = await withClient(invocation, (client) => client.preview(project, filter));
    output.result(selection, selectionText(selection));
  },
};

/** `sagascope replay-job start` */
export const replayJobStart: Command = {
  summary: "Run a frozen selection of dead letters or instances (dry run by default).",
  usage:
    "SELECTION --hash HASH [--no-dry-run --yes --reason TEXT] [--canary 5] [--canary-wait 30s] [--rate N] [--parallel 32] [--pause-at 20] [--force] [--wait 10m]",
  options: {
    ...CLIENT_OPTIONS,
    hash: { type: "string" },
    "no-dry-run": { type: "boolean" },
    yes: { type: "boolean" },
    reason: { type: "string" },
    canary: { type: "string" },
    "canary-wait": { type: "string" },
    rate: { type: "string" },
    parallel: { type: "string" },
    "pause-at": { type: "string" },
    force: { type: "boolean" },
    wait: { type: "string" },
  },
  help: {
    ...CLIENT_HELP,
    ...ACT_HELP,
    hash: "hash from the preview; ensures that exactly that selection is replayed",
    canary: "canary size: replay this many first, and the rest only if all succeed; 0 disables it",
    "canary-wait":
      "how long to wait for imported messages to fail again, after the canary and at the end; 0 disables it",
    rate: "rate limit, in dead letters per second",
    parallel: "maximum dead letters in flight; at most one per subject",
    "pause-at": "pause automatically when the failure rate exceeds this percentage",
    force: "replay even if the chart changed or only the redacted payload is stored",
    wait: "how long to wait for the job to finish (default: do not wait)",
  },
  run: async (invocation) => {
    const { options, positionals } = invocation;
    const { SELECTION: selectionId } = argumentsOf(positionals, ["SELECTION"]);
    const hash = textOf(options, "hash");
    if (hash === undefined) throw new UsageError("--hash is missing: replay-job preview prints it");
    const percent = numberOf("--pause-at", textOf(options, "pause-at"), 0);
    const canary = numberOf("--canary", textOf(options, "canary"), 0);
    const canaryWait = textOf(options, "canary-wait");
    const request = {
      selectionId,
      hash,
      ...readConsent(options),
      force: options.force === true,
      ...(canary === undefined ? {} : { canary }),
      ...(canaryWait === undefined
        ? {}
        : {
            canaryWaitMs:
              canaryWait === "0" ? 0 : Math.round(durationMsOf("--canary-wait", canaryWait)),
          }),
      ratePerSecond: numberOf("--rate", textOf(options, "rate"), 0.01),
      parallel: wholeNumberOf("--parallel", textOf(options, "parallel")),
      ...(percent === undefined ? {} : { pauseShare: percent / 100 }),
    };
    const wait = textOf(options, "wait");
    const waitMs = wait === undefined ? 0 : durationMsOf("--wait", wait);
    const job = await withClient(invocation, async (client) =>
      followed(client, invocation, await client.startJob(request), waitMs),
    );
    show(invocation, job);
    if (wait !== undefined) throwUnlessThrough(job);
  },
};

/** `sagascope replay-job pause`, `resume`, `cancel` */
export const replayJobPause = changeCommand(
  "pause",
  "Pause a job; replays already in flight finish.",
);
export const replayJobResume = changeCommand(
  "resume",
  "Resume a paused job and reset its failure count.",
);
export const replayJobCancel = changeCommand(
  "cancel",
  "Cancel a job permanently; the remaining dead letters stay open.",
);

/** `sagascope replay-job show` */
export const replayJobShow: Command = {
  summary: "Show a job's progress and the dead letters that did not succeed.",
  usage: "JOB [--all] [--limit N]",
  options: { ...CLIENT_OPTIONS, all: { type: "boolean" }, limit: { type: "string" } },
  help: {
    ...CLIENT_HELP,
    all: "list all of its dead letters",
    limit: `maximum number of rows (default: ${ITEMS_LIMIT})`,
  },
  run: async (invocation) => {
    const { options, positionals, output } = invocation;
    const { JOB: id } = argumentsOf(positionals, ["JOB"]);
    const limit = limitOf(options, ITEMS_LIMIT);
    const [job, letters] = await withClient(invocation, async (client) => {
      const found = await client.findJob(id);
      if (found === undefined) throw new UsageError(`no replay job with id '${id}'`);
      return [found, await client.listItems(id, options.all === true, limit)] as const;
    });
    output.result({ ...job, items: letters }, `${jobText(job)}\n${itemsText(letters)}`);
  },
};

/** `sagascope replay-job list` */
export const replayJobList: Command = {
  summary: "List bulk replay jobs, newest first.",
  usage: "[--limit N]",
  options: { ...CLIENT_OPTIONS, limit: { type: "string" } },
  help: { ...CLIENT_HELP, limit: `maximum number of rows (default: ${LIST_LIMIT})` },
  run: async (invocation) => {
    argumentsOf(invocation.positionals, []);
    const limit = limitOf(invocation.options, LIST_LIMIT);
    const jobs = await withClient(invocation, (client) => client.listJobs(limit));
    invocation.output.result({ count: jobs.length, jobs }, jobsText(jobs));
  },
};

function changeCommand(change: JobChange, summary: string): Command {
  return {
    summary,
    usage: "JOB --reason TEXT",
    options: { ...CLIENT_OPTIONS, reason: { type: "string" } },
    help: { ...CLIENT_HELP, reason: "reason for the audit log" },
    run: async (invocation) => {
      const { JOB: id } = argumentsOf(invocation.positionals, ["JOB"]);
      const reason = textOf(invocation.options, "reason");
      const job = await withClient(invocation, (client) => client.changeJob(id, change, reason));
      show(invocation, job);
    },
  };
}

function show({ output }: Invocation, job: ReplayJobView): void {
  output.result(job, jobText(job));
}

/** The job as it stands when it ends, pauses, or the time is up. */
async function followed(
  client: OperatorClient,
  { signal }: Invocation,
  started: ReplayJobView,
  waitMs: number,
): Promise<ReplayJobView> {
  const deadline = performance.now() + waitMs;
  let job = started;
  while (isMoving(job) && performance.now() < deadline && !signal.aborted) {
    await new Promise((resolve) => setTimeout(resolve, LOOK_MS));
    job = (await client.findJob(job.id)) ?? job;
  }
  return job;
}

function isMoving({ state, open, waitsUntil }: ReplayJobView): boolean {
  return state === "running" || open > 0 || waitsUntil !== undefined;
}

/** @throws {CommandFailedError} unless every dead letter succeeded, or was sent to a consumer and has not failed again within the wait */
function throwUnlessThrough(job: ReplayJobView): void {
  const { state, letters, succeeded, skipped, failedAgain = 0, waitsUntil } = job;
  const isUnproven = waitsUntil || (!job.dryRun && job.canaryWaitMs && job.withoutConsumer);
  if (state === "done" && succeeded + skipped - failedAgain === letters && !isUnproven) return;
  throw new CommandFailedError(shortfallText(job));
}
