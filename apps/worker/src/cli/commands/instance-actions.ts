import type { InstanceAction } from "@sagascope/core";
import { parseExact } from "@sagascope/core/internal/json-text";
import { wholeNumberOf } from "../arguments.ts";
import {
  ACT_OPTIONS,
  ANSWER,
  NO_EFFECT,
  readConsent,
  readSeen,
  SEEN_OPTIONS,
  throwUnlessDone,
} from "../ask-worker.ts";
import { awaitAction, printAftermath } from "../await-outcome.ts";
import { CLIENT_OPTIONS, withClient } from "../client/with-client.ts";
import { defineCommand, type Invocation } from "../command.ts";
import { UsageError } from "../errors.ts";
import { findByKey } from "../find-key.ts";
import { choice, commaList, flag, type Option, parsed, text } from "../options.ts";
import { instanceReportText } from "../report-text.ts";
import { readStepNamesOf } from "../step-names.ts";

const CONSENT = "[--no-dry-run --yes --reason TEXT] [--if-revision N] [--wait 30s]";
const OPTIONS = {
  ...CLIENT_OPTIONS,
  ...ACT_OPTIONS,
  ...SEEN_OPTIONS,
  "if-revision": parsed("refuse unless the instance is at this revision", wholeNumberOf),
};
/** The size limit for a JSON payload file, equal to the maximum size of an envelope. */
const JSON_BYTES_MAX = 1_048_576;

export const instancesSend = defineCommand({
  summary: "Send an event to an instance (dry run by default).",
  usage: `KEY EVENT [--payload JSON | --payload-file FILE] ${CONSENT}`,
  arguments: ["KEY", "EVENT"],
  options: {
    ...OPTIONS,
    payload: text("event payload, as JSON"),
    "payload-file": text("read the payload from a file, or from stdin with -"),
  },
  run: async (invocation) => {
    const payload = await readPayload(invocation);
    await act(invocation, { kind: "send", event: invocation.args.EVENT, payload });
  },
});

export const instancesSkip = defineCommand({
  summary: "Skip the service call an instance is waiting for, and supply its result.",
  usage: `KEY [--call ID] [--output JSON] [--answer no-effect|kept|undone] ${CONSENT}`,
  arguments: ["KEY"],
  options: {
    ...OPTIONS,
    call: text("the call to skip, if several are pending"),
    output: parsed("the result to use, as JSON (default: null)", parseJsonOption),
    answer: ANSWER,
  },
  run: async (invocation) => {
    const { call, output, answer } = invocation.options;
    await act(invocation, { kind: "skip", call, output, answer });
  },
});

export const instancesRecord = defineCommand({
  summary: "Record that a saga's step was undone by hand, so that its compensation never runs.",
  usage: `KEY --entry ENTRY --answer undone ${CONSENT}`,
  arguments: ["KEY"],
  options: {
    ...OPTIONS,
    entry: text("the ledger entry's key, or its step if that names one entry: charge, pay[2]"),
    answer: choice("undone: you have undone the step in its service", ["undone"] as const),
  },
  run: async (invocation) => {
    const { entry, answer } = invocation.options;
    if (entry === undefined || answer === undefined)
      throw new UsageError("give --entry ENTRY and --answer undone");
    await act(invocation, { kind: "record", entry, answer });
  },
});

export const instancesResume = defineCommand({
  summary: "Retry an instance's failed call, compensation or timer.",
  usage: `KEY [--letter ID] [--call ID] [--revision N] [--answer no-effect] ${CONSENT}`,
  arguments: ["KEY"],
  options: {
    ...OPTIONS,
    letter: text("the dead letter to resume from, if there are several"),
    call: text("the failed call to retry, if there are several"),
    revision: parsed(
      "resume from this revision (default: the one just before the failure)",
      wholeNumberOf,
    ),
    answer: NO_EFFECT,
  },
  run: async (invocation) => {
    const { letter, call, revision, answer } = invocation.options;
    await act(invocation, { kind: "resume", letterId: letter, call, revision, answer });
  },
});

export const instancesRetry = defineCommand({
  summary:
    "Make a retrying instance's next attempt now, instead of after its backoff. For a pending call, run its lookup now.",
  usage: `KEY ${CONSENT}`,
  arguments: ["KEY"],
  options: OPTIONS,
  run: (invocation) => act(invocation, { kind: "retry" }),
});

export const instancesCompensate = defineCommand({
  summary:
    "Cancel an instance with compensation: a saga lets running calls settle, then compensates in reverse.",
  usage: `KEY [--abandon-pivot [--answer no-effect|undone]] ${CONSENT}`,
  arguments: ["KEY"],
  options: {
    ...OPTIONS,
    "abandon-pivot": flag(
      "declare that the paused pivot had no effect, and compensate the earlier steps",
    ),
    answer: ANSWER,
  },
  run: (invocation) =>
    act(invocation, {
      kind: "compensate",
      ...(invocation.options["abandon-pivot"] && { abandonPivot: true }),
      ...(invocation.options.answer && { answer: invocation.options.answer }),
    }),
});

export const UNDO_FORCE_HELP = "accept that the saga's undo window has passed";

