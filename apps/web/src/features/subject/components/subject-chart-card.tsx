import type { SubjectDiagnosis } from "@sagascope/core/internal";
import type { ReactNode } from "react";
import { paths } from "@/lib/paths.ts";
import { useUrlParams } from "@/lib/use-url-params.ts";
import { ButtonLink } from "@/ui/button.tsx";
import { Card, CardHeader } from "@/ui/card.tsx";
import { Select } from "@/ui/field.tsx";
import { chartedInstance } from "../charted-instance.ts";

/** Draws the current chart of an instance. Passed in so that this feature does not import the chart-drawing feature. */
export type RenderChart = (key: {
  readonly machineId: string;
  readonly subject: string;
}) => ReactNode;

/** The chart of the subject's most relevant instance. Selecting another machine stores the choice in the URL. */
export function SubjectChartCard(
  props: Pick<SubjectDiagnosis, "diagnosis" | "instances"> & { readonly renderChart: RenderChart },
) {
  const { diagnosis, instances, renderChart } = props;
  const url = useUrlParams();
  const shown = chartedInstance(instances, diagnosis?.causes ?? [], url.get("machine"));
  if (!shown) return null;
  const { machineId, subject, version } = shown;
  return (
    <Card label="Chart" className="flex flex-col overflow-hidden">
      <CardHeader title={machineId} sub={`version ${version}`}>
        {instances.length > 1 && (
          <Select
            label="Machine"
            value={machineId}
            onChange={(event) => url.set({ machine: event.target.value })}
          >
            {instances.map((instance) => (
              <option key={instance.machineId}>{instance.machineId}</option>
            ))}
          </Select>
        )}
        <ButtonLink href={paths.instance(machineId, subject)} kind="ghost" size="sm" after="arrow">
          Open instance
        </ButtonLink>
      </CardHeader>
      {renderChart({ machineId, subject })}
    </Card>
  );
}
