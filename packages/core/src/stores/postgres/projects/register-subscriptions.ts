import { RANK } from "../../../kernel/priority.ts";
import type { Project } from "../../../projects/define-project.ts";
import { InvalidProjectError } from "../../../projects/errors.ts";
import { foreignKeySourceError } from "../../../projects/instance-key.ts";
import { subscriptionsOf } from "../../../projects/subscriptions.ts";
import type { Sql } from "../sql.ts";

const INSERT_TOPICS = `
  INSERT INTO sagascope.topic AS t (name, project, key_from)
  SELECT d.name, $2, d.key_from FROM unnest($1::text[], $3::text[]) AS d (name, key_from)
  ON CONFLICT (name) DO UPDATE SET key_from = CASE WHEN t.project = $2 THEN excluded.key_from ELSE t.key_from END
  RETURNING name, project, key_from`;

const DELETE_SUBSCRIPTIONS = "DELETE FROM sagascope.subscription WHERE project = $1";

const INSERT_SUBSCRIPTIONS = `
  INSERT INTO sagascope.subscription (topic, type, sink, kind, project, event, key_from, priority)
  SELECT s.topic, s.type, s.sink, s.kind, $6, s.event, s.key_from, s.priority
  FROM unnest($1::text[], $2::text[], $3::text[], $4::text[], $5::text[], $7::text[], $8::smallint[])
    AS s (topic, type, sink, kind, event, key_from, priority)
  ON CONFLICT DO NOTHING
  RETURNING 1`;

/**
 * Replace a project's subscriptions. Pending deliveries keep their original sink.
 *
 * @throws {InvalidProjectError} if another project subscribes under the same name
 */
export async function registerSubscriptions(sql: Sql, project: Project): Promise<void> {
  const subscriptions = subscriptionsOf(project);
  const topics = await sql.query<{ name: string; project: string; key_from: string | null }>(
    "register topics",
    INSERT_TOPICS,
    [
      project.topics.map((topic) => topic.name),
      project.name,
      project.topics.map((topic) => topic.keyFrom ?? null),
    ],
  );
  for (const stored of topics) {
    const keyFrom = project.topics.find(({ name }) => name === stored.name)?.keyFrom;
    if (keyFrom !== undefined && keyFrom !== stored.key_from) {
      throw foreignKeySourceError(stored.name, stored.project);
    }
  }
  await sql.query("delete subscriptions", DELETE_SUBSCRIPTIONS, [project.name]);
  const written = await sql.query("register subscriptions", INSERT_SUBSCRIPTIONS, [
    subscriptions.map((subscription) => subscription.topic),
    subscriptions.map((subscription) => subscription.type),
    subscriptions.map((subscription) => subscription.sink),
    subscriptions.map((subscription) => subscription.kind),
    subscriptions.map((subscription) => subscription.event),
    project.name,
    subscriptions.map((subscription) => subscription.keyFrom ?? null),
    subscriptions.map(({ priority }) => (priority ? RANK[priority] : null)),
  ]);
  if (written.length !== subscriptions.length) {
    throw new InvalidProjectError("routes", "clash with the subscriptions of another project");
  }
}
