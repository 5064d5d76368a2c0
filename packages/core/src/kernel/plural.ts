/** A count with its noun, such as `1 row` or `2 rows`. Only for nouns whose plural adds an s. */
export function plural(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? "" : "s"}`;
}
