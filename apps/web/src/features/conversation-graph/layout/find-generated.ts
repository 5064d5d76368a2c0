import { laneOf } from "./envelope-facts.ts";
import type { Causation } from "./read-causation.ts";

/**
 * The ids of the envelopes that a drawing can leave out: those of these types that led to nothing. One that reports a
 * failure stays, and so does the last one of a machine that would have no row without it.
 */
export function findGenerated(
  { inOrder, effectsOf }: Causation,
  types: readonly string[],
): ReadonlySet<string> {
  const generated = new Set(types);
  const idle = inOrder.filter(
    ({ id, type, status, laterFailure }) =>
      generated.has(type) &&
      !/[fF]ailed$/.test(type) &&
      status === "recorded" &&
      !laterFailure &&
      !effectsOf.has(id),
  );
  const ids = new Set(idle.map(({ id }) => id));
  const lanes = new Set(inOrder.filter(({ id }) => !ids.has(id)).map(laneOf));
  for (const [lane, last] of new Map(idle.map((one) => [laneOf(one), one.id])))
    if (!lanes.has(lane)) ids.delete(last);
  return ids;
}
