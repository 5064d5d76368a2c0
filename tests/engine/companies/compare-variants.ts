import { shownOf } from "./answer.ts";
import type { Hearing } from "./hearing.ts";
import type { Finding } from "./judge.ts";

/**
 * Two answers about the same obstacle must have the same status and chain, whatever the ids and styles. The obstacles
 * themselves can differ: a saga keeps an early event, and orders reach a shared instance in any sequence.
 */
export function compareVariants(hearing: Hearing, all: readonly Hearing[]): Finding[] {
  const first = all.find((one) => isComparable(one) && situationOf(one) === situationOf(hearing));
  if (!first || !isComparable(hearing) || gistOf(first) === gistOf(hearing)) return [];
  const detail = `with ${first.variant.ids} ids and ${first.variant.machines} machines: ${gistOf(first)}`;
  return [{ rule: "the answer depends on the ids or the style", detail }];
}

function isComparable({ findings, exemption, ending }: Hearing): boolean {
  return !ending && findings.length === 0 && exemption !== "alternative" && exemption !== "unknown";
}

function situationOf({ order, truth }: Hearing): string {
  const obstacles = truth.obstacles.map(({ kind, at, isAhead, isAwaited, letterIds }) => [
    kind,
    at.machineId,
    isAhead,
    isAwaited,
    letterIds.length,
  ]);
  return JSON.stringify([order.index, obstacles]);
}

function gistOf({ answer: { diagnosis } }: Hearing): string {
  const [first] = diagnosis ? shownOf(diagnosis).causes : [];
  if (first === undefined || first.status === "finished") return "finished";
  return `${first.status} at ${[...first.links, first].map(({ at }) => at.machineId).join(" > ")}`;
}
