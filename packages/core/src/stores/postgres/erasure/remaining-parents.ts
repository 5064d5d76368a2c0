import { childOfCall } from "../instances/family-sql.ts";
import type { Sql } from "../sql.ts";
import { isErasedInstance } from "./erased-tables.ts";
import type { ErasureScope } from "./find-scope.ts";
import { namedQuery } from "./named-query.ts";

const RUNS_ERASED_CHILD = isErasedInstance(
  `${childOfCall("e")} ->> 'machineId'`,
  `${childOfCall("e")} ->> 'subject'`,
);

const COUNT_PARENTS = `
  SELECT count(*)::int AS n FROM sagascope.instance i
  WHERE i.status = 'active' AND NOT ${isErasedInstance("i.machine_id", "i.subject")} AND EXISTS (
    SELECT FROM sagascope.effect e WHERE e.machine_id = i.machine_id AND e.subject = i.subject AND ${RUNS_ERASED_CHILD})`;

/** The new token keeps a worker that has already read the child from parking the call again. A dead call stays dead. */
const WAKE_CALLS = `
  UPDATE sagascope.effect e
  SET progress = concat('{"sagascopeChild":', ${childOfCall("e")}, ',"isErased":true}')::json,
      token = token + 1, leased_by = NULL, leased_until = NULL,
      due_at = CASE WHEN status = 'pending' THEN clock_timestamp() ELSE due_at END
  WHERE (status = 'pending' OR status = 'dead') AND ${RUNS_ERASED_CHILD}`;

/** Count the running instances outside a scope that have a child saga in it. */
export async function countRemainingParents(sql: Sql, scope: ErasureScope): Promise<number> {
  const [row] = await namedQuery<{ n: number }>(
    sql,
    "count parents of erased sagas",
    COUNT_PARENTS,
    scope,
  );
  return row?.n ?? 0;
}

/** Tell the calls that wait for a scope's child sagas that those are gone. Run it after their deliveries are deleted. */
export async function wakeRemainingParents(sql: Sql, scope: ErasureScope): Promise<void> {
  await namedQuery(sql, "wake parents of erased sagas", WAKE_CALLS, scope);
}
