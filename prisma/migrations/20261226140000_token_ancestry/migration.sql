-- On a live database: locks the small token table for a moment, and updates each of its rows once.

-- Who created a token, by id: a user, or another token. Both are empty for a token from the command line.
-- `parent_ids` has several entries only where an earlier release recorded a name that several tokens had at the time.
ALTER TABLE sagascope.api_token
  ADD COLUMN user_id text,
  ADD COLUMN parent_ids text[] NOT NULL DEFAULT '{}';

-- The tokens that can have created a token whose creator is known by name only: those of that name that could administer at the time.
-- Use is recorded to the minute, which rules out idle ones. The margin allows for a request that was in flight at a revocation.
CREATE FUNCTION sagascope.token_parents(child_id text, creator text, created timestamptz) RETURNS text[]
LANGUAGE sql STABLE AS $$
  SELECT coalesce(array_agg(id ORDER BY id), '{}') FROM (
    SELECT p.id, rank() OVER (ORDER BY
      coalesce(least(p.revoked_at, p.expires_at) > created - interval '1 minute', true) DESC,
      coalesce(p.last_used_at > created - interval '2 minutes', false) DESC) AS place
    FROM sagascope.api_token p
    WHERE 'token:' || p.name = creator AND 'administer' = ANY (p.scopes) AND p.created_at <= created AND p.id <> child_id
  ) candidates WHERE place = 1
$$;

UPDATE sagascope.api_token t SET
  user_id = (SELECT u.id FROM sagascope."user" u WHERE u.email = t.created_by),
  parent_ids = sagascope.token_parents(t.id, t.created_by, t.created_at);

-- A console of an earlier release writes neither column, during a rolling deploy or after a rollback.
CREATE FUNCTION sagascope.resolve_token_creator() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  NEW.user_id := (SELECT u.id FROM sagascope."user" u WHERE u.email = NEW.created_by);
  NEW.parent_ids := sagascope.token_parents(NEW.id, NEW.created_by, NEW.created_at);
  RETURN NEW;
END $$;

CREATE TRIGGER api_token_creator BEFORE INSERT ON sagascope.api_token
  FOR EACH ROW WHEN (NEW.user_id IS NULL AND NEW.parent_ids = '{}')
  EXECUTE FUNCTION sagascope.resolve_token_creator();
