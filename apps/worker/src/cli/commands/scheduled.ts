import type { ScheduledEventView } from "@sagascope/core/internal";
import { currentActor } from "../actor.ts";
import { ageText } from "../age-text.ts";
import { argumentsOf, limitOf, textOf } from "../arguments.ts";
import type { Command, Invocation } from "../command.ts";
import { NotFoundError, UsageError } from "../errors.ts";
import { tableText } from "../table-text.ts";

const LIST_LIMIT = 50;

/** `sagascope scheduled list` */
export const scheduledList: Command = {
  summary: "List scheduled events, soonest first.",
  usage: "[--topic NAME] [--limit N]",
  options: { topic: { type: "string" }, limit: { type: "string" } },
  help: { topic: "filter by topic", limit: `maximum number of rows (default: ${LIST_LIMIT})` },
  run: async (invocation) => {
    const { listScheduled } = await import("@sagascope/core/internal");
    const { withDatabase } = await import("../open-database.ts");
    argumentsOf(invocation.positionals, []);
    const limit = limitOf(invocation.options, LIST_LIMIT);
    const topic = textOf(invocation.options, "topic");
    const scheduled = await withDatabase(invocation, (sql) =>
      listScheduled(sql, { limit, ...(topic === undefined ? {} : { topic }) }),
    );
    invocation.output.result({ count: scheduled.length, scheduled }, rowsText(scheduled));
  },
};

/** `sagascope scheduled cancel` */
export const scheduledCancel: Command = {
  summary: "Cancel a scheduled event.",
  usage: "TOPIC KEY --reason TEXT",
  options: { reason: { type: "string" } },
  help: { reason: "reason for the audit log" },
  run: async (invocation) => {
    const { cancelScheduledByHand } = await import("@sagascope/core/internal");
    const { withDatabase } = await import("../open-database.ts");
    const { options, positionals, output } = invocation;
    const { TOPIC: topic, KEY: key } = argumentsOf(positionals, ["TOPIC", "KEY"]);
    const reason = reasonOf(options);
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
};

/** @throws {UsageError} if `--reason` is missing or blank */
export function reasonOf(options: Invocation["options"]): string {
  const reason = textOf(options, "reason") ?? "";
  if (reason.trim() === "") throw new UsageError("--reason is required for the audit log");
  return reason;
}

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
