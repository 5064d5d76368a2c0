const NAME_KEY = /^(?:name|key|header|headerName|parameterKey)$/i;
const VALUE_KEY = /^(?:values?|headerValue|parameterValue)$/i;
const RAW_HEADERS = /headers$/i;
const FLAG = /^--[\w-]+$/;
const NAME = /^[A-Za-z][\w.-]{0,63}$/;

/** Whether a property's siblings can name it. */
export function isValueKey(key: string): boolean {
  return VALUE_KEY.test(key);
}

/**
 * The sibling names that label the property `key`: in `{ name: "X-Api-Key", value: … }`, `value` is labelled
 * "X-Api-Key".
 */
export function namesOfProperty(
  key: string,
  entries: readonly (readonly [string, unknown])[],
): string[] {
  if (!isValueKey(key)) return [];
  return entries.flatMap(([other, name]) =>
    typeof name === "string" && NAME_KEY.test(other) ? [name] : [],
  );
}

/** The name that precedes an item in a list of pairs, a flat header list or command-line arguments. */
export function nameOfItem(
  items: readonly unknown[],
  index: number,
  listKey = "",
): string | undefined {
  const name = items[index - 1];
  if (typeof name !== "string") return undefined;
  if (FLAG.test(name)) return name;
  const isPair = items.length === 2 && /^\d+$/.test(listKey);
  return index % 2 === 1 && (isPair || RAW_HEADERS.test(listKey)) && NAME.test(name)
    ? name
    : undefined;
}
