import { sagaModelOf } from "@sagascope/core/internal/sagas";
import { useQuery } from "@tanstack/react-query";
import { type ReactNode, useMemo, useState } from "react";
import { type SagaViewName, ViewSwitch } from "@/components/saga/view-switch.tsx";
import { cx } from "@/lib/cx.ts";
import { paths } from "@/lib/paths.ts";
import { versionSuffix } from "@/lib/version-words.ts";
import { QueryView } from "@/trpc/query-view.tsx";
import { type RouterOutputs, useTRPC } from "@/trpc/react.tsx";
import { ButtonLink } from "@/ui/button.tsx";
import { Card, CardHeader } from "@/ui/card.tsx";
import { type LetterChart, letterChartOf } from "../letter-chart.ts";
import { FailedStep } from "./failed-step.tsx";

type Letter = RouterOutputs["deadLetters"]["get"];
type Chart = RouterOutputs["instances"]["chart"]["chart"];

interface WhereProps {
  readonly letter: Letter;
  readonly renderChart: (chart: LetterChart) => ReactNode;
}

/** A saga's steps, or the chart at the time of the failure, with the active state and the failed transition. */
export function WhereItFailed({ letter, renderChart }: WhereProps) {
  const { machineId, machineVersion, chartId, subject, instance } = letter;
  const query = useQuery(
    useTRPC().instances.chart.queryOptions(
      { chartId: chartId ?? 0 },
      { staleTime: Number.POSITIVE_INFINITY, enabled: chartId !== null },
    ),
  );
  const saga = query.data && sagaModelOf(query.data.chart);
  const [view, setView] = useState<SagaViewName>("steps");
  const title =
    letter.reason === "too_late" ? "The saga that was not cancelled" : "Where it failed";
  return (
    <Card
      label={title}
      className={cx(
        "flex flex-col overflow-hidden",
        letter.sagaStep
          ? view === "statechart" && "h-88"
          : "min-h-64 flex-[5] max-drawer:h-88 max-drawer:flex-none",
      )}
    >
      <CardHeader
        title={title}
        sub={machineId ? machineId + versionSuffix(machineVersion) : undefined}
      >
        {saga && <ViewSwitch value={view} onChange={setView} />}
        {machineId && instance && (
          <ButtonLink
            kind="ghost"
            size="sm"
            after="arrow"
            href={paths.instance(machineId, subject)}
          >
            Open instance
          </ButtonLink>
        )}
      </CardHeader>
      {chartId === null ? (
        <p className="m-auto p-3.5 text-12 text-ink-3">
          No machine handled this event, so there is no chart.
        </p>
      ) : (
        <QueryView
          query={query}
          what="the chart"
          consequence="The dead letter is unaffected."
          rows={4}
        >
          {({ chart }) =>
            saga && view === "steps" ? (
              <FailedStep letter={letter} saga={saga} />
            ) : (
              <Marked letter={letter} chart={chart} renderChart={renderChart} />
            )
          }
        </QueryView>
      )}
    </Card>
  );
}

function Marked({ letter, chart, renderChart }: WhereProps & { readonly chart: Chart }) {
  const trpc = useTRPC();
  const machineId = letter.machineId ?? letter.consumer;
  const history = useQuery(
    trpc.instances.history.queryOptions({
      machineId,
      subject: letter.subject,
      before: (letter.revision ?? 0) + 1, // exclude steps after the failure
    }),
  );
  // A later instance with the same subject has these revisions too.
  const first = history.data?.steps[0];
  const past = first && first.at > letter.lastSeenAt ? undefined : history.data;
  const drawn = useMemo(
    () => letterChartOf(letter, chart, past?.steps ?? [], past?.earlier),
    [letter, chart, past],
  );
  return renderChart(drawn);
}
