-- On a live database: rewrites and reads nothing, and locks `effect` only briefly.

ALTER TABLE sagascope.effect
  -- Of the call that stands for a `forEach` step: its counters, and the ref of the next item to admit. Of an item: `isItem`, and
  -- the ref of the item after it. It holds no user data.
  ADD items jsonb,
  DROP CONSTRAINT effect_status_check,
  -- The existing rows met the narrower constraint, so they need no validation.
  ADD CONSTRAINT effect_status_check CHECK (status IN ('waiting', 'pending', 'done', 'failed', 'cancelled', 'dead')) NOT VALID;
