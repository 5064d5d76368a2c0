import type { Sql } from "../sql.ts";

const FIND = "SELECT partitions FROM sagascope.share_topic WHERE project = $1 AND topic = $2";

const KEEP = `
  INSERT INTO sagascope.share_topic AS t (project, topic, partitions) VALUES ($1, $2, $3)
  ON CONFLICT (project, topic) DO UPDATE SET partitions = CASE WHEN $4 THEN excluded.partitions ELSE t.partitions END
  RETURNING partitions`;

type Row = { readonly partitions: number };

/** The number of partitions with which this share reads a Kafka topic; undefined if it has never read it. */
export async function findPartitions(
  sql: Sql,
  project: string,
  topic: string,
): Promise<number | undefined> {
  const [row] = await sql.query<Row>("find partitions of a topic", FIND, [project, topic]);
  return row?.partitions;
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
