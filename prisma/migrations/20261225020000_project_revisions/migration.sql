-- Adds two tables, and a nullable column to `feed`: a brief exclusive lock, no rewrite.

-- The event types that a feed's leader must deliver; null until the feed is next registered.
ALTER TABLE sagascope.feed ADD COLUMN type_filter text;

-- Each distinct declaration of a project, numbered in the order it was first registered.
CREATE TABLE sagascope.project_revision (
  project text NOT NULL,
  hash text NOT NULL,
  no integer NOT NULL,
  is_current boolean NOT NULL DEFAULT false,
  PRIMARY KEY (project, hash)
);

-- One row per running worker; deleted when the worker stops.
CREATE TABLE sagascope.revision_lease (
  holder text PRIMARY KEY,
  project text NOT NULL,
  revision_no integer NOT NULL,
  renewed_at timestamptz NOT NULL DEFAULT clock_timestamp()
);
