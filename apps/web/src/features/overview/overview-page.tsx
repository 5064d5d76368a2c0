"use client";

import { QueryView } from "@/trpc/query-view.tsx";
import type { RouterOutputs } from "@/trpc/react.tsx";
import { usePendingApprovals } from "@/trpc/use-pending-approvals.ts";
import { PageTitle } from "@/ui/page-title.tsx";
import { AttentionCard } from "./components/attention-card.tsx";
import { CausesCard } from "./components/causes-card.tsx";
import { ChartsRow } from "./components/charts-card.tsx";
import { HeldNote } from "./components/held-note.tsx";
import { MachinesCard } from "./components/machines-card.tsx";
import { PipesCard } from "./components/pipes-card.tsx";
import { StalledNotes } from "./components/stalled-notes.tsx";
import { TotalsCard } from "./components/totals-card.tsx";
import { listAttentionItems } from "./list-attention-items.ts";
import type { Overview } from "./overview.ts";
import { GetStartedCard } from "./start/get-started-card.tsx";
import { useOverview } from "./use-overview.tsx";

const COLUMNS = "grid min-h-0 gap-3.5 drawer:grid-cols-[minmax(0,1fr)_446px]";

/** Shows problems that need attention, then totals, machines and queues. */
export function OverviewPage() {
  const { query, rangeChoice } = useOverview();
  const approvalsPending = usePendingApprovals();
  return (
    <>
      <PageTitle title="Overview" actions={rangeChoice} />
      <QueryView query={query} what="the overview" consequence="There may be problems." rows={12}>
        {(overview) => (
          <>
            <HeldNote held={overview.held} />
            <StalledNotes stalled={overview.stalled} />
            {overview.machines.length > 0 && !overview.hasInstances ? (
              <NewProject overview={{ ...overview, approvalsPending }} />
            ) : (
              <RunningProject overview={{ ...overview, approvalsPending }} />
            )}
          </>
        )}
      </QueryView>
    </>
  );
}

type Props = { readonly overview: RouterOutputs["overview"]["get"] & Overview };

/** Until the first instance exists, instructions for starting one replace the all-zero totals. */
function NewProject({ overview }: Props) {
  return (
    <>
      {listAttentionItems(overview).length > 0 && <AttentionCard overview={overview} />}
      <GetStartedCard machineIds={overview.machines.map(({ machineId }) => machineId)} />
      <div className={`${COLUMNS} flex-1`}>
        <MachinesCard overview={overview} range={overview.range} />
        <PipesCard overview={overview} />
      </div>
    </>
  );
}

function RunningProject({ overview }: Props) {
  return (
    <>
      <div className={`${COLUMNS} flex-none`}>
        <AttentionCard overview={overview} />
        <CausesCard overview={overview} range={overview.range} />
      </div>
      {overview.hasOnlySources ? (
        <PipesCard overview={overview} hasOnlySources />
      ) : (
        <>
          <TotalsCard overview={overview} range={overview.range} />
          <ChartsRow overview={overview} range={overview.range} />
          <div className={`${COLUMNS} flex-1`}>
            <MachinesCard overview={overview} range={overview.range} />
            <PipesCard overview={overview} />
          </div>
        </>
      )}
    </>
  );
}
