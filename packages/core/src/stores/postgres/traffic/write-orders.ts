import { createHash } from "node:crypto";
import { type Visit, visitsOf } from "../../../operations/diagnosis/observed-order.ts";
import type { Sql } from "../sql.ts";
import type { ReadOrder } from "./read-orders.ts";

/** A field with more values, such as a customer's id, would leave each order without similar ones. */
const KINDS_MAX = 100;

const KINDS = "SELECT DISTINCT kind FROM sagascope.observed_step WHERE kind <> ''";

const DELETE_ORDERS = "DELETE FROM sagascope.observed_order WHERE id = ANY ($1::bigint[])";

const INSERT_STEPS = `
  INSERT INTO sagascope.observed_step (id, kind, types)
  SELECT id, kind, types::json FROM unnest($1::bigint[], $2::text[], $3::text[]) AS s (id, kind, types) ON CONFLICT DO NOTHING`;

const ORDER_VALUES = "step_id, arrived_at, is_open, times, live_seqs, last_seq, last_at";
const valuesOf = (row: string): string => ORDER_VALUES.replace(/\w+/g, `${row}.$&`);

/** A resolved order stays closed until it has a new event. */
const NEW_VALUES = valuesOf("excluded").replace(
  "excluded.is_open",
  "$& AND o.resolved_seq IS DISTINCT FROM excluded.last_seq",
);

const UPSERT_ORDERS = `
  INSERT INTO sagascope.observed_order AS o (id, ${ORDER_VALUES})
  SELECT id, "stepId", to_timestamp("atMs" / 1000), "isOpen", times, "liveSeqs", "lastSeq", "lastAt"
  FROM json_to_recordset($1::json) AS n (id bigint, "stepId" bigint, "atMs" float8, "isOpen" boolean, times float8[],
                                         "liveSeqs" float8[], "lastSeq" bigint, "lastAt" timestamptz)
  ON CONFLICT (id) DO UPDATE SET (${ORDER_VALUES}) = (${NEW_VALUES})
  WHERE (${valuesOf("o")}) <> (${NEW_VALUES})`;

/** An event that is stored late changes the steps that its order seemed to have passed. */
const REPLACE_VISITS = `
  WITH visits AS MATERIALIZED (
    SELECT order_id, step_id, to_timestamp(ms / 1000) AS arrived_at
    FROM unnest($1::bigint[], $2::bigint[], $3::float8[]) AS n (order_id, step_id, ms)
  ), outdated AS (
    DELETE FROM sagascope.observed_visit v
    USING (SELECT order_id, array_agg(step_id) AS step_ids FROM visits GROUP BY 1) n
    WHERE v.order_id = ANY ($1::bigint[]) AND v.order_id = n.order_id AND v.step_id <> ALL (n.step_ids)
  ), written AS (
    INSERT INTO sagascope.observed_visit AS v SELECT * FROM visits
    ON CONFLICT (order_id, step_id) DO UPDATE SET arrived_at = excluded.arrived_at WHERE v.arrived_at <> excluded.arrived_at
    RETURNING arrived_at)
  SELECT min(arrived_at) AS "oldestAt" FROM written`;

/** What a write has changed. */
export interface OrderChanges {
  readonly stepIds: readonly string[];
  /** The earliest arrival that was added or moved. */
  readonly oldestAt: Date | null;
}

/** The same in every installation, so that it survives a rebuild. */
export function stepIdOf({ kind, events }: Pick<Visit, "kind" | "events">): string {
  const name = `${kind}\n${events.map(({ key }) => key).join("\n")}`;
  return createHash("sha256").update(name).digest().readBigInt64BE().toString();
}

/** Returns a function that keeps the stored kinds and admits new ones up to the limit. Orders of any other kind are compared together. */
export async function readKindLimit(sql: Sql): Promise<(visit: Visit) => Visit> {
  const rows = await sql.query<{ kind: string }>("list kinds of order", KINDS);
  const kinds = new Set(rows.map(({ kind }) => kind));
  return (visit) => {
    if (visit.kind !== "" && kinds.size < KINDS_MAX) kinds.add(visit.kind);
    return kinds.has(visit.kind) ? visit : { ...visit, kind: "" };
  };
}

/** Replace the rows of these orders. The caller holds the index's lock. */
export async function writeOrders(sql: Sql, read: readonly ReadOrder[]): Promise<OrderChanges> {
  const limitKind = await readKindLimit(sql);
  const orders = read.map((order) => ({
    ...order,
    visits: visitsOf(order.events)
      .map(limitKind)
      .map((visit) => ({ ...visit, orderId: order.id, stepId: stepIdOf(visit) })),
  }));
  const visits = orders.flatMap((order) => order.visits);
  const steps = [...new Map(visits.map((visit) => [visit.stepId, visit])).values()];
  const stepIds = steps.map(({ stepId }) => stepId);
  const rows = orders.flatMap(({ id, lastSeq, lastAt, isFollowed, visits: own }) =>
    own.slice(-1).map(({ stepId, atMs, events }) => ({
      ...{ id, stepId, atMs, lastSeq, lastAt },
      isOpen: !isFollowed && !events.some(({ isFinal }) => isFinal),
      times: events.map(({ firstMs }) => firstMs),
      liveSeqs: events.map(({ liveSeq = 0 }) => liveSeq),
    })),
  );
  await sql.query("delete orders", DELETE_ORDERS, [
    orders.flatMap(({ id, events }) => (events.length === 0 ? id : [])),
  ]);
  await sql.query("insert steps", INSERT_STEPS, [
    stepIds,
    steps.map(({ kind }) => kind),
    steps.map(({ events }) => JSON.stringify(events.map(({ kind }) => kind))),
  ]);
  await sql.query("write orders", UPSERT_ORDERS, [JSON.stringify(rows)]);
  const [written] = await sql.query<Pick<OrderChanges, "oldestAt">>(
    "write visits",
    REPLACE_VISITS,
    [
      visits.map(({ orderId }) => orderId),
      visits.map(({ stepId }) => stepId),
      visits.map(({ atMs }) => atMs),
    ],
  );
  return { stepIds, oldestAt: written?.oldestAt ?? null };
}
