import type { BulkAction, InstanceSelection, InstanceTargetFilter } from "@sagascope/core/internal";
import { argumentsOf, instantOf, oneOf, textOf } from "../arguments.ts";
import { CLIENT_HELP, CLIENT_OPTIONS, withClient } from "../client/with-client.ts";
import type { Command, Invocation } from "../command.ts";
import { UsageError } from "../errors.ts";
import { terminationFields } from "../report-text.ts";
import { fieldsText, timeText } from "../table-text.ts";
import { mappingOf, REPEAT_HELP, readPayload } from "./instance-actions.ts";
import { PHASES } from "./instances.ts";

const FILTER_HELP = {
  machine: "instances of this machine (required)",
  "chart-version": "on this version",
  state: "in this state, or a state inside it",
  phase: PHASES.join(", "),
  field: "whose searchable field has this value",
  subjects: "only these, comma-separated",
  preview: "only those that project check --save stored under this id",
  failure: "only the failed sagas of this group; see instances failures",
  from: "only those that started at or after this time",
};

const ACTIONS = [
  "send",
  "resume",
  "compensate",
  "terminate",
  "cancel",
  "migrate",
  "restart",
] as const;

/** The options that each action takes. */
const ACTION_HELP = {
  send: {
    event: "send: the event (required)",
    payload: "send: its payload, as JSON",
    "payload-file": "send: read the payload from a file, or from stdin with -",
  },
  resume: { call: "resume: the call to retry, if several failed" },
  compensate: {},
  cancel: {},
  restart: { repeat: `restart: ${REPEAT_HELP}` },
  migrate: {
    to: "migrate: the target version (default: the current one)",
    states: "migrate: OLD=NEW,… for states missing from the target version",
  },
} as const;

const HELP: Readonly<Record<string, string>> = Object.assign(
  {},
  FILTER_HELP,
  ...Object.values(ACTION_HELP),
);

/** `sagascope instances select` */
export const instancesSelect: Command = {
  summary:
    "Freeze a selection of instances that match a filter, for a bulk action. Run it with replay-job start. cancel is the same as terminate: it does not compensate.",
  usage:
    "send|resume|compensate|terminate|cancel|migrate|restart --machine ID [--chart-version V] [--state S] [--phase P] [--field NAME=VALUE] [--subjects A,B] [--preview ID] [--failure FINGERPRINT] [--from TIME] [--repeat STEP,…] [--event E --payload JSON] [--to VERSION --states OLD=NEW,…]",
  options: {
    ...CLIENT_OPTIONS,
    ...Object.fromEntries(Object.keys(HELP).map((name) => [name, { type: "string" as const }])),
  },
  help: { ...CLIENT_HELP, ...HELP },
  run: async (invocation) => {
    const action = await actionOf(invocation);
    const filter = filterOf(invocation);
    const selection = await withClient(invocation, (client) =>
      client.selectInstances(filter, action),
    );
    invocation.output.result(selection, selectionText(selection));
  },
};

async function actionOf(invocation: Invocation): Promise<BulkAction> {
  const { options, positionals } = invocation;
  const { ACTION } = argumentsOf(positionals, ["ACTION"]);
  const action = oneOf("ACTION", ACTION, ACTIONS);
  const kind = action === "terminate" ? "cancel" : action;
  const foreign = Object.keys(HELP).find(
    (name) => options[name] !== undefined && !(name in FILTER_HELP) && !(name in ACTION_HELP[kind]),
  );
  if (foreign !== undefined) throw new UsageError(`--${foreign} does not apply to ${action}`);
  switch (kind) {
    case "send":
      return { kind, event: required(options, "event"), payload: await readPayload(invocation) };
    case "resume":
      return { kind, call: textOf(options, "call") };
    case "compensate":
    case "cancel":
      return { kind };
    case "restart":
      return { kind, repeat: textOf(options, "repeat")?.split(",") };
    case "migrate":
      return { kind, version: textOf(options, "to"), states: mappingOf(textOf(options, "states")) };
  }
}

function filterOf({ options }: Invocation): InstanceTargetFilter {
  // An unset shell variable must not widen the selection.
  const empty = Object.keys(FILTER_HELP).find((name) => options[name] === "");
  if (empty !== undefined) throw new UsageError(`--${empty} is empty`);
  const phase = textOf(options, "phase");
  const pair = textOf(options, "field");
  const [, field, value] = /^([^=]+)=(.*\S.*)$/s.exec(pair ?? "") ?? [];
  if (pair !== undefined && value === undefined)
    throw new UsageError(`--field must be NAME=VALUE, got '${pair}'`);
  return {
    machine: required(options, "machine"),
    version: textOf(options, "chart-version"),
    state: textOf(options, "state"),
    phase: phase === undefined ? undefined : oneOf("--phase", phase, PHASES),
    field,
    value,
    subjects: textOf(options, "subjects")?.split(","),
    preview: textOf(options, "preview"),
    failure: textOf(options, "failure"),
    from: instantOf("--from", textOf(options, "from"))?.toISOString(),
  };
}

function required(options: Invocation["options"], name: string): string {
  const text = textOf(options, name);
  if (text === undefined) throw new UsageError(`--${name} is missing`);
  return text;
}

function selectionText({
  id,
  hash,
  machineId,
  action,
  instances,
  sample,
  cutOffAt,
}: InstanceSelection): string {
  const more = instances > sample.length ? ", …" : "";
  return fieldsText([
    ["selection", id],
    ["action", JSON.stringify(action)],
    ...terminationFields(action.kind, "instances select compensate"),
    [
      "instances",
      `${instances} (machine ${machineId})${instances === 0 ? "" : `: ${sample.join(", ")}${more}`}`,
    ],
    ["as of", timeText(new Date(cutOffAt))],
    ["hash", hash],
    ["dry run", `sagascope replay-job start ${id} --hash ${hash} --wait 10m`],
  ]);
}
