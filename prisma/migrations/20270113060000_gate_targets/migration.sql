-- Effect on a live database: adds a column without rewriting `machine_version`. The previous release does not use it.

-- The steps or services that an operator can pause, each with its named limits: {"service:booking/pay": ["limit:stripe"]}.
ALTER TABLE sagascope.machine_version ADD IF NOT EXISTS gate_targets jsonb;
