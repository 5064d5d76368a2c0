-- Effect on a live database: adds an empty table and four functions. The previous release uses none of them.

-- Serializes the starts of one subject. A transaction inserts a key and deletes it at once. The primary key still makes
-- others wait until that transaction ends, and no row is ever committed. Advisory locks would limit a transaction to a few
-- thousand starts, because they are kept in shared memory.
CREATE UNLOGGED TABLE IF NOT EXISTS sagascope.start_lock (key bigint PRIMARY KEY);

-- Locks subjects until the transaction ends. It runs as its owner, because an application's role has no right to the table.
CREATE OR REPLACE FUNCTION sagascope.lock_starts(machine_ids text[], subjects text[]) RETURNS boolean
  LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET enable_seqscan = off
  AS $$
DECLARE
  inserted tid;
BEGIN
  FOR n IN 1 .. cardinality(subjects) LOOP
    INSERT INTO sagascope.start_lock VALUES (hashtextextended(machine_ids[n] || '/' || subjects[n], 0)) RETURNING ctid INTO inserted;
    -- By position, because a search would make unrelated serializable transactions conflict.
    DELETE FROM sagascope.start_lock WHERE ctid = inserted;
  END LOOP;
  RETURN true;
END
$$;

-- Locks those subjects that no other transaction holds, and returns for each whether it did.
CREATE OR REPLACE FUNCTION sagascope.try_lock_starts(machine_ids text[], subjects text[]) RETURNS boolean[]
  LANGUAGE plpgsql SET lock_timeout = '1ms'
  AS $$
BEGIN
  RETURN array_fill(sagascope.lock_starts(machine_ids, subjects), ARRAY[cardinality(subjects)]);
EXCEPTION WHEN lock_not_available THEN
  IF cardinality(subjects) = 1 THEN RETURN ARRAY[false]; END IF;
  RETURN ARRAY(SELECT (sagascope.try_lock_starts(machine_ids[n:n], subjects[n:n]))[1] FROM generate_subscripts(subjects, 1) n);
END
$$;

-- A function, so that a query opens the partitions of `event` only if it has a delivery to check.
CREATE OR REPLACE FUNCTION sagascope.is_start_event(event_seq bigint, event_at timestamptz) RETURNS boolean
  LANGUAGE plpgsql STABLE
  AS $$
BEGIN
  RETURN EXISTS (SELECT FROM sagascope.event e WHERE e.seq = event_seq AND e.recorded_at = event_at AND e.type = 'sagascope.start');
END
$$;

-- For each subject, whether its instance exists or its start is pending. One query reads both, so it cannot miss a start that
-- a worker is turning into an instance. Being volatile, it sees what was committed while its caller waited for a lock.
CREATE OR REPLACE FUNCTION sagascope.known_subjects(machine_ids text[], subjects text[]) RETURNS boolean[]
  LANGUAGE plpgsql VOLATILE SET plan_cache_mode = force_generic_plan SET enable_seqscan = off SET jit = off
  AS $$
BEGIN
  RETURN ARRAY(
    SELECT coalesce(
      (SELECT true FROM sagascope.instance i WHERE i.machine_id = machine_ids[n] AND i.subject = subjects[n] LIMIT 1),
      (SELECT true FROM (
         SELECT d.event_seq, d.event_at FROM sagascope.delivery d
         WHERE hashtext(d.subject) = hashtext(subjects[n])
           AND (d.subject = subjects[n] AND d.sink = machine_ids[n] AND d.kind = 'queue') IS TRUE OFFSET 0) pending
       WHERE sagascope.is_start_event(pending.event_seq, pending.event_at) LIMIT 1),
      false)
    FROM generate_subscripts(subjects, 1) n);
END
$$;
