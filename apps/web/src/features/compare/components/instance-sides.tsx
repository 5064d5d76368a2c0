import type { ReactNode } from "react";
import { ChartView } from "@/components/chart-view.tsx";
import { paths } from "@/lib/paths.ts";
import { versionSuffix } from "@/lib/version-words.ts";
import { ButtonLink } from "@/ui/button.tsx";
import { Card, CardHeader } from "@/ui/card.tsx";
import type { ComparedInstance, InstanceSide } from "../compare-slots.ts";
import type { InstanceWithHistory } from "../use-instance-with-history.ts";

/** An instance's history as of `revision`, or as of the latest step if that is undefined. */
export type InstanceHistoryAt = InstanceWithHistory & Pick<ComparedInstance, "revision">;

/** Draws each instance with the chart version it was on at the selected step. */
export function InstanceSides(props: {
  readonly one: InstanceHistoryAt;
  readonly other: InstanceHistoryAt;
  readonly renderInstance: (side: InstanceSide) => ReactNode;
}) {
  const { one, other, renderInstance } = props;
  return (
    <ChartView query={one.chartAt(one.revision)}>
      {(drawnOne) => (
        <ChartView query={other.chartAt(other.revision)}>
          {(drawnOther) => {
            const [left, right] = [
              { ...one, drawn: drawnOne },
              { ...other, drawn: drawnOther },
            ];
            return (
              <>
                <Side own={left} other={right} renderInstance={renderInstance} />
                <Side own={right} other={left} renderInstance={renderInstance} />
              </>
            );
          }}
        </ChartView>
      )}
    </ChartView>
  );
}

function Side(
  props: InstanceSide & { readonly renderInstance: (side: InstanceSide) => ReactNode },
) {
  const { own, other, renderInstance } = props;
  const { machineId, subject, version } = own.instance;
  const isOlder = own.drawn.chartId !== own.instance.chartId;
  return (
    <Card label={subject} className="flex min-h-90 flex-col overflow-hidden">
      <CardHeader
        title={<span className="mono">{subject}</span>}
        sub={
          <>
            {machineId}
            {versionSuffix(own.drawn.version)}
            {own.revision !== undefined && <>, revision {own.revision}</>}
            {isOlder && <>; on v{version} since</>}
          </>
        }
      >
        <ButtonLink
          kind="ghost"
          size="sm"
          after="arrow"
          href={paths.instance(machineId, subject, { rev: own.revision })}
        >
          Open
        </ButtonLink>
      </CardHeader>
      {renderInstance({ own, other })}
    </Card>
  );
}