export const instancesUndo = defineCommand({
  summary: "Undo a completed saga: run its compensations in reverse. It ends as cancelled.",
  usage: `KEY [--force] ${CONSENT}`,
  arguments: ["KEY"],
  options: { ...OPTIONS, force: flag(UNDO_FORCE_HELP) },
  run: (invocation) =>
    act(invocation, { kind: "undo", ...(invocation.options.force && { force: true }) }),
});

export const instancesTerminate = defineCommand({
  summary:
    "End an instance at once, without compensation. To compensate, use instances compensate.",
  usage: `KEY ${CONSENT}`,
  arguments: ["KEY"],
  options: OPTIONS,
  run: (invocation) => act(invocation, { kind: "cancel" }),
});

export const REPEAT_HELP =
  "steps without a compensation, or with a child saga, that are safe to run twice, comma-separated";

export const RESTART_FORCE_HELP = "confirm that a parent whose instance is not known still waits";

export const instancesRestart = defineCommand({
  summary:
    "Run a failed saga again from its first step. Undone and refused steps get new idempotency keys.",
  usage: `KEY [--repeat STEP,…] [--force] ${CONSENT}`,
  arguments: ["KEY"],
  options: { ...OPTIONS, repeat: commaList(REPEAT_HELP), force: flag(RESTART_FORCE_HELP) },
  run: async (invocation) => {
    const { repeat, force } = invocation.options;
    await act(invocation, { kind: "restart", repeat, ...(force && { force }) });
  },
});

export const instancesRewind = defineCommand({
  summary: "Restore an instance to an earlier revision.",
  usage: `KEY REVISION ${CONSENT}`,
  arguments: ["KEY", "REVISION"],
  options: OPTIONS,
  run: async (invocation) => {
    const revision = wholeNumberOf("REVISION", invocation.args.REVISION);
    await act(invocation, { kind: "rewind", revision });
  },
});

export const FORCE_HELP = "accept that a step may run twice, or never be compensated";

export const instancesMigrate = defineCommand({
  summary: "Move a running instance to another version of its chart.",
  usage: `KEY [--to VERSION] [--states OLD=NEW,…] [--force] ${CONSENT}`,
  arguments: ["KEY"],
  options: {
    ...OPTIONS,
    to: text("target version (default: the current one)"),
    states: parsed("map removed states to new ones", mappingOf),
    force: flag(FORCE_HELP),
  },
  run: async (invocation) => {
    const { to: version, states, force } = invocation.options;
    await act(invocation, { kind: "migrate", version, states, ...(force && { force }) });
  },
});

/** Send the operator command to a worker and print the report. Throws if the command was refused or did not succeed. */
async function act(
  invocation: Invocation<typeof OPTIONS, "KEY">,
  asked: InstanceAction,
): Promise<void> {
  const { options, args, output, signal } = invocation;
  const consent = { ...readConsent(options), ...readSeen(options) };
  const { wait: timeoutMs, "if-revision": ifRevision } = options;
  const action = ifRevision === undefined ? asked : { ...asked, ifRevision };
  await withClient(invocation, async (client) => {
    const { project, machineId, subject } = await findByKey(client, args.KEY);
    // A worker would refuse an unknown version too, but there may be no worker running.
    if (action.kind === "migrate" && action.version !== undefined)
      await client.requireVersion(machineId, action.version);
    const deadline = performance.now() + timeoutMs;
    const { commandId, report } = await client.actOnInstance({
      project,
      machineId,
      subject,
      action,
      ...consent,
      timeoutMs,
    });
    const names = await readStepNamesOf(client, report.cause ?? report);
    output.result(report, instanceReportText(report, names));
    const wait = { client, deadline, signal };
    if (!report.dryRun && (report.outcome === "failed" || report.outcome === "dead_lettered"))
      await printAftermath(wait, { commandId, report }, "instance", output);
    throwUnlessDone(asked.kind, report);
    await awaitAction(wait, { commandId, report }, action, output);
  });
}

/** The JSON of `--payload` or `--payload-file`. */
export async function readPayload({
  options,
  cwd,
}: Invocation<Record<"payload" | "payload-file", Option<string | undefined>>>) {
  const { payload, "payload-file": file } = options;
  if (file === undefined)
    return payload === undefined ? undefined : parseJsonOption("--payload", payload);
  if (payload !== undefined) throw new UsageError("give --payload or --payload-file, not both");
  const { readText } = await import("../read-text.ts");
  return parseJsonOption("--payload-file", await readText(file, cwd, JSON_BYTES_MAX));
}

/** @throws {UsageError} if the text is not JSON */
function parseJsonOption(option: string, json: string) {
  try {
    return parseExact(json);
  } catch (cause) {
    throw new UsageError(`${option} is not JSON: ${(cause as Error).message}`, { cause });
  }
}

/**
 * Parse `a=b,c=d`.
 *
 * @throws {UsageError} if a pair is malformed
 */
export function mappingOf(name: string, given: string): Readonly<Record<string, string>> {
  const pairs = given.split(",").map((pair) => {
    const [from, to, ...rest] = pair.split("=").map((side) => side.trim());
    if (!from || !to || rest.length > 0) {
      throw new UsageError(`${name} must be OLD=NEW, comma-separated, got '${pair}'`);
    }
    return [from, to] as const;
  });
  return Object.fromEntries(pairs);
}
