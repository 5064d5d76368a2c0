-- On a live database: locks `worker` and `letter_source` for a moment, and rewrites nothing.

-- What the worker last reported about each dead-letter source and intake, and when. Null until its first report.
ALTER TABLE sagascope.worker ADD inputs json, ADD inputs_at timestamptz;

-- When any worker last read the source successfully, and last found nothing left to import. These outlive the workers' rows.
ALTER TABLE sagascope.letter_source ADD read_at timestamptz, ADD caught_up_at timestamptz;
