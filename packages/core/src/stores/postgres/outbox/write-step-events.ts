import type { EventWrite } from "../../../ports/step-commit.ts";
import type { Statement, TextRow } from "../statement.ts";
import { eventRows, storingEvents } from "./event-rows.ts";

export const WRITE_EVENTS = "write events";

const write = storingEvents(
  WRITE_EVENTS,
  `
  SELECT DISTINCT project, NULL FROM waiting UNION ALL SELECT NULL, topic FROM fed`,
);

/**
 * Store the events that steps publish, with their deliveries. The statement returns the projects with new work and the
 * topics that feeds read; the caller notifies them after the commit.
 */
export function writeStepEvents(events: readonly EventWrite[]): readonly Statement[] {
  if (events.length === 0) return [];
  return [write(eventRows(events, "published"))];
}

/** The projects to notify. */
export function deliveredProjects(rows: readonly TextRow[]): readonly string[] {
  return rows.flatMap(([project]) => project ?? []);
}

/** The topics whose feeds to notify. */
export function fedTopics(rows: readonly TextRow[]): readonly string[] {
  return rows.flatMap(([, topic]) => topic ?? []);
}
