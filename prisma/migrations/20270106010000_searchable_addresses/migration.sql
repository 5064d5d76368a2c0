-- Effect on a live database: rewrites `searchable_field`, which has one row per declared field, and adds an empty table, whose
-- foreign key locks `instance` briefly. Workers then index each searchable field again, once no worker before 0.10.0 is running.

ALTER TABLE sagascope.searchable_field
  ADD COLUMN IF NOT EXISTS salt uuid NOT NULL DEFAULT gen_random_uuid(),
  ADD COLUMN IF NOT EXISTS indexed_since timestamptz; -- when a worker of 0.10.0 or later last started the backfill

CREATE OR REPLACE FUNCTION sagascope.address_digest(salt uuid, address text) RETURNS bytea
  LANGUAGE sql STABLE STRICT PARALLEL SAFE
  AS $$ SELECT sha256(uuid_send(salt) || convert_to(address, 'UTF8')) $$;

-- The e-mail addresses in searchable fields, masked or not. They are not in `instance_field`, whose rows earlier consoles show and
-- match by prefix, and earlier workers delete.
CREATE TABLE IF NOT EXISTS sagascope.instance_address (
  field_id   integer NOT NULL REFERENCES sagascope.searchable_field (id) ON DELETE CASCADE,
  digest     bytea NOT NULL,
  subject    text NOT NULL,
  machine_id text NOT NULL,
  PRIMARY KEY (field_id, digest, subject),
  FOREIGN KEY (machine_id, subject) REFERENCES sagascope.instance (machine_id, subject) ON DELETE CASCADE
);
CREATE INDEX IF NOT EXISTS instance_address_instance_idx ON sagascope.instance_address (machine_id, subject);
