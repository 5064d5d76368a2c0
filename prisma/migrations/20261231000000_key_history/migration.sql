-- On a live database: changes the catalog under a brief exclusive lock on each table, and reads no rows.

-- What lookups and operators have said about the call's idempotency key, oldest first. Entries are only appended.
ALTER TABLE sagascope.effect ADD IF NOT EXISTS notes jsonb;

-- The resolutions that recorded an operator's answer, and were since reopened or replaced, oldest first.
ALTER TABLE sagascope.dead_letter ADD IF NOT EXISTS earlier_answers text[];

-- A trigger, so that it also holds for workers of earlier releases.
CREATE OR REPLACE FUNCTION sagascope.keep_answer() RETURNS trigger
  LANGUAGE plpgsql
  AS $$
BEGIN
  NEW.earlier_answers := OLD.earlier_answers || OLD.resolution;
  RETURN NEW;
END
$$;
CREATE OR REPLACE TRIGGER dead_letter_answer_replaced BEFORE UPDATE OF resolution ON sagascope.dead_letter FOR EACH ROW
  WHEN (starts_with(OLD.resolution, 'resolved as ') AND OLD.resolution IS DISTINCT FROM NEW.resolution)
  EXECUTE FUNCTION sagascope.keep_answer();
