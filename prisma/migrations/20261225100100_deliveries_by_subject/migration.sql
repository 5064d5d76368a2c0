-- On a live database: blocks publishing while the pending deliveries are indexed.
--
-- Lets each read verify that it skipped no earlier delivery of the subjects it returns. The id is negated so that no other index can
-- serve that check, whatever the statistics say.
CREATE INDEX delivery_subject_idx ON sagascope.delivery (hashtext(subject), (-id));
