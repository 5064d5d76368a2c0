import type { Outcome } from "../../../kernel/outcomes.ts";
import type { InstanceKey } from "../../../ports/engine-store.ts";
import { readOutcomeTraits } from "../instances/chart-traits.ts";
import { shownStatusSql } from "../instances/shown-status-sql.ts";
import { readUnindexedEffects } from "../left-effects/left-effect-sql.ts";
import { readDisplayRedaction } from "../projects/read-redaction.ts";
import type { Sql } from "../sql.ts";
import { outcomeSql } from "./outcome-sql.ts";
import { INSTANCE_FACTS } from "./tally-sql.ts";

const READ = `
  SELECT k.n::int, i.machine_id AS "machineId", o.outcome, o.failed_step AS "failedStep", o.reason, o.error,
         o.accepted_at AS "acceptedAt", o.duration_ms AS "durationMs"
  FROM unnest($3::text[], $4::text[]) WITH ORDINALITY AS k (machine_id, subject, n)
  CROSS JOIN LATERAL (
    SELECT ${INSTANCE_FACTS} FROM sagascope.instance i WHERE i.machine_id = k.machine_id AND i.subject = k.subject LIMIT 1) i
  CROSS JOIN LATERAL (${outcomeSql("$1::jsonb", shownStatusSql("$1::jsonb", "$2::jsonb"))}) o`;

/** What became of an instance; see `outcomeSql`. */
export interface InstanceOutcome {
  readonly outcome: Outcome;
  readonly failedStep: string | null;
  readonly reason: string | null;
  /** Masked by the current rules, which may be stricter than when it was stored. */
  readonly error: string | null;
  readonly acceptedAt: Date;
  readonly durationMs: number | null;
}

/** Add each instance's outcome to its row, keeping the order. A row whose instance does not exist is dropped. */
export async function withOutcomes<Row extends InstanceKey>(
  sql: Sql,
  rows: readonly Row[],
): Promise<(Row & InstanceOutcome)[]> {
  if (rows.length === 0) return [];
  const found = await sql.query<InstanceOutcome & { n: number; machineId: string }>(
    "read outcomes",
    READ,
    [
      await readOutcomeTraits(sql),
      await readUnindexedEffects(sql),
      rows.map(({ machineId }) => machineId),
      rows.map(({ subject }) => subject),
    ],
  );
  const redaction = await readDisplayRedaction(sql);
  const byPosition = new Map(found.map(({ n, ...outcome }) => [n - 1, outcome]));
  return rows.flatMap((row, at) => {
    const own = byPosition.get(at);
    if (own === undefined) return [];
    return {
      ...row,
      ...own,
      error: own.error && redaction.of(row.machineId).redactText(own.error),
    };
  });
}
