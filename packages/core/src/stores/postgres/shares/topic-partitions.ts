import type { Sql } from "../sql.ts";

const LIST = "SELECT topic, partitions FROM sagascope.share_topic WHERE project = $1";

const KEEP = `
  INSERT INTO sagascope.share_topic AS t (project, topic, partitions) VALUES ($1, $2, $3)
  ON CONFLICT (project, topic) DO UPDATE SET partitions = CASE WHEN $4 THEN excluded.partitions ELSE t.partitions END
  RETURNING partitions`;

type Row = { readonly partitions: number };

/** The number of partitions with which this share reads each Kafka topic. */
export async function listTopicPartitions(
  sql: Sql,
  project: string,
): Promise<ReadonlyMap<string, number>> {
  const rows = await sql.query<Row & { topic: string }>("list partitions of topics", LIST, [
    project,
  ]);
  return new Map(rows.map(({ topic, partitions }) => [topic, partitions]));
}

/** See `IntakeStore.keepPartitions`. */
export async function keepPartitions(
  sql: Sql,
  project: string,
  topic: string,
  partitions: number,
  replaces: boolean,
): Promise<number> {
  const values = [project, topic, partitions, replaces];
  const [row] = await sql.query<Row>("keep partitions of a topic", KEEP, values);
  return row?.partitions ?? partitions;
}
