import { paths } from "@/lib/paths.ts";
import { Card, CardHeader } from "@/ui/card.tsx";
import { Link } from "@/ui/link.tsx";
import { ScrollingTable, TableHead, Td, Th, Tr } from "@/ui/table.tsx";
import type { Machine } from "../state-rows.ts";
import { CountCells, CountHeads } from "./count-cells.tsx";

/** A machine's counts per version, newest first. */
export function VersionsCard({ machine }: { readonly machine: Machine }) {
  const { machineId, versions, isLowerBound } = machine;
  return (
    <Card label="Versions" className="overflow-hidden">
      <CardHeader title="Versions" />
      <ScrollingTable caption="Versions">
        <TableHead>
          <Th>Version</Th>
          <CountHeads />
        </TableHead>
        <tbody>
          {versions.map(({ version, isCurrent, ...counts }) => (
            <Tr key={version}>
              <Td>
                <Link
                  href={paths.machine(machineId, { version })}
                  className="font-strong hover:underline"
                >
                  {version} {isCurrent && <span className="font-normal text-ink-3">current</span>}
                </Link>
              </Td>
              <CountCells
                counts={counts}
                atLeast={isLowerBound}
                filter={{ machine: machineId, version }}
              />
            </Tr>
          ))}
        </tbody>
      </ScrollingTable>
    </Card>
  );
}
