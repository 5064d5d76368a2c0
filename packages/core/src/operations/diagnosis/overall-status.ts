import { mostUrgentStatus, type StatusFacts, shownStatusOf } from "../../kernel/display-status.ts";
import { withoutListeners } from "../../sagas/saga-state.ts";
import type { StoryInstance } from "../story/story.ts";
import type { DiagnosedInstance } from "./diagnose.ts";
import type { Diagnosis } from "./diagnosis.ts";
import { isAt } from "./place.ts";

/**
 * The status that every interface shows for a subject: the most urgent among its own instances and those of its story that
 * its diagnosis leads to. A shared instance counts only while it has a problem.
 */
export function overallStatusOf(
  instances: readonly (DiagnosedInstance & StatusFacts)[],
  diagnosis: Diagnosis | undefined,
  story: readonly (StoryInstance & StatusFacts)[] = [],
): StatusFacts | undefined {
  const own = withoutListeners(instances);
  const listeners = instances.filter((one) => !own.includes(one));
  const named = (diagnosis?.causes ?? [])
    .map(({ links, at }) => [...links.map((link) => link.at), at])
    .filter(([first]) => first === undefined || !listeners.some(isAt(first)))
    .flat();
  const others = story
    .filter((one) => named.some(isAt(one)) && !instances.some(isAt(one)))
    .filter((one) => one.relation !== "shared" || shownStatusOf(one) !== "active");
  return own.length === 0 ? undefined : mostUrgentStatus([...own, ...others]);
}
