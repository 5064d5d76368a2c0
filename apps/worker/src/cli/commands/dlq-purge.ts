import { plural } from "@sagascope/core/internal/words";
import { parseDurationOption } from "../arguments.ts";
import { NEEDS_YES, REASON, requireReason } from "../ask-worker.ts";
import { CLIENT_OPTIONS, withClient } from "../client/with-client.ts";
import { defineCommand } from "../command.ts";
import { UsageError } from "../errors.ts";
import { flag, parsed, text } from "../options.ts";

export const dlqPurge = defineCommand({
  summary: "Permanently delete one dead letter, or resolved dead letters by age.",
  usage: "(--id ID | --older-than 30d) [--unresolved] (--dry-run | --yes --reason TEXT)",
  options: {
    ...CLIENT_OPTIONS,
    id: text("delete this dead letter"),
    "older-than": parsed(
      "minimum time since resolution; with --unresolved, also since last seen",
      parseDurationOption,
    ),
    unresolved: flag("also delete open dead letters; they can no longer be replayed"),
    "dry-run": flag("only print the count"),
    "no-dry-run": flag("optional; accepted for consistency with other commands"),
    yes: flag("confirm the deletion"),
    reason: REASON,
  },
  run: async (invocation) => {
    const { options, output } = invocation;
    const { id, "older-than": olderThanMs, unresolved, "dry-run": dryRun } = options;
    if ((id === undefined) === (olderThanMs === undefined)) {
      throw new UsageError("give exactly one of --id or --older-than");
    }
    if (!dryRun && !options.yes) {
      throw new UsageError(`${NEEDS_YES}, or use --dry-run to print the count`);
    }
    const reason = dryRun ? undefined : requireReason(options);
    const { letters, kept } = await withClient(invocation, (client) =>
      client.purge({ id, olderThanMs, unresolved, dryRun, reason }),
    );
    const verb = dryRun ? "would be purged" : "purged";
    const rest =
      kept === undefined
        ? ""
        : `; ${kept} kept, because the ledger or status of a saga depends on ${kept === 1 ? "it" : "them"}`;
    output.result(
      { dry_run: dryRun, deleted: letters, kept },
      `${plural(letters, "dead letter")} ${verb}${rest}`,
    );
  },
});
