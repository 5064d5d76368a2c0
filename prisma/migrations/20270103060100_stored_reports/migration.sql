-- On a live database: reads `operator_command` once, and locks only the rows that it changes.

-- Passes the reports that have NUL or a lone surrogate through the trigger `operator_command_readable`.
UPDATE sagascope.operator_command SET result = result WHERE result::text ~ E'\\\\u(0000|d[89a-f])';
