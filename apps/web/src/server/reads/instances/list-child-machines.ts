import type { JsonValue, Redactor } from "@sagascope/core";
import { childMachinesOf, maskKeptErrors } from "@sagascope/core/internal";
import { type Shown, shown } from "../redacted.ts";

/** A child machine running inside an XState instance. */
export interface ChildMachineView {
  /** The path of actor ids from the root to this child. The refs of the child's calls start with this path. */
  readonly ref: string;
  /** The name of the child's chart among the children of the instance's chart. */
  readonly name: string;
  readonly status: string;
  readonly states: readonly string[];
  readonly context: Shown;
}

const CHILDREN_MAX = 100;

/** Up to `CHILDREN_MAX` child machines of a snapshot, running ones first, and the total count. */
export function listChildMachines(
  snapshot: unknown,
  redactor: Redactor,
): { readonly rows: readonly ChildMachineView[]; readonly count: number } {
  const all = childMachinesOf(maskKeptErrors(snapshot) as JsonValue);
  const rows = all
    .toSorted((one, other) => Number(other.status === "active") - Number(one.status === "active"))
    .slice(0, CHILDREN_MAX)
    .map(({ context, ...child }) => ({ ...child, context: shown(context, redactor) }));
  return { rows, count: all.length };
}
