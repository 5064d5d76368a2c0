-- On a live database: adds a nullable column without a default, which rewrites nothing. Older workers leave it as it is.

-- The ways to start an instance, with their schemas, for the console's form. Null until a worker of this release registers the machine.
ALTER TABLE sagascope.machine ADD COLUMN starts json;
