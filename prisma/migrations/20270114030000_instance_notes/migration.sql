-- Effect on a live database: adds an empty table. Its foreign key blocks writes to `instance` for a moment.

-- Operators' notes on an instance. The foreign key deletes them with it, also in the retention and erasure of earlier releases.
CREATE TABLE sagascope.instance_note (
  id         text PRIMARY KEY,
  machine_id text NOT NULL,
  subject    text NOT NULL,
  at         timestamptz NOT NULL DEFAULT clock_timestamp(),
  author     text NOT NULL,
  note       text NOT NULL,
  FOREIGN KEY (machine_id, subject) REFERENCES sagascope.instance (machine_id, subject) ON DELETE CASCADE
);
CREATE INDEX instance_note_instance_idx ON sagascope.instance_note (machine_id, subject, at);
