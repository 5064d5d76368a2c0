import { parseChart } from "../../../charts/parse-chart.ts";
import { fingerprintsOf } from "../../../charts/xstate/inline-names.ts";
import type { ChartRecord } from "../../../ports/records.ts";
import { chartVersionOf } from "../../../projects/chart-version.ts";
import { declaredKeysOf } from "../../../projects/declared-keys.ts";
import type { Project } from "../../../projects/define-project.ts";
import { InvalidProjectError } from "../../../projects/errors.ts";
import { foreignKeySourceError } from "../../../projects/instance-key.ts";
import { machineStartsOf } from "../../../projects/machine-starts.ts";
import type { MachineDefinition } from "../../../projects/project.ts";
import { subscriptionsOf } from "../../../projects/subscriptions.ts";
import { stepsThatMayRemain } from "../../../sagas/saga-model.ts";
import { registerFeeds } from "../feeds/register-feeds.ts";
import type { MemoryDatabase } from "../memory-database.ts";
import { SHARDS } from "../shard-of.ts";
import { keyOf } from "../table.ts";
import { registerSchedules } from "./schedules.ts";

/**
 * Register a project's chart versions, topics, routes, feeds and shards. Idempotent: an unchanged chart keeps its
 * version.
 *
 * @returns the current version of each machine
 * @throws {InvalidChartError} if a chart is malformed
 * @throws {InvalidProjectError} if a machine id or a subscription belongs to another project
 */
export function registerProject(db: MemoryDatabase, project: Project): readonly ChartRecord[] {
  return db.transaction(() => {
    registerShards(db, project.name);
    const charts = project.machines.map((machine, index) =>
      registerMachine(db, project, index, machine),
    );
    registerSubscriptions(db, project);
    registerFeeds(db, project);
    registerSchedules(db, project);
    return charts;
  });
}

function registerShards(db: MemoryDatabase, project: string): void {
  for (let shard = 0; shard < SHARDS; shard += 1) {
    const key = keyOf(project, shard);
    if (db.shards.get(key) !== undefined) continue;
    db.shards.put(key, { project, shard, owner: undefined, token: 0, leasedUntilMs: 0 });
  }
}

function registerMachine(
  db: MemoryDatabase,
  definition: Project,
  index: number,
  machine: MachineDefinition,
): ChartRecord {
  const project = definition.name;
  const { chart: source, logic } = machine;
  const version = chartVersionOf(source);
  const { machineId } = version;
  const owner = db.machines.get(machineId)?.project ?? project;
  if (owner !== project) {
    throw new InvalidProjectError(
      `machines[${index}].chart.id`,
      `'${machineId}' belongs to another project`,
    );
  }
  const known = db.charts
    .rows()
    .find((row) => row.machineId === machineId && row.contentHash === version.contentHash);
  const chart = {
    ...(known ?? { ...version, project, id: db.next("chart") }),
    ...(logic.xstate === undefined ? {} : { fingerprints: fingerprintsOf(logic.xstate) }),
  };
  db.charts.put(keyOf(chart.id), chart);
  db.machines.put(machineId, {
    machineId,
    project,
    chartId: chart.id,
    keys: declaredKeysOf(machine),
    startEvent: logic.startEvent,
    startTypes: machineStartsOf(definition, machine).flatMap(({ route }) => route?.type ?? []),
    ignoresSecondStart: machine.secondStart === "ignore",
    mayRemain: stepsThatMayRemain(parseChart(source)),
  });
  return chart;
}

function registerSubscriptions(db: MemoryDatabase, project: Project): void {
  for (const { name, keyFrom } of project.topics) {
    const stored = db.topics.get(name);
    if (stored === undefined || stored.project === project.name) {
      db.topics.put(name, { name, project: project.name, keyFrom });
    } else if (keyFrom !== undefined && keyFrom !== stored.keyFrom) {
      throw foreignKeySourceError(name, stored.project);
    }
  }
  for (const row of db.subscriptions.rows()) {
    if (row.project === project.name) db.subscriptions.remove(keyOf(row.topic, row.type, row.sink));
  }
  for (const subscription of subscriptionsOf(project)) {
    const key = keyOf(subscription.topic, subscription.type, subscription.sink);
    if (db.subscriptions.get(key) !== undefined) {
      throw new InvalidProjectError("routes", "clash with the subscriptions of another project");
    }
    db.subscriptions.put(key, { ...subscription, project: project.name });
  }
}
