import { publicationsOf } from "../../../charts/publications.ts";
import { deriveStory } from "../../../operations/story/derive-story.ts";
import { isLongLived, takesStartAgain } from "../../../operations/story/long-lived.ts";
import { isSerial } from "../../../operations/story/namesakes.ts";
import type { Story, StoryEnvelope } from "../../../operations/story/story.ts";
import type { StoredInstance } from "../../../operations/story/story-source.ts";
import { type ChartVersion, readCharts, VERSION_COLUMNS } from "../instances/read-charts.ts";
import type { Sql } from "../sql.ts";
import { withTiePlaces } from "../traffic/read-usually.ts";
import {
  ADVANCE,
  LIST_INSTANCES,
  LIST_ORIGINS,
  LIST_ROUTES,
  SAMPLE_CONVERSATION,
} from "./story-statements.ts";

interface InstanceRow
  extends Omit<StoredInstance, "isLongLived" | "takesStartAgain" | "publishes"> {
  readonly version: ChartVersion;
  readonly startEvent: string | null;
}

/**
 * The story that a subject belongs to, derived from the rows that `sql` can see. It contains no business data.
 *
 * @param machineId - says which is meant, if several things have the same number
 */
export async function readStory(sql: Sql, subject: string, machineId?: string): Promise<Story> {
  const story = await deriveStory(
    {
      listInstances: (subjects) => listInstances(sql, subjects),
      sampleConversation: (correlationId) => readRow(sql, SAMPLE_CONVERSATION, [correlationId]),
      listRoutes: () => sql.query("read story", LIST_ROUTES, []),
      listOrigins: (...values) => sql.query("read story", LIST_ORIGINS, values),
      advance: ({ subjects, causes, correlationId = null, known }) =>
        readRow(sql, ADVANCE, [
          subjects,
          causes.length === 0 ? null : JSON.stringify(causes.map(toCause)),
          correlationId,
          known,
        ]),
    },
    subject,
    machineId,
  );
  return withTiePlaces(sql, story);
}

/** Those of the chart ids whose instances are long-lived, for a list that cannot read a story per row. */
export async function readLongLivedCharts(
  sql: Sql,
  chartIds: readonly number[],
): Promise<ReadonlySet<number>> {
  const versions = await sql.query<ChartVersion>(
    "list versions",
    `SELECT ${VERSION_COLUMNS} FROM sagascope.machine_version WHERE id = ANY ($1::int[])`,
    [[...new Set(chartIds)]],
  );
  const charts = await readCharts(sql, versions);
  return new Set([...charts].flatMap(([id, { chart }]) => (isLongLived(chart, null) ? id : [])));
}

async function listInstances(sql: Sql, subjects: readonly string[]): Promise<StoredInstance[]> {
  if (subjects.length === 0) return [];
  const rows = await sql.query<InstanceRow>("read story", LIST_INSTANCES, [subjects]);
  const charts = await readCharts(
    sql,
    rows.map(({ version }) => version),
  );
  return rows.map(({ version, startEvent, ...row }) => {
    const chart = charts.get(version.id)?.chart;
    return {
      ...row,
      isLongLived: chart !== undefined && isLongLived(chart, startEvent),
      takesStartAgain: chart !== undefined && takesStartAgain(chart, startEvent),
      publishes:
        chart && isSerial(row.subject) ? publicationsOf(chart).map(({ type }) => type) : [],
    };
  });
}

function toCause({ seq, id, source, topic, type, subject }: StoryEnvelope): object {
  return { seq, id, source, topic, type, subject };
}

async function readRow<Row extends object>(
  sql: Sql,
  text: string,
  values: readonly unknown[],
): Promise<Row> {
  const [row] = await sql.query<Row>("read story", text, values);
  if (row === undefined) throw new Error("the story was not read"); // unreachable: a SELECT without FROM always returns a row
  return row;
}
