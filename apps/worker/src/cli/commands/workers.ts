import type { InputStatus, LimitView, WorkerView } from "@sagascope/core/internal";
import { currentActor } from "../actor.ts";
import { ageText } from "../age-text.ts";
import { REASON, requireReason } from "../ask-worker.ts";
import { defineCommand } from "../command.ts";
import { withDatabase } from "../open-database.ts";
import { flag } from "../options.ts";
import { tableText } from "../table-text.ts";

export const workersList = defineCommand({
  summary:
    "List workers with their leases and last heartbeat, and the status of sources, intakes and service limits.",
  run: async (invocation) => {
    const { listInputs, listLimits, listWorkers, WORKER_ALIVE_MS } = await import(
      "@sagascope/core/internal"
    );
    const { workers, inputs, limits } = await withDatabase(invocation, async (sql) => ({
      workers: await listWorkers(sql),
      inputs: await listInputs(sql),
      limits: await listLimits(sql),
    }));
    const now = workers[0]?.now ?? new Date();
    const tables = [
      workersText(workers, WORKER_ALIVE_MS),
      inputs.length > 0 && inputsText(inputs, now),
      limits.length > 0 && limitsText(limits),
    ];
    invocation.output.result(
      {
        count: workers.length,
        workers,
        ...(inputs.length > 0 && { inputs }),
        ...(limits.length > 0 && { limits }),
      },
      tables.filter(Boolean).join("\n\n"),
    );
  },
});

export const workersRelease = defineCommand({
  summary: "Release a dead worker's leases so other workers take over immediately.",
  usage: "WORKER [--reason TEXT --yes]",
  arguments: ["WORKER"],
  options: { reason: REASON, yes: flag("confirm (default: dry run)") },
  run: async (invocation) => {
    const { releaseWorkerLeases } = await import("@sagascope/core/internal");
    const { options, args, output } = invocation;
    const { WORKER: workerId } = args;
    const dryRun = !options.yes;
    const reason = dryRun ? (options.reason ?? "") : requireReason(options);
    const held = await withDatabase(invocation, (sql) =>
      releaseWorkerLeases(sql, { workerId, dryRun, reason, actor: currentActor() }),
    );
    const { shards, deliveries, calls } = held;
    output.result(
      { workerId, dryRun, ...held },
      `${dryRun ? "WOULD release" : "released"} ${shards} shards, ${deliveries} deliveries, ${calls} service calls`,
    );
  },
});

function workersText(workers: readonly WorkerView[], aliveMs: number): string {
  const stateOf = ({ stalledOn, stoppedAt, heartbeatAt, now }: WorkerView) => {
    if (stalledOn) return `stalled, waiting for ${stalledOn}`;
    if (stoppedAt !== null) return "stopped";
    return now.getTime() - heartbeatAt.getTime() < aliveMs ? "running" : "no heartbeat";
  };
  return tableText(
    ["WORKER", "PROJECT", "SHARDS", "HEARTBEAT", "VERSION", "STATE"],
    workers.map((worker) => [
      worker.id,
      worker.project,
      `${worker.shards}/${worker.shardsInAll}`,
      ageText(worker.now.getTime() - worker.heartbeatAt.getTime()),
      worker.version,
      stateOf(worker),
    ]),
    "no workers",
  );
}

function inputsText(inputs: readonly InputStatus[], now: Date): string {
  const age = (at: Date) => ageText(now.getTime() - at.getTime());
  return tableText(
    ["INPUT", "PROJECT", "STATE", "DEPTH", "LAST SUCCESS", "LAST ERROR"],
    inputs.map(({ kind, name, project, state, depth, lastSuccessAt, lastError }) => [
      `${kind} ${name}`,
      project,
      state,
      depth === null ? "unknown" : String(depth),
      lastSuccessAt === null ? "none" : age(lastSuccessAt),
      lastError === null ? "none" : `${age(lastError.at)}: ${lastError.message}`,
    ]),
    "no sources or intakes",
  );
}

function limitsText(limits: readonly LimitView[]): string {
  return tableText(
    ["MACHINE", "SERVICE", "RUNNING", "WAITING", "LIMIT"],
    limits.map(({ machineId, service, running, waiting, description }) => [
      machineId,
      service,
      String(running),
      String(waiting),
      description,
    ]),
    "no limits",
  );
}
