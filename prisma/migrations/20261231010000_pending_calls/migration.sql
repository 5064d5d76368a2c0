-- On a live database: changes the catalog under a brief exclusive lock on `effect`, and reads no rows.

-- For a call that its provider finishes later: when it was accepted, and its deadline. It is pending while its status is `pending`.
ALTER TABLE sagascope.effect ADD IF NOT EXISTS accepted_at timestamptz, ADD IF NOT EXISTS pending_until timestamptz;

-- When `client.wake` last gave the call a hint.
ALTER TABLE sagascope.effect ADD IF NOT EXISTS woken_at timestamptz;
