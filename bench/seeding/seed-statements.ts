/**
 * Each statement fills one table from a range of numbers, `$1` to `$2`. A subject is `order-<n>`, and its state is
 * derived from `n` alone: the newest 3% are in flight, as is 1 in 500 of the rest.
 */

export interface SeedSizes {
  readonly subjects: number;
  readonly instances: number;
  readonly envelopes: number;
  readonly letters: number;
}

const DAYS = 30;
/** The number of instances of the rarely used machine. */
export const COMPLAINTS = 25;
/** The number of orders whose subjects have a tenant prefix. */
export const TENANT_ORDERS = 30_000;
/** The first number of the tenant orders; higher than all of the shop's own order numbers. */
export const TENANT_ORDERS_FROM = 700_000_000;

const at = (n: string, of: number) =>
  `clock_timestamp() - interval '${DAYS} days' + (${n})::float8 / ${of} * interval '${DAYS} days'`;

/** One row per subject and machine, from which the other tables are derived. */
const instances = ({ subjects }: SeedSizes) => `
  SELECT n, m.machine_id, 'order-' || n AS subject, m.chart_id, a.active,
    CASE WHEN a.active THEN CASE WHEN m.machine_id = 'fulfil' AND n % 40 = 3 THEN 'compensating' ELSE 'running' END
      WHEN m.machine_id = 'order' AND n % 1000 = 13 THEN 'cancelled'
      WHEN m.machine_id = 'fulfil' AND n % 25 = 0 THEN 'compensated'
      WHEN m.machine_id = 'payment' AND n % 100 = 1 THEN 'failed'
      ELSE 'completed' END AS phase,
    CASE m.machine_id
      WHEN 'order' THEN CASE WHEN a.active THEN CASE n % 3 WHEN 0 THEN 'placed' ELSE 'packing' END
        WHEN n % 1000 = 13 THEN 'placed' WHEN n % 5000 = 11 THEN 'returned' ELSE 'completed' END
      WHEN 'payment' THEN CASE WHEN a.active THEN 'capturing' WHEN n % 100 = 1 THEN 'refused' ELSE 'settled' END
      WHEN 'warehouse' THEN CASE WHEN a.active THEN CASE WHEN n % 500 = 7 THEN 'late' ELSE 'announced' END ELSE 'handedOver' END
      ELSE CASE WHEN a.active THEN CASE WHEN n % 40 = 3 THEN 'compensating' ELSE 'charging' END
        WHEN n % 25 = 0 THEN 'failed' ELSE 'completed' END
    END AS state,
    ${at("n", subjects)} AS started_at
  FROM generate_series($1::int, $2::int) n
  CROSS JOIN LATERAL (SELECT n > ${Math.floor(subjects * 0.97)} OR n % 500 = 7 AS active) a
  JOIN (SELECT machine_id, id AS chart_id, version FROM sagascope.machine_version) m
    ON m.machine_id IN ('payment', 'warehouse', 'fulfil')
    OR (m.machine_id = 'order' AND m.version = CASE WHEN n < ${Math.floor(subjects * 0.2)} THEN '1' WHEN n < ${Math.floor(subjects * 0.8)} THEN '2' ELSE '3' END)`;

export const insertInstances = (sizes: SeedSizes): string => `
  INSERT INTO sagascope.instance (machine_id, subject, project, chart_id, revision, status, phase, states, snapshot, correlation_id,
    started_at, updated_at, finished_at)
  SELECT machine_id, subject, 'shop', chart_id, 3, CASE WHEN active THEN 'active' WHEN phase = 'cancelled' THEN 'cancelled' ELSE 'done' END,
    phase, ARRAY[state], json_build_object('status', CASE WHEN active THEN 'active' ELSE 'done' END, 'value', state,
      'context', json_build_object('total', n % 10000, 'customer', 'customer ' || n % 5000)),
    'c-' || n, started_at, started_at + interval '2 seconds', CASE WHEN NOT active THEN started_at + interval '9 seconds' END
  FROM (${instances(sizes)}) i`;

