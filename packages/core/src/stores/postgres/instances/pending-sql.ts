import { IS_PENDING } from "../effects/effect-row.ts";
import { descendantsOf, withAncestors } from "./family-sql.ts";

/** A query for `machine_id` and `subject` of every instance with a pending call. It reads all of `effect_open_idx`. */
export const PENDING_KEYS = `SELECT DISTINCT machine_id, subject FROM sagascope.effect e WHERE ${IS_PENDING}`;

/** A condition on a row `i` of `sagascope.instance`. `OFFSET 0` keeps it a lookup per row. */
export const HAS_PENDING_CALL = `EXISTS (
  SELECT FROM sagascope.effect e WHERE e.machine_id = i.machine_id AND e.subject = i.subject AND ${IS_PENDING} OFFSET 0)`;

/** A query for the number of pending `calls` by `project` and `machineId`. */
export const PENDING_COUNTS = `
  SELECT project, machine_id AS "machineId", count(*)::int AS calls FROM sagascope.effect e WHERE ${IS_PENDING} GROUP BY 1, 2`;

/** {@link PENDING_KEYS} and their ancestors. */
export const PENDING_FAMILY_KEYS: string = withAncestors(PENDING_KEYS);

/** Like {@link HAS_PENDING_CALL}, for the instance or any of its descendants. */
export const HAS_PENDING_IN_FAMILY = `(${HAS_PENDING_CALL} OR EXISTS (SELECT FROM (${descendantsOf("i")}) i WHERE ${HAS_PENDING_CALL}))`;

/** Whether the lookups of a pending call `e` keep failing or finding nothing. */
export const HAS_FAILING_LOOKUPS = `${IS_PENDING} AND e.last_lookup -> 'isFailing' IS NOT NULL`;
