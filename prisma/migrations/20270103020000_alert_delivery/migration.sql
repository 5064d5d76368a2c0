-- On a live database: changes the catalog under brief locks on `alert_channel` and `alert_notice`, and reads only the channels.

ALTER TABLE sagascope.alert_channel
  DROP CONSTRAINT IF EXISTS alert_channel_kind_check,
  ADD CONSTRAINT alert_channel_kind_check CHECK (kind IN ('webhook', 'slack', 'email', 'pagerduty'));

-- The id that a receiver sees. It is random, so that deployments differ, and still a safe integer. The default is set
-- separately, so that existing rows are not rewritten, and are retried under their `id`.
ALTER TABLE sagascope.alert_notice ADD IF NOT EXISTS public_id bigint;
ALTER TABLE sagascope.alert_notice ALTER public_id SET DEFAULT (random() * 9e15::float8)::bigint;

-- When a process of 0.8 or newer last claimed it.
ALTER TABLE sagascope.alert_notice ADD IF NOT EXISTS claimed_at timestamptz;

-- Older releases send nothing to a kind of channel that they do not know, yet record the notification as sent. They also
-- ignore the order of an alert's notifications. Their claim does not return the rows that this skips.
CREATE OR REPLACE FUNCTION sagascope.skip_misread_notice() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF EXISTS (SELECT FROM sagascope.alert_channel WHERE id = NEW.channel_id AND kind NOT IN ('webhook', 'slack', 'email'))
    OR EXISTS (SELECT FROM sagascope.alert_notice
               WHERE alert_id = NEW.alert_id AND channel_id = NEW.channel_id AND id < NEW.id AND ended_at IS NULL)
  THEN
    -- To the back of the queue, so that skipped rows cannot fill every claim.
    UPDATE sagascope.alert_notice SET due_at = clock_timestamp() WHERE id = NEW.id;
    RETURN NULL;
  END IF;
  RETURN NEW;
END $$;

CREATE OR REPLACE TRIGGER alert_notice_misread BEFORE UPDATE OF attempts ON sagascope.alert_notice
  FOR EACH ROW WHEN (NEW.attempts > OLD.attempts AND NEW.claimed_at IS NOT DISTINCT FROM OLD.claimed_at)
  EXECUTE FUNCTION sagascope.skip_misread_notice();
