/** An escaped dollar sign, `${NAME}` or `${NAME:-default}`, whose default may hold further references without defaults. */
const REFERENCE = /\\\$|\$\{(\w+)(?::-((?:\$\{\w+\}|[^}])*))?\}/g;

/**
 * The value of an env file's variable, with its references expanded. Unlike `dotenv-expand`, this leaves `$NAME` alone, so
 * that a password may contain a dollar sign. A variable that is unset, or that refers to itself, is empty.
 *
 * @param written - the file's values
 * @param environment - the other variables, whose values are not expanded
 */
export function expandVariable(
  name: string,
  written: ReadonlyMap<string, string>,
  environment: Readonly<Record<string, string | undefined>>,
): { readonly value: string; readonly unset: readonly string[] } {
  const unset: string[] = [];
  const lookUp = (key: string, open: readonly string[]): string | undefined => {
    const text = open.includes(key) ? undefined : written.get(key);
    if (text !== undefined) return expand(text, [...open, key]);
    return Object.hasOwn(environment, key) ? environment[key] : undefined;
  };
  const expand = (text: string, open: readonly string[]): string =>
    text.replace(REFERENCE, (_, key?: string, fallback?: string) => {
      if (key === undefined) return "$";
      const value = lookUp(key, open);
      if (fallback !== undefined) return value || expand(fallback, open);
      if (value === undefined) unset.push(key);
      return value ?? "";
    });
  return { value: lookUp(name, []) ?? "", unset };
}
