-- Effect on a live database: adds two empty tables, and three columns without rewriting `effect`. The previous release uses none of them.

-- A service that has failed recently. `probe_id` is the call that may pass while the gate is closed.
CREATE TABLE IF NOT EXISTS sagascope.service_gate (
  project  text NOT NULL,
  target   text NOT NULL,
  part     text NOT NULL,
  state    jsonb NOT NULL,
  probe_id bigint,
  PRIMARY KEY (project, target, part)
);

-- An operator's pause of a service, a named limit or a relay. It has no effect after `ends_at`.
CREATE TABLE IF NOT EXISTS sagascope.service_pause (
  project   text NOT NULL,
  target    text NOT NULL,
  reason    text NOT NULL,
  paused_by text NOT NULL,
  paused_at timestamptz NOT NULL DEFAULT clock_timestamp(),
  ends_at   timestamptz,
  PRIMARY KEY (project, target)
);

-- `gate` is the target that a call waits for. Without `parked_at`, the call is still in the backoff of its last failure.
ALTER TABLE sagascope.effect
  ADD IF NOT EXISTS gate text, ADD IF NOT EXISTS gate_part text, ADD IF NOT EXISTS parked_at timestamptz;
