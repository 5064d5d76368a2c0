-- Effect on a live database: copies the keys of the instances that have rolled back so far. Writes to `instance`, `effect` and
-- `dead_letter` wait meanwhile. Workers of 0.11.0 or later then read the ledgers of those instances, newest first.

-- The steps that the current chart declares with `compensate: false` or `readOnly`.
ALTER TABLE sagascope.machine ADD COLUMN may_remain text[];

-- An index of what the ledger of a saga that has rolled back shows to be in effect. It follows the saga's own chart, and readers
-- apply `machine.may_remain`, so that a deploy changes no row.
CREATE TABLE sagascope.left_effect (
  machine_id      text NOT NULL,
  subject         text NOT NULL,
  step_machine_id text NOT NULL, -- differs for the step of a child saga
  step            text NOT NULL,
  is_kept         boolean NOT NULL, -- by an operator; otherwise the step has no compensation
  ended_at        timestamptz NOT NULL,
  PRIMARY KEY (machine_id, subject, step_machine_id, step),
  FOREIGN KEY (machine_id, subject) REFERENCES sagascope.instance (machine_id, subject) ON DELETE CASCADE
);
CREATE INDEX left_effect_time_idx ON sagascope.left_effect (ended_at);

-- The instances whose rows in `left_effect` may be outdated. Rows are only added and deleted, so that no commit waits for one.
CREATE TABLE sagascope.left_effect_change (
  no         bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  machine_id text NOT NULL,
  subject    text NOT NULL
);

CREATE FUNCTION sagascope.note_rollback() RETURNS trigger
  LANGUAGE plpgsql
  AS $$
BEGIN
  INSERT INTO sagascope.left_effect_change (machine_id, subject) VALUES (NEW.machine_id, NEW.subject);
  RETURN NULL;
END
$$;

-- An instance that is locked against its key is being deleted.
CREATE FUNCTION sagascope.note_late_evidence() RETURNS trigger
  LANGUAGE plpgsql
  AS $$
BEGIN
  INSERT INTO sagascope.left_effect_change (machine_id, subject)
  SELECT machine_id, subject FROM sagascope.instance
  WHERE machine_id = NEW.machine_id AND subject = NEW.subject AND status <> 'active' FOR KEY SHARE SKIP LOCKED;
  RETURN NULL;
END
$$;

-- Triggers, so that a commit needs no further statement and older workers are covered. Other steps pay only for the conditions.
CREATE TRIGGER instance_added_rolled_back AFTER INSERT ON sagascope.instance FOR EACH ROW
  WHEN (NEW.phase IN ('compensated', 'cancelled')) EXECUTE FUNCTION sagascope.note_rollback();
CREATE TRIGGER instance_rollback_changed AFTER UPDATE ON sagascope.instance FOR EACH ROW
  WHEN (NEW.phase IN ('compensated', 'cancelled') OR OLD.phase IN ('compensated', 'cancelled'))
  EXECUTE FUNCTION sagascope.note_rollback();
CREATE TRIGGER dead_letter_outcome_changed AFTER INSERT OR UPDATE OF resolution, resolved_at ON sagascope.dead_letter FOR EACH ROW
  WHEN (NEW.reason = 'unknown_outcome') EXECUTE FUNCTION sagascope.note_late_evidence();
CREATE TRIGGER effect_outcome_changed AFTER UPDATE OF late, found ON sagascope.effect FOR EACH ROW
  WHEN (OLD.status <> 'pending') EXECUTE FUNCTION sagascope.note_late_evidence();

INSERT INTO sagascope.left_effect_change (machine_id, subject)
SELECT machine_id, subject FROM sagascope.instance
WHERE ended_states && '{failed}' AND phase IN ('compensated', 'cancelled') ORDER BY finished_at;

ALTER TABLE sagascope.left_effect_change
  ADD FOREIGN KEY (machine_id, subject) REFERENCES sagascope.instance (machine_id, subject) ON DELETE CASCADE;
CREATE INDEX left_effect_change_instance_idx ON sagascope.left_effect_change (machine_id, subject);
