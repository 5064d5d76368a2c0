/** The first option that is not among `known`, with advice that names the nearest valid one. */
export function findUnknownOption(
  options: object,
  known: readonly string[],
): { readonly option: string; readonly advice: string } | undefined {
  const option = Object.keys(options).find((name) => !known.includes(name));
  if (option === undefined) return undefined;
  const nearest = findNearest(option, known);
  const advice = nearest ? `did you mean '${nearest}'?` : `its options are ${known.join(", ")}`;
  return { option, advice };
}

/** Every unknown option, as the words that follow the name of what has the options. */
export function describeUnknownOption(
  options: object,
  known: readonly string[],
): string | undefined {
  const problems = Object.keys(options)
    .flatMap((name) => findUnknownOption({ [name]: true }, known) ?? [])
    .map(({ option, advice }) => `has the unknown option '${option}'; ${advice}`);
  if (problems.length === 0) return undefined;
  return problems.reduce((text, next) => `${text}${text.endsWith("?") ? "" : "."} It also ${next}`);
}

/** The names of a type's fields. The type checker keeps the list complete. */
export function fieldsOf<Options>(fields: Record<keyof Options, true>): readonly string[] {
  return Object.keys(fields);
}

/**
 * The closest name that contains the given one, or differs from it in at most half of its letters. Of equally close
 * names, one with the same first letter wins.
 */
export function findNearest(given: string, known: readonly string[]): string | undefined {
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
