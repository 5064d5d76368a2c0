-- On a live database: locks `instance` for a moment, and rewrites nothing. An older worker leaves the column as it is.

-- When an operator last restarted, resumed or rewound the instance. Its time budget counts from here, or else from `started_at`.
ALTER TABLE sagascope.instance ADD resumed_at timestamptz;
