-- On a live database: locks `work_entry` for a moment, and rewrites nothing.
--
-- The only table without a primary key. Under a publication FOR ALL TABLES, its rows could not be deleted.
ALTER TABLE sagascope.work_entry REPLICA IDENTITY FULL;
