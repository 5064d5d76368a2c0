-- On a live database: blocks writes to dead letters and commands while each table is scanned for its index. No row is rewritten.
--
-- Shared by the imported dead letters of one message; empty if the message has no identity. Workers fill it in for older rows,
-- because the identity is in the sealed message.
ALTER TABLE sagascope.dead_letter ADD COLUMN message_key text;

CREATE INDEX dead_letter_message_idx ON sagascope.dead_letter (message_key, consumer, id) WHERE source = 'external';

-- The message that a replay is sending. The index lets one unfinished command hold it at a time.
ALTER TABLE sagascope.operator_command ADD COLUMN message_key text;

CREATE UNIQUE INDEX operator_command_message_idx ON sagascope.operator_command (project, message_key)
  WHERE message_key IS NOT NULL AND status IN ('waiting', 'running');
