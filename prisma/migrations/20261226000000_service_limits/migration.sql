-- On a live database: creates one empty table, and locks nothing else.
--
-- One row for each service with a concurrency limit. Locking it serialises the claims of that service. `effect_ids` are the calls
-- admitted so far; those that are no longer leased do not count, and are dropped by the next claim.
CREATE TABLE sagascope.service_limit (
  machine_id text NOT NULL,
  src        text NOT NULL,
  effect_ids bigint[] NOT NULL DEFAULT '{}',
  PRIMARY KEY (machine_id, src)
);
