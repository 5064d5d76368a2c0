"use client";

import { useQuery } from "@tanstack/react-query";
import { chartRangeOf } from "@/lib/chart-range.ts";
import { formatPlural } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import { useUrlParams } from "@/lib/use-url-params.ts";
import { QueryView } from "@/trpc/query-view.tsx";
import { useTRPC } from "@/trpc/react.tsx";
import { Button, ButtonLink } from "@/ui/button.tsx";
import { Card } from "@/ui/card.tsx";
import { EmptyState } from "@/ui/empty-state.tsx";
import { Link } from "@/ui/link.tsx";
import { PageTitle } from "@/ui/page-title.tsx";
import { ActivityCard } from "./components/activity-card.tsx";
import { CoverageNote, MissingIncidentNote } from "./incidents/alert-notes.tsx";
import { IncidentList } from "./incidents/incident-list.tsx";
import { QuietNote, useQuietCount } from "./incidents/quiet-note.tsx";
import { SiblingList } from "./incidents/sibling-list.tsx";
import { useLinkedRow } from "./incidents/use-linked-row.ts";
import { listRows, type Row } from "./list-rows.ts";
import type { Part, Situation } from "./overview.ts";
import { ExampleTour } from "./start/example-tour.tsx";
import { GetStartedCard } from "./start/get-started-card.tsx";
import { useOverview } from "./use-overview.tsx";
import { useSituation } from "./use-situation.ts";

const REFRESH_MS = 1_000;
const ROWS_SHOWN = 12;
const QUIET_SHOWN = 2;

/** A failure that needs nobody can still have left an effect, for which its uncompensated step is an incident. */
const QUIET_SECTIONS = [
  { title: "Failed with a remaining effect", hasEffects: true },
  { title: "No action needed", hasEffects: false },
] as const;

const hasLeftEffects = (part: Part): boolean =>
  part.kind === "compensated" && part.filter.is === "effect_remains";

/**
 * What needs a person, then what needs nobody, then the totals.
 *
 * @param props.unfolds - lists every quiet group; `history` also those older than a week, unless the URL has a range
 */
export function OverviewPage({ unfolds }: { readonly unfolds?: "recent" | "history" }) {
  const url = useUrlParams();
  const machine = url.get("machine");
  const ended =
    chartRangeOf(url.get("ended"), undefined) ?? (unfolds === "history" ? "all" : undefined);
  const query = useSituation(REFRESH_MS, ended && { ended });
  const linked = useLinkedRow(url.get("incident"), query.data);
  const linkedId = linked?.id;
  const siblings = useQuery(useTRPC().search.siblings.queryOptions()).data ?? [];
  const visible = query.data?.isLimitedRole ? ", as far as your role can see" : "";
  const hasStall = query.data?.problems.some(({ kind }) => kind === "stalled-orders");
  const quietCount = useQuietCount();
  const emptyTitle = `${quietCount > 0 ? "No incident is open" : "Nothing needs a person"}${siblings.length > 0 ? " in this database" : ""}${visible}.`;
  const unfinished = query.data?.jobs.length ?? 0;
  const quietRows = ({ quiet }: Situation, hasEffects: boolean): readonly Row[] =>
    quiet
      .filter(({ parts }) => parts.some(hasLeftEffects) === hasEffects)
      .filter(({ parts }) =>
        parts.some(({ filter }) => (machine ?? filter.machine) === filter.machine),
      )
      // Brief retries come and go within seconds.
      .filter(
        ({ id, parts }) =>
          unfolds !== undefined || id === linkedId || parts.some(({ kind }) => kind !== "retrying"),
      )
      .map((incident) => ({ id: incident.id, incident }));
  return (
    <>
      <PageTitle
        title="Incidents"
        actions={
          <>
            {machine !== undefined && (
              <Button size="sm" onClick={() => url.set({ machine: undefined }, "push")}>
                Show all machines
              </Button>
            )}
            <ButtonLink
              kind="ghost"
              after="arrow"
              href={paths.replayJobs({ show: unfinished > 0 ? "unfinished" : undefined })}
            >
              {unfinished > 0 ? formatPlural(unfinished, "unfinished job") : "Jobs"}
            </ButtonLink>
          </>
        }
      />
      <QueryView query={query} what="the incidents" consequence="There may be problems." rows={6}>
        {({ at, isExample, alertCoverage }) => (
          <>
            {isExample && <ExampleTour />}
            {linked && <MissingIncidentNote match={linked.match} />}
            <IncidentList query={query} linkedId={linkedId} rowsOf={listRows} shownMax={ROWS_SHOWN}>
              {(rows) => (
                <Card label="Needs a person" className="overflow-clip">
                  <h2 className="sr-only">Needs a person</h2>
                  {rows ?? (
                    <EmptyState
                      title={emptyTitle}
                      checkedAt={at}
                      because={quietCount > 0 ? "none" : "empty"}
                    />
                  )}
                </Card>
              )}
            </IncidentList>
            {!hasStall && <QuietNote count={quietCount} />}
            <CoverageNote coverage={alertCoverage} />
            {siblings.length > 0 && <SiblingList names={siblings} />}
            {QUIET_SECTIONS.map(({ title, hasEffects }) => (
              <IncidentList
                key={title}
                query={query}
                linkedId={linkedId}
                rowsOf={(situation) => quietRows(situation, hasEffects)}
                shownMax={unfolds ? Number.POSITIVE_INFINITY : QUIET_SHOWN}
              >
                {(rows) =>
                  rows && (
                    <section aria-label={title}>
                      <div className="mb-1.5 flex justify-between px-1 text-12 text-ink-2">
                        <h2 className="font-strong">
                          {title}
                          {machine && ` in ${machine}`}
                        </h2>
                        {ended !== "all" && (
                          <Link href={paths.failedSagas({ machine })} className="link">
                            Older
                          </Link>
                        )}
                      </div>
                      <div className="overflow-clip rounded-3 border border-line">{rows}</div>
                    </section>
                  )
                }
              </IncidentList>
            ))}
          </>
        )}
      </QueryView>
      <Activity />
    </>
  );
}

/** Until the first instance exists, instructions for starting one replace the totals. */
function Activity() {
  const { query, rangeChoice } = useOverview();
  return (
    <QueryView
      query={query}
      what="the totals"
      consequence="Instances may still be running."
      rows={4}
    >
      {(overview) => {
        if (overview.hasOnlySources) return null;
        if (overview.hasInstances && overview.machines.length > 0)
          return (
            <ActivityCard overview={overview} range={overview.range} rangeChoice={rangeChoice} />
          );
        // A child saga is started by its parent, so it is offered last.
        const machineIds = overview.machines
          .map(({ machineId }) => machineId)
          .sort(
            (one, other) =>
              Number(overview.childMachines.includes(one)) -
              Number(overview.childMachines.includes(other)),
          );
        return machineIds.length > 0 ? (
          <GetStartedCard machineIds={machineIds} />
        ) : (
          <EmptyState title="No machine is registered yet." because="filtered">
            A worker registers its charts when it starts.
          </EmptyState>
        );
      }}
    </QueryView>
  );
}
