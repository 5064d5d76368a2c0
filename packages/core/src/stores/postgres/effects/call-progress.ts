import { readJson } from "../../../kernel/read-json.ts";
import type { EffectStore } from "../../../ports/engine-store.ts";
import type { Sql } from "../sql.ts";
import type { EffectOwner } from "./lease-effects.ts";

const SAVE_PROGRESS = `
  UPDATE sagascope.effect SET progress = $1::json
  WHERE id = $2 AND token = $3 AND leased_by = $4 AND finished_at IS NULL
  RETURNING id`;

const FIND_EARLIER = `
  SELECT progress::text FROM (
    SELECT revision, progress FROM sagascope.effect
    WHERE machine_id = $1 AND subject = $2 AND ref = $3 AND revision < $4 ORDER BY revision DESC LIMIT $5) earlier
  WHERE progress IS NOT NULL ORDER BY revision DESC LIMIT 1`;

/** The part of {@link EffectStore} that keeps the progress of calls. */
export function postgresCallProgress(
  sql: Sql,
  { workerId }: EffectOwner,
): Pick<EffectStore, "saveProgress" | "findEarlierProgress"> {
  return {
    async saveProgress({ id, token }, progress) {
      const values = [JSON.stringify(progress), id, token, workerId];
      return (await sql.query("save call progress", SAVE_PROGRESS, values)).length > 0;
    },

    async findEarlierProgress({ machineId, subject, ref, revision, call }) {
      const values = [machineId, subject, ref, revision, call.earlierAttempts ?? 0];
      const [row] = await sql.query<{ progress: string }>(
        "find call progress",
        FIND_EARLIER,
        values,
      );
      return row && readJson(row.progress);
    },
  };
}
