import { FORMAT_RELEASE, isReleaseBefore } from "../../../kernel/release.ts";
import { childKeysIn } from "../../../ledger/ledger-standing.ts";
import type { InstanceFacts, UndoReading } from "../../../operations/diagnosis/subject-facts.ts";
import { parentOf } from "../../../ports/child-calls.ts";
import { sagaModelOf } from "../../../sagas/saga-model.ts";
import { readLedger, readLedgers } from "../instances/read-ledger.ts";
import type { Sql } from "../sql.ts";

const READ_CONDITIONS = `
  SELECT (SELECT release FROM sagascope.oldest_release), (extract(epoch FROM clock_timestamp() - finished_at) * 1000)::float8 AS "finishedMsAgo"
  FROM sagascope.instance WHERE machine_id = $1 AND subject = $2 AND phase = 'completed'`;

/** See `InstanceFacts.undoReading`. */
export async function readUndoReading(
  sql: Sql,
  instance: InstanceFacts,
): Promise<UndoReading | undefined> {
  const { machineId, subject, phase, chart, reading } = instance;
  if (phase !== "completed" || sagaModelOf(chart) === undefined) return undefined;
  const own = reading ?? (await readLedger(sql, instance));
  if (own === undefined || parentOf(own.instance.snapshot)) return undefined;
  const [row] = await sql.query<{ release: string; finishedMsAgo: number }>(
    "read the conditions of an undo",
    READ_CONDITIONS,
    [machineId, subject],
  );
  return (
    row && {
      own,
      descendants: await readLedgers(sql, childKeysIn(own.ledger)),
      finishedMsAgo: row.finishedMsAgo,
      isEnabled: !isReleaseBefore(row.release, FORMAT_RELEASE),
    }
  );
}
