import type { ListedInstance, ShownInstance } from "@sagascope/core/internal";
import {
  attemptText,
  FILTER_STATUSES,
  type FilterStatus,
  retriedName,
} from "@sagascope/core/internal/status";
import { argumentsOf } from "../arguments.ts";
import { CONSENT_OPTIONS, HOW_TO_APPLY, readConsent } from "../ask-worker.ts";
import { CLIENT_OPTIONS, withClient } from "../client/with-client.ts";
import { defineCommand } from "../command.ts";
import { NotFoundError } from "../errors.ts";
import { findByKey, ownerHint } from "../find-key.ts";
import { ledgerText } from "../ledger-text.ts";
import { noteLines } from "../note-lines.ts";
import { choice, rowLimit, text } from "../options.ts";
import { readStepNames, type StepNames } from "../step-names.ts";
import { fieldsText, tableText, timeText } from "../table-text.ts";
import { diagnosisText } from "./diagnose.ts";

const LIST_LIMIT = 50;
const NONE_FAILED =
  "no instances have the status Failed; a saga that failed and was undone is Compensated: see 'sagascope instances failures'";
/** The values of `--phase`. */
export const PHASES = [
  "running",
  "compensating",
  "completed",
  "compensated",
  "failed",
  "cancelled",
] as const;

export const instancesShow = defineCommand({
  summary:
    "Show an instance's current state, its diagnosis, its notes and a saga's ledger; secrets are masked.",
  usage: "KEY | MACHINE SUBJECT",
  arguments: "any",
  options: CLIENT_OPTIONS,
  run: async (invocation) => {
    const { positionals } = invocation;
    const found = await withClient(invocation, async (client) => {
      const { machineId, subject } =
        positionals.length === 1
          ? await findByKey(client, positionals[0] ?? "")
          : namesOf(argumentsOf(positionals, ["MACHINE", "SUBJECT"]));
      const instance = await client.findInstance(machineId, subject);
      if (instance === undefined) {
        throw new NotFoundError(
          `machine '${machineId}' has no instance '${subject}'${await ownerHint(client, subject)}`,
        );
      }
      const { instances } = await client.diagnoseSubject(subject, machineId);
      const names = (await readStepNames(client, [instance]))(instance.chartId);
      return { instance, names, own: instances.find((one) => one.machineId === machineId) };
    });
    const diagnosis = found.own?.diagnosis;
    const shown = toShown(found.instance, found.own);
    const why = diagnosis === undefined ? "" : `\n${diagnosisText(diagnosis)}`;
    invocation.output.result({ ...shown, diagnosis }, `${instanceText(shown, found.names)}${why}`);
  },
});

export const instancesNote = defineCommand({
  summary: "Add a note to an instance; secrets in it are masked. instances show lists the notes.",
  usage: "KEY NOTE [--no-dry-run --yes --reason TEXT]",
  arguments: ["KEY", "NOTE"],
  options: { ...CLIENT_OPTIONS, ...CONSENT_OPTIONS },
  run: async (invocation) => {
    const { options, args, output } = invocation;
    const { dryRun, reason } = readConsent(options);
    const { checkedNote } = await import("@sagascope/core/internal");
    const note = checkedNote(args.NOTE);
    const { machineId, subject } = await withClient(invocation, async (client) => {
      const found = await findByKey(client, args.KEY);
      if (!dryRun)
        await client.noteInstance({
          machineId: found.machineId,
          subject: found.subject,
          note,
          reason,
        });
      return found;
    });
    const key = `${machineId}/${subject}`;
    output.result(
      { machine: machineId, subject, dryRun },
      dryRun ? `would add the note to ${key}; ${HOW_TO_APPLY}` : `added the note to ${key}`,
    );
  },
});

export const instancesList = defineCommand({
  summary: "List instances, most recently started first.",
  usage: "[--machine ID] [--status STATUS] [--phase PHASE] [--limit N]",
  options: {
    ...CLIENT_OPTIONS,
    machine: text("filter by machine"),
    status: choice(FILTER_STATUSES.join(", "), FILTER_STATUSES),
    phase: choice(`the stored phase: ${PHASES.join(", ")}`, PHASES),
    limit: rowLimit(LIST_LIMIT),
  },
  run: async (invocation) => {
    const { options, output } = invocation;
    const { machine: machineId, status: is, phase, limit } = options;
    const filter = { machineId, is, phase, limit };
    const { found, names } = await withClient(invocation, async (client) => {
      const listed = await client.listInstances(filter);
      return { found: listed, names: await readStepNames(client, listed) };
    });
    const instances = found.map(toSummary);
    output.result({ count: instances.length, instances }, listText(found, filter.is, names));
  },
});

