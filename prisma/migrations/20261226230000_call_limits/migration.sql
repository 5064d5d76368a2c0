-- On a live database: rewrites nothing, but locks `effect` while it reads that table once to rebuild the index of pending calls.

ALTER TABLE sagascope.effect
  -- Empty unless its service has a limit: a digest of the service, followed by a digest of the call's key.
  ADD queue text COLLATE "C" NOT NULL DEFAULT '',
  ADD progress json; -- what an attempt saved last

-- With the queue in the index, no claim reads the backlog of another service or key.
DROP INDEX sagascope.effect_open_idx;
CREATE INDEX effect_open_idx ON sagascope.effect (project, queue, due_at) WHERE status = 'pending';

ALTER TABLE sagascope.service_limit
  ADD declared json,                        -- the limits of the last claim, for the diagnosis
  ADD last_queue text NOT NULL DEFAULT '';  -- keys take turns: the next claim begins after this one

-- One attempt's share of its service's limits. It outlives the call's lease, because a cancelled call may still be running.
CREATE TABLE sagascope.call_permit (
  id         bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  machine_id text NOT NULL,
  src        text NOT NULL,
  queue      text COLLATE "C" NOT NULL,
  effect_id  bigint NOT NULL,
  worker_id  text NOT NULL,
  held_until timestamptz,         -- in flight until then, unless renewed; NULL once the attempt has ended
  sent_at    timestamptz NOT NULL -- the latest time at which the destination can have received it
);
CREATE INDEX call_permit_service_idx ON sagascope.call_permit (machine_id, src, sent_at);
CREATE INDEX call_permit_queue_idx ON sagascope.call_permit (queue, sent_at);
CREATE INDEX call_permit_held_idx ON sagascope.call_permit (machine_id, src) WHERE held_until IS NOT NULL;
ALTER TABLE sagascope.call_permit SET (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 5000);

-- The timeout of a saga step whose service has a limit. It is due in the year 9999 while the call waits.
ALTER TABLE sagascope.timer ADD call_ref text, ADD timeout_ms double precision;

-- A trigger, so that it holds for every way in which a call gains or loses its lease, and for workers of earlier releases.
CREATE FUNCTION sagascope.move_call_timeout() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  UPDATE sagascope.timer
  SET scheduled_at = clock_timestamp(),
      due_at = CASE WHEN NEW.leased_by IS NULL THEN '9999-01-01T00:00:00Z'
                    ELSE clock_timestamp() + timeout_ms * interval '1 millisecond' END
  WHERE machine_id = NEW.machine_id AND subject = NEW.subject AND call_ref = NEW.ref
    AND due_at > clock_timestamp(); -- a worker may already be firing one that is due
  RETURN NULL;
END $$;

CREATE TRIGGER effect_lease_changed AFTER UPDATE OF leased_by ON sagascope.effect FOR EACH ROW
  WHEN (NEW.queue <> '' AND NEW.status = 'pending' AND (OLD.leased_by IS NULL) <> (NEW.leased_by IS NULL))
  EXECUTE FUNCTION sagascope.move_call_timeout();
