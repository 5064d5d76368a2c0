import type { RouterOutputs } from "@/trpc/react.tsx";

type Settings = RouterOutputs["settings"]["redactionRules"][number]["settings"];

/** The text of a rule's table columns. */
export interface RedactionRuleDescription {
  readonly names: string;
  readonly exempt: string;
  readonly values: string;
}

/** Describe redaction settings. Omitted settings take the built-in defaults. */
export function describeRedactionRule(settings: Settings): RedactionRuleDescription {
  const { mode, keys, extraKeys = [], allowedKeys = [], values = true, emails = true } = settings;
  const base = keys ?? ["the built-in ones"];
  const names = [...base, ...extraKeys].join(", ") || "none";
  if (mode === "substrings") {
    return { names: `containing: ${names}`, exempt: "", values: "not scanned" };
  }
  return {
    names,
    exempt: allowedKeys.join(", "),
    values: describeValueScanning(values, emails),
  };
}

function describeValueScanning(values: boolean, emails: boolean): string {
  if (!values) return "not scanned";
  return emails ? "by format, including email addresses" : "by format";
}
