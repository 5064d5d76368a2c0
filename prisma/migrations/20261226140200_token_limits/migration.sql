-- On a live database: locks the small token table for a moment, and rewrites nothing.

-- A token with an entry in either list may reach only what the lists name.
-- Its hash has a prefix, so an earlier release, which ignores these columns, does not find the token at all.
ALTER TABLE sagascope.api_token
  ADD COLUMN machines text[] NOT NULL DEFAULT '{}',
  ADD COLUMN topics text[] NOT NULL DEFAULT '{}',
  ADD CONSTRAINT api_token_limited_hash CHECK (starts_with(hash, 'limited:') = (machines <> '{}' OR topics <> '{}'));
