import type { IntakeRecord, IntakeStore } from "../ports/intake-store.ts";
import type { Project } from "../projects/define-project.ts";
import { decideGroupStart } from "../projects/group-start.ts";
import { type IntakeDefinition, inputOf, intakeTopic } from "../projects/intake.ts";
import { intakeUseOf } from "./input-use.ts";
import { intakeName } from "./intake.ts";

/**
 * Create the function that gives an intake's consumer group its start position. After one success it does nothing, so that
 * a stream that is recreated later is read from its start. The store records the success, because Kafka deletes an idle
 * group's offsets, and applying `latest` again would skip unread messages.
 *
 * @returns undefined if the intake has no such group
 */
export function createGroupStarter(
  project: Project,
  intake: IntakeDefinition,
  store: Pick<IntakeStore, "updateRecord" | "listConsumedTypes">,
): (() => Promise<void>) | undefined {
  const { from } = intake;
  if (typeof from === "string") return undefined;
  const { group } = inputOf(project.name, { ...intake, from });
  if (group === undefined) return undefined;
  const topic = intakeTopic(intake);
  const update = (change: Partial<IntakeRecord>) =>
    store.updateRecord(`${topic} ${intakeName(intake)} group ${group.name}`, (stored, sinceMs) => ({
      ...(stored ?? { sinceMs, hasReceived: false, keys: [] }),
      ...change,
    }));
  let isStarted = false;
  return async () => {
    if (isStarted) return;
    const { hasStarted } = await update({});
    const isOnlyObserved = await intakeUseOf(project, intake, store).isOnlyObserved();
    await group.create(await decideGroupStart(group, { isOnlyObserved, hasStarted }));
    await update({ hasStarted: true });
    isStarted = true;
  };
}
