-- On a live database: locks `replay_job` for a moment to add a column and a trigger, and rewrites nothing.

-- A request that a second person approve one real bulk job or erasure.
CREATE TABLE sagascope.approval (
  id            text PRIMARY KEY,
  permission    text NOT NULL, -- that the action needs, and so does its approver
  target_id     text NOT NULL, -- of a selection, or of an erasure's dry run
  hash          text NOT NULL,
  dry_run_id    text,          -- of a job
  options       jsonb NOT NULL,
  reason        text NOT NULL,
  requested_by  text NOT NULL,
  requester_ids text[] NOT NULL, -- users; empty for the command line with direct database access
  state         text NOT NULL DEFAULT 'pending' CHECK (state IN ('pending', 'approved', 'rejected', 'used')),
  decided_by    text,
  decider_id    text,          -- a user or a token
  decider_grant text,          -- their rights when they decided; an approval lapses if these change
  created_at    timestamptz NOT NULL DEFAULT clock_timestamp(),
  expires_at    timestamptz NOT NULL
);

ALTER TABLE sagascope.replay_job ADD COLUMN approved_by text;

-- A console or command line of an earlier release does not know the setting, and must not ignore it.
CREATE FUNCTION sagascope.refuse_unapproved_job() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF EXISTS (SELECT FROM sagascope.setting WHERE key = 'approval.required' AND value::text = 'true') THEN
    RAISE EXCEPTION 'a real bulk job needs approval by a second person; request it with the current version of Sagascope';
  END IF;
  RETURN NEW;
END $$;

CREATE TRIGGER replay_job_approved BEFORE INSERT ON sagascope.replay_job
  FOR EACH ROW WHEN (NOT NEW.dry_run AND NEW.approved_by IS NULL)
  EXECUTE FUNCTION sagascope.refuse_unapproved_job();
