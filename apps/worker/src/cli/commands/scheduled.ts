import type { ScheduledEventView } from "@sagascope/core/internal";
import { currentActor } from "../actor.ts";
import { ageText } from "../age-text.ts";
import { REASON, requireReason } from "../ask-worker.ts";
import { defineCommand } from "../command.ts";
import { NotFoundError } from "../errors.ts";
import { withDatabase } from "../open-database.ts";
import { rowLimit, text } from "../options.ts";
import { tableText } from "../table-text.ts";

const LIST_LIMIT = 50;

export const scheduledList = defineCommand({
  summary: "List scheduled events, soonest first.",
  usage: "[--topic NAME] [--limit N]",
  options: { topic: text("filter by topic"), limit: rowLimit(LIST_LIMIT) },
  run: async (invocation) => {
    const { listScheduled } = await import("@sagascope/core/internal");

    const scheduled = await withDatabase(invocation, (sql) =>
      listScheduled(sql, invocation.options),
    );
    invocation.output.result({ count: scheduled.length, scheduled }, rowsText(scheduled));
  },
});

export const scheduledCancel = defineCommand({
  summary: "Cancel a scheduled event.",
  usage: "TOPIC KEY --reason TEXT",
  arguments: ["TOPIC", "KEY"],
  options: { reason: REASON },
  run: async (invocation) => {
    const { cancelScheduledByHand } = await import("@sagascope/core/internal");
    const { options, args, output } = invocation;
    const { TOPIC: topic, KEY: key } = args;
    const reason = requireReason(options);
    const cancellation = { topic, key, actor: currentActor(), reason };
    const cancelled = await withDatabase(invocation, (sql) =>
      cancelScheduledByHand(sql, cancellation),
    );
    if (cancelled === undefined) {
      throw new NotFoundError(
        `no event is scheduled with key '${key}' on topic '${topic}': it was already published or never scheduled`,
      );
    }
    output.result(
      { topic, key, cancelled: true, ...cancelled },
      `'${key}' on topic '${topic}' is cancelled`,
    );
  },
});

function rowsText(rows: readonly ScheduledEventView[]): string {
  return tableText(
    ["TOPIC", "KEY", "TYPE", "SUBJECT", "DUE AT", "IN"],
    rows.map(({ topic, key, type, subject, dueAt, now }) => [
      topic,
      key,
      type,
      subject,
      dueAt.toISOString(),
      dueAt <= now ? "due" : ageText(dueAt.getTime() - now.getTime()),
    ]),
    "nothing is scheduled",
  );
}