function namesOf({ MACHINE, SUBJECT }: Readonly<Record<"MACHINE" | "SUBJECT", string>>) {
  return { machineId: MACHINE, subject: SUBJECT };
}

/** For `--json`: the state's path, or an array of paths if several states are active. */
function stateOf(states: readonly string[]): string | readonly string[] {
  const [only, ...others] = states;
  return only !== undefined && others.length === 0 ? only : states;
}

function toSummary(instance: ListedInstance) {
  const { machineId, subject, status, phase, revision, startedAt, updatedAt } = instance;
  const state = stateOf(instance.states);
  return {
    machine: machineId,
    subject,
    state,
    shownStatus: instance.shownStatus,
    retries: instance.retries,
    status,
    phase,
    revision,
    acceptedAt: instance.acceptedAt,
    startedAt,
    updatedAt,
    finishedAt: instance.finishedAt,
    version: instance.version,
    chartId: instance.chartId,
  };
}

function toShown(
  instance: ShownInstance,
  { shownStatus, retries }: Partial<Pick<ListedInstance, "shownStatus" | "retries">> = {},
) {
  return {
    machine: instance.machineId,
    subject: instance.subject,
    state: stateOf(instance.states),
    shownStatus,
    retries,
    status: instance.status,
    revision: instance.revision,
    context: instance.context,
    ledger: instance.ledger,
    notes: instance.notes ?? [],
    phase: instance.phase,
    correlationId: instance.correlationId,
    startedAt: instance.startedAt,
    updatedAt: instance.updatedAt,
    finishedAt: instance.finishedAt,
    version: instance.version,
    chartId: instance.chartId,
  };
}

function instanceText(shown: ReturnType<typeof toShown>, names: StepNames): string {
  const fields = fieldsText([
    ["machine", shown.machine],
    ["version", `${shown.version} (chart ${shown.chartId})`],
    ["subject", shown.subject],
    ["state", names.besideStatus([shown.state].flat())],
    ["status", shown.shownStatus ?? shown.phase],
    ["revision", String(shown.revision)],
    ["conversation", shown.correlationId],
    ["started", timeText(shown.startedAt)],
    ["updated", timeText(shown.updatedAt)],
    ["finished", timeText(shown.finishedAt)],
  ]);
  const ledger = shown.ledger === undefined ? "" : `\n\n${ledgerText(shown.ledger)}\n`;
  const notes = shown.notes.length === 0 ? "" : `\nnotes\n${noteLines(shown.notes).join("\n")}\n`;
  return `${fields}\ncontext ${JSON.stringify(shown.context, undefined, 2)}${ledger}${notes}`;
}

function listText(
  instances: readonly ListedInstance[],
  status: FilterStatus | undefined,
  names: (chartId: number) => StepNames,
): string {
  const hasRetries = instances.some(({ retries }) => retries);
  return tableText(
    [
      "MACHINE",
      "SUBJECT",
      "STATE",
      "STATUS",
      "REVISION",
      "STARTED",
      "VERSION",
      ...(hasRetries ? ["RETRY", "ERROR"] : []),
    ],
    instances.map((instance) => [
      instance.machineId,
      instance.subject,
      names(instance.chartId).besideStatus(instance.states),
      instance.shownStatus,
      String(instance.revision),
      timeText(instance.startedAt),
      instance.version,
      ...(hasRetries ? retryCells(instance) : []),
    ]),
    status === "failed" ? NONE_FAILED : "no instances",
  );
}

function retryCells({ retries: [retry] = [] }: ListedInstance): readonly string[] {
  if (retry === undefined) return ["-", "-"];
  return [
    `${retriedName(retry)}: ${attemptText(retry, (time) => `at ${timeText(time)}`)}`,
    retry.error,
  ];
}
