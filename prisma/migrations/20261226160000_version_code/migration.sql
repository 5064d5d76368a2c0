-- On a live database: locks `machine_version` for a moment to add two columns, and updates its rows, one per chart version.

ALTER TABLE sagascope.machine_version
  ADD COLUMN fingerprints json,         -- of its inline functions, so that a minified build can be compared with them
  ADD COLUMN upgrade_chart_id integer;  -- the chart that was current when this migration ran

-- Earlier releases ran old instances on the current code. Those instances keep doing so.
UPDATE sagascope.machine_version v SET upgrade_chart_id = m.chart_id
FROM sagascope.machine m WHERE m.machine_id = v.machine_id AND m.chart_id <> v.id;
