import { groupCalls } from "../../kernel/group-calls.ts";
import type { PoolNotifier } from "./pool-notifier.ts";
import type { Sql } from "./sql.ts";

/** Statements in flight on one pool. */
const GROUPS_MAX = 3;

interface Call {
  readonly sql: Sql;
  readonly operation: string;
  readonly text: string;
  readonly key: string;
}

const queriesOf = new WeakMap<PoolNotifier, (call: Call) => Promise<readonly object[]>>();

/**
 * Run an idempotent statement with one parameter. On a pool, concurrent calls with the same text and key share one execution and its
 * rows. Nothing is cached: that execution starts after each of them was made, so it sees every earlier commit.
 */
export function queryShared<Row extends object>(
  sql: Sql,
  operation: string,
  text: string,
  key: string,
): Promise<readonly Row[]> {
  if (sql.notifier === undefined) return sql.query<Row>(operation, text, [key]);
  const query =
    queriesOf.get(sql.notifier) ??
    groupCalls({ run: runOnce, choose: likeFirst, groupsMax: GROUPS_MAX, isShared: () => true });
  queriesOf.set(sql.notifier, query);
  return query({ sql, operation, text, key }) as Promise<readonly Row[]>;
}

async function runOnce(calls: readonly Call[]): Promise<readonly (readonly object[])[]> {
  const { sql, operation, text, key } = calls[0] as Call;
  const rows = await sql.query(operation, text, [key]);
  return calls.map(() => rows);
}

function likeFirst(waiting: readonly Call[]): readonly number[] {
  const { text, key } = waiting[0] as Call;
  return waiting.flatMap((call, at) => (call.key === key && call.text === text ? at : []));
}
