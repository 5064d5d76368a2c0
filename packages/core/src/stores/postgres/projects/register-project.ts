import { parseChart } from "../../../charts/parse-chart.ts";
import { fingerprintsOf } from "../../../charts/xstate/inline-names.ts";
import { gateTargetsOf } from "../../../ports/gate-targets-of.ts";
import type { ChartRecord } from "../../../ports/records.ts";
import { timeBudgetOf } from "../../../ports/time-budget-of.ts";
import { chartVersionOf } from "../../../projects/chart-version.ts";
import { declaredKeysOf } from "../../../projects/declared-keys.ts";
import { outboundTopicOf, type Project } from "../../../projects/define-project.ts";
import { InvalidProjectError } from "../../../projects/errors.ts";
import { machineStartsOf } from "../../../projects/machine-starts.ts";
import type { MachineDefinition } from "../../../projects/project.ts";
import { projectOfShare } from "../../../projects/project-of-share.ts";
import { revisionHashOf } from "../../../projects/revision-hash.ts";
import { stepsThatMayRemain } from "../../../sagas/saga-model.ts";
import { buildDocuments, registerDocuments } from "../documents/register-documents.ts";
import { findMissingFeedStarts } from "../feeds/find-missing-starts.ts";
import { registerFeeds } from "../feeds/register-feeds.ts";
import { storeChartTraits } from "../instances/chart-traits.ts";
import { registerSchedules } from "../schedules/register-schedules.ts";
import { registerFields } from "../search/register-fields.ts";
import { findShare } from "../shares/find-share.ts";
import type { Sql, SqlPool } from "../sql.ts";
import { registerLetterSources } from "./letter-sources.ts";
import { claimSchema } from "./project-schema.ts";
import { registerReceivers } from "./receivers.ts";
import { registerObservers } from "./register-observers.ts";
import { registerRedaction } from "./register-redaction.ts";
import { registerSubscriptions } from "./register-subscriptions.ts";
import { lockRegistry, recordRevision, renewRevision, setCurrentRevision } from "./revisions.ts";
import { registerSubjectPrefixes } from "./subject-prefixes.ts";

const SHARDS = 64;

/**
 * How long the workers of newer revisions must be gone before an older revision becomes current. Long enough for a
 * crashed worker to restart without its revision being rolled back.
 */
export const DEFAULT_ROLLBACK_MS = 30_000;

const INSERT_SHARDS = `
  INSERT INTO sagascope.lane_shard (project, shard)
  SELECT $1, s FROM generate_series(0, $2::int - 1) s
  ON CONFLICT DO NOTHING`;

const INSERT_VERSION = `
  INSERT INTO sagascope.machine_version AS v
    (project, machine_id, version, structure_hash, content_hash, chart, time_budget_ms, fingerprints, gate_targets)
  VALUES ($1, $2, $3, $4, $5, $6::json, $7, $8::json, $9::jsonb)
  ON CONFLICT (machine_id, content_hash) DO UPDATE
    SET time_budget_ms = excluded.time_budget_ms, fingerprints = excluded.fingerprints, gate_targets = excluded.gate_targets
    WHERE v.project = excluded.project
      AND (v.time_budget_ms, v.fingerprints::text, v.gate_targets)
          IS DISTINCT FROM (excluded.time_budget_ms, excluded.fingerprints::text, excluded.gate_targets)`;

const FIND_VERSION = `
  SELECT id, machine_id AS "machineId", version, structure_hash AS "structureHash", chart
  FROM sagascope.machine_version WHERE machine_id = $1 AND content_hash = $2`;

const SET_CURRENT = `
  INSERT INTO sagascope.machine AS m (machine_id, project, chart_id, topic, starts, keys, may_remain)
  VALUES ($1, $2, $3, $4, $5::json, $6::json, $7::text[])
  ON CONFLICT (machine_id) DO UPDATE
    SET chart_id = excluded.chart_id, topic = excluded.topic, starts = excluded.starts, keys = excluded.keys,
        may_remain = excluded.may_remain, registered_at = clock_timestamp()
    WHERE m.project = excluded.project
  RETURNING 1`;

