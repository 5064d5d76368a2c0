import type { ReactNode } from "react";
import { formatPlural } from "@/lib/format-number.ts";

/** The last item of a list of event types, which holds the generated ones that nothing consumes. */
export function GeneratedFold(props: {
  readonly isOpen: boolean;
  readonly children: readonly ReactNode[];
}) {
  if (props.children.length === 0) return null;
  return (
    <li>
      <details open={props.isOpen}>
        <summary className="cursor-pointer px-3.5 py-1.5 text-12 text-ink-2">
          {formatPlural(props.children.length, "generated event")}
        </summary>
        <ul>{props.children}</ul>
      </details>
    </li>
  );
}