/** Inserts old instances of a machine that is no longer used, which a newest-first scan would reach last. */
export const INSERT_COMPLAINTS = `
  INSERT INTO sagascope.instance (machine_id, subject, project, chart_id, revision, status, phase, states, snapshot, correlation_id,
    started_at, updated_at, finished_at)
  SELECT 'complaint', 'complaint-' || n, 'shop', (SELECT id FROM sagascope.machine_version WHERE machine_id = 'complaint'), 2, 'done',
    'completed', '{closed}', '{}', 'complaint-' || n, t.started_at, t.started_at, t.started_at
  FROM generate_series($1::int, $2::int) n
  CROSS JOIN LATERAL (SELECT clock_timestamp() - interval '29 days' + n * interval '1 minute' AS started_at) t`;

/** Inserts old orders of many tenants, which a sample of the newest subjects would miss. */
export const INSERT_TENANTS = `
  INSERT INTO sagascope.instance (machine_id, subject, project, chart_id, revision, status, phase, states, snapshot, correlation_id,
    started_at, updated_at, finished_at)
  SELECT 'payment', 'tenant-' || n % 3000 || ':order-' || n + ${TENANT_ORDERS_FROM}, 'shop',
    (SELECT min(id) FROM sagascope.machine_version WHERE machine_id = 'payment'), 2, 'done', 'completed', '{settled}', '{}',
    'tenant-' || n, t.started_at, t.started_at, t.started_at
  FROM generate_series($1::int, $2::int) n
  CROSS JOIN LATERAL (SELECT clock_timestamp() - interval '30 days' + n * interval '1 second' AS started_at) t`;

/** One call per instance. Among active instances, some calls are in flight and some are dead-lettered. */
export const insertEffects = (sizes: SeedSizes): string => `
  INSERT INTO sagascope.effect (project, shard, machine_id, subject, revision, ref, kind, src, call, idempotency_key, cause_event_id,
    cause_depth, status, attempts, due_at, leased_until, created_at)
  SELECT 'shop', sagascope.shard_of(subject), machine_id, subject, 1, 'call', 'invoke', 'call', '{}', machine_id || '/' || subject, 'x', 1,
    CASE WHEN NOT active THEN 'done' WHEN n % 97 = 1 THEN 'dead' ELSE 'pending' END, 1, started_at,
    CASE WHEN active AND n % 500 <> 7 THEN clock_timestamp() + interval '1 day' END, started_at
  FROM (${instances(sizes)}) i WHERE NOT active OR machine_id IN ('payment', 'fulfil')`;

export const insertTimers = (sizes: SeedSizes): string => `
  INSERT INTO sagascope.timer (machine_id, subject, ref, project, shard, revision, event, label, state, cause_event_id, cause_depth, due_at)
  SELECT machine_id, subject, 'after', 'shop', sagascope.shard_of(subject), 1, 'after', 'after.600000', state, 'x', 1,
    CASE WHEN n % 500 = 7 THEN started_at + interval '10 minutes' ELSE clock_timestamp() + interval '1 day' END
  FROM (${instances(sizes)}) i WHERE active AND machine_id = 'warehouse'`;

/** An equal number of envelopes per subject, each caused by the previous one. */
export const insertEvents = ({ subjects, envelopes }: SeedSizes): string => {
  const each = Math.max(1, Math.floor(envelopes / subjects));
  return `
  INSERT INTO sagascope.event (recorded_at, id, source, type, subject, topic, correlation_id, causation_id, machine_id, direction, envelope)
  SELECT ${at("k", envelopes)}, e.id, '/shop', e.type, 'order-' || s.n, 'events', 'c-' || s.n, e.cause, 'order', 'published',
    json_build_object('specversion', '1.0', 'id', e.id, 'source', '/shop', 'type', e.type, 'subject', 'order-' || s.n,
      'correlationid', 'c-' || s.n, 'causationid', e.cause, 'datacontenttype', 'application/json',
      'data', json_build_object('total', k % 10000, 'customer', 'customer ' || k % 5000))
  FROM generate_series($1::int, $2::int) k
  CROSS JOIN LATERAL (SELECT 1 + (k - 1) / ${each} AS n, (k - 1) % ${each} AS i) s
  CROSS JOIN LATERAL (SELECT ${envelopeId("k")} AS id, CASE WHEN s.i > 0 THEN ${envelopeId("k - 1")} END AS cause,
    (ARRAY['order.placed', 'payment.asked', 'payment.captured', 'stock.reserved', 'packing.begun', 'packing.done', 'parcel.announced',
           'parcel.sent', 'mail.asked', 'mail.sent'])[1 + s.i % 10] AS type) e`;
};

