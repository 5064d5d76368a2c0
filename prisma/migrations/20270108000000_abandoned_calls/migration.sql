-- Effect on a live database: none; it adds an empty table.

-- The calls that a machine has stopped waiting for, until a worker has decided whether each needs a dead letter. A row whose
-- call has been deleted is removed when it is next due, so deleting calls costs no foreign key.
CREATE TABLE sagascope.abandoned_call (
  effect_id bigint PRIMARY KEY,
  project   text NOT NULL,
  ending    text NOT NULL,
  since     timestamptz NOT NULL DEFAULT clock_timestamp(),
  due_at    timestamptz NOT NULL
);
