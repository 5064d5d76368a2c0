-- Effect on a live database: adds a column with a constant default to `worker`, under a brief lock and without a rewrite.

ALTER TABLE sagascope.worker
  ADD COLUMN IF NOT EXISTS is_single_run boolean NOT NULL DEFAULT false; -- a call of `runOnce`
