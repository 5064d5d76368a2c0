-- On a live database: only adds a table.

-- A recurring schedule that a project declares. The row outlives the declaration, so that a rollback keeps its pause and its runs.
CREATE TABLE sagascope.schedule (
  project      text NOT NULL,
  name         text NOT NULL,
  definition   json NOT NULL,
  next_at      timestamptz,          -- the first occurrence that was neither started nor skipped; null once it is no longer declared
  floor_at     timestamptz NOT NULL, -- later occurrences come after this time
  is_paused    boolean NOT NULL,
  last_subject text,
  runs         json NOT NULL,        -- the last few, newest first
  PRIMARY KEY (project, name)
);
