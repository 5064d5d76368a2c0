import type {
  DisplayStatus,
  FilterStatus,
  Remains,
  Retry,
  ShownAs,
} from "../../../kernel/display-status.ts";
import type { InstancePhase } from "../../../ports/step-commit.ts";
import {
  hasLeftEffectSql,
  leftEffectsSql,
  readUnindexedEffects,
} from "../left-effects/left-effect-sql.ts";
import { RETRYING_KEYS, retriesOfInstance } from "../retries/retry-sql.ts";
import { maskRetries, type WithStoredRetries } from "../retries/stored-retry.ts";
import type { Sql } from "../sql.ts";
import { readChartTraits } from "./chart-traits.ts";
import {
  displayStatusSql,
  isInDoubtSql,
  STORED_AS,
  UNKNOWN_OUTCOME_KEYS,
} from "./display-status-sql.ts";
import { PENDING_KEYS } from "./pending-sql.ts";
import { remainsSql, type WithStoredRemains, withRemains } from "./read-remains.ts";
import { shownAsSql, stopKeysSql } from "./stop-sql.ts";

const COLUMNS = `
  machine_id AS "machineId", subject, project, status, phase, states, revision, started_at AS "startedAt",
  updated_at AS "updatedAt", finished_at AS "finishedAt", chart_id AS "chartId",
  (SELECT v.version FROM sagascope.machine_version v WHERE v.id = chart_id) AS version`;

const DISPLAY_STATUS = displayStatusSql("$6::jsonb");

const SHOWN_AS = shownAsSql("$6::jsonb");

const listText = (join: string, condition = "true"): string => `
  SELECT ${COLUMNS}, ${DISPLAY_STATUS} AS "displayStatus", ${retriesOfInstance()} AS retries,
         ${remainsSql("$6::jsonb")} AS remains, ${SHOWN_AS} AS "shownAs"
  FROM sagascope.instance i ${join}
  WHERE ${condition} AND ($1::text IS NULL OR machine_id = $1) AND ($2::text IS NULL OR phase = $2)
    AND ($4::text IS NULL OR (phase = ANY ($5::text[]) AND ${DISPLAY_STATUS} = $4))
  ORDER BY started_at DESC, machine_id, subject LIMIT $3`;

const LIST_INSTANCES = listText("");
const LIST_RETRYING = listText(`JOIN (${RETRYING_KEYS}) k USING (machine_id, subject)`);
const LIST_PENDING = listText(`JOIN (${PENDING_KEYS}) k USING (machine_id, subject)`);

const LIST_IN_DOUBT = listText(
  `JOIN (${UNKNOWN_OUTCOME_KEYS}) k USING (machine_id, subject)`,
  isInDoubtSql("$6::jsonb"),
);

const listShownAs = (status: ShownAs, keys: string): string =>
  listText(`JOIN (${keys}) k USING (machine_id, subject)`, `${SHOWN_AS} = '${status}'`);

const LIST_EFFECT_REMAINS = listText(
  `JOIN (SELECT DISTINCT machine_id, subject FROM (${leftEffectsSql("$7::jsonb")}) e) k USING (machine_id, subject)`,
  `${DISPLAY_STATUS} IN ('compensated', 'cancelled')`,
);

const LIST_UNDONE = listText("", `NOT ${hasLeftEffectSql("$7::jsonb")}`);

const LIST_OF_SUBJECT = `SELECT ${COLUMNS} FROM sagascope.instance WHERE subject = $1 ORDER BY machine_id`;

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
  readonly updatedAt: Date;
  readonly finishedAt: Date | null;
}

/** A row of {@link listInstances}. */
export interface ListedInstance extends InstanceSummary {
  readonly displayStatus: DisplayStatus;
  readonly retries?: readonly Retry[];
  readonly remains?: Remains;
  readonly shownAs?: ShownAs;
}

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
  const [text, is] = queryOf(filter.is);
  const rows = await sql.query<
    Omit<ListedInstance, "retries" | "remains" | "shownAs"> & WithStoredRetries & WithStoredRemains
  >("list instances", text, [
    filter.machineId ?? null,
    filter.phase ?? null,
    filter.limit,
    is ?? null,
    is ? STORED_AS[is].phases : [],
    await readChartTraits(sql),
    ...([LIST_EFFECT_REMAINS, LIST_UNDONE].includes(text) ? [await readUnindexedEffects(sql)] : []),
  ]);
  return withRemains(sql, await maskRetries(sql, rows));
}

/** The statement for a filter's status, and the display status that it must check. */
function queryOf(
  is: FilterStatus | undefined,
): readonly [text: string, is?: DisplayStatus | undefined] {
  switch (is) {
    case "retrying":
      return [LIST_RETRYING];
    case "pending":
      return [LIST_PENDING];
    case "paused":
      return [listShownAs(is, stopKeysSql("$6::jsonb"))];
    case "needs_decision":
      return [listShownAs(is, UNKNOWN_OUTCOME_KEYS)];
    case "in_doubt":
      return [LIST_IN_DOUBT, "completed"];
    case "effect_remains":
      return [LIST_EFFECT_REMAINS];
    case "compensated":
    case "cancelled":
      return [LIST_UNDONE, is];
    default:
      return [LIST_INSTANCES, is];
  }
}

/** The instances of all machines for one subject. */
export function listInstancesOfSubject(
  sql: Sql,
  subject: string,
): Promise<readonly InstanceSummary[]> {
  return sql.query<InstanceSummary>("list instances of a subject", LIST_OF_SUBJECT, [subject]);
}
