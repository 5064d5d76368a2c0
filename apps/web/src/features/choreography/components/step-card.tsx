import type { ReactNode } from "react";
import { formatDuration } from "@/lib/format-duration.ts";
import { formatPlural } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import { Button, ButtonLink, IconButton } from "@/ui/button.tsx";
import { Card, CardHeader, Label } from "@/ui/card.tsx";
import {
  formatOrders,
  type Line,
  type ProcessGraph,
  type Step,
  stalledText,
} from "../process/process-graph.ts";
import { troubleOf } from "../process/process-scene.ts";
import { useMapUrl } from "../use-map-url.ts";

/** One event type: what it follows and what follows it, including the rare lines, and its receivers. */
export function StepCard(props: {
  readonly graph: ProcessGraph;
  readonly step: Step;
  readonly onSelect: (id: string | undefined) => void;
}) {
  const { graph, step, onSelect } = props;
  const { setShowsQuiet } = useMapUrl();
  const stalled = stalledText(step);
  const rowOf = (line: Line, otherId: string): ReactNode => (
    <Row
      key={line.id}
      value={`${formatOrders(line.orders, graph)}, ${formatDuration(line.medianMs)}`}
    >
      <button type="button" className="link mono text-left" onClick={() => onSelect(otherId)}>
        {graph.steps.find(({ id }) => id === otherId)?.name}
      </button>
    </Row>
  );
  const restOf = (text: string, orders: number): ReactNode =>
    orders > 0 && <Row value={formatOrders(orders, graph)}>{text}</Row>;
  return (
    <Card label={`Selected: ${step.name}`} className="flex-none">
      <CardHeader
        title={<span className="mono wrap-anywhere">{step.name}</span>}
        sub={formatOrders(step.orders, graph)}
      >
        <IconButton glyph="x" label="Close" onClick={() => onSelect(undefined)} />
      </CardHeader>
      <div className="flex flex-wrap gap-2 px-3.5 py-2.5">
        {stalled && (
          <Button size="sm" glyph="st-stuck" onClick={() => setShowsQuiet(true)}>
            {stalled}
          </Button>
        )}
        {step.openLetters > 0 && (
          <ButtonLink size="sm" glyph="st-dead" href={paths.deadLetters({ type: step.event })}>
            {formatPlural(step.openLetters, "dead letter")}
          </ButtonLink>
        )}
        <ButtonLink size="sm" glyph="asyncapi" href={paths.eventType(step.event)}>
          Event type
        </ButtonLink>
      </div>
      {step.orders > 0 && (
        <>
          <Section title="Follows">
            {restOf("Nothing", step.firstOf)}
            {graph.lines.filter(({ to }) => to === step.id).map((line) => rowOf(line, line.from))}
          </Section>
          <Section title="Followed by">
            {graph.lines.filter(({ from }) => from === step.id).map((line) => rowOf(line, line.to))}
            {restOf("Nothing so far", step.lastOf)}
          </Section>
        </>
      )}
      {step.receivers.length > 0 && (
        <Section title="Receivers">
          {step.receivers.map((receiver) => (
            <Row key={receiver.name} value={troubleOf(receiver)}>
              <span className="mono">{receiver.name}</span>
            </Row>
          ))}
        </Section>
      )}
    </Card>
  );
}

function Section({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  return (
    <div className="border-t border-line px-3.5 py-2.5">
      <Label>{title}</Label>
      <ul>{children}</ul>
    </div>
  );
}

function Row({ value, children }: { readonly value: ReactNode; readonly children: ReactNode }) {
  return (
    <li className="flex items-baseline justify-between gap-2 py-1 text-12">
      <span className="min-w-0 wrap-anywhere">{children}</span>{" "}
      <span className="flex-none text-ink-2">{value}</span>
    </li>
  );
}
