import type { CauseTriage, LetterGroup } from "@sagascope/core/internal";
import { CONSENT_OPTIONS, readConsent } from "../ask-worker.ts";
import { CLIENT_OPTIONS, withClient } from "../client/with-client.ts";
import { defineCommand } from "../command.ts";
import { UsageError } from "../errors.ts";
import { noteLines } from "../note-lines.ts";
import { flag, rowLimit, text } from "../options.ts";
import { fieldsText, tableText, timeText } from "../table-text.ts";

const LIST_LIMIT = 100;

export const dlqGroups = defineCommand({
  summary: "List dead letters grouped by cause, most recent first.",
  usage: "[--all] [--machine ID] [--limit N]",
  options: {
    ...CLIENT_OPTIONS,
    all: flag("include resolved dead letters"),
    machine: text("filter by machine"),
    limit: rowLimit(LIST_LIMIT),
  },
  run: async (invocation) => {
    const { options, output } = invocation;
    const filter = { all: options.all, consumer: options.machine, limit: options.limit };
    const groups = await withClient(invocation, (client) => client.listGroups(filter));
    output.result({ count: groups.length, groups }, groupsText(groups));
  },
});

export const dlqGroup = defineCommand({
  summary: "Show a cause's assignee and notes, assign it, or add a note.",
  usage:
    "FINGERPRINT [--assign NAME | --unassign] [--note TEXT] [--no-dry-run --yes --reason TEXT]",
  arguments: ["FINGERPRINT"],
  options: {
    ...CLIENT_OPTIONS,
    ...CONSENT_OPTIONS,
    assign: text("assign the cause to this person"),
    unassign: flag("remove the assignee"),
    note: text("add a note; secrets in it are masked"),
  },
  isReadOnly: ({ assign, unassign, note }) => (assign ?? unassign ?? note) === undefined,
  run: async (invocation) => {
    const { options, args, output } = invocation;
    const { FINGERPRINT: cause } = args;
    const { assign: assignee, note } = options;
    if (assignee !== undefined && options.unassign) {
      throw new UsageError("--assign and --unassign cannot be used together");
    }
    const assigns = assignee !== undefined || options.unassign;
    const { dryRun, reason } = readConsent(options);
    const triage = await withClient(invocation, async (client) => {
      if (!dryRun && assigns) await client.assign(cause, assignee, reason);
      if (!dryRun && note !== undefined) await client.note(cause, note, reason);
      return client.findTriage(cause);
    });
    const would = dryRun
      ? {
          ...(assigns ? { assignee: assignee ?? null } : {}),
          ...(note === undefined ? {} : { note }),
        }
      : {};
    output.result(
      {
        fingerprint: cause,
        ...triage,
        ...(dryRun ? { dry_run: true, would } : { dry_run: false }),
      },
      [triageText(triage), ...wouldLines(would)].join("\n"),
    );
  },
});

function wouldLines(would: {
  readonly assignee?: string | null;
  readonly note?: string;
}): string[] {
  const assignment = would.assignee === null ? "unassigned" : `assigned to ${would.assignee}`;
  return [
    ...(would.assignee === undefined ? [] : [`would be ${assignment}`]),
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

function triageText({ assignee, notes }: CauseTriage): string {
  return [fieldsText([["assignee", assignee ?? "-"]]), ...noteLines(notes)].join("\n");
}
