import { sagaModelOf } from "@sagascope/core/internal/sagas";
import { useQuery } from "@tanstack/react-query";
import { useMemo } from "react";
import type { Report } from "@/components/command/report-format.ts";
import { useTRPC } from "@/trpc/react.tsx";
import { type ActionPreview, buildPreview } from "../action-preview.ts";
import type { Moment } from "../instance.ts";

/** A dry run on the statechart. A saga's generated statechart is drawn only for a migration, which maps its states. */
export function usePreview(moment: Moment, report: Report | undefined): ActionPreview | undefined {
  const target = useTargetChart(moment, report?.versions);
  const drawn = sagaModelOf(moment.chart) && report?.kind !== "migrate" ? undefined : report;
  return useMemo(() => drawn && buildPreview(moment, drawn, target), [moment, drawn, target]);
}

/** Loads the chart of a migration's target version. */
function useTargetChart({ instance }: Moment, versions: Report["versions"]) {
  const trpc = useTRPC();
  const { machineId } = instance;
  const isElsewhere = versions !== undefined && versions.to !== instance.version;
  const list = useQuery(
    trpc.instances.versions.queryOptions({ machineId }, { enabled: isElsewhere }),
  );
  const chartId = isElsewhere
    ? list.data?.rows.find(({ version }) => version === versions.to)?.chartId
    : undefined;
  const chart = useQuery(
    trpc.instances.chart.queryOptions(
      { chartId: chartId ?? 0 },
      { enabled: chartId !== undefined },
    ),
  );
  return chartId === undefined ? undefined : chart.data?.chart;
}
