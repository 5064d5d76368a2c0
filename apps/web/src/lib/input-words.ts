import { formatPlural } from "./format-number.ts";

interface Input {
  readonly kind: "source" | "intake";
  readonly state: string;
  readonly failingMs: number | null;
}

/** Whether a source or intake is not being consumed, because it is failing or has no worker. */
export function isUnread({ state, failingMs }: Input): boolean {
  return failingMs !== null || state === "no-worker";
}

/** Count the inputs by kind, as text: `2 sources and 1 intake`. */
export function countInputs(inputs: readonly Input[]): string {
  return (["source", "intake"] as const)
    .map((kind) => [kind, inputs.filter((input) => input.kind === kind).length] as const)
    .filter(([, count]) => count > 0)
    .map(([kind, count]) => formatPlural(count, kind))
    .join(" and ");
}
