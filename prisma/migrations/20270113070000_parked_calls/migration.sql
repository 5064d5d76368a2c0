-- Effect on a live database: adds a column without rewriting `effect`. The previous release does not use it.

-- Stays set once a call has been parked, so that the wait does not count towards its instance's time budget.
ALTER TABLE sagascope.effect ADD IF NOT EXISTS was_parked boolean;
