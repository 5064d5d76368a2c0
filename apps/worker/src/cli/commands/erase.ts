import type { Erasure } from "@sagascope/core/internal";
import { plural } from "../../services/plural.ts";
import { argumentsOf, textOf } from "../arguments.ts";
import { NEEDS_YES } from "../ask-worker.ts";
import { CLIENT_HELP, CLIENT_OPTIONS, withClient } from "../client/with-client.ts";
import type { Command, Invocation } from "../command.ts";
import { UsageError } from "../errors.ts";
import { tableText } from "../table-text.ts";

/** `sagascope erase dry-run` */
export const eraseDryRun: Command = {
  summary: "Find and freeze one customer's data for erasure. Nothing is deleted.",
  usage: "[SUBJECT...] [--field NAME --value TEXT] [--include-mentions] [--end-running]",
  options: {
    ...CLIENT_OPTIONS,
    field: { type: "string" },
    value: { type: "string" },
    "include-mentions": { type: "boolean" },
    "end-running": { type: "boolean" },
  },
  help: {
    ...CLIENT_HELP,
    field: "a searchable field, such as customer",
    value: "its whole value; case, accents and punctuation are ignored",
    "include-mentions": "also erase other subjects whose data mentions the customer",
    "end-running": "also delete running instances, without compensating them",
  },
  run: async (invocation) => {
    const { options, positionals } = invocation;
    const target = {
      subjects: positionals,
      field: textOf(options, "field"),
      value: textOf(options, "value"),
      includeMentions: options["include-mentions"] === true,
      endRunning: options["end-running"] === true,
    };
    print(invocation, await withClient(invocation, (client) => client.planErasure(target)));
  },
};

/** `sagascope erase run` */
export const eraseRun: Command = {
  summary: "Permanently erase what a dry run found.",
  usage: "ID --hash HASH --yes --reason TEXT",
  options: {
    ...CLIENT_OPTIONS,
    hash: { type: "string" },
    yes: { type: "boolean" },
    reason: { type: "string" },
  },
  help: {
    ...CLIENT_HELP,
    hash: "the hash that the dry run printed",
    yes: "confirm the erasure",
    reason: "reason for the audit log",
  },
  run: async (invocation) => {
    const { options, positionals } = invocation;
    const { ID: id } = argumentsOf(positionals, ["ID"]);
    const hash = textOf(options, "hash");
    const reason = textOf(options, "reason") ?? "";
    if (hash === undefined) throw new UsageError("--hash is required; `erase dry-run` prints it");
    if (options.yes !== true) throw new UsageError(NEEDS_YES);
    if (reason.trim() === "") throw new UsageError("--reason is required for the audit log");
    print(
      invocation,
      await withClient(invocation, (client) => client.runErasure({ id, hash, reason })),
    );
  },
};

/** `sagascope erase show` */
export const eraseShow: Command = {
  summary: "Show the dry run of an erasure, or its result.",
  usage: "ID",
  options: CLIENT_OPTIONS,
  help: CLIENT_HELP,
  run: async (invocation) => {
    const { ID: id } = argumentsOf(invocation.positionals, ["ID"]);
    const erasure = await withClient(invocation, (client) => client.findErasure(id));
    if (erasure === undefined) throw new UsageError(`there is no erasure '${id}'`);
    print(invocation, erasure);
  },
};

function print({ output }: Invocation, erasure: Erasure): void {
  const { id, hash, status, plan } = erasure;
  const { counts, warnings, remains } = erasure.words;
  const rows = counts.map(({ label, count }) => [label, String(count)]);
  const lines = [
    plan === null
      ? `erasure ${id} is done`
      : `dry run: ${plural(plan.subjects.length, "subject")} would be erased${plan.subjects.map((subject) => `\n  ${subject}`).join("")}`,
    tableText(["DATA", "ROWS"], rows, "no data was found"),
    ...warnings.map((warning) => `warning: ${warning}`),
    ...remains.map((remain) => `remains: ${remain}`),
    ...(plan === null
      ? []
      : [`to erase: sagascope erase run ${id} --hash ${hash} --yes --reason TEXT`]),
  ];
  output.result(erasure, status === "expired" ? `dry run ${id} has expired` : lines.join("\n"));
}
