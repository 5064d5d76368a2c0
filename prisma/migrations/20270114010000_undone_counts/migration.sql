-- What this does to a live table: each column has a constant default, so adding it takes a brief lock and rewrites no row.
-- A worker of the previous release that adds up the entries drops this count, but no saga is undone while such workers may run.

ALTER TABLE sagascope.work_entry ADD COLUMN undone integer NOT NULL DEFAULT 0;
ALTER TABLE sagascope.work_count ADD COLUMN undone bigint NOT NULL DEFAULT 0;
