import { plural } from "@sagascope/core/internal/words";
import { CONSENT_OPTIONS, readConsent } from "../ask-worker.ts";
import { CLIENT_OPTIONS, withClient } from "../client/with-client.ts";
import { defineCommand, type Invocation } from "../command.ts";

const OPTIONS = { ...CLIENT_OPTIONS, ...CONSENT_OPTIONS };
const USAGE = "ID[,ID] [--no-dry-run --yes --reason TEXT]";

export const dlqArchive = defineCommand({
  summary: "Archive resolved dead letters: hide them from lists without deleting them.",
  usage: USAGE,
  arguments: ["ID"],
  options: OPTIONS,
  run: (invocation) => move(invocation, "archive"),
});

export const dlqRestore = defineCommand({
  summary: "Restore archived dead letters to the lists.",
  usage: USAGE,
  arguments: ["ID"],
  options: OPTIONS,
  run: (invocation) => move(invocation, "restore"),
});

async function move(
  invocation: Invocation<typeof OPTIONS, "ID">,
  kind: "archive" | "restore",
): Promise<void> {
  const { options, args, output } = invocation;
  const ids = args.ID.split(",").filter((id) => id !== "");
  const consent = readConsent(options);
  const moved = await withClient(invocation, (client) => client.archive({ kind, ids, ...consent }));
  const word = kind === "archive" ? "archived" : "restored";
  const verb = consent.dryRun ? `would be ${word}` : word;
  output.result(
    { dry_run: consent.dryRun, [word]: moved },
    `${moved.length} of ${plural(ids.length, "dead letter")} ${verb}`,
  );
}
