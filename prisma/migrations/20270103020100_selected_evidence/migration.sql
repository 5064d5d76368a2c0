-- On a live database: changes the catalog under a brief lock on `letter_selection_item`, and reads no rows.

-- For an unknown outcome that was selected for a resolution: what was known of it then.
ALTER TABLE sagascope.letter_selection_item ADD IF NOT EXISTS evidence text;
