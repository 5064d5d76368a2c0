import type { Sql } from "../sql.ts";
import { updateItems } from "./update-items.ts";

const TURNS = "unnest($2::int[], $3::int[]) AS k (lane, turn)";

const PASS_TURNS = `${updateItems("state = 'ready'", TURNS, "m.lane = k.lane AND m.turn = k.turn + 1")}
    AND found.state = 'blocked'`;

const HOLD_BACK = `${updateItems("state = 'held'", TURNS, "m.lane = k.lane AND m.turn > k.turn")}
    AND found.state IN ('blocked', 'ready')
  RETURNING i.ordinal`;

/** An item's position among the items of its subject. */
export interface Turn {
  readonly lane: number;
  readonly turn: number;
}

/** For each given item, mark the next item of the same subject as ready. */
export async function releaseNextItems(
  sql: Sql,
  jobNo: number,
  turns: readonly Turn[],
): Promise<void> {
  if (turns.length === 0) return;
  await sql.query("unblock next job items", PASS_TURNS, [jobNo, ...columnsOf(turns)]);
}

/**
 * Hold back all later items of these subjects, so that they are not replayed.
 *
 * @returns the number held back
 */
export async function holdBack(sql: Sql, jobNo: number, turns: readonly Turn[]): Promise<number> {
  if (turns.length === 0) return 0;
  return (await sql.query("hold job items", HOLD_BACK, [jobNo, ...columnsOf(turns)])).length;
}

function columnsOf(turns: readonly Turn[]): readonly [readonly number[], readonly number[]] {
  return [turns.map(({ lane }) => lane), turns.map(({ turn }) => turn)];
}
