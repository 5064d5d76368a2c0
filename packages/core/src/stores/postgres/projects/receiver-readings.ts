import type { ReceiverClaim, ReceiverKey } from "../../../ports/receiver-store.ts";
import type { ReceiverDefinition } from "../../../projects/project.ts";
import {
  addSample,
  type ReceiverRecord,
  type ReceiverSample,
} from "../../../receivers/receiver-record.ts";
import { type ReceiverState, stateOfRecord } from "../../../receivers/receiver-state.ts";
import type { Sql } from "../sql.ts";

const READ_STATES = `
  SELECT p.project, d.receiver, a.address, r.record, extract(epoch FROM clock_timestamp())::float8 * 1000 AS "nowMs"
  FROM sagascope.project_revision p
  CROSS JOIN LATERAL json_array_elements(p.receivers) WITH ORDINALITY d (receiver, no)
  CROSS JOIN LATERAL (SELECT coalesce(d.receiver ->> 'queue', d.receiver ->> 'group', d.receiver ->> 'name') AS address) a
  LEFT JOIN sagascope.receiver_reading r ON r.project = p.project AND r.topic = d.receiver ->> 'topic' AND r.address = a.address
  WHERE p.is_current ORDER BY p.project, d.no`;

/** A queue that is missing or denied is asked for less often, because the broker logs each refusal. */
const CLAIM = `
  WITH expired AS (
    DELETE FROM sagascope.receiver_reading
    WHERE project = $1 AND (topic, address) <> ($2, $3) AND claimed_at < clock_timestamp() - interval '28 days'
  )
  INSERT INTO sagascope.receiver_reading AS r (project, topic, address, claimed_at)
  VALUES ($1, $2, $3, date_trunc('milliseconds', clock_timestamp()))
  ON CONFLICT (project, topic, address) DO UPDATE SET claimed_at = excluded.claimed_at
  WHERE r.claimed_at < excluded.claimed_at - $4::float8 * interval '1 ms'
    * CASE WHEN r.record -> 'problem' ->> 'reason' <> 'unreachable' THEN 4 ELSE 1 END
  RETURNING round(extract(epoch FROM claimed_at) * 1000)::float8 AS "atMs", record`;

const STORE = `
  UPDATE sagascope.receiver_reading SET record = $5::json
  WHERE project = $1 AND topic = $2 AND address = $3 AND coalesce((record ->> 'atMs')::float8, 0) <= $4::float8`;

/** The receivers of every project's current revision, with what their brokers last reported. */
export async function readReceiverStates(sql: Sql): Promise<readonly ReceiverState[]> {
  const rows = await sql.query<{
    readonly project: string;
    readonly receiver: ReceiverDefinition;
    readonly address: string;
    readonly record: ReceiverRecord | null;
    readonly nowMs: number;
  }>("read receivers' states", READ_STATES);
  return rows.map(({ project, receiver: { name, topic, types }, address, record, nowMs }) => ({
    project,
    name,
    topic,
    types,
    address,
    ...stateOfRecord(record ?? undefined, nowMs),
  }));
}

/** Claim a receiver's next reading. Undefined if a worker has claimed one within `intervalMs`. */
export async function claimReceiver(
  sql: Sql,
  key: ReceiverKey,
  intervalMs: number,
): Promise<ReceiverClaim | undefined> {
  const [claim] = await sql.query<Pick<ReceiverClaim, "atMs" | "record">>("claim receiver", CLAIM, [
    key.project,
    key.topic,
    key.address,
    intervalMs,
  ]);
  return claim && { ...key, ...claim };
}

/** Store a reading, unless a later one is stored. A later claim is no obstacle, or a slow broker would never be read. */
export async function recordReceiverSample(
  sql: Sql,
  { project, topic, address, atMs, record }: ReceiverClaim,
  sample: ReceiverSample,
): Promise<void> {
  const next = JSON.stringify(addSample(record ?? undefined, sample, atMs));
  await sql.query("store receiver's reading", STORE, [project, topic, address, atMs, next]);
}
