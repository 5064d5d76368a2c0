-- On a live database: locks the console's user, account, session and verification tables for a moment.

-- Whether the issuer verified the address of a single sign-on identity. Null until a console has checked it at start.
ALTER TABLE sagascope.account ADD COLUMN address_verified boolean;

-- True while an admin has yet to review an account that an unverified identity could sign in to.
ALTER TABLE sagascope."user" ADD COLUMN needs_review boolean NOT NULL DEFAULT false;

-- 'password' or 'sso'; null if unknown.
ALTER TABLE sagascope.session ADD COLUMN method text;
UPDATE sagascope.session s SET method = 'sso'
WHERE NOT EXISTS (SELECT 1 FROM sagascope.account a WHERE a.user_id = s.user_id AND a.provider_id = 'credential');

-- The id of the user or API token that created a one-time link. A link without one is invalid.
ALTER TABLE sagascope.verification ADD COLUMN created_by text;

-- The audit log names the creators of existing links. A token name that several tokens had identifies no creator.
UPDATE sagascope.verification v SET created_by = (
  SELECT min(creator.id)
  FROM (
    SELECT actor, at FROM sagascope.audit
    WHERE target = 'user:' || substring(v.value FROM '"userId":"([^"]+)"') AND action IN ('user.invite', 'user.reset_password')
    ORDER BY seq DESC LIMIT 1
  ) entry,
  LATERAL (
    SELECT id FROM sagascope."user" WHERE email = entry.actor
    UNION ALL
    SELECT id FROM sagascope.api_token
    WHERE 'token:' || name = entry.actor AND 'administer' = ANY (scopes) AND created_at <= entry.at
  ) creator
  HAVING count(*) = 1
)
WHERE v.identifier LIKE 'link:%';
