import type { Subscription } from "../../../projects/subscriptions.ts";
import type { Sql } from "../sql.ts";

const LIST = "SELECT topic, type, sink, kind, event FROM sagascope.subscription WHERE project = $1";

/** The subscriptions of a project's current revision. */
export function listSubscriptions(sql: Sql, project: string): Promise<readonly Subscription[]> {
  return sql.query<Subscription>("list subscriptions", LIST, [project]);
}
