import { plural } from "../../services/plural.ts";
import { argumentsOf } from "../arguments.ts";
import { ACT_HELP, ACT_OPTIONS, readConsent } from "../ask-worker.ts";
import { CLIENT_HELP, CLIENT_OPTIONS, withClient } from "../client/with-client.ts";
import type { Command, Invocation } from "../command.ts";

const { wait: _wait, ...OPTIONS } = ACT_OPTIONS;
const { wait: _waitHelp, ...HELP } = ACT_HELP;
const USAGE = "ID[,ID] [--no-dry-run --yes --reason TEXT]";

/** `sagascope dlq archive` */
export const dlqArchive: Command = {
  summary: "Archive resolved dead letters: hide them from lists without deleting them.",
  usage: USAGE,
  options: { ...CLIENT_OPTIONS, ...OPTIONS },
  help: { ...CLIENT_HELP, ...HELP },
  run: (invocation) => move(invocation, "archive"),
};

/** `sagascope dlq restore` */
export const dlqRestore: Command = {
  summary: "Restore archived dead letters to the lists.",
  usage: USAGE,
  options: { ...CLIENT_OPTIONS, ...OPTIONS },
  help: { ...CLIENT_HELP, ...HELP },
  run: (invocation) => move(invocation, "restore"),
};

async function move(invocation: Invocation, kind: "archive" | "restore"): Promise<void> {
  const { options, positionals, output } = invocation;
  const { ID } = argumentsOf(positionals, ["ID"]);
  const ids = ID.split(",").filter((id) => id !== "");
  const consent = readConsent(options);
  const moved = await withClient(invocation, (client) => client.archive({ kind, ids, ...consent }));
  const word = kind === "archive" ? "archived" : "restored";
  const says = consent.dryRun ? `would be ${word}` : word;
  output.result(
    { dry_run: consent.dryRun, [word]: moved },
    `${moved.length} of ${plural(ids.length, "dead letter")} ${says}`,
  );
}
