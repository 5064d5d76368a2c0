-- On a live database: changes only the catalog, under a brief lock on `operator_command`.

-- A command's report shows users' data, and JSON operators fail on a document that has NUL or a lone surrogate anywhere. Replace
-- those with U+FFFD, whichever release writes the report. The parameters stay exact until the command has finished.
CREATE OR REPLACE FUNCTION sagascope.make_command_readable() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  -- `JSON.stringify` escapes a surrogate only if it is alone.
  unreadable text := E'(?<!\\\\)((?:\\\\\\\\)*)\\\\u(?:0000|d[89a-f][0-9a-f]{2})';
  replacement text := E'\\1\\\\ufffd';
BEGIN
  NEW.result := regexp_replace(NEW.result::text, unreadable, replacement, 'g')::json;
  IF NEW.finished_at IS NOT NULL THEN
    NEW.parameters := regexp_replace(NEW.parameters::text, unreadable, replacement, 'g')::json;
  END IF;
  RETURN NEW;
END $$;

CREATE OR REPLACE TRIGGER operator_command_readable BEFORE UPDATE OF result ON sagascope.operator_command
  FOR EACH ROW WHEN (strpos(NEW.result::text, chr(92) || 'u') > 0 OR strpos(NEW.parameters::text, chr(92) || 'u') > 0)
  EXECUTE FUNCTION sagascope.make_command_readable();
