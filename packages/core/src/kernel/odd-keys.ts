/** Keys that SuperJSON rejects, because assigning to them can cause prototype pollution. */
const ODD_KEYS = ["__proto__", "constructor", "prototype"] as const;

/**
 * A SuperJSON transformer that sends an object with any of `ODD_KEYS` as a JSON string between the console, the browser
 * and the CLI. Payloads are untrusted, and without this transformer a single payload would make a whole response fail.
 * `JSON.parse` restores the key as an ordinary property, and payloads are plain JSON, so nothing is lost. Register the
 * transformer at both ends under the same name.
 */
export const oddKeys = {
  isApplicable: (value: unknown): value is object =>
    typeof value === "object" &&
    value !== null &&
    !Array.isArray(value) &&
    ODD_KEYS.some((key) => Object.hasOwn(value, key)),
  /** The JSON string is wrapped in an array, because SuperJSON recurses into the serialized form of an object. */
  serialize: (value: object): [json: string] => [JSON.stringify(value)],
  deserialize: ([json]: [json: string]): object => JSON.parse(json) as object,
} as const;

/** The name under which both ends register {@link oddKeys}. */
export const ODD_KEYS_NAME = "odd-keys";
