-- On a live database: changes only the catalog, under a brief exclusive lock on each table. Existing values stay as they are.

-- Compressing snapshots and calls with pglz takes 40% of the server's time for a saga with results. New partitions copy the
-- setting from their parent. A server that was built without lz4 keeps pglz.
DO $$
DECLARE target record;
BEGIN
  FOR target IN
    SELECT coalesce(p.relid, c.name::regclass) AS relation, c.col
    FROM (VALUES ('sagascope.effect', 'call'), ('sagascope.effect', 'brief_call'), ('sagascope.effect', 'output'),
                 ('sagascope.instance', 'snapshot'), ('sagascope.history', 'snapshot'), ('sagascope.event', 'envelope')) c (name, col)
    LEFT JOIN LATERAL pg_partition_tree(c.name::regclass) p ON true
  LOOP
    EXECUTE format('ALTER TABLE ONLY %s ALTER %I SET COMPRESSION lz4', target.relation, target.col);
  END LOOP;
EXCEPTION WHEN feature_not_supported THEN NULL;
END $$;
