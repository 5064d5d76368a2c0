import { formatDuration } from "@/lib/format-duration.ts";
import { Card, CardHeader } from "@/ui/card.tsx";
import { ScrollingTable, TableHead, Td, Th, Tr } from "@/ui/table.tsx";
import type { Period, ReportScope } from "../report.ts";
import type { Machine, StateRow } from "../state-rows.ts";
import { filterOfRow } from "../step-rows.ts";
import { ComparedCount, ComparedDuration } from "./compared.tsx";
import { CountCells, CountHeads } from "./count-cells.tsx";

const REPORT_COLUMNS = 5;

/** For each step or state: the report's figures for the period, and the current numbers of instances and dead letters. */
export function FunnelCard(props: {
  readonly noun: "State" | "Step";
  readonly machine: Machine;
  readonly version: string | undefined;
  readonly rows: readonly StateRow[];
  /** Undefined until the report is loaded. */
  readonly scope: ReportScope | undefined;
}) {
  const { noun, machine, version, rows, scope } = props;
  const ofOtherVersions = (scope?.report.steps ?? []).filter(
    ({ name }) => !rows.some((row) => row.name === name),
  );
  return (
    <Card label={`${noun}s`} className="overflow-hidden">
      <CardHeader title={`${noun}s`} sub="the last three columns ignore the time range" />
      <ScrollingTable caption={`${noun}s`}>
        <TableHead>
          <Th>{noun}</Th>
          <Th end>Reached</Th>
          <Th end>Stopped</Th>
          <Th>Most common reasons</Th>
          <Th end>Median</Th>
          <Th end>p95</Th>
          <CountHeads />
          <Th end>Longest wait now</Th>
        </TableHead>
        <tbody>
          {rows.map((row) => (
            <Tr key={`${row.path} ${row.label}`}>
              <NameCell label={row.label ?? row.path} isDrawn={row.isDrawn} />
              <ReportCells scope={scope} name={row.name} />
              <CountCells
                counts={row}
                atLeast={machine.isLowerBound}
                filter={{ machine: machine.machineId, version, ...filterOfRow(row) }}
              />
              <Td end>
                {row.longestWaitMs === undefined ? "–" : formatDuration(row.longestWaitMs)}
              </Td>
            </Tr>
          ))}
          {ofOtherVersions.map(({ name }) => (
            <Tr key={name}>
              <NameCell label={name} isDrawn={false} />
              <ReportCells scope={scope} name={name} />
              <Td colSpan={3} />
            </Tr>
          ))}
        </tbody>
      </ScrollingTable>
    </Card>
  );
}

function NameCell({ label, isDrawn }: { readonly label: string; readonly isDrawn: boolean }) {
  return (
    <Td className="min-w-40 whitespace-normal! wrap-anywhere">
      <span className="mono">{label}</span>
      {!isDrawn && <span className="ml-2 text-ink-3">other version</span>}
    </Td>
  );
}

function ReportCells(props: {
  readonly scope: ReportScope | undefined;
  readonly name: string | undefined;
}) {
  const { scope, name } = props;
  if (scope === undefined || name === undefined) return <Td colSpan={REPORT_COLUMNS} />;
  const { steps, durations } = scope.report;
  const step = steps.find((one) => one.name === name);
  const durationIn = (period: Period) => durations[period].steps.find(({ path }) => path === name);
  return (
    <>
      <Td end>
        <ComparedCount scope={scope} counts={step?.reached} filter={{ reached: name }} />
      </Td>
      <Td end>
        <ComparedCount scope={scope} counts={step?.stopped} filter={{ stoppedAt: name }} />
      </Td>
      <Td className="w-full py-1.5">
        {step?.reasons.map(({ key, label, ...counts }) => (
          <p
            key={key}
            title={label}
            className="line-clamp-3 min-w-56 whitespace-normal wrap-anywhere"
          >
            <ComparedCount
              scope={scope}
              counts={counts}
              filter={{ stoppedAt: name, reason: key }}
            />{" "}
            {label}
          </p>
        ))}
      </Td>
      <Td end>
        <ComparedDuration msOf={(period) => durationIn(period)?.medianMs} />
      </Td>
      <Td end>
        <ComparedDuration msOf={(period) => durationIn(period)?.p95Ms} />
      </Td>
    </>
  );
}
