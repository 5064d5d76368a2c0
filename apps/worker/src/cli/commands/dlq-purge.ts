import { plural } from "../../services/plural.ts";
import { argumentsOf, durationMsOf, textOf } from "../arguments.ts";
import { NEEDS_YES } from "../ask-worker.ts";
import { CLIENT_HELP, CLIENT_OPTIONS, withClient } from "../client/with-client.ts";
import type { Command, Invocation } from "../command.ts";
import { UsageError } from "../errors.ts";

/** `sagascope dlq purge` */
export const dlqPurge: Command = {
  summary: "Permanently delete one dead letter, or resolved dead letters by age.",
  usage: "(--id ID | --older-than 30d) [--unresolved] (--dry-run | --yes --reason TEXT)",
  options: {
    ...CLIENT_OPTIONS,
    id: { type: "string" },
    "older-than": { type: "string" },
    unresolved: { type: "boolean" },
    "dry-run": { type: "boolean" },
    "no-dry-run": { type: "boolean" },
    yes: { type: "boolean" },
    reason: { type: "string" },
  },
  help: {
    ...CLIENT_HELP,
    id: "delete this dead letter",
    "older-than": "minimum time since resolution; with --unresolved, also since last seen",
    unresolved: "also delete open dead letters; they can no longer be replayed",
    "dry-run": "only print the count",
    "no-dry-run": "optional; accepted for consistency with other commands",
    yes: "confirm the deletion",
    reason: "reason for the audit log",
  },
  run: async (invocation) => {
    const { options, positionals, output } = invocation;
    argumentsOf(positionals, []);
    const purge = { ...selectorOf(options), unresolved: options.unresolved === true };
    const consent = consentOf(options);
    const { letters } = await withClient(invocation, (client) =>
      client.purge({ ...purge, ...consent }),
    );
    const verb = consent.dryRun ? "would be purged" : "purged";
    output.result(
      { dry_run: consent.dryRun, deleted: letters },
      `${plural(letters, "dead letter")} ${verb}`,
    );
  },
};

type Options = Invocation["options"];

function selectorOf(options: Options): { readonly id?: string; readonly olderThanMs?: number } {
  const id = textOf(options, "id");
  const age = textOf(options, "older-than");
  if ((id === undefined) === (age === undefined)) {
    throw new UsageError("give exactly one of --id or --older-than");
  }
  if (id !== undefined) return { id };
  return { olderThanMs: durationMsOf("--older-than", age ?? "") };
}

/** A purge cannot be taken back: it is spelt out, or only counted. */
function consentOf(options: Options): { readonly dryRun: boolean; readonly reason?: string } {
  if (options["dry-run"] === true) return { dryRun: true };
  if (options.yes !== true) {
    throw new UsageError(`${NEEDS_YES}, or use --dry-run to print the count`);
  }
  const reason = textOf(options, "reason");
  if ((reason ?? "").trim() === "") throw new UsageError("--reason is required for the audit log");
  return { dryRun: false, reason };
}
