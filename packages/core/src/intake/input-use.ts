import type { InputUse } from "../brokers/input-use.ts";
import type { IntakeStore } from "../ports/intake-store.ts";
import type { Project } from "../projects/define-project.ts";
import { type IntakeDefinition, intakeTopic } from "../projects/intake.ts";
import { isOnlyObserved } from "../projects/observers.ts";
import { intakeName } from "./intake.ts";

/** Workers that start within this time of each other share an input's first start. */
const FIRST_START_MS = 600_000;

/** How a running worker uses an intake. Another project's route, relay or feed also counts as a consumer. */
export function intakeUseOf(
  project: Project,
  intake: IntakeDefinition,
  store: Pick<IntakeStore, "updateRecord" | "listConsumedTypes">,
): InputUse {
  const topic = intakeTopic(intake);
  return {
    isOnlyObserved: async () =>
      isOnlyObserved(project, topic) && !(await store.listConsumedTypes(topic, true)).length,
    hasRunBefore: () => hasRunBefore(store, `${topic} ${intakeName(intake)}`),
  };
}

/** Whether an input's record dates from an earlier start. Creates the record if there is none. */
export async function hasRunBefore(
  store: Pick<IntakeStore, "updateRecord">,
  name: string,
): Promise<boolean> {
  let ageMs = 0;
  await store.updateRecord(name, (stored, nowMs) => {
    ageMs = nowMs - (stored?.sinceMs ?? nowMs);
    return stored ?? { sinceMs: nowMs, hasReceived: false, keys: [] };
  });
  return ageMs > FIRST_START_MS;
}
