-- Effect on a live database: adds columns to `searchable_field`, which has one row per declared field, an empty table, and
-- triggers on `observed_order` and `event`, under a brief lock.

-- An observer's field has an empty `machine_id`, so an earlier release finds no instance for it.
ALTER TABLE sagascope.searchable_field
  ADD COLUMN IF NOT EXISTS observer text NOT NULL DEFAULT '',
  ADD COLUMN IF NOT EXISTS topic text NOT NULL DEFAULT '',
  ADD COLUMN IF NOT EXISTS orders_from bigint; -- the backfill of an observer's field continues at this order; NULL once it is complete

-- The values of observers' searchable fields. A row is deleted with its order, with any of its order's events, and with its
-- field, which a worker of an earlier release retires.
CREATE TABLE IF NOT EXISTS sagascope.order_field (
  field_id integer NOT NULL REFERENCES sagascope.searchable_field (id) ON DELETE CASCADE,
  key      text COLLATE "C" NOT NULL, -- as in `instance_field`, or `#` and the digest of an e-mail address
  order_id bigint NOT NULL REFERENCES sagascope.observed_order (id) ON DELETE CASCADE,
  value    text,                      -- NULL with a digest
  whole    boolean NOT NULL,
  PRIMARY KEY (field_id, key, order_id)
);
CREATE INDEX IF NOT EXISTS order_field_order_idx ON sagascope.order_field (order_id);

-- Orders are queued like instances, with `@` and the project as the machine, and their id as the subject.
CREATE OR REPLACE FUNCTION sagascope.note_order_changes() RETURNS trigger
  LANGUAGE plpgsql
  AS $$
BEGIN
  INSERT INTO sagascope.instance_field_change (machine_id, subject)
  SELECT '@' || f.project, c.id::text
  FROM (SELECT DISTINCT project FROM sagascope.searchable_field WHERE machine_id = '' AND NOT retired) f, changed c;
  RETURN NULL;
END
$$;
CREATE OR REPLACE TRIGGER order_added AFTER INSERT ON sagascope.observed_order
  REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION sagascope.note_order_changes();
CREATE OR REPLACE TRIGGER order_changed AFTER UPDATE ON sagascope.observed_order
  REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION sagascope.note_order_changes();

-- A trigger, so that the erasure of an earlier release deletes the values too. An order's remaining events are indexed again.
CREATE OR REPLACE FUNCTION sagascope.delete_order_fields() RETURNS trigger
  LANGUAGE plpgsql
  AS $$
BEGIN
  IF NOT EXISTS (SELECT FROM sagascope.searchable_field WHERE machine_id = '') THEN RETURN NULL; END IF;
  DELETE FROM sagascope.order_field WHERE order_id = ANY (ARRAY(SELECT hashtextextended(subject, 0) FROM gone));
  INSERT INTO sagascope.instance_field_change (machine_id, subject)
  SELECT '@' || f.project, o.id::text
  FROM (SELECT DISTINCT project FROM sagascope.searchable_field WHERE machine_id = '' AND NOT retired) f, sagascope.observed_order o
  WHERE o.id = ANY (ARRAY(SELECT hashtextextended(subject, 0) FROM gone));
  RETURN NULL;
END
$$;
CREATE OR REPLACE TRIGGER event_deleted AFTER DELETE ON sagascope.event
  REFERENCING OLD TABLE AS gone FOR EACH STATEMENT EXECUTE FUNCTION sagascope.delete_order_fields();
