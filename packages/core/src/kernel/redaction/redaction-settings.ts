import type { NameSource } from "./declared-names.ts";
import {
  createMachineRedactor,
  type PropertyTest,
  type RedactionRules,
  type Redactor,
} from "./redactor.ts";
import { substringRedactor } from "./substring-redactor.ts";

/** How a project's or a machine's data is redacted. */
export interface RedactionSettings extends RedactionRules {
  /**
   * `words`, the default, matches keys by whole words and also scans values. `substrings` is for compatibility with
   * xstate-statemachine: it masks any key that contains a listed string (`shipping` contains `pin`) and does not scan
   * values.
   */
  readonly mode?: "words" | "substrings";
}

export function redactorOf(
  { mode = "words", ...rules }: RedactionSettings = {},
  names: NameSource = () => [],
  isAlsoQuoted?: PropertyTest,
): Redactor {
  return mode === "substrings"
    ? substringRedactor(rules.keys, rules.extraKeys)
    : createMachineRedactor(rules, names, isAlsoQuoted);
}

const TEXT_LISTS = ["keys", "extraKeys", "allowedKeys"] as const;
const SWITCHES = ["values", "emails"] as const;

/** Validate untrusted settings. Returns the invalid field and its problem, or undefined if they are valid. */
export function findRedactionSettingsProblem(
  settings: unknown,
): { readonly field: string; readonly problem: string } | undefined {
  if (typeof settings !== "object" || settings === null) {
    return { field: "", problem: "must be an object" };
  }
  const given = settings as Readonly<Record<string, unknown>>;
  const known: readonly string[] = ["mode", ...TEXT_LISTS, ...SWITCHES];
  const unknownKey = Object.keys(given).find((key) => !known.includes(key));
  if (unknownKey !== undefined) return { field: `.${unknownKey}`, problem: "is not known" };
  const { mode } = given;
  if (mode !== undefined && mode !== "words" && mode !== "substrings") {
    return { field: ".mode", problem: `must be 'words' or 'substrings', got '${String(mode)}'` };
  }
  const list = TEXT_LISTS.find((key) => given[key] !== undefined && !isListOfNames(given[key]));
  if (list !== undefined) return { field: `.${list}`, problem: "must be a list of names" };
  const flag = SWITCHES.find((key) => !["undefined", "boolean"].includes(typeof given[key]));
  return flag === undefined ? undefined : { field: `.${flag}`, problem: "must be true or false" };
}

function isListOfNames(value: unknown): boolean {
  return Array.isArray(value) && value.every((name) => typeof name === "string" && name !== "");
}
