-- Effect on a live database: none; it creates two empty tables, which workers of 0.11.0 or later fill.

-- What the broker reports about a receiver's queue or consumer group.
CREATE TABLE sagascope.receiver_reading (
  project    text NOT NULL,
  topic      text NOT NULL,
  address    text NOT NULL, -- the queue or group
  claimed_at timestamptz NOT NULL, -- when a worker last began a reading
  record     json, -- a ReceiverRecord; NULL before the first reading
  PRIMARY KEY (project, topic, address)
);

-- The topics, bindings and queues that a broker has gained since a worker first listed them.
CREATE TABLE sagascope.broker_survey (
  project    text NOT NULL,
  broker     text NOT NULL,
  claimed_at timestamptz NOT NULL,
  record     json, -- a SurveyRecord; NULL before the first listing
  PRIMARY KEY (project, broker)
);
