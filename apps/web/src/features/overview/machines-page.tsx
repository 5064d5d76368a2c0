"use client";

import { QueryView } from "@/trpc/query-view.tsx";
import { PageTitle } from "@/ui/page-title.tsx";
import { MachinesCard } from "./components/machines-card.tsx";
import { StartButton } from "./start/start-button.tsx";
import { useOverview } from "./use-overview.tsx";

/** Every registered machine, with its counts. */
export function MachinesPage() {
  const { query, rangeChoice } = useOverview();
  const machineIds = query.data?.machines.map(({ machineId }) => machineId) ?? [];
  return (
    <>
      <PageTitle
        title="Machines"
        actions={
          <>
            {rangeChoice}
            <StartButton machineIds={machineIds} />
          </>
        }
      />
      <QueryView query={query} what="the machines" consequence="They may still be running.">
        {(overview) => <MachinesCard overview={overview} range={overview.range} />}
      </QueryView>
    </>
  );
}
