// Every intended difference from the plain call.

import type { SCRIPTS } from "./scripts.ts";
import type { Shape } from "./shapes.ts";

const REQUESTS: readonly Shape[] = ["request", "child request"];
const CHILD_CALLS: readonly Shape[] = [
  "child call",
  "child item",
  "item call",
  "child child call",
  "child round",
  "child pause",
  "child fallback",
];
const CHILDREN: readonly Shape[] = [...CHILD_CALLS, "child request"];

/** The script, the shapes, and their outcome. */
type Difference = readonly [keyof typeof SCRIPTS, readonly Shape[], string];

/** By reason. */
export const DIFFERENCES: Readonly<Record<string, readonly Difference[]>> = {
  "A request has no lookup.": [
    [
      "a pending charge is asked for",
      REQUESTS,
      "running, paid 1, refunded 0, shipped 1; retry refused",
    ],
    [
      "an overdue charge is refused",
      REQUESTS,
      "running, paid 1, refunded 0, shipped 1; lookup refused",
    ],
  ],
  "A paused request takes its reply at once. A paused call waits for an operator.": [
    [
      "a paused charge is refused, and resumed",
      REQUESTS,
      "compensated, paid 0, refunded 0, shipped 0; resume refused",
    ],
    [
      "a paused charge is refused, and skipped",
      REQUESTS,
      "compensated, paid 0, refunded 0, shipped 0; skip refused",
    ],
    [
      "a refused charge is skipped, and the order is cancelled",
      REQUESTS,
      "compensated, paid 0, refunded 0, shipped 0; skip refused; cancel refused",
    ],
    ["a resumed charge stays pending", REQUESTS, "running, paid 1, refunded 0, shipped 1"],
  ],
  "A reply reaches a terminated saga, but nothing asks about its calls.": [
    [
      "an order is terminated while its charge is pending",
      ["request"],
      "cancelled, paid 1, refunded 0, shipped 0, unknown_outcome; terminate warned",
    ],
  ],
  "A parent that skips a running child no longer reads its outcome.": [
    [
      "a charge is skipped at the top, and refused",
      CHILD_CALLS,
      "running, paid 0, refunded 0, shipped 1, paused; skip at the top warned",
    ],
    [
      "a charge is skipped at the top, and refused",
      ["child request"],
      "running, paid 0, refunded 0, shipped 1; skip at the top warned",
    ],
  ],
  "No action of a parent may leave a child running, or forget one that has run.": [
    [
      "a rewind precedes a lost charge",
      CHILDREN,
      "running, paid 1, refunded 0, shipped 0, paused; rewind to approval refused",
    ],
    [
      "a migration removes a charge behind",
      CHILDREN,
      "compensated, paid 0, refunded 1, shipped 0; migrate to free refused",
    ],
  ],
  "A request's compensation keeps its id, and a child is undone only once.": [
    [
      "a rewind returns to a refund",
      ["request", ...CHILDREN],
      "compensated, paid 0, refunded 1, shipped 0",
    ],
  ],
};
