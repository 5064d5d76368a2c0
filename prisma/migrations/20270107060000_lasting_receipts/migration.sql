-- On a live database: reads `inbox` once, to build an empty index, and blocks transitions meanwhile.

-- A receipt that lasts while its instance runs has no `expires_at`, so release 0.10 neither ignores nor deletes it.
-- At `review_at`, upkeep deletes it if its instance has ended.
ALTER TABLE sagascope.inbox ADD COLUMN review_at timestamptz;
CREATE INDEX inbox_review_idx ON sagascope.inbox (review_at) WHERE review_at IS NOT NULL;
