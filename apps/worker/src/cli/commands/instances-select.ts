import type { BulkAction, InstanceSelection, InstanceTargetFilter } from "@sagascope/core/internal";
import { ambiguousCancelText } from "@sagascope/core/internal/words";
import { oneOf, parseInstantOption } from "../arguments.ts";
import { CLIENT_OPTIONS, withClient } from "../client/with-client.ts";
import { defineCommand, type Invocation } from "../command.ts";
import { NotFoundError, UsageError } from "../errors.ts";
import { commaList, flag, type OptionValues, parsed, text } from "../options.ts";
import { terminationFields } from "../report-text.ts";
import { fieldsText, timeText } from "../table-text.ts";
import {
  FORCE_HELP,
  mappingOf,
  REPEAT_HELP,
  RESTART_FORCE_HELP,
  readPayload,
  UNDO_FORCE_HELP,
} from "./instance-actions.ts";
import { PHASES } from "./instances.ts";

const FORCE = flag(
  `migrate: ${FORCE_HELP}; restart: ${RESTART_FORCE_HELP}; undo: ${UNDO_FORCE_HELP}`,
);

const FILTER_OPTIONS = {
  machine: text("instances of this machine (required)"),
  "chart-version": text("on this version"),
  state: text("in this state, or a state inside it"),
  phase: text(PHASES.join(", ")),
  field: text("whose searchable field has this value"),
  subjects: text("only these, comma-separated"),
  preview: text("only those that project check --save stored under this id"),
  failure: text("only the failed sagas of this group; see instances failures"),
  retrying: text("only the retrying instances of this group; see instances retries"),
  from: text("only those that started at or after this time"),
};

const ACTIONS = [
  "send",
  "resume",
  "compensate",
  "undo",
  "terminate",
  "migrate",
  "restart",
  "retry",
] as const;

/** The options that each action takes. */
const ACTION_OPTIONS = {
  send: {
    event: text("send: the event (required)"),
    payload: text("send: its payload, as JSON"),
    "payload-file": text("send: read the payload from a file, or from stdin with -"),
  },
  resume: { call: text("resume: the call to retry, if several failed") },
  compensate: {},
  undo: { force: FORCE },
  cancel: {},
  retry: {},
  restart: { repeat: commaList(`restart: ${REPEAT_HELP}`), force: FORCE },
  migrate: {
    to: text("migrate: the target version (default: the current one)"),
    states: parsed("migrate: OLD=NEW,… for states missing from the target version", mappingOf),
    force: FORCE,
  },
};

const OPTIONS = {
  ...CLIENT_OPTIONS,
  ...FILTER_OPTIONS,
  ...ACTION_OPTIONS.send,
  ...ACTION_OPTIONS.resume,
  ...ACTION_OPTIONS.restart,
  ...ACTION_OPTIONS.migrate,
};

type Options = OptionValues<typeof OPTIONS>;

export const instancesSelect = defineCommand({
  summary:
    "Freeze a selection of instances that match a filter, for a bulk action. Run it with replay-job start.",
  usage:
    "send|resume|compensate|undo|terminate|migrate|restart|retry --machine ID [--chart-version V] [--state S] [--phase P] [--field NAME=VALUE] [--subjects A,B] [--preview ID] [--failure FINGERPRINT] [--retrying FINGERPRINT] [--from TIME] [--repeat STEP,…] [--event E --payload JSON] [--to VERSION --states OLD=NEW,…] [--force]",
  arguments: ["ACTION"],
  options: OPTIONS,
  run: async (invocation) => {
    const action = await actionOf(invocation);
    const filter = filterOf(invocation.options);
    const selection = await withClient(invocation, (client) =>
      client.selectInstances(filter, action),
    );
    invocation.output.result(selection, instanceSelectionText(selection));
    if (selection.instances === 0 && selection.unselected)
      throw new NotFoundError("none of the named subjects was selected");
  },
});

async function actionOf(invocation: Invocation<typeof OPTIONS, "ACTION">): Promise<BulkAction> {
  const { options, args } = invocation;
  if (args.ACTION === "cancel") throw new UsageError(ambiguousCancelText("instances select "));
  const action = oneOf("ACTION", args.ACTION, ACTIONS);
  const kind = action === "terminate" ? "cancel" : action;
  const own = { ...CLIENT_OPTIONS, ...FILTER_OPTIONS, ...ACTION_OPTIONS[kind] };
  const [foreign] =
    Object.entries(options).find(
      ([name, value]) => value !== undefined && value !== false && !(name in own),
    ) ?? [];
  if (foreign !== undefined) throw new UsageError(`--${foreign} does not apply to ${action}`);
  switch (kind) {
    case "send":
      return { kind, event: required(options, "event"), payload: await readPayload(invocation) };
    case "resume":
      return { kind, call: options.call };
    case "compensate":
    case "cancel":
    case "retry":
      return { kind };
    case "undo":
      return { kind, ...(options.force && { force: true }) };
    case "restart":
      return { kind, repeat: options.repeat, ...(options.force && { force: true }) };
    case "migrate":
      return {
        kind,
        version: options.to,
        states: options.states,
        ...(options.force && { force: true }),
      };
  }
}

function filterOf(options: Options): InstanceTargetFilter {
  // Reject an empty filter value, so that an unset shell variable cannot widen the selection.
  const empty = Object.keys(FILTER_OPTIONS).find((name) => options[name as keyof Options] === "");
  if (empty !== undefined) throw new UsageError(`--${empty} is empty`);
  const { phase, from, field: pair } = options;
  const [, field, value] = /^([^=]+)=(.*\S.*)$/s.exec(pair ?? "") ?? [];
  if (pair !== undefined && value === undefined)
    throw new UsageError(`--field must be NAME=VALUE, got '${pair}'`);
  return {
    machine: required(options, "machine"),
    version: options["chart-version"],
    state: options.state,
    phase: phase === undefined ? undefined : oneOf("--phase", phase, PHASES),
    field,
    value,
    subjects: options.subjects?.split(","),
    preview: options.preview,
    failure: options.failure,
    retrying: options.retrying,
    from: from === undefined ? undefined : parseInstantOption("--from", from).toISOString(),
  };
}

function required(options: Options, name: "event" | "machine"): string {
  const value = options[name];
  if (value === undefined) throw new UsageError(`--${name} is missing`);
  return value;
}

export function instanceSelectionText({
  id,
  hash,
  machineId,
  action,
  instances,
  sample,
  unselected,
  cutOffAt,
}: InstanceSelection): string {
  const more = instances > sample.length ? ", …" : "";
  const leftOut = `${unselected?.join(", ")} (no such instance, or the action or another filter does not apply to it)`;
  const dryRun = `sagascope replay-job start ${id} --hash ${hash} --wait 10m`;
  return fieldsText([
    ["selection", id],
    ["action", JSON.stringify(action)],
    ...terminationFields(action.kind, "instances select compensate"),
    [
      "instances",
      `${instances} (machine ${machineId})${instances === 0 ? "" : `: ${sample.join(", ")}${more}`}`,
    ],
    ...(unselected ? [["left out", leftOut] as const] : []),
    ["as of", timeText(new Date(cutOffAt))],
    ["hash", hash],
    ...(instances === 0 ? [] : [["dry run", dryRun] as const]),
  ]);
}
