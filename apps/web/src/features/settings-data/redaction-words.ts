import type { RouterOutputs } from "@/trpc/react.tsx";

type Settings = RouterOutputs["settings"]["redactionRules"][number]["settings"];

/** The text of a rule's table columns. */
export interface RuleWords {
  readonly names: string;
  readonly leftAlone: string;
  readonly values: string;
}

/** Describe redaction settings. Omitted settings take the built-in defaults. */
export function wordsOfRule(settings: Settings): RuleWords {
  const { mode, keys, extraKeys = [], allowedKeys = [], values = true, emails = false } = settings;
  const base = keys ?? ["the built-in ones"];
  const names = [...base, ...extraKeys].join(", ") || "none";
  if (mode === "substrings") {
    return { names: `containing: ${names}`, leftAlone: "", values: "not scanned" };
  }
  return {
    names,
    leftAlone: allowedKeys.join(", "),
    values: describeValueScanning(values, emails),
  };
}

function describeValueScanning(values: boolean, emails: boolean): string {
  if (!values) return "not scanned";
  return emails ? "by format, including email addresses" : "by format";
}
