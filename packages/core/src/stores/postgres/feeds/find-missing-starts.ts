import type { Project } from "../../../projects/define-project.ts";
import type { InvalidProjectError } from "../../../projects/errors.ts";
import { missingFeedStart } from "../../../projects/feed-settings.ts";
import type { Sql } from "../sql.ts";

/** No index has the topic, but the events are only scanned for a new feed. */
const IS_NEW_WITH_HISTORY = `
  SELECT 1 FROM sagascope.event
  WHERE NOT EXISTS (SELECT 1 FROM sagascope.feed WHERE project = $1 AND name = $2)
    AND topic = $3 AND ($4::text[] IS NULL OR type = ANY ($4))
  LIMIT 1`;

/** A refusal for each new feed that would deliver its topic's history without being told to. */
export async function findMissingFeedStarts(
  sql: Sql,
  { name, feeds = [] }: Project,
): Promise<readonly InvalidProjectError[]> {
  const refusals: InvalidProjectError[] = [];
  for (const [index, feed] of feeds.entries()) {
    if (feed.startAt !== undefined) continue;
    const values = [name, feed.name, feed.topic, feed.types ?? null];
    const found = await sql.query("find a new feed's history", IS_NEW_WITH_HISTORY, values);
    if (found.length > 0) refusals.push(missingFeedStart(feed, `feeds[${index}]`));
  }
  return refusals;
}
