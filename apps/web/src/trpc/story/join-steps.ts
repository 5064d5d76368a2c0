import type { RouterOutputs } from "../react.tsx";

type Page = RouterOutputs["instances"]["history"];
type Step = Page["steps"][number];

export interface StepsPage {
  readonly steps: readonly Step[];
  /** Whether older steps exist. */
  readonly more: boolean;
  /** Aggregated counts of the older steps. */
  readonly earlier?: Page["earlier"];
}

/** `isTorn` means that older steps are loaded, but a gap separates them from this list. */
export interface JoinedSteps extends StepsPage {
  readonly isTorn: boolean;
}

/**
 * Merge pages into one contiguous list, oldest first and without duplicates. The newest page slides forward as the
 * instance runs, which can open a gap between it and the older pages. Steps before the gap are omitted rather than
 * shown as contiguous.
 */
export function joinSteps(newest: StepsPage | undefined, older: readonly StepsPage[]): JoinedSteps {
  const first = newest?.steps[0];
  if (newest === undefined || first === undefined) return { steps: [], more: false, isTorn: false };
  const known = new Map(
    older.flatMap((page) => page.steps.map((step) => [step.revision, step] as const)),
  );
  const before: Step[] = [];
  for (let at = first.revision - 1; ; at -= 1) {
    const step = known.get(at);
    if (step === undefined) break;
    before.unshift(step);
  }
  const oldest = (before[0] ?? first).revision;
  const isFirst = older.some(
    (page) => !page.more && (page.steps[0]?.revision ?? oldest) === oldest,
  );
  return {
    steps: [...before, ...newest.steps],
    more: newest.more && !isFirst,
    earlier: [newest, ...older].find(({ steps }) => steps[0]?.revision === oldest)?.earlier,
    isTorn: [...known.keys()].some((revision) => revision < oldest),
  };
}
