/**
 * The title of a `dead_letter` row. Older rows store it with placeholders such as `<n>`; their last error is shown instead, unless
 * it is a whole stack trace.
 */
export const CAUSE_TITLE = `
  CASE WHEN cause_title ~ '<(n|id|url|mail|time|address|path)>|"…"'
       THEN coalesce(left(substring((errors -> -1 ->> 'name') || ': ' || (errors -> -1 ->> 'message') FROM '^[^\\n]*$'), 160), cause_title)
       ELSE cause_title END`;

/** A fingerprint and its family, as a list for `IN`: notes and an assignee of the family apply to each of its variants. */
export function withFamily(fingerprint: string): string {
  return `(${fingerprint}, split_part(${fingerprint}, '.', 1))`;
}
