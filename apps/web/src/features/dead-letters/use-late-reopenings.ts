import { isLateReport } from "@sagascope/core/internal/reasons";
import { useState } from "react";

interface Letter {
  readonly resolvedAt: Date | null;
  readonly errors: readonly { readonly name: string }[];
}

/** How often a service's late answer has reopened the dead letter on this page. That outdates a form's result and its Force. */
export function useLateReopenings({ resolvedAt, errors }: Letter): number {
  const isResolved = resolvedAt !== null;
  const [seen, setSeen] = useState({ isResolved, count: 0 });
  if (seen.isResolved !== isResolved) {
    const isReopened = !isResolved && isLateReport(errors.at(-1)?.name);
    setSeen({ isResolved, count: seen.count + Number(isReopened) });
  }
  return seen.count;
}
