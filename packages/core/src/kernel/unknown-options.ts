/**
 * One sentence for each option that is not among `known`, with the nearest valid name.
 *
 * @param owner - what has the options, such as `step 'pay'`
 */
export function describeUnknownOptions(
  owner: string,
  options: object,
  known: readonly string[],
): string[] {
  return Object.keys(options)
    .filter((option) => !known.includes(option))
    .map((option) => {
      const nearest = findNearest(option, known);
      const advice = nearest ? `did you mean '${nearest}'?` : `its options are ${known.join(", ")}`;
      return `${owner} has the unknown option '${option}'; ${advice}`;
    });
}

/** The names of a type's fields. The type checker keeps the list complete. */
export function fieldsOf<Options>(fields: Record<keyof Options, true>): readonly string[] {
  return Object.keys(fields);
}

/**
 * The closest name that contains the given one, or differs from it in at most half of its letters. Of equally close
 * names, one with the same first letter wins.
 */
function findNearest(given: string, known: readonly string[]): string | undefined {
  const own = given.toLowerCase();
  return known
    .toSorted((one, other) => Number(other[0] === own[0]) - Number(one[0] === own[0]))
    .map((name) => ({ name, distance: editDistance(own, name.toLowerCase()) }))
    .filter(
      ({ name, distance }) =>
        distance <= Math.min(own.length, name.length) / 2 + (own[0] === name[0] ? 0.5 : -1) ||
        (own.length > 3 && name.toLowerCase().includes(own)),
    )
    .sort((one, other) => one.distance - other.distance)[0]?.name;
}

function editDistance(one: string, other: string): number {
  let above = Array.from({ length: other.length + 1 }, (_, at) => at);
  for (const [row, letter] of one.split("").entries()) {
    const costs = [row + 1];
    for (let at = 0; at < other.length; at += 1) {
      const replaced = (above[at] ?? 0) + (letter === other[at] ? 0 : 1);
      costs.push(Math.min(replaced, (above[at + 1] ?? 0) + 1, (costs[at] ?? 0) + 1));
    }
    above = costs;
  }
  return above[other.length] ?? 0;
}
