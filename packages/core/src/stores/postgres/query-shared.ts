import type { PoolNotifier } from "./pool-notifier.ts";
import type { Sql } from "./sql.ts";

/** The latest execution of a statement, which further calls may join until it starts. */
interface Execution {
  readonly rows: Promise<readonly object[]>;
  hasStarted: boolean;
}

const executionsOf = new WeakMap<PoolNotifier, Map<string, Execution>>();

/**
 * Run an idempotent statement with one parameter. On a pool, concurrent calls with the same operation and key share one
 * execution and its rows. Nothing is cached: the execution starts after all of those calls were made, so it sees every
 * earlier commit.
 */
export function queryShared<Row extends object>(
  sql: Sql,
  operation: string,
  text: string,
  key: string,
): Promise<readonly Row[]> {
  if (sql.notifier === undefined) return sql.query<Row>(operation, text, [key]);
  const executions = executionsOf.get(sql.notifier) ?? new Map<string, Execution>();
  executionsOf.set(sql.notifier, executions);
  const name = `${operation}\0${key}`;
  const latest = executions.get(name);
  if (latest?.hasStarted === false) return latest.rows as Promise<readonly Row[]>;

  const run = async (): Promise<readonly Row[]> => {
    // Requests arrive in bursts, so wait for the end of this event loop turn even if nothing is in flight.
    await (latest?.rows.catch(() => undefined) ??
      new Promise<void>((resolve) => setImmediate(resolve)));
    execution.hasStarted = true;
    try {
      return await sql.query<Row>(operation, text, [key]);
    } finally {
      if (executions.get(name) === execution) executions.delete(name);
    }
  };
  const execution = { rows: run(), hasStarted: false };
  executions.set(name, execution);
  return execution.rows;
}
