-- Adds a nullable column to `letter_selection`: a brief exclusive lock, no rewrite.
ALTER TABLE sagascope.letter_selection ADD COLUMN excluded_ids text[];
