-- Effect on a live database: adds a column without rewriting the table. Nothing writes it until `migrate --require 0.12.0`.

-- The ledger entries that operators have recorded as undone by hand. They are not in the snapshot, because a saga that has ended
-- must keep its last revision.
ALTER TABLE sagascope.instance ADD COLUMN undone_by_hand json;
