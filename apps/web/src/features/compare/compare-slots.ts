import type { ChartGraph } from "@sagascope/core/internal/charts";
import type { RouterOutputs } from "@/trpc/react.tsx";
import type { Steps } from "@/trpc/story/use-steps.ts";
import type { DrawnChart } from "@/trpc/use-charts.ts";
import type { SideDifferences } from "./compare-graphs.ts";

export type Version = RouterOutputs["instances"]["versions"]["rows"][number];
type Instance = RouterOutputs["instances"]["get"];
type Step = RouterOutputs["instances"]["history"]["steps"][number];

/** One side of a version comparison. */
export interface ChartSide {
  readonly graph: ChartGraph;
  readonly differences: SideDifferences;
  readonly label: string;
}

/** An instance with the history and chart needed to draw it. */
export interface ComparedInstance {
  readonly instance: Instance;
  readonly steps: readonly Step[];
  /** Whether there are older steps, which `earlier` summarises. */
  readonly more: boolean;
  readonly earlier?: Steps["earlier"];
  /** The chart version that the instance was on at the selected step. */
  readonly drawn: DrawnChart;
  /** The selected step. Undefined for the latest. */
  readonly revision: number | undefined;
}

/** One side of an instance comparison. `other` is needed to mark what only `own` visited. */
export interface InstanceSide {
  readonly own: ComparedInstance;
  readonly other: ComparedInstance;
}

/** Resolves the requested versions. Defaults to the current version and the one before it. */
export function readSides(
  versions: readonly Version[],
  from: number | undefined,
  to: number | undefined,
): { readonly from: Version; readonly to: Version } | undefined {
  const find = (id: number | undefined) => versions.find(({ chartId }) => chartId === id);
  const newer = find(to) ?? versions.find(({ isCurrent }) => isCurrent) ?? versions[0];
  if (newer === undefined) return undefined;
  const at = versions.indexOf(newer);
  // Normally the previous version is the next older one. After a rollback to the first version there is no older one,
  // so use the next newer one.
  const before = versions[at + 1] ?? (newer.isCurrent ? versions[at - 1] : undefined) ?? newer;
  return { from: find(from) ?? before, to: newer };
}
