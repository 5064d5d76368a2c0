import { labelsOf, sagaModelOf } from "@sagascope/core/internal/sagas";
import { type ReactNode, useMemo } from "react";
import { ChartView } from "@/components/chart-view.tsx";
import { NotFoundState } from "@/components/not-found-state.tsx";
import { ViewSwitch } from "@/components/saga/view-switch.tsx";
import { useKeys } from "@/lib/keys/use-keys.ts";
import { paths } from "@/lib/paths.ts";
import { useUrlParams } from "@/lib/use-url-params.ts";
import { isNotFound, QueryView } from "@/trpc/query-view.tsx";
import { Button, ButtonLink, IconButton } from "@/ui/button.tsx";
import { Card, CardHeader } from "@/ui/card.tsx";
import { PageTitle } from "@/ui/page-title.tsx";
import { formatInstanceName, type InstanceName } from "../compare-params.ts";
import type { InstanceSide } from "../compare-slots.ts";
import { findDivergence } from "../compare-steps.ts";
import { type InstanceWithHistory, useInstanceWithHistory } from "../use-instance-with-history.ts";
import { ContextCard } from "./context-card.tsx";
import { type InstanceHistoryAt, InstanceSides } from "./instance-sides.tsx";
import { SagaPair } from "./saga-pair.tsx";
import { StepTable } from "./step-table.tsx";

interface PairProps {
  readonly first: InstanceName;
  readonly second: InstanceName;
  readonly renderInstance: (side: InstanceSide) => ReactNode;
}

/**
 * Two instances side by side: where their paths diverge, which states only one visited, and how their contexts differ.
 */
export function InstancePair({ first, second, renderInstance }: PairProps) {
  const one = useInstanceWithHistory(first);
  const other = useInstanceWithHistory(second);
  if (isNotFound(one.instance.error)) return <Missing name={first} />;
  if (isNotFound(other.instance.error)) return <Missing name={second} />;
  const queries = [one.instance, one.history, other.instance, other.history];
  const pending = queries.find(({ data }) => data === undefined);
  // Choose the query whose status to show: a failed first load, then a pending load, then a failed refetch.
  const failed = queries.filter(({ isError }) => isError);
  const shownQuery =
    failed.find(({ data }) => data === undefined) ?? pending ?? failed[0] ?? one.instance;
  const { story: left } = one;
  const { story: right } = other;
  return (
    <QueryView
      query={shownQuery as typeof one.instance}
      what="the two instances"
      consequence="The instances may still be running."
      rows={12}
    >
      {() => left && right && <Pair one={left} other={right} renderInstance={renderInstance} />}
    </QueryView>
  );
}

interface LoadedPair extends Pick<PairProps, "renderInstance"> {
  readonly one: InstanceWithHistory;
  readonly other: InstanceWithHistory;
}

/** Two sagas are compared by their declared steps, unless the statechart is asked for. */
function Pair(props: LoadedPair) {
  const { one, other } = props;
  const url = useUrlParams();
  const view = url.get("view") === "statechart" ? "statechart" : "steps";
  const swap = () =>
    url.set({ a: formatInstanceName(other.instance), b: formatInstanceName(one.instance) }, "push");
  const actions = (
    <>
      <Button onClick={swap}>Swap sides</Button>
      <ButtonLink href={paths.compare({ a: formatInstanceName(one.instance) })}>
        Choose another
      </ButtonLink>
    </>
  );
  const sagaActions = (
    <>
      <ViewSwitch
        value={view}
        onChange={(to) => url.set({ view: to === "steps" ? undefined : to, at: undefined }, "push")}
      />
      {actions}
    </>
  );
  return (
    <ChartView query={one.chartAt(undefined)}>
      {(left) => (
        <ChartView query={other.chartAt(undefined)}>
          {(right) => {
            if (!sagaModelOf(left.chart) || !sagaModelOf(right.chart))
              return <RevisionPair {...props} actions={actions} />;
            if (view === "statechart") return <RevisionPair {...props} actions={sagaActions} />;
            const labels = [labelsOf(left.chart), labelsOf(right.chart)];
            return (
              <SagaPair
                one={one.instance}
                other={other.instance}
                isGeneratedField={(path) => labels.some((each) => each.isGeneratedField(path))}
                actions={sagaActions}
              />
            );
          }}
        </ChartView>
      )}
    </ChartView>
  );
}

