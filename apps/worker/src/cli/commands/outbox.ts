import type { Backlog, PartitionView } from "@sagascope/core/internal";
import { sizeText } from "../../services/size-text.ts";
import { ageText } from "../age-text.ts";
import { defineCommand } from "../command.ts";
import { withDatabase } from "../open-database.ts";
import { tableText } from "../table-text.ts";

export const outboxStats = defineCommand({
  summary: "Show the outbox backlog, its age and storage use.",
  run: async (invocation) => {
    const { listPartitions, measureBacklog } = await import("@sagascope/core/internal");
    const { backlog, partitions } = await withDatabase(invocation, async (sql) => ({
      backlog: await measureBacklog(sql),
      partitions: await listPartitions(sql),
    }));
    invocation.output.result({ ...backlog, partitions }, statsText(backlog, partitions));
  },
});

function statsText(backlog: Backlog, partitions: readonly PartitionView[]): string {
  const age = (at: Date) => ageText(backlog.now.getTime() - at.getTime());
  const { waiting, due, isCut, nextDueAt } = backlog.scheduled;
  const next = nextDueAt === null ? "" : `, ${due} due, next at ${nextDueAt.toISOString()}`;
  return [
    tableText(
      ["TOPIC", "CONSUMER", "PENDING", "RETRYING", "OLDEST"],
      backlog.rows.map((row) => [
        row.topic,
        `${row.kind} ${row.project}/${row.sink}`,
        String(row.waiting),
        String(row.retrying),
        age(row.oldestAt),
      ]),
      "no backlog",
    ),
    ...(backlog.isCut ? ["(counts cover the oldest 100,000; the backlog is larger)"] : []),
    `open dead letters: ${backlog.letters.reduce((sum, { dead }) => sum + dead, 0)}`,
    `scheduled: ${isCut ? "at least " : ""}${waiting}${next}`,
    `stored: ${storedText(partitions)}`,
  ].join("\n");
}

function storedText(partitions: readonly PartitionView[]): string {
  return (["events", "history"] as const)
    .map((what) => {
      const own = partitions.filter((partition) => partition.what === what);
      const bytes = own.reduce((sum, partition) => sum + Number(partition.bytes), 0);
      return `${what} ${sizeText(bytes)} in ${own.length} partitions`;
    })
    .join(", ");
}
