"use client";

import { useState } from "react";
import { formatPlural } from "@/lib/format-number.ts";
import { useHeldList } from "@/lib/use-held-list.ts";
import { useUrlParams } from "@/lib/use-url-params.ts";
import { QueryView } from "@/trpc/query-view.tsx";
import { useTRPC } from "@/trpc/react.tsx";
import { useLiveQuery } from "@/trpc/use-live-query.ts";
import { useHasPermission } from "@/trpc/use-me.ts";
import { Button } from "@/ui/button.tsx";
import { Card } from "@/ui/card.tsx";
import { EmptyState } from "@/ui/empty-state.tsx";
import { HeldList } from "@/ui/held-list.tsx";
import { Note } from "@/ui/note.tsx";
import { PageTitle } from "@/ui/page-title.tsx";
import { Segmented } from "@/ui/segmented.tsx";
import { endedRangeSuffix, type FailureGroup, RANGES } from "./failure-group.ts";
import { FailureRow } from "./failure-row.tsx";
import { RestartDialog } from "./restart-dialog.tsx";

const REFRESH_MS = 2_000;

/** Lists failed sagas, grouped by failed step and error. */
export function FailedSagasPage() {
  const trpc = useTRPC();
  const url = useUrlParams();
  const machine = url.get("machine");
  const range = RANGES.find(({ value }) => value === url.get("ended"))?.value ?? "all";
  const ended = range === "all" ? undefined : range;
  const query = useLiveQuery(
    trpc.failedSagas.groups.queryOptions({ machine, ended }),
    { anyInstance: true },
    // A failure is assigned to its group shortly after it happens, and no notification is sent for that. So poll until
    // no failure is ungrouped.
    { intervalMs: REFRESH_MS, pollWhile: ({ ungrouped }) => ungrouped > 0 },
  );
  const { rows, hold } = useHeldList(query, {
    rowsOf: ({ groups }) => groups,
    idOf: ({ fingerprint }) => fingerprint,
    hasMore: ({ groups, groupCount }) => groupCount > groups.length,
  });
  const mayOperate = useHasPermission("operate");
  const [chosen, setChosen] = useState<FailureGroup>();
  const { data } = query;
  const scope = machine === undefined ? "" : ` of ${machine}`;
  const showAll = () => url.set({ machine: undefined, ended: undefined }, "push");
  return (
    <>
      <PageTitle
        title="Step failures"
        sub={
          data && data.sagaCount > 0
            ? `${formatPlural(data.sagaCount, "saga")}${scope} ended after a step failed${endedRangeSuffix(ended)}, in ${formatPlural(data.groupCount, "group")} by step and error. Their statuses say what was undone.`
            : "Grouped by failed step and error."
        }
      />
      <div className="flex flex-none flex-wrap items-center gap-2.5">
        <Segmented
          label="Time range"
          options={RANGES}
          value={range}
          onChange={(value) => url.set({ ended: value === "all" ? undefined : value }, "push")}
        />
        {machine !== undefined && (
          <Button size="sm" onClick={() => url.set({ machine: undefined }, "push")}>
            Show all machines
          </Button>
        )}
        {data && data.ungrouped > 0 && rows.length > 0 && (
          <span className="text-12 text-ink-3">
            {formatPlural(data.ungrouped, "more saga")} not grouped yet
          </span>
        )}
      </div>
      <Card label="Step failures" className="flex min-h-0 flex-1 flex-col">
        <QueryView query={query} what="step failures" consequence="Sagas are unaffected." rows={6}>
          {({ groups, groupCount, ungrouped }) =>
            rows.length > 0 ? (
              <HeldList hold={hold}>
                <ul className="min-h-0 flex-1 overflow-auto">
                  {rows.map((group) => (
                    <FailureRow
                      key={group.fingerprint}
                      group={group}
                      ended={ended}
                      onRestart={mayOperate ? () => setChosen(group) : undefined}
                    />
                  ))}
                </ul>
                {groupCount > groups.length && (
                  <p className="px-3.5 py-2 text-12 text-ink-3">
                    Only the {groups.length} most recent groups are listed.
                  </p>
                )}
              </HeldList>
            ) : ungrouped > 0 ? (
              <Note
                kind="info"
                className="m-3.5"
                title={`${formatPlural(ungrouped, "saga")} not grouped yet.`}
              >
                A running worker groups them within seconds.
              </Note>
            ) : machine !== undefined || ended !== undefined ? (
              <EmptyState
                title={`No step failures${scope}${endedRangeSuffix(ended)}.`}
                because="filtered"
                action={<Button onClick={showAll}>Show all</Button>}
              />
            ) : (
              <EmptyState title="No step failures." checkedAt={new Date(query.dataUpdatedAt)}>
                A saga is listed here when one of its steps fails, until it is restarted or expires.
              </EmptyState>
            )
          }
        </QueryView>
      </Card>
      <RestartDialog
        group={rows.find(({ fingerprint }) => fingerprint === chosen?.fingerprint) ?? chosen}
        ended={ended}
        onClose={() => setChosen(undefined)}
      />
    </>
  );
}