/** The id of the k-th envelope: as randomly distributed as real ids, but deterministic. */
export function envelopeId(k: string): string {
  return `md5('e' || (${k}))::uuid::text`;
}

/** Dead letters with six causes of decreasing frequency. One in ten is resolved. */
export const insertLetters = ({ subjects, letters }: SeedSizes): string => `
  INSERT INTO sagascope.dead_letter (id, project, consumer, work_key, source, reason, machine_id, subject, topic, event_type, envelope_id,
    correlation_id, attempts, errors, fingerprint, cause_title, envelope, captured_at, last_seen_at, resolved_at, resolution)
  SELECT 'letter-' || k, 'shop', l.machine_id, 'envelope:' || k, 'envelope', l.reason, l.machine_id, 'order-' || l.n, 'events', l.type,
    md5('l' || k)::uuid::text, 'c-' || l.n, 5,
    json_build_array(json_build_object('name', 'Error', 'message', l.title, 'at', t.at, 'attempt', 5)), 'cause-' || l.cause, l.title,
    json_build_object('specversion', '1.0', 'id', md5('l' || k)::uuid::text, 'source', '/shop', 'type', l.type, 'subject', 'order-' || l.n),
    t.at, t.at, CASE WHEN k % 10 = 0 THEN t.at + interval '1 hour' END, CASE WHEN k % 10 = 0 THEN 'replayed' END
  FROM generate_series($1::int, $2::int) k
  CROSS JOIN LATERAL (SELECT ${at("k", letters)} AS at) t
  CROSS JOIN LATERAL (
    SELECT c.*, 1 + (k * 7919::bigint) % ${Math.max(1, Math.floor(subjects / 5))} AS n
    FROM (VALUES (1, 'payment', 'max_attempts', 'payment.asked', 'the card service answered 503'),
                 (2, 'order', 'max_attempts', 'order.placed', 'no price for an article'),
                 (3, 'warehouse', 'max_attempts', 'packing.begun', 'the shelf is empty'),
                 (4, 'fulfil', 'unknown_event', 'mail.asked', 'no transition takes this event'),
                 (5, 'order', 'corrupt', 'order.placed', 'data is no JSON'),
                 (6, 'payment', 'unused_event', 'payment.captured', 'the instance has ended'))
      AS c (cause, machine_id, reason, type, title)
    WHERE c.cause = CASE WHEN k % 2 = 0 THEN 1 WHEN k % 10 < 6 THEN 2 WHEN k % 100 < 60 THEN 3 WHEN k % 1000 < 600 THEN 4
      WHEN k % 10000 < 6000 THEN 5 ELSE 6 END) l`;

/**
 * Declares a searchable field `customer` for every machine, and indexes it for the orders $1 to $2. Ten orders share a
 * customer.
 */
export const INSERT_FIELDS = `
  WITH declared AS (
    INSERT INTO sagascope.searchable_field (project, machine_id, field, redaction, backfill_from)
    SELECT DISTINCT ON (machine_id) 'shop', machine_id, 'customer', '{}'::json, NULL FROM sagascope.machine_version v
    WHERE NOT EXISTS (SELECT FROM sagascope.searchable_field f WHERE f.machine_id = v.machine_id)
    RETURNING id, machine_id
  ), fields AS (
    SELECT * FROM declared UNION ALL SELECT id, machine_id FROM sagascope.searchable_field
  )
  INSERT INTO sagascope.instance_field (field_id, key, subject, machine_id, value, whole)
  SELECT f.id, 'customer' || n / 10, i.subject, i.machine_id, 'Customer ' || n / 10, true
  FROM generate_series($1::int, $2::int) n
  JOIN sagascope.instance i ON i.subject = 'order-' || n JOIN fields f ON f.machine_id = i.machine_id`;
