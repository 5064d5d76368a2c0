-- On a live database: changes the catalog under a brief exclusive lock on `effect`, and reads no rows.

-- The latest lookup that left a pending call undecided. Workers of 0.7 neither read nor update it.
ALTER TABLE sagascope.effect ADD IF NOT EXISTS last_lookup jsonb;
