-- On a live database: scans dead_letter and replay_item, and blocks writes to them and to replay_job meanwhile. Rewrites only the
-- items of earlier jobs that sent imported messages.

-- The last replay of an imported message: when the broker confirmed it, for which occurrence, and by which command.
-- sent_job_id is cleared once that job has counted a further occurrence.
ALTER TABLE sagascope.dead_letter
  ADD sent_at timestamptz, ADD sent_occurrence integer, ADD sent_command_id text, ADD sent_job_id text;
CREATE INDEX dead_letter_failed_again_idx ON sagascope.dead_letter (sent_job_id)
  WHERE sent_job_id IS NOT NULL AND occurrences > sent_occurrence;

-- sent counts the imported messages among succeeded, and failed_again those of them that were imported again.
ALTER TABLE sagascope.replay_job
  ADD canary_wait_ms integer NOT NULL DEFAULT 0,
  ADD sent integer NOT NULL DEFAULT 0,
  ADD failed_again integer NOT NULL DEFAULT 0,
  ADD sent_sources text[],
  ADD last_sent_at timestamptz,
  ADD resumed_at timestamptz;

ALTER TABLE sagascope.replay_item ADD sent_at timestamptz, ADD failed_again_at timestamptz;

UPDATE sagascope.replay_item i SET (sent_at, failed_again_at) = (
  SELECT coalesce(c.finished_at, j.created_at),
         (SELECT min(o.at) FROM sagascope.dead_letter_occurrence o
          WHERE NOT j.dry_run AND o.letter_id = l.id AND o.at > coalesce(c.requested_at, j.created_at))
  FROM (SELECT) one LEFT JOIN sagascope.operator_command c ON c.id = i.command_id)
FROM sagascope.replay_job j, sagascope.dead_letter l
WHERE j.no = i.job_no AND j.kind = 'replay' AND l.id = i.letter_id AND l.source = 'external'
  AND i.state = 'succeeded' AND i.outcome = 'processed';

-- Earlier failures are shown, but do not pause a job that is still running.
UPDATE sagascope.replay_job j
SET sent = s.sent, failed_again = s.failed_again, base_failed = j.base_failed + s.failed_again, sent_sources = s.sources,
    last_sent_at = s.last_sent_at
FROM (SELECT i.job_no, count(*) AS sent, count(i.failed_again_at) AS failed_again, array_agg(DISTINCT l.consumer) AS sources,
             max(i.sent_at) AS last_sent_at
      FROM sagascope.replay_item i JOIN sagascope.dead_letter l ON l.id = i.letter_id
      WHERE i.sent_at IS NOT NULL GROUP BY 1) s
WHERE j.no = s.job_no;

UPDATE sagascope.dead_letter l
SET sent_at = l.resolved_at, sent_occurrence = l.occurrences, sent_command_id = i.command_id, sent_job_id = j.id
FROM sagascope.replay_item i JOIN sagascope.replay_job j ON j.no = i.job_no
WHERE l.id = i.letter_id AND i.sent_at IS NOT NULL AND i.failed_again_at IS NULL AND NOT j.dry_run AND l.resolution = 'replayed';

CREATE INDEX replay_item_sent_idx ON sagascope.replay_item (command_id) WHERE sent_at IS NOT NULL;
CREATE INDEX replay_item_failed_again_idx ON sagascope.replay_item (job_no, ordinal) WHERE failed_again_at IS NOT NULL;