/**
 * Register a project: its chart versions, topics, routes, observers, receivers, redaction rules, feeds, documents and shards.
 * Idempotent. While a worker of a newer revision is running, that revision stays current and only the chart versions
 * are stored. Long-running processes use `keepRegistered`.
 *
 * @returns this project's version of each machine
 * @throws {InvalidChartError} if a chart is malformed
 * @throws {InvalidProjectError} if a machine id belongs to another project, or a new feed needs `startAt`
 * @throws {SagascopeError} `SCHEMA_MISMATCH` if the project runs with another `?schema=` or `search_path` than the pool has
 */
export async function registerProject(
  pool: SqlPool,
  project: Project,
): Promise<readonly ChartRecord[]> {
  return (await registerRevision(pool, project, { rollbackMs: DEFAULT_ROLLBACK_MS })).charts;
}

/** Like {@link registerProject}, but also takes a revision lease for `holder` in the same transaction. */
export async function registerRevision(
  pool: SqlPool,
  project: Project,
  lease: { readonly holder?: string; readonly rollbackMs: number; readonly isReconnect?: boolean },
): Promise<{ readonly charts: readonly ChartRecord[]; readonly isCurrent: boolean }> {
  const revision = { project: project.name, hash: revisionHashOf(project) };
  const documents = await buildDocuments(pool, project);
  return pool.transaction("register project", async (sql) => {
    await lockRegistry(sql);
    await claimSchema(pool, sql, project.name);
    await sql.query("register shards", INSERT_SHARDS, [project.name, SHARDS]);
    await recordRevision(sql, revision);
    await registerSubjectPrefixes(sql, revision, project);
    const status = await renewRevision(sql, revision, lease.holder);
    const isCurrent =
      status?.isCurrent === true || (status?.newerSeenMs ?? Infinity) >= lease.rollbackMs;
    const charts: ChartRecord[] = [];
    for (const [index, machine] of project.machines.entries()) {
      charts.push(await registerMachine(sql, project, index, machine, isCurrent));
    }
    await storeChartTraits(sql, "missing");
    if (isCurrent) {
      const own = projectOfShare(project, await findShare(sql));
      await registerSubscriptions(sql, project);
      await registerObservers(sql, project);
      await registerReceivers(sql, revision, project);
      await registerLetterSources(sql, own);
      await registerRedaction(sql, project);
      await registerFields(sql, project);
      // A running worker has passed this check, and must not stop if a failover has lost its feed's registration.
      const [refusal] = lease.isReconnect ? [] : await findMissingFeedStarts(sql, project);
      if (refusal !== undefined) throw refusal;
      await registerFeeds(sql, project);
      await registerSchedules(sql, own);
      await registerDocuments(sql, project, charts, documents);
      await setCurrentRevision(sql, revision);
    }
    return { charts, isCurrent };
  });
}

async function registerMachine(
  sql: Sql,
  project: Project,
  index: number,
  machine: MachineDefinition,
  isCurrent: boolean,
): Promise<ChartRecord> {
  const { machineId, version, structureHash, contentHash, chart } = chartVersionOf(machine.chart);
  await sql.query("register chart version", INSERT_VERSION, [
    project.name,
    machineId,
    version,
    structureHash,
    contentHash,
    JSON.stringify(chart),
    timeBudgetOf(machine) ?? null,
    machine.logic.xstate ? JSON.stringify(fingerprintsOf(machine.logic.xstate)) : null,
    JSON.stringify(gateTargetsOf(machine)),
  ]);
  const [record] = await sql.query<ChartRecord>("find chart version", FIND_VERSION, [
    machineId,
    contentHash,
  ]);
  if (record === undefined) {
    throw new InvalidProjectError(`machines[${index}]`, "was not stored");
  }
  if (!isCurrent) return record;
  const owned = await sql.query("set current chart", SET_CURRENT, [
    machineId,
    project.name,
    record.id,
    outboundTopicOf(machine),
    JSON.stringify(machineStartsOf(project, machine)),
    JSON.stringify(declaredKeysOf(machine) ?? null),
    stepsThatMayRemain(parseChart(machine.chart)),
  ]);
  if (owned.length === 0) {
    throw new InvalidProjectError(
      `machines[${index}].chart.id`,
      `'${machineId}' belongs to another project`,
    );
  }
  return record;
}
