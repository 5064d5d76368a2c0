import type { JsonValue } from "./json.ts";
import { scan } from "./scan-json.ts";

/**
 * Whether this runtime confuses property names, as Node 24 and 26 do (nodejs/node#63785). Once it has seen a name with a
 * backslash, `JSON.parse` returns that name for another whose source text starts with it.
 */
const CONFUSES_NAMES: boolean = ["\\", "\n"]
  .map((name) => [name, JSON.parse(JSON.stringify({ sagascopeProbe: 0, [name]: 0 }))])
  .some(([name, parsed]) => !(name in parsed));

/**
 * `JSON.parse` with the right property names on every runtime.
 *
 * @throws {SyntaxError} if the text is not JSON
 */
export function readJson<Value = JsonValue>(text: string): Value {
  const parsed: JsonValue = JSON.parse(text);
  return (CONFUSES_NAMES && text.includes("\\") ? rereadNames(text, parsed) : parsed) as Value;
}

/** Parse a valid text again without its names, if one has an escape sequence. This does not recurse, because the depth is not yet checked. */
export function rereadNames(text: string, parsed: JsonValue): JsonValue {
  const names: string[] = [];
  const numbered = replaceNames(text, (name) => `"#${names.push(name) - 1}"`);
  if (!names.some((name) => name.includes("\\"))) return parsed;
  const root: [JsonValue] = [JSON.parse(numbered)];
  const holders: object[] = [root];
  for (const holder of holders) {
    for (const [key, value] of Object.entries(holder)) {
      if (typeof value !== "object" || value === null) continue;
      const named = Array.isArray(value)
        ? value
        : Object.fromEntries(
            Object.entries(value).map(([number, member]) => [
              JSON.parse(String(names[Number(number.slice(1))])),
              member,
            ]),
          );
      Object.defineProperty(holder, key, { value: named });
      holders.push(named);
    }
  }
  return root[0];
}

/** Replace each property name in a valid JSON text. `replace` receives its source text, with any space around it. */
function replaceNames(text: string, replace: (name: string) => string): string {
  let rewritten = "";
  let from = 0;
  let start = 0;
  scan(text, /["{,:]/g, (mark, at) => {
    if (mark === ":") {
      rewritten += text.slice(from, start) + replace(text.slice(start, at));
      from = at;
    }
    start = at + 1;
  });
  return rewritten + text.slice(from);
}
