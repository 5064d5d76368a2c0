import { formatDuration } from "@/lib/format-duration.ts";
import { formatPlural } from "@/lib/format-number.ts";
import { Chip } from "@/ui/chip.tsx";
import { ScrollArea } from "@/ui/scroll-area.tsx";
import { Table, TableHead, Td, Th, Tr } from "@/ui/table.tsx";
import { formatOrders, type ProcessGraph, stalledText } from "../process/process-graph.ts";
import { troubleOf } from "../process/process-scene.ts";

/** The accessible form of the process: how orders begin, and every line, including the rare ones. */
export function ProcessTable({ graph }: { readonly graph: ProcessGraph }) {
  const steps = new Map(graph.steps.map((step) => [step.id, step]));
  const firsts = graph.steps.filter(({ firstOf }) => firstOf > 0);
  return (
    <ScrollArea className="min-h-0 flex-1 overflow-auto">
      <Table caption="What follows what">
        <TableHead sticky>
          <Th>After</Th>
          <Th>Event</Th>
          <Th end>Orders</Th>
          <Th end>Median time</Th>
          <Th>Via</Th>
          <Th>Status</Th>
        </TableHead>
        <tbody>
          {firsts
            .toSorted((one, other) => other.firstOf - one.firstOf)
            .map(({ id, name, firstOf }) => (
              <Tr key={id}>
                <Td className="text-ink-2">First event</Td>
                <Td className="mono font-strong">{name}</Td>
                <Td end>{formatOrders(firstOf, graph)}</Td>
                <Td colSpan={3} />
              </Tr>
            ))}
          {graph.lines.map((line) => {
            const { name, openLetters = 0 } = steps.get(line.from) ?? {};
            const stalled = stalledText(line);
            const warnings = stalled ? [stalled, ...new Set(line.receivers.map(troubleOf))] : [];
            return (
              <Tr key={line.id}>
                <Td className="mono">{name}</Td>
                <Td className="mono font-strong">{steps.get(line.to)?.name}</Td>
                <Td end>{formatOrders(line.orders, graph)}</Td>
                <Td end>{formatDuration(line.medianMs)}</Td>
                <Td className="text-ink-2">{line.receivers.map((one) => one.name).join(", ")}</Td>
                <Td>
                  <span className="flex gap-1.5">
                    {line.isParallel && <Chip>in parallel</Chip>}
                    {warnings.filter(Boolean).map((text) => (
                      <Chip key={text} tone="amber">
                        {text}
                      </Chip>
                    ))}
                    {openLetters > 0 && (
                      <Chip tone="red" glyph="st-dead">
                        {formatPlural(openLetters, "dead letter")}
                      </Chip>
                    )}
                  </span>
                </Td>
              </Tr>
            );
          })}
        </tbody>
      </Table>
    </ScrollArea>
  );
}
