import { isFirstShare, type Share } from "../kernel/share.ts";
import type { Project } from "./define-project.ts";

/**
 * The part of a project that a database runs. Only the first share has its schedules, so that each occurrence runs once and
 * sees the previous run, and its dead-letter sources, so that a message that fails again joins its dead letter.
 */
export function projectOfShare(project: Project, share: Share | undefined): Project {
  return isFirstShare(share) ? project : { ...project, schedules: [], deadLetterSources: [] };
}
