import type { InstanceAction } from "@sagascope/core";
import { parseExact } from "@sagascope/core/internal/json-text";
import { argumentsOf, textOf, wholeNumberOf } from "../arguments.ts";
import { ACT_HELP, ACT_OPTIONS, readConsent, throwUnlessDone, waitMsOf } from "../ask-worker.ts";
import { CLIENT_HELP, CLIENT_OPTIONS, withClient } from "../client/with-client.ts";
import type { Command, Invocation } from "../command.ts";
import { UsageError } from "../errors.ts";
import { findByKey } from "../find-key.ts";
import { instanceReportText } from "../report-text.ts";

const CONSENT = "[--no-dry-run --yes --reason TEXT] [--if-revision N] [--wait 30s]";
const OPTIONS = { ...CLIENT_OPTIONS, ...ACT_OPTIONS, "if-revision": { type: "string" } } as const;
const HELP = {
  ...CLIENT_HELP,
  ...ACT_HELP,
  "if-revision": "refuse unless the instance is at this revision",
};
/** As much as an envelope may hold. */
const JSON_BYTES_MAX = 1_048_576;

/** `sagascope instances send` */
export const instancesSend: Command = {
  summary: "Send an event to an instance (dry run by default).",
  usage: `KEY EVENT [--payload JSON | --payload-file FILE] ${CONSENT}`,
  options: { ...OPTIONS, payload: { type: "string" }, "payload-file": { type: "string" } },
  help: {
    ...HELP,
    payload: "event payload, as JSON",
    "payload-file": "read the payload from a file, or from stdin with -",
  },
  run: async (invocation) => {
    const { KEY, EVENT: event } = argumentsOf(invocation.positionals, ["KEY", "EVENT"]);
    const payload = await readPayload(invocation);
    await act(invocation, KEY, { kind: "send", event, payload });
  },
};

/** `sagascope instances skip` */
export const instancesSkip: Command = {
  summary: "Skip the service call an instance is waiting for, and supply its result.",
  usage: `KEY [--call ID] [--output JSON] ${CONSENT}`,
  options: { ...OPTIONS, call: { type: "string" }, output: { type: "string" } },
  help: {
    ...HELP,
    call: "the call to skip, if several are pending",
    output: "the result to use, as JSON (default: null)",
  },
  run: async (invocation) => {
    const { options, positionals } = invocation;
    const { KEY } = argumentsOf(positionals, ["KEY"]);
    const output = jsonOf("--output", textOf(options, "output"));
    await act(invocation, KEY, { kind: "skip", call: textOf(options, "call"), output });
  },
};

/** `sagascope instances resume` */
export const instancesResume: Command = {
  summary: "Retry an instance's failed call, compensation or timer.",
  usage: `KEY [--letter ID] [--call ID] [--revision N] ${CONSENT}`,
  options: {
    ...OPTIONS,
    letter: { type: "string" },
    call: { type: "string" },
    revision: { type: "string" },
  },
  help: {
    ...HELP,
    letter: "the dead letter to resume from, if there are several",
    call: "the failed call to retry, if there are several",
    revision: "resume from this revision (default: the one just before the failure)",
  },
  run: async (invocation) => {
    const { options, positionals } = invocation;
    const { KEY } = argumentsOf(positionals, ["KEY"]);
    await act(invocation, KEY, {
      kind: "resume",
      letterId: textOf(options, "letter"),
      call: textOf(options, "call"),
      revision: wholeNumberOf("--revision", textOf(options, "revision")),
    });
  },
};

/** `sagascope instances compensate` */
export const instancesCompensate: Command = {
  summary:
    "Cancel an instance with compensation: a saga lets running calls settle, then compensates in reverse.",
  usage: `KEY ${CONSENT}`,
  options: OPTIONS,
  help: HELP,
  run: async (invocation) => {
    const { KEY } = argumentsOf(invocation.positionals, ["KEY"]);
    await act(invocation, KEY, { kind: "compensate" });
  },
};

/** `sagascope instances terminate` */
export const instancesTerminate: Command = {
  summary:
    "End an instance at once, without compensation. To compensate, use instances compensate.",
  usage: `KEY ${CONSENT}`,
  options: OPTIONS,
  help: HELP,
  run: async (invocation) => {
    const { KEY } = argumentsOf(invocation.positionals, ["KEY"]);
    await act(invocation, KEY, { kind: "cancel" });
  },
};

