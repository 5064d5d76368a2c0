"use client";

import { useQuery } from "@tanstack/react-query";
import { formatBytes, formatCount } from "@/lib/format-number.ts";
import { sentence } from "@/lib/sentence.ts";
import { QueryView } from "@/trpc/query-view.tsx";
import { type RouterOutputs, useTRPC } from "@/trpc/react.tsx";
import { Card, CardHeader } from "@/ui/card.tsx";
import { EmptyState } from "@/ui/empty-state.tsx";
import { PageTitle } from "@/ui/page-title.tsx";
import { ScrollArea } from "@/ui/scroll-area.tsx";
import { ScrollingTable, Table, TableHead, Td, Th, Tr } from "@/ui/table.tsx";
import { Time } from "@/ui/time.tsx";
import { PurgePreview } from "./components/purge-preview.tsx";

type Retention = RouterOutputs["settings"]["retention"];

const DAY_MS = 86_400_000;
/** The default retention of receipts. Unlike other data, receipts expire even if no retention is configured. */
const DEFAULT_RECEIPTS_MS = 7 * DAY_MS;
const DATA_KINDS = ["events", "history", "instances", "receipts", "operations"] as const;

/** Shows retention policies, a purge preview and the storage used by each partition. */
export function RetentionPage() {
  const trpc = useTRPC();
  const query = useQuery(trpc.settings.retention.queryOptions());
  return (
    <>
      <PageTitle
        title="Retention"
        sub="set by SAGASCOPE_KEEP_… of the workers, and letterRetention of a project"
      />
      <QueryView
        query={query}
        what="retention"
        consequence="Existing policies still apply."
        rows={6}
      >
        {(retention) => (
          <>
            <PoliciesCard policies={retention.policies} />
            <PurgePreview />
            <PartitionsCard partitions={retention.partitions} />
          </>
        )}
      </QueryView>
    </>
  );
}

function formatRetention(keepMs: number | undefined): string {
  return keepMs === undefined ? "forever" : `${formatCount(Math.round(keepMs / DAY_MS))} d`;
}

function PoliciesCard({ policies }: Pick<Retention, "policies">) {
  return (
    <Card label="Policies">
      <CardHeader title="Kept" sub="by project, as last reported by its workers" />
      {policies.length === 0 ? (
        <EmptyState title="No worker has reported its retention policy yet." because="filtered" />
      ) : (
        <ScrollingTable caption="Policies">
          <TableHead>
            <Th>Project</Th>
            {DATA_KINDS.map((what) => (
              <Th key={what} end>
                {sentence(what)}
              </Th>
            ))}
            <Th end>Resolved dead letters</Th>
            <Th end>Open dead letters</Th>
            <Th end>Reported</Th>
          </TableHead>
          <tbody>
            {policies.map(({ project, policy, letters, notedAt }) => (
              <Tr key={project}>
                <Td className="font-strong">{project}</Td>
                {DATA_KINDS.map((what) => (
                  <Td key={what} end>
                    {formatRetention(
                      policy[what] ?? (what === "receipts" ? DEFAULT_RECEIPTS_MS : undefined),
                    )}
                    {what === "receipts" && policy[what] === undefined && ", or while running"}
                  </Td>
                ))}
                <Td end>{formatRetention(letters.resolvedMs)}</Td>
                <Td end>{formatRetention(letters.unresolvedMs)}</Td>
                <Td end className="text-ink-3">
                  <Time at={notedAt} />
                </Td>
              </Tr>
            ))}
          </tbody>
        </ScrollingTable>
      )}
    </Card>
  );
}

function PartitionsCard({ partitions }: Pick<Retention, "partitions">) {
  return (
    <Card label="Partitions">
      <CardHeader
        title="Partitions"
        sub="events and history are deleted by partition: daily in a new database, then weekly; row counts are estimates"
      />
      <ScrollArea className="max-h-[55dvh] overflow-auto">
        <Table caption="Partitions">
          <TableHead>
            <Th>Contents</Th>
            <Th>Table</Th>
            <Th>From</Th>
            <Th>Until</Th>
            <Th end>Rows</Th>
            <Th end>On disk</Th>
          </TableHead>
          <tbody>
            {partitions.map(({ what, name, startsAt, endsAt, rows, bytes }) => (
              <Tr key={name}>
                <Td>{what}</Td>
                <Td className="mono">{name}</Td>
                <Td>
                  <Time at={startsAt} />
                </Td>
                <Td>
                  <Time at={endsAt} />
                </Td>
                <Td end>{Number(rows) < 0 ? "not known yet" : formatCount(Number(rows))}</Td>
                <Td end>{formatBytes(Number(bytes))}</Td>
              </Tr>
            ))}
          </tbody>
        </Table>
      </ScrollArea>
    </Card>
  );
}