function RevisionPair(props: LoadedPair & { readonly actions: ReactNode }) {
  const { one, other, renderInstance, actions } = props;
  const url = useUrlParams();
  const length = Math.max(one.steps.length, other.steps.length);
  const isCut = one.more || other.more;
  const parting = useMemo(
    () => (isCut ? undefined : findDivergence(one.steps, other.steps)),
    [one.steps, other.steps, isCut],
  );
  const at = readRow(url.get("at"), length);
  const select = (row: number | undefined) =>
    url.set({ at: row === undefined || row >= length - 1 ? undefined : row + 1 });
  const go = (by: 1 | -1) => select(Math.max(0, Math.min(length - 1, (at ?? length - 1) + by)));
  useKeys([
    { keys: "[", label: "one revision back on both sides", group: "Compare", run: () => go(-1) },
    { keys: "]", label: "one revision forward on both sides", group: "Compare", run: () => go(1) },
    { keys: "l", label: "follow live", group: "Compare", run: () => select(undefined) },
    {
      keys: "p",
      label: "first divergence",
      group: "Compare",
      run: () => parting !== undefined && select(parting),
    },
  ]);
  const asOf = (story: InstanceWithHistory): InstanceHistoryAt => ({
    ...story,
    revision: at === undefined ? undefined : (story.steps[at] ?? story.steps.at(-1))?.revision,
  });
  const [left, right] = [asOf(one), asOf(other)];
  return (
    <>
      <PageTitle
        title={`${one.instance.subject} and ${other.instance.subject}`}
        mono
        sub={
          one.isReading || other.isReading
            ? "loading older revisions…"
            : describeDivergence(parting, isCut, one)
        }
        actions={
          <>
            {parting !== undefined && (
              <Button glyph="st-possible" onClick={() => select(parting)}>
                First divergence
              </Button>
            )}
            {actions}
          </>
        }
      />
      <div className="grid min-h-0 flex-[5] gap-3.5 drawer:grid-cols-2 drawer:grid-rows-[minmax(0,1fr)]">
        <InstanceSides one={left} other={right} renderInstance={renderInstance} />
      </div>
      <div className="grid min-h-60 flex-[3] gap-3.5 drawer:grid-cols-2 drawer:grid-rows-[minmax(0,1fr)]">
        <Card
          label="Revisions"
          className="flex min-h-0 flex-col overflow-hidden max-drawer:max-h-100"
        >
          <CardHeader title="Revisions" sub={at === undefined ? "both as they are now" : undefined}>
            <IconButton glyph="left" label="One revision back ( [ )" onClick={() => go(-1)} />
            <IconButton glyph="right" label="One revision forward ( ] )" onClick={() => go(1)} />
          </CardHeader>
          <StepTable
            one={one.steps}
            other={other.steps}
            names={[one.instance.subject, other.instance.subject]}
            divergence={parting}
            at={at ?? length - 1}
            onSelect={select}
          />
        </Card>
        <ContextCard first={left} second={right} />
      </div>
    </>
  );
}

/** Converts the URL's 1-based step number to a row index. Undefined selects the latest step. */
function readRow(text: string | undefined, length: number): number | undefined {
  const row = Number(text);
  return Number.isInteger(row) && row >= 1 && row < length ? row - 1 : undefined;
}

function describeDivergence(
  parting: number | undefined,
  isCut: boolean,
  one: InstanceWithHistory,
): string {
  if (isCut) return "too many revisions to find the divergence; the newest are shown";
  if (parting === undefined) return "both took the same path";
  const before = one.steps[parting - 1]?.states.join(" and ");
  return before === undefined
    ? "their paths diverge at the first revision"
    : `their paths diverge after ${before}, at revision ${parting + 1}`;
}

function Missing({ name }: { readonly name: InstanceName }) {
  return (
    <Card>
      <NotFoundState
        title={`${name.machineId} has no instance for ${name.subject}.`}
        machineId={name.machineId}
      />
    </Card>
  );
}
