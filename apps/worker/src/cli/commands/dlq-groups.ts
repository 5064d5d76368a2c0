import type { LetterCare, LetterGroup } from "@sagascope/core/internal";
import { argumentsOf, limitOf, textOf } from "../arguments.ts";
import { ACT_HELP, readConsent } from "../ask-worker.ts";
import { CLIENT_HELP, CLIENT_OPTIONS, withClient } from "../client/with-client.ts";
import type { Command } from "../command.ts";
import { UsageError } from "../errors.ts";
import { fieldsText, tableText, timeText } from "../table-text.ts";

const LIST_LIMIT = 100;

/** `sagascope dlq groups` */
export const dlqGroups: Command = {
  summary: "List dead letters grouped by cause, most recent first.",
  usage: "[--all] [--machine ID] [--limit N]",
  options: {
    ...CLIENT_OPTIONS,
    all: { type: "boolean" },
    machine: { type: "string" },
    limit: { type: "string" },
  },
  help: {
    ...CLIENT_HELP,
    all: "include resolved dead letters",
    machine: "filter by machine",
    limit: `maximum number of rows (default: ${LIST_LIMIT})`,
  },
  run: async (invocation) => {
    const { options, positionals, output } = invocation;
    argumentsOf(positionals, []);
    const all = options.all === true;
    const filter = {
      all,
      consumer: textOf(options, "machine"),
      limit: limitOf(options, LIST_LIMIT),
    };
    const groups = await withClient(invocation, (client) => client.listGroups(filter));
    output.result({ count: groups.length, groups }, groupsText(groups));
  },
};

/** `sagascope dlq group` */
export const dlqGroup: Command = {
  summary: "Show a cause's assignee and notes, assign it, or add a note.",
  usage:
    "FINGERPRINT [--assign NAME | --unassign] [--note TEXT] [--no-dry-run --yes --reason TEXT]",
  options: {
    ...CLIENT_OPTIONS,
    reason: { type: "string" },
    "no-dry-run": { type: "boolean" },
    yes: { type: "boolean" },
    assign: { type: "string" },
    unassign: { type: "boolean" },
    note: { type: "string" },
  },
  help: {
    ...CLIENT_HELP,
    assign: "assign the cause to this person",
    unassign: "remove the assignee",
    note: "add a note; secrets in it are masked",
    reason: ACT_HELP.reason,
    "no-dry-run": ACT_HELP["no-dry-run"],
    yes: ACT_HELP.yes,
  },
  run: async (invocation) => {
    const { options, positionals, output } = invocation;
    const { FINGERPRINT: cause } = argumentsOf(positionals, ["FINGERPRINT"]);
    const assignee = textOf(options, "assign");
    const note = textOf(options, "note");
    if (assignee !== undefined && options.unassign === true) {
      throw new UsageError("--assign and --unassign cannot be used together");
    }
    const assigns = assignee !== undefined || options.unassign === true;
    const { dryRun, reason } = readConsent(options);
    const care = await withClient(invocation, async (client) => {
      if (!dryRun && assigns) await client.assign(cause, assignee, reason);
      if (!dryRun && note !== undefined) await client.note(cause, note, reason);
      return client.findCare(cause);
    });
    const would = dryRun
      ? {
          ...(assigns ? { assignee: assignee ?? null } : {}),
          ...(note === undefined ? {} : { note }),
        }
      : {};
    output.result(
      { fingerprint: cause, ...care, ...(dryRun ? { dry_run: true, would } : { dry_run: false }) },
      [careText(care), ...wouldLines(would)].join("\n"),
    );
  },
};

function wouldLines(would: {
  readonly assignee?: string | null;
  readonly note?: string;
}): string[] {
  return [
    ...(would.assignee === undefined ? [] : [`would be assigned to ${would.assignee ?? "nobody"}`]),
    ...(would.note === undefined ? [] : [`would add note: ${would.note}`]),
  ];
}

function groupsText(groups: readonly LetterGroup[]): string {
  return tableText(
    ["FINGERPRINT", "OPEN", "TOTAL", "FAILED AGAIN", "CAUSE", "LAST SEEN", "ASSIGNEE"],
    groups.map((group) => [
      group.fingerprint,
      String(group.open),
      String(group.letters),
      String(group.cameBack),
      group.title,
      timeText(group.lastAt),
      group.assignee ?? "-",
    ]),
    "no dead letters",
  );
}

function careText({ assignee, notes }: LetterCare): string {
  const lines = notes.map(({ at, author, note }) => `${timeText(at)} ${author}: ${note}`);
  return [fieldsText([["assignee", assignee ?? "-"]]), ...lines].join("\n");
}
