import { encodeInPieces } from "../../../envelope/encode-envelope.ts";
import type { EventWrite } from "../../../ports/step-commit.ts";
import { splitLargeRows } from "../over-rows.ts";
import type { Statement, TextRow } from "../statement.ts";
import { eventRows, storingEvents } from "./event-rows.ts";

export const WRITE_EVENTS = "write events";

const write = storingEvents(
  WRITE_EVENTS,
  `
  SELECT DISTINCT project, NULL FROM waiting UNION ALL SELECT NULL, topic FROM fed`,
);

/**
 * Store the events that steps publish, with their deliveries. The statements return the projects with new work and the
 * topics that feeds read; the caller notifies them after the commit.
 */
export function writeStepEvents(events: readonly EventWrite[]): readonly Statement[] {
  return splitLargeRows(eventRows(events, "published", encodeInPieces)).map((rows) => write(rows));
}

/** The projects to notify. */
export function deliveredProjects(rows: readonly TextRow[]): readonly string[] {
  return [...new Set(rows.flatMap(([project]) => project ?? []))];
}

/** The topics whose feeds to notify. */
export function fedTopics(rows: readonly TextRow[]): readonly string[] {
  return [...new Set(rows.flatMap(([, topic]) => topic ?? []))];
}
