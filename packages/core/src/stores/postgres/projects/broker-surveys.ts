import type { SurveyClaim, SurveyKey } from "../../../ports/receiver-store.ts";
import type { NewAddress, SurveyRecord } from "../../../receivers/new-addresses.ts";
import type { Sql } from "../sql.ts";

/** An older listing may name what has since been deleted or observed. */
const LIST_NEW = `
  SELECT project, record -> 'topics' AS topics, record -> 'found' AS found FROM sagascope.broker_survey
  WHERE (record ->> 'atMs')::float8 > extract(epoch FROM clock_timestamp() - interval '15 minutes') * 1000
  ORDER BY project, broker`;

const FIND = "SELECT record FROM sagascope.broker_survey WHERE project = $1 AND broker = $2";

const CLAIM = `
  INSERT INTO sagascope.broker_survey AS s (project, broker, claimed_at)
  VALUES ($1, $2, date_trunc('milliseconds', clock_timestamp()))
  ON CONFLICT (project, broker) DO UPDATE SET claimed_at = excluded.claimed_at
  WHERE s.claimed_at < excluded.claimed_at - $3::float8 * interval '1 ms'
  RETURNING round(extract(epoch FROM claimed_at) * 1000)::float8 AS "atMs", record`;

const STORE = `
  UPDATE sagascope.broker_survey SET record = $4::json
  WHERE project = $1 AND broker = $2 AND coalesce((record ->> 'atMs')::float8, 0) <= $3::float8`;

/** The new addresses that no project observes, once for each of the project's topics that their broker feeds. */
export async function listNewAddresses(
  sql: Sql,
): Promise<readonly (NewAddress & { readonly project: string; readonly topic: string })[]> {
  const rows = await sql.query<Pick<SurveyKey, "project"> & Pick<SurveyRecord, "topics" | "found">>(
    "list new addresses",
    LIST_NEW,
  );
  return rows.flatMap(({ project, topics, found }) =>
    topics.flatMap((topic) => found.map((address) => ({ ...address, project, topic }))),
  );
}

export async function findSurvey(
  sql: Sql,
  { project, broker }: SurveyKey,
): Promise<SurveyRecord | undefined> {
  const [row] = await sql.query<Pick<SurveyClaim, "record">>("find survey", FIND, [
    project,
    broker,
  ]);
  return row?.record ?? undefined;
}

/** Claim a broker's next listing. Undefined if a worker has claimed one within `intervalMs`. */
export async function claimSurvey(
  sql: Sql,
  key: SurveyKey,
  intervalMs: number,
): Promise<SurveyClaim | undefined> {
  const [claim] = await sql.query<Pick<SurveyClaim, "atMs" | "record">>("claim survey", CLAIM, [
    key.project,
    key.broker,
    intervalMs,
  ]);
  return claim && { ...key, ...claim };
}

/** Store a listing's record, unless a later one is stored. */
export async function storeSurvey(
  sql: Sql,
  { project, broker, atMs }: SurveyClaim,
  record: SurveyRecord,
): Promise<void> {
  await sql.query("store survey", STORE, [project, broker, atMs, JSON.stringify(record)]);
}
