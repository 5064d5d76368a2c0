import type { Redactor } from "../../kernel/redaction/redactor.ts";
import { type InstanceTarget, SELECTED_INSTANCES_MAX } from "../jobs/bulk-action.ts";
import type { Difference } from "./describe-difference.ts";
import type { DifferenceGroup } from "./history-report.ts";
import type { RecordedStep, StoredVersion } from "./preview-source.ts";

/**
 * The maximum number of groups. Limited because titles name context paths, whose keys may be data. Further differences
 * share one group per version and kind.
 */
const GROUPS_MAX = 200;
const EXAMPLES_MAX = 5;
/** The maximum number of member instances kept across all groups, to limit memory use. */
const MEMBERS_MAX = 10 * SELECTED_INSTANCES_MAX;

/** A group and, if members were requested, its instances, up to the maximum size of a selection. */
export interface FoundGroup {
  readonly group: DifferenceGroup;
  readonly members: readonly InstanceTarget[];
}

interface Tally {
  readonly facts: Omit<DifferenceGroup, "instances" | "running" | "examples">;
  readonly examples: InstanceTarget[];
  readonly members: InstanceTarget[];
  instances: number;
  running: number;
}

export interface DifferenceGroups {
  add(version: StoredVersion, step: RecordedStep, difference: Difference, isFirst: boolean): void;
  /** The groups, largest first. */
  list(): readonly FoundGroup[];
}

/** Count instances by their difference, in bounded memory. */
export function createDifferenceGroups(
  redactor: Redactor,
  keepsMembers: boolean,
): DifferenceGroups {
  const tallies = new Map<string, Tally>();
  let memberCount = 0;
  const tallyOf = (facts: Tally["facts"], isOverflow = false): Tally => {
    const { machineId, version, isReplaced, event, kind, title, isFirst } = facts;
    const key = JSON.stringify([machineId, version, isReplaced, event, kind, title, isFirst]);
    const known = tallies.get(key);
    if (known !== undefined) return known;
    if (tallies.size >= GROUPS_MAX && !isOverflow)
      return tallyOf({ ...facts, event: "*", title: `would differ in other ways (${kind})` }, true);
    const tally = { facts, examples: [], members: [], instances: 0, running: 0 };
    tallies.set(key, tally);
    return tally;
  };
  return {
    add(
      { machineId, version, isDeployed },
      { subject, revision, event, isRunning },
      difference,
      isFirst,
    ) {
      const tally = tallyOf({
        machineId,
        version,
        isReplaced: !isDeployed,
        event,
        isFirst,
        ...difference,
      });
      tally.instances += 1;
      if (isRunning) tally.running += 1;
      if (tally.examples.length < EXAMPLES_MAX)
        tally.examples.push({ subject: redactor.redactText(subject), revision });
      if (
        !keepsMembers ||
        tally.members.length >= SELECTED_INSTANCES_MAX ||
        memberCount >= MEMBERS_MAX
      )
        return;
      tally.members.push({ subject, revision });
      memberCount += 1;
    },
    list: () =>
      [...tallies.values()]
        .sort((one, other) => other.instances - one.instances)
        .map(({ facts, members, ...counts }) => ({ group: { ...facts, ...counts }, members })),
  };
}
