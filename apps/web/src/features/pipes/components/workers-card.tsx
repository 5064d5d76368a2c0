import { Button } from "@/ui/button.tsx";
import { Card, CardHeader } from "@/ui/card.tsx";
import { ToneChip } from "@/ui/chip.tsx";
import { EmptyState } from "@/ui/empty-state.tsx";
import { Meter } from "@/ui/meter.tsx";
import { ScrollingTable, TableHead, Td, Th, Tr } from "@/ui/table.tsx";
import { Time } from "@/ui/time.tsx";
import { mayHoldLeases, type Pipes, type Worker, workerName, workerPipeStatus } from "../pipes.ts";
import { PipeStatusCell } from "./pipe-status-cell.tsx";

/** The workers and the shards that each one leases. */
export function WorkersCard(props: {
  readonly pipes: Pipes;
  /** Undefined if the user lacks the `operate` permission. */
  readonly onRelease: ((worker: Worker) => void) | undefined;
}) {
  const { workers, releases, now } = props.pipes;
  const versions = new Set(
    workers.filter(({ stoppedAt }) => stoppedAt === null).map(({ version }) => version),
  ).size;
  const running = [...new Set(releases.map(({ release }) => release))].join(", ");
  return (
    <Card label="Workers" className="flex flex-none flex-col overflow-hidden">
      <CardHeader
        title="Workers"
        sub={`and their leased shards${running && ` · Sagascope ${running}`}`}
      >
        {versions > 1 && (
          <ToneChip tone="amber" glyph="alert">
            {versions} versions
          </ToneChip>
        )}
      </CardHeader>
      {workers.length === 0 ? (
        <EmptyState title="No worker is running." checkedAt={now} because="filtered">
          Events and commands wait until you start one: npx sagascope worker
        </EmptyState>
      ) : (
        <ScrollingTable caption="Workers">
          <TableHead>
            <Th>Worker</Th>
            <Th className="max-drawer:hidden">Project</Th>
            <Th>Shards</Th>
            <Th>Heartbeat</Th>
            <Th>Since</Th>
            <Th>Version</Th>
            <Th>State</Th>
            {props.onRelease && <Th />}
          </TableHead>
          <tbody>
            {workers.map((worker) => (
              <WorkerRow key={worker.id} worker={worker} onRelease={props.onRelease} />
            ))}
          </tbody>
        </ScrollingTable>
      )}
    </Card>
  );
}

function WorkerRow(props: {
  readonly worker: Worker;
  readonly onRelease: ((worker: Worker) => void) | undefined;
}) {
  const { worker, onRelease } = props;
  const standing = workerPipeStatus(worker);
  const { shards, shardsInAll } = worker;
  return (
    <Tr>
      <Td className="mono font-strong" title={worker.id}>
        {workerName(worker.id)}
      </Td>
      <Td className="mono text-ink-2 max-drawer:hidden">{worker.project}</Td>
      <Td>
        {shards === 0 ? (
          <span className="text-ink-3">none</span>
        ) : (
          <span className="inline-flex items-center gap-2">
            <Meter
              share={shards / shardsInAll}
              label={`${shards} of ${shardsInAll} shards`}
              className="w-16"
            />
            {shards} of {shardsInAll}
          </span>
        )}
      </Td>
      <Td className="text-ink-2">
        <Time at={worker.heartbeatAt} show="age" />
      </Td>
      <Td className="text-ink-2">
        <Time at={worker.startedAt} />
      </Td>
      <Td className="mono text-ink-2">{worker.version}</Td>
      <PipeStatusCell status={standing} />
      {onRelease && (
        <Td end>
          {mayHoldLeases(worker) && (
            <Button
              size="sm"
              onClick={() => onRelease(worker)}
              aria-label={`Release leases of ${workerName(worker.id)}`}
            >
              Release…
            </Button>
          )}
        </Td>
      )}
    </Tr>
  );
}
