import { countSealed, SEALED_CHANNELS } from "../sealed-columns.ts";
import type { Sql } from "../sql.ts";

/** The number of alert channels sealed with one key. */
export interface AlertKeyUse {
  readonly keyId: string;
  readonly channels: number;
}

/** The keys that alert channels are sealed with. */
export async function listAlertKeyUse(sql: Sql): Promise<readonly AlertKeyUse[]> {
  const counts = await countSealed(sql, SEALED_CHANNELS);
  return counts.map(({ keyId, count }) => ({ keyId, channels: count }));
}
