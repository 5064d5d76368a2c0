-- What this does to a live table: nothing. The table is new, and is filled when workers register their projects.

-- The dead-letter sources that each project declares.
CREATE TABLE sagascope.letter_source (
  project text NOT NULL,
  name    text NOT NULL,
  PRIMARY KEY (project, name)
);
