import type { WorkerView } from "@sagascope/core/internal";
import { currentActor } from "../actor.ts";
import { ageText } from "../age-text.ts";
import { argumentsOf, textOf } from "../arguments.ts";
import type { Command } from "../command.ts";
import { UsageError } from "../errors.ts";
import { tableText } from "../table-text.ts";

/** `sagascope workers list` */
export const workersList: Command = {
  summary: "List workers with their leases and last heartbeat.",
  usage: "",
  options: {},
  run: async (invocation) => {
    const { listWorkers } = await import("@sagascope/core/internal");
    const { withDatabase } = await import("../open-database.ts");
    argumentsOf(invocation.positionals, []);
    const workers = await withDatabase(invocation, (sql) => listWorkers(sql));
    invocation.output.result({ count: workers.length, workers }, workersText(workers));
  },
};

/** `sagascope workers release` */
export const workersRelease: Command = {
  aliases: ["workers hand-back"],
  summary: "Release a dead worker's leases so other workers take over immediately.",
  usage: "WORKER [--reason TEXT --yes]",
  options: { reason: { type: "string" }, yes: { type: "boolean" } },
  help: {
    reason: "reason for the audit log",
    yes: "confirm (default: dry run)",
  },
  run: async (invocation) => {
    const { handBackLeases } = await import("@sagascope/core/internal");
    const { withDatabase } = await import("../open-database.ts");
    const { options, positionals, output } = invocation;
    const { WORKER: workerId } = argumentsOf(positionals, ["WORKER"]);
    const dryRun = options.yes !== true;
    const reason = textOf(options, "reason") ?? "";
    if (!dryRun && reason.trim() === "")
      throw new UsageError("--reason is required for the audit log");
    const held = await withDatabase(invocation, (sql) =>
      handBackLeases(sql, { workerId, dryRun, reason, actor: currentActor() }),
    );
    const { shards, deliveries, calls } = held;
    output.result(
      { workerId, dryRun, ...held },
      `${dryRun ? "WOULD release" : "released"} ${shards} shards, ${deliveries} deliveries, ${calls} service calls`,
    );
  },
};

function workersText(workers: readonly WorkerView[]): string {
  return tableText(
    ["WORKER", "PROJECT", "SHARDS", "HEARTBEAT", "VERSION", "STATE"],
    workers.map((worker) => [
      worker.id,
      worker.project,
      `${worker.shards}/${worker.shardsInAll}`,
      ageText(worker.now.getTime() - worker.heartbeatAt.getTime()),
      worker.version,
      worker.stoppedAt === null ? "running" : "stopped",
    ]),
    "no workers",
  );
}
