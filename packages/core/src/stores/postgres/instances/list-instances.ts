import {
  type FilterStatus,
  isSettledWithoutSuccess,
  type StatusFacts,
} from "../../../kernel/display-status.ts";
import type { InstancePhase } from "../../../ports/step-commit.ts";
import { leftEffectsSql, readUnindexedEffects } from "../left-effects/left-effect-sql.ts";
import { ACCEPTED_AT } from "../outcomes/outcome-sql.ts";
import { RETRYING_KEYS, retriesOfInstance } from "../retries/retry-sql.ts";
import { maskRetries, type WithStoredRetries } from "../retries/stored-retry.ts";
import type { Sql } from "../sql.ts";
import { readChartTraits } from "./chart-traits.ts";
import { STORED_AS, UNDECIDED_KEYS, UNKNOWN_OUTCOME_KEYS } from "./display-status-sql.ts";
import { type StoredStatus, statusColumnsSql, withLatestEffects } from "./latest-effects.ts";
import { PENDING_KEYS } from "./pending-sql.ts";
import { shownStatusSql } from "./shown-status-sql.ts";
import { stopKeysSql } from "./stop-sql.ts";

const COLUMNS = `
  machine_id AS "machineId", subject, project, status, phase, states, revision, started_at AS "startedAt",
  ${ACCEPTED_AT} AS "acceptedAt",
  updated_at AS "updatedAt", finished_at AS "finishedAt", chart_id AS "chartId",
  (SELECT v.version FROM sagascope.machine_version v WHERE v.id = chart_id) AS version`;

const listText = (keys: string | undefined): string => `
  SELECT ${COLUMNS}, ${statusColumnsSql("$6::jsonb")}, ${retriesOfInstance()} AS retries
  FROM sagascope.instance i ${keys ? `JOIN (${keys}) k USING (machine_id, subject)` : ""}
  WHERE ($1::text IS NULL OR machine_id = $1) AND ($2::text IS NULL OR phase = $2)
    AND ($4::text IS NULL OR (phase = ANY ($5::text[]) AND ${shownStatusSql("$6::jsonb", "$7::jsonb")} = $4))
  ORDER BY started_at DESC, machine_id, subject LIMIT $3`;

/** For each filter that is rare among the rows of its phases, a query for the instances that may match it. */
const CANDIDATES: Partial<Record<FilterStatus, string>> = {
  retrying: RETRYING_KEYS,
  pending: PENDING_KEYS,
  paused: stopKeysSql("$6::jsonb"),
  outcome_unknown: UNKNOWN_OUTCOME_KEYS,
  needs_decision: UNDECIDED_KEYS,
  in_doubt: UNKNOWN_OUTCOME_KEYS,
  effect_remains: `SELECT DISTINCT machine_id, subject FROM (${leftEffectsSql("$7::jsonb")}) e`,
};

const LIST_OF_SUBJECT = `SELECT ${COLUMNS} FROM sagascope.instance i WHERE subject = $1 ORDER BY machine_id`;

/** One row of a list of instances. */
export interface InstanceSummary {
  readonly machineId: string;
  readonly subject: string;
  readonly project: string;
  /** The name of the chart version that it runs on. */
  readonly version: string;
  /** Distinguishes charts that share a version name. */
  readonly chartId: number;
  readonly status: "active" | "done" | "cancelled";
  readonly phase: InstancePhase;
  readonly states: readonly string[];
  readonly revision: number;
  readonly startedAt: Date;
  /** When its start was stored or, if scheduled, due. */
  readonly acceptedAt: Date;
  readonly updatedAt: Date;
  readonly finishedAt: Date | null;
}

/** A row of {@link listInstances}. */
export interface ListedInstance extends InstanceSummary, StatusFacts {}

/** Instances, most recently started first. */
export async function listInstances(
  sql: Sql,
  filter: {
    readonly machineId?: string;
    readonly phase?: InstancePhase;
    readonly is?: FilterStatus;
    readonly limit: number;
  },
): Promise<readonly ListedInstance[]> {
  const { is } = filter;
  const status = is === "pending" ? undefined : is;
  const rows = await sql.query<InstanceSummary & WithStoredRetries & StoredStatus>(
    "list instances",
    listText(is && CANDIDATES[is]),
    [
      filter.machineId ?? null,
      filter.phase ?? null,
      filter.limit,
      status ?? null,
      status ? STORED_AS[status].phases : [],
      await readChartTraits(sql),
      status && isSettledWithoutSuccess(status) ? await readUnindexedEffects(sql) : "{}",
    ],
  );
  return withLatestEffects(sql, await maskRetries(sql, rows));
}

/** The instances of all machines for one subject. */
export function listInstancesOfSubject(
  sql: Sql,
  subject: string,
): Promise<readonly InstanceSummary[]> {
  return sql.query<InstanceSummary>("list instances of a subject", LIST_OF_SUBJECT, [subject]);
}
