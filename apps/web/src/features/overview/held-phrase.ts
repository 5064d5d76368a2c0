import { formatPlural } from "@/lib/format-number.ts";
import type { Overview } from "./overview.ts";

/** The subject and verb of a sentence about held instances: `7 instances of rental`, `are`. */
export function heldInstancesPhrase(groups: Overview["held"]): {
  readonly what: string;
  readonly verb: string;
} {
  const count = groups.reduce((total, group) => total + group.count, 0);
  const bound = groups.some(({ isLowerBound }) => isLowerBound) ? "At least " : "";
  const machines = [...new Set(groups.map(({ machineId }) => machineId))];
  const owner = machines.length === 1 ? machines[0] : formatPlural(machines.length, "machine");
  return {
    what: `${bound}${formatPlural(count, "instance")} of ${owner}`,
    verb: count === 1 ? "is" : "are",
  };
}
