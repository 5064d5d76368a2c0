import { formatDuration } from "@/lib/format-duration.ts";
import { formatCount, formatPlural } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import { Card, CardHeader } from "@/ui/card.tsx";
import { Link } from "@/ui/link.tsx";
import { Table, TableHead, Td, Th, Tr } from "@/ui/table.tsx";
import type { Machine, StateRow } from "../state-rows.ts";
import { filterOfRow } from "../step-rows.ts";
import { CountCells, CountHeads } from "./count-cells.tsx";

/** A table of every state's instance counts and of how long instances stay in it. */
export function StatesCard(props: {
  readonly noun: "State" | "Step";
  readonly machine: Machine;
  readonly version: string | undefined;
  readonly rows: readonly StateRow[];
  /** The number of instances sampled for the durations; undefined until they are loaded. */
  readonly sampled: number | undefined;
  readonly hasFailed: boolean;
}) {
  const { noun, machine, version, rows, sampled, hasFailed } = props;
  const sample =
    sampled === undefined
      ? undefined
      : `past times: completed stays of ${formatPlural(sampled, "recent instance")}`;
  return (
    <Card label={`${noun}s`} className="overflow-hidden">
      <CardHeader
        title={`${noun}s`}
        sub={hasFailed ? "time in state could not be loaded" : sample}
      />
      <div className="overflow-x-auto">
        <Table caption={`${noun}s`}>
          <TableHead>
            <Th>{noun}</Th>
            <CountHeads />
            <Th end>Longest wait now</Th>
            <Th end>Past median</Th>
            <Th end>Past p95</Th>
            <Th end>Stays</Th>
          </TableHead>
          <tbody>
            {rows.map((row) => {
              const { path, isDrawn, longestWaitMs, duration } = row;
              const filter = { machine: machine.machineId, version, ...filterOfRow(row) };
              return (
                <Tr key={`${path} ${row.label}`}>
                  <Td className="min-w-48 whitespace-normal! wrap-anywhere">
                    <Link href={paths.instances(filter)} className="mono hover:underline">
                      {row.label ?? path}
                    </Link>
                    {!isDrawn && <span className="ml-2 text-ink-3">other version</span>}
                  </Td>
                  <CountCells counts={row} atLeast={machine.isLowerBound} filter={filter} />
                  <Td end>{longestWaitMs === undefined ? "–" : formatDuration(longestWaitMs)}</Td>
                  <Td end>{duration ? formatDuration(duration.medianMs) : "–"}</Td>
                  <Td end>{duration ? formatDuration(duration.p95Ms) : "–"}</Td>
                  <Td end className="text-ink-3">
                    {duration ? formatCount(duration.stays) : "–"}
                  </Td>
                </Tr>
              );
            })}
          </tbody>
        </Table>
      </div>
    </Card>
  );
}
