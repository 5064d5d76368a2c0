import type { TopicRouting } from "../../../projects/check-publishable.ts";
import { queryShared } from "../query-shared.ts";
import { STORED_SHARE } from "../shares/find-share.ts";
import type { Sql } from "../sql.ts";

const FIND_ROUTING = `
  SELECT t.key_from AS "keyFrom", ${STORED_SHARE} AS share, coalesce((
    SELECT json_strip_nulls(json_agg(json_build_object('type', s.type, 'kind', s.kind, 'keyFrom', s.key_from)))
    FROM sagascope.subscription s WHERE s.topic = t.name), '[]') AS subscriptions
  FROM sagascope.topic t WHERE t.name = $1`;

/** The key source and subscriptions of a topic; undefined if no project declares it. */
export async function findTopicRouting(sql: Sql, name: string): Promise<TopicRouting | undefined> {
  const [row] = await queryShared<TopicRouting>(sql, "find topic routing", FIND_ROUTING, name);
  return row;
}