/** `sagascope instances cancel` */
export const instancesCancel: Command = {
  ...instancesTerminate,
  summary:
    "Same as instances terminate: it does not compensate. To compensate, use instances compensate.",
};

/** Help for `--repeat`. */
export const REPEAT_HELP =
  "steps without a compensation that are safe to run twice, comma-separated";

/** `sagascope instances restart` */
export const instancesRestart: Command = {
  summary: "Run a failed saga again from its first step, with new idempotency keys.",
  usage: `KEY [--repeat STEP,…] ${CONSENT}`,
  options: { ...OPTIONS, repeat: { type: "string" } },
  help: { ...HELP, repeat: REPEAT_HELP },
  run: async (invocation) => {
    const { KEY } = argumentsOf(invocation.positionals, ["KEY"]);
    const repeat = textOf(invocation.options, "repeat")?.split(",");
    await act(invocation, KEY, { kind: "restart", repeat });
  },
};

/** `sagascope instances rewind` */
export const instancesRewind: Command = {
  summary: "Restore an instance to an earlier revision.",
  usage: `KEY REVISION ${CONSENT}`,
  options: OPTIONS,
  help: HELP,
  run: async (invocation) => {
    const { KEY, REVISION } = argumentsOf(invocation.positionals, ["KEY", "REVISION"]);
    const revision = wholeNumberOf("REVISION", REVISION) ?? 0;
    await act(invocation, KEY, { kind: "rewind", revision });
  },
};

/** `sagascope instances migrate` */
export const instancesMigrate: Command = {
  summary: "Move a running instance to another version of its chart.",
  usage: `KEY [--to VERSION] [--states OLD=NEW,…] ${CONSENT}`,
  options: { ...OPTIONS, to: { type: "string" }, states: { type: "string" } },
  help: {
    ...HELP,
    to: "target version (default: the current one)",
    states: "map removed states to new ones",
  },
  run: async (invocation) => {
    const { options, positionals } = invocation;
    const { KEY } = argumentsOf(positionals, ["KEY"]);
    const states = mappingOf(textOf(options, "states"));
    await act(invocation, KEY, { kind: "migrate", version: textOf(options, "to"), states });
  },
};

/** Ask a worker, wait for its answer, print it, and fail unless it is what was asked for. */
async function act(invocation: Invocation, key: string, asked: InstanceAction): Promise<void> {
  const { options, output } = invocation;
  const consent = readConsent(options);
  const timeoutMs = waitMsOf(options);
  const ifRevision = wholeNumberOf("--if-revision", textOf(options, "if-revision"));
  const action = { ...asked, ...(ifRevision === undefined ? {} : { ifRevision }) };
  const report = await withClient(invocation, async (client) => {
    const { project, machineId, subject } = await findByKey(client, key);
    return client.actOnInstance({ project, machineId, subject, action, ...consent, timeoutMs });
  });
  output.result(report, instanceReportText(report));
  throwUnlessDone(asked.kind, report);
}

/** The JSON of `--payload` or `--payload-file`. */
export async function readPayload({ options, cwd }: Invocation) {
  const file = textOf(options, "payload-file");
  const text = textOf(options, "payload");
  if (file === undefined) return jsonOf("--payload", text);
  if (text !== undefined) throw new UsageError("give --payload or --payload-file, not both");
  const { readText } = await import("../read-text.ts");
  return jsonOf("--payload-file", await readText(file, cwd, JSON_BYTES_MAX));
}

/** @throws {UsageError} if the text is not JSON */
function jsonOf(option: string, text: string | undefined) {
  if (text === undefined) return undefined;
  try {
    return parseExact(text);
  } catch (cause) {
    throw new UsageError(`${option} is not JSON: ${(cause as Error).message}`, { cause });
  }
}

/**
 * `a=b,c=d` as a mapping.
 *
 * @throws {UsageError} if a part of it is none
 */
export function mappingOf(text: string | undefined): Readonly<Record<string, string>> | undefined {
  if (text === undefined) return undefined;
  const pairs = text.split(",").map((pair) => {
    const [from, to, ...rest] = pair.split("=").map((side) => side.trim());
    if (!from || !to || rest.length > 0) {
      throw new UsageError(`--states must be OLD=NEW, comma-separated, got '${pair}'`);
    }
    return [from, to] as const;
  });
  return Object.fromEntries(pairs);
}
