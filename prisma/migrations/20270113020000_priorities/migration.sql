-- On a live database: changes only the catalog, under a brief lock on `subscription`, `delivery` and `effect`.

-- 1 is high and -1 is low. NULL is normal, as is 0 for a call.
ALTER TABLE sagascope.subscription ADD COLUMN IF NOT EXISTS priority smallint;
ALTER TABLE sagascope.delivery ADD COLUMN IF NOT EXISTS priority smallint;
ALTER TABLE sagascope.effect ADD COLUMN IF NOT EXISTS priority smallint;
