import { formatDuration } from "@/lib/format-duration.ts";
import { formatCount } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import { Card, CardHeader } from "@/ui/card.tsx";
import { Link } from "@/ui/link.tsx";
import { ScrollingTable, TableHead, Td, Th, Tr } from "@/ui/table.tsx";
import type { Pipes } from "../pipes.ts";

/** Each limited service, with its running and waiting calls. */
export function LimitsCard({ limits }: Pick<Pipes, "limits">) {
  return (
    <Card label="Service limits" className="flex flex-none flex-col overflow-hidden">
      <CardHeader title="Service limits" sub="across all workers" />
      <ScrollingTable caption="Service limits">
        <TableHead>
          <Th>Service</Th>
          <Th end>Running</Th>
          <Th end>Waiting</Th>
          <Th end>Longest wait</Th>
          <Th>Limit, as last applied</Th>
        </TableHead>
        <tbody>
          {limits.map(
            ({ machineId, service, declared, description, running, waiting, longestWaitMs }) => (
              <Tr key={`${machineId} ${service}`}>
                <Td>
                  {declared?.shared ? (
                    <b className="mono font-strong">{service}</b>
                  ) : (
                    <Link href={paths.machine(machineId)} className="mono hover:underline">
                      {machineId} / <b className="font-strong">{service}</b>
                    </Link>
                  )}
                </Td>
                <Td end>{formatCount(running)}</Td>
                <Td end>{formatCount(waiting)}</Td>
                <Td end>{longestWaitMs === null ? "none" : formatDuration(longestWaitMs)}</Td>
                <Td className="text-ink-2">{description}</Td>
              </Tr>
            ),
          )}
        </tbody>
      </ScrollingTable>
    </Card>
  );
}
