-- Effect on a live database: adds one column to a small table, under a brief lock and without rewriting it.

-- Every `subjectPrefix` that a worker of this revision has declared, so that a search can put it before an id.
ALTER TABLE sagascope.project_revision ADD COLUMN IF NOT EXISTS subject_prefixes text[] NOT NULL DEFAULT '{}';
