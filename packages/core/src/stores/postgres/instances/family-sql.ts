// PostgreSQL's JSON operators fail on a document that contains `\u0000`, so they never see users' data here.

/** A regular expression for a machine's id or a subject as JSON text. */
export const JSON_NAME = String.raw`"(?:[^"\\]|\\[^u])*"`;

const isChildCall = (call: string): string =>
  `starts_with(${call}.progress::text, '{"sagascopeChild":')`;

/** The `{ machineId, subject }` of the child that a row of `sagascope.effect` has run or undone; null for any other call. */
export const childOfCall = (call: string): string =>
  `(CASE WHEN ${isChildCall(call)} THEN ${call}.progress -> 'sagascopeChild' END)`;

/** A query for the machine and subject of each child that a parent waits for. The child need not exist. */
export const AWAITED_CHILDREN: string = `
  SELECT ${childOfCall("e")} ->> 'machineId', ${childOfCall("e")} ->> 'subject'
  FROM sagascope.effect e WHERE e.status = 'pending' AND ${isChildCall("e")}`;

/** A cheap condition that every child meets, because its subject is an idempotency key. */
export const mayBeChild = (row: string): string =>
  `${row}.subject LIKE ANY (ARRAY['%/%/%/%', 'sha256-%'])`;

/** The `{ machineId, subject }` of the parent in a row's `snapshot`; null if it has none. */
export const parentOfRow = (row: string): string => `
  (CASE WHEN ${mayBeChild(row)} THEN
     (substring(${row}.snapshot::text FROM '^.*"parent":([{]"machineId":${JSON_NAME},"subject":${JSON_NAME}),"ref":') || '}')::json END)`;

/** A condition: `row` has the machine and subject of `key`, which is JSON. */
export const hasKey = (row: string, key: string): string =>
  `${row}.machine_id = ${key} ->> 'machineId' AND ${row}.subject = ${key} ->> 'subject'`;

const childrenOf = (row: string): string => `
  SELECT ${childOfCall("link")} ->> 'machineId' AS machine_id, ${childOfCall("link")} ->> 'subject' AS subject
  FROM sagascope.effect link
  WHERE link.machine_id = ${row}.machine_id AND link.subject = ${row}.subject AND ${childOfCall("link")} IS NOT NULL`;

/** A query for the instances that a row's instance has run as children, directly or through other children. */
export const descendantsOf = (row: string): string => `
  WITH RECURSIVE below AS (
    ${childrenOf(row)} UNION SELECT deeper.* FROM below CROSS JOIN LATERAL (${childrenOf("below")}) deeper)
  SELECT found.* FROM below CROSS JOIN LATERAL (
    SELECT machine_id, subject, status, phase, finished_at FROM sagascope.instance
    WHERE machine_id = below.machine_id AND subject = below.subject LIMIT 1) found`;

/**
 * A query for `machine_id` and `subject` of the instances in `keys` and of their ancestors.
 *
 * @param keys - a query with those two columns
 */
export const withAncestors = (keys: string): string => `
  WITH RECURSIVE above AS (
    SELECT * FROM (${keys}) given
    UNION
    SELECT link.parent ->> 'machineId', link.parent ->> 'subject' FROM above CROSS JOIN LATERAL (
      SELECT ${parentOfRow("member")} AS parent FROM sagascope.instance member
      WHERE ${mayBeChild("above")} AND member.machine_id = above.machine_id AND member.subject = above.subject LIMIT 1) link
    WHERE link.parent IS NOT NULL)
  SELECT machine_id, subject FROM above`;
