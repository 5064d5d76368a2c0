import { InvalidChartError } from "../../../charts/errors.ts";
import { type LeftEffect, leftEffectsOf } from "../../../ledger/left-effects.ts";
import type { InstanceKey } from "../../../ports/engine-store.ts";
import { ResultMissingError } from "../../../ports/errors.ts";
import { hasRolledBack } from "../../../sagas/saga-state.ts";
import { readLedgers } from "../instances/read-ledger.ts";
import type { Sql } from "../sql.ts";

/** A row of `sagascope.left_effect`, without its time. */
export type LeftEffectRow = Record<
  "machine_id" | "subject" | "step_machine_id" | "step",
  string
> & {
  readonly is_kept: LeftEffect["isKept"];
};

/** The rows of `sagascope.left_effect` that these instances should have, according to their ledgers. */
export async function readLeftEffects(
  sql: Sql,
  keys: readonly InstanceKey[],
): Promise<readonly LeftEffectRow[]> {
  try {
    const readings = await readLedgers(sql, keys, "stored");
    return readings
      .filter(({ instance }) => instance.status !== "active" && hasRolledBack(instance))
      .flatMap(({ machineId, subject, ledger }) =>
        leftEffectsOf(machineId, ledger).map((effect) => ({
          machine_id: machineId,
          subject,
          step_machine_id: effect.machineId,
          step: effect.step,
          is_kept: effect.isKept,
        })),
      );
  } catch (error) {
    if (!(error instanceof InvalidChartError || error instanceof ResultMissingError)) throw error;
    // One saga that cannot be read must not stop the index, or the lists of all others. Its own page reports the error.
    const rows: LeftEffectRow[] = [];
    if (keys.length > 1) for (const key of keys) rows.push(...(await readLeftEffects(sql, [key])));
    return rows;
  }
}
