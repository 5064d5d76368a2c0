-- Effect on a live database: adds four empty tables, a column to a small one, and a trigger on `event`, under a brief lock. If a
-- project has observers, a worker of 0.11.0 or later then reads the stored events once.

ALTER TABLE sagascope.observer ADD COLUMN compare_by text;

-- These tables are derived from `event`. They hold no subject and none of an event's data, because the erasure and retention of
-- earlier releases do not know them. A worker deletes an order once its newest event is gone.

-- A set of event types, for one kind of order.
CREATE TABLE sagascope.observed_step (
  id            bigint PRIMARY KEY, -- a hash of the kind and the types
  kind          text NOT NULL, -- hashes of the `compareBy` values
  types         json NOT NULL,
  summary       json,
  sampled       integer NOT NULL DEFAULT 0, -- the orders that were read for the summary
  summarized_at timestamptz,
  renew_at      timestamptz NOT NULL DEFAULT '-infinity'
);

CREATE TABLE sagascope.observed_order (
  id         bigint PRIMARY KEY, -- hashtextextended(subject, 0)
  step_id    bigint NOT NULL,
  arrived_at timestamptz NOT NULL,
  is_open    boolean NOT NULL, -- it has no final type, and no machine follows it
  times      double precision[] NOT NULL, -- when it first had each of its step's types, in ms
  live_seqs  double precision[] NOT NULL, -- the `seq` of each, or 0 unless it was stored as soon as it was sent
  last_seq   bigint NOT NULL,
  last_at    timestamptz NOT NULL
);
CREATE INDEX observed_order_step_idx ON sagascope.observed_order (step_id, is_open, arrived_at);

-- When an order reached a step, whether or not it is still there.
CREATE TABLE sagascope.observed_visit (
  order_id   bigint NOT NULL REFERENCES sagascope.observed_order (id) ON DELETE CASCADE,
  step_id    bigint NOT NULL,
  arrived_at timestamptz NOT NULL,
  PRIMARY KEY (order_id, step_id)
);
CREATE INDEX observed_visit_step_idx ON sagascope.observed_visit (step_id, arrived_at);

-- How far the tables above follow `event`. Its one row is also their writers' lock.
CREATE TABLE sagascope.observed_index (
  is_only      boolean PRIMARY KEY DEFAULT true CHECK (is_only),
  settings     text NOT NULL DEFAULT '', -- a hash of what the rows depend on
  unread       json NOT NULL DEFAULT '[]', -- ranges of `seq`; the last one has no end
  caught_up_at timestamptz, -- null while a backlog is read
  swept_to     bigint,
  sweep_at     timestamptz NOT NULL DEFAULT '-infinity'
);

-- Sagascope never updates an event, so this costs nothing. After a correction by hand, the events are read again.
CREATE FUNCTION sagascope.reset_observed_index() RETURNS trigger
  LANGUAGE plpgsql
  AS $$
BEGIN
  UPDATE sagascope.observed_index SET settings = '', caught_up_at = NULL;
  RETURN NULL;
END
$$;
CREATE TRIGGER event_corrected AFTER UPDATE ON sagascope.event
  FOR EACH STATEMENT EXECUTE FUNCTION sagascope.reset_observed_index();
