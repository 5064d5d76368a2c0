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
 * Store what steps publish, with the deliveries that follow. Answers with the projects that have something to do now, and the
 * topics that feeds read: whoever sent the statement wakes them once it is committed.
 */
export function writeStepEvents(events: readonly EventWrite[]): readonly Statement[] {
  if (events.length === 0) return [];
  return [write(eventRows(events, "published"))];
}

/** The projects to be woken. */
export function deliveredProjects(rows: readonly TextRow[]): readonly string[] {
  return rows.flatMap(([project]) => project ?? []);
}

/** The topics whose feeds are to be woken. */
export function fedTopics(rows: readonly TextRow[]): readonly string[] {
  return rows.flatMap(([, topic]) => topic ?? []);
}
