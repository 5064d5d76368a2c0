-- On a live database: builds one index on `instance` and two on the open rows of `dead_letter`. Writes to each table wait meanwhile.

-- A subject as search compares it: ASCII letters in lower case, without spaces and ASCII punctuation. Independent of the locale.
CREATE FUNCTION sagascope.search_key(subject text) RETURNS text
  LANGUAGE sql IMMUTABLE PARALLEL SAFE
  AS $$ SELECT translate(lower(subject COLLATE "C"), E' !"#$%&\'()*+,-./:;<=>?@[\\]^_`{|}~', '') $$;

-- Reversed, so that one index finds a whole key and the end of one.
CREATE INDEX instance_search_key_idx ON sagascope.instance (reverse(sagascope.search_key(subject)) text_pattern_ops);
CREATE INDEX dead_letter_search_key_idx ON sagascope.dead_letter (reverse(sagascope.search_key(subject)) text_pattern_ops)
  WHERE resolved_at IS NULL;

-- The words of a dead letter's title, error names and messages. It reads the JSON as text, because JSON operators fail on \u0000.
-- The high cost keeps the planner from calling it for every row of the table.
CREATE FUNCTION sagascope.error_words(title text, errors json) RETURNS tsvector
  LANGUAGE plpgsql IMMUTABLE PARALLEL SAFE COST 10000
  SET standard_conforming_strings = on
  AS $$
DECLARE
  messages text;
BEGIN
  SELECT string_agg(DISTINCT left(m[1], 2000), ' ') INTO messages
  FROM regexp_matches(errors::text, '"(?:name|message)": ?"((?:[^"\\]|\\.)*)"', 'g') m;
  messages := regexp_replace(left(coalesce(messages, ''), 20000), '\\u[0-9a-fA-F]{4}|\\.', ' ', 'g');
  RETURN array_to_tsvector(ARRAY(
    SELECT left(word, 60)
    FROM regexp_split_to_table(
      lower((title || ' ' || messages) COLLATE "C"), '[\u0001-/:-@[-`{-\u00BF\u2000-\u206F\u3000-\u303F]+') word
    WHERE word <> ''));
END
$$;
CREATE INDEX dead_letter_words_idx ON sagascope.dead_letter USING gin (sagascope.error_words(cause_title, errors))
  WHERE resolved_at IS NULL;

-- A context field that a machine declares searchable, under the redaction settings in force when it was declared.
CREATE TABLE sagascope.searchable_field (
  id            integer GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  project       text NOT NULL,
  machine_id    text NOT NULL,
  field         text NOT NULL,
  redaction     json NOT NULL,
  declared_at   timestamptz NOT NULL DEFAULT clock_timestamp(),
  backfill_from text DEFAULT '',               -- the backfill continues after this subject; NULL once it is complete
  retired       boolean NOT NULL DEFAULT false -- no longer searched; a worker deletes its values
);

CREATE TABLE sagascope.instance_field (
  field_id   integer NOT NULL,
  key        text COLLATE "C" NOT NULL, -- the normalised value, or its end from one of its words on
  subject    text NOT NULL,
  machine_id text NOT NULL,
  value      text NOT NULL,
  whole      boolean NOT NULL,          -- the key is of the whole value
  PRIMARY KEY (field_id, key, subject),
  FOREIGN KEY (machine_id, subject) REFERENCES sagascope.instance (machine_id, subject) ON DELETE CASCADE
);
CREATE INDEX instance_field_instance_idx ON sagascope.instance_field (machine_id, subject);

-- Instances whose fields may have changed. A worker indexes them, because masking needs the redactor.
CREATE TABLE sagascope.instance_field_change (
  no         bigint GENERATED ALWAYS AS IDENTITY,
  machine_id text NOT NULL,
  subject    text NOT NULL,
  PRIMARY KEY (machine_id, no)
) WITH (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 10000);

-- A trigger, so that steps of workers with an older project revision are indexed too.
CREATE FUNCTION sagascope.note_field_changes() RETURNS trigger
  LANGUAGE plpgsql
  AS $$
BEGIN
  INSERT INTO sagascope.instance_field_change (machine_id, subject)
  SELECT c.machine_id, c.subject FROM changed c
  WHERE c.machine_id IN (SELECT machine_id FROM sagascope.searchable_field WHERE NOT retired);
  RETURN NULL;
END
$$;
CREATE TRIGGER instance_added AFTER INSERT ON sagascope.instance
  REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION sagascope.note_field_changes();
CREATE TRIGGER instance_changed AFTER UPDATE ON sagascope.instance
  REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION sagascope.note_field_changes();
