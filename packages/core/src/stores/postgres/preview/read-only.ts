import type { SqlPool, SqlSession } from "../sql.ts";

/** Disables JIT, because compiling a statement over many partitions takes longer than running it. */
const NO_JIT = "SET LOCAL jit = off";

/** Run reads on one snapshot, in a transaction in which the server refuses any write. */
export function readOnly<Result>(
  sql: SqlPool,
  operation: string,
  read: (tx: SqlSession) => Promise<Result>,
): Promise<Result> {
  return sql.transaction(operation, async (tx) => {
    await tx.query(
      operation,
      `SET TRANSACTION ISOLATION LEVEL REPEATABLE READ, READ ONLY; ${NO_JIT}`,
    );
    return read(tx);
  });
}
