-- On a live database: changes only the catalog, under a brief lock on `instance`.
-- No key has a tag until `sagascope.oldest_release` is raised to 0.11.0.

-- The id that keeps this database's idempotency keys apart from those of others. It has only consonants, so that nothing reads
-- it as a number or a word.
INSERT INTO sagascope.setting (key, value) VALUES
  ('keys.installation', to_json(translate(right(gen_random_uuid()::text, 10), '0123456789ae', 'ghjkmnpqrstv'))),
  ('erasure.salt', to_json(gen_random_uuid()::text))
ON CONFLICT DO NOTHING;

-- How many instances of one machine and subject have been deleted.
CREATE TABLE IF NOT EXISTS sagascope.deleted_instance (
  digest     bytea PRIMARY KEY,
  count      integer NOT NULL,
  expires_on date -- NULL while an instance has this count in its keys
);
CREATE INDEX IF NOT EXISTS deleted_instance_expiry_idx ON sagascope.deleted_instance (expires_on);

CREATE OR REPLACE FUNCTION sagascope.instance_digest(machine_id text, subject text) RETURNS bytea
  LANGUAGE sql STABLE
  AS $$ SELECT substr(sagascope.erased_digest('deleted', machine_id, subject), 1, 16) $$;

-- A trigger, so that every purge and erasure counts, also those of 0.10.
CREATE OR REPLACE FUNCTION sagascope.count_deleted_instances() RETURNS trigger
  LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp
  AS $$
BEGIN
  INSERT INTO sagascope.deleted_instance AS d (digest, count, expires_on)
  SELECT sagascope.instance_digest(machine_id, subject), 1, current_date + 367 FROM deleted
  ON CONFLICT (digest) DO UPDATE SET count = d.count + 1, expires_on = excluded.expires_on;
  RETURN NULL;
END
$$;
CREATE OR REPLACE TRIGGER instance_deleted AFTER DELETE ON sagascope.instance REFERENCING OLD TABLE AS deleted
  FOR EACH STATEMENT EXECUTE FUNCTION sagascope.count_deleted_instances();
