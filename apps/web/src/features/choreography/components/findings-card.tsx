import type { ReactNode } from "react";
import { SharedTopicAdvice } from "@/components/shared-topic-advice.tsx";
import { formatCount } from "@/lib/format-number.ts";
import { IconButton } from "@/ui/button.tsx";
import { Card, CardHeader, Label } from "@/ui/card.tsx";
import { Glyph } from "@/ui/glyph.tsx";
import type { GlyphName } from "@/ui/glyph-shapes.tsx";
import type { ChoreographyView } from "../choreography.ts";

interface FindingsProps {
  readonly data: ChoreographyView;
  readonly onSelect: (id: string) => void;
  readonly onClose: () => void;
}

export function countFindings({
  sharedTopics,
  cycles,
  unheard,
  unsaid,
  links,
}: ChoreographyView): number {
  return [
    sharedTopics,
    cycles,
    unheard,
    unsaid,
    links.filter(({ isUnhandled }) => isUnhandled),
  ].flat().length;
}

/** Problems that are evident from the charts and routes, before any event fails. */
export function FindingsCard({ data, onSelect, onClose }: FindingsProps) {
  const unhandled = data.links.filter(({ isUnhandled }) => isUnhandled);
  const { cycles, unheard, unsaid } = data;
  return (
    <Card label="Findings" className="flex-none">
      <CardHeader title="Findings" sub="from charts and routes">
        <IconButton glyph="x" label="Close findings" onClick={onClose} />
      </CardHeader>
      {data.sharedTopics.map((finding) => (
        <div
          key={finding.project}
          className="grid grid-cols-1 gap-1 border-line px-3.5 py-2.5 text-12 not-last:border-b"
        >
          <Label className="flex items-center gap-1.5">
            <Glyph name="alert" size="sm" className="text-red" />
            Shared topic
          </Label>
          <SharedTopicAdvice finding={finding} />
        </div>
      ))}
      <Group
        title="Cycles"
        glyph="replay"
        tone={cycles.some(({ isEndless }) => isEndless) ? "text-amber" : "text-ink-3"}
        items={cycles.map((cycle) => ({
          key: cycle.types.join(" "),
          at: cycle.machines[0],
          what: `${cycle.machines.join(" → ")} → ${cycle.machines[0]}`,
          detail: cycle.isEndless
            ? "unbounded, unless a guard ends it"
            : "bounded for each instance",
        }))}
        onSelect={onSelect}
      />
      <Group
        title="No matching transition"
        glyph="alert"
        tone="text-red"
        items={unhandled.map(({ to, type }) => ({
          key: `${to} ${type}`,
          at: to.slice("machine:".length),
          what: type,
          detail: `each one becomes a dead letter of ${to.slice("machine:".length)}`,
        }))}
        onSelect={onSelect}
      />
      <Group
        title="No producer"
        glyph="gap"
        tone="text-ink-3"
        items={unsaid.map(({ machine, type, topic }) => ({
          key: `${machine} ${topic} ${type}`,
          at: machine,
          what: type,
          detail: `expected by ${machine} on ${topic}; none seen recently`,
        }))}
        onSelect={onSelect}
      />
      <Group
        title="No consumer"
        glyph="external"
        tone="text-ink-3"
        items={unheard.filter(({ forwardedBy }) => !forwardedBy).map(unheardFinding)}
        onSelect={onSelect}
      />
      <Group
        title="Forwarded, but no known consumer"
        glyph="pipes"
        tone="text-ink-3"
        items={unheard.filter(({ forwardedBy }) => forwardedBy).map(unheardFinding)}
        onSelect={onSelect}
      />
    </Card>
  );
}

function unheardFinding({
  machine,
  type,
  topic,
  count,
  forwardedBy,
}: ChoreographyView["unheard"][number]): Finding {
  const forwarded = forwardedBy ? `, forwarded by ${forwardedBy.join(", ")}` : "";
  return {
    key: `${machine} ${topic} ${type}`,
    at: machine,
    what: type,
    detail: `published by ${machine} on ${topic}${forwarded}; ${count === 0 ? "none" : formatCount(count)} seen recently`,
  };
}

interface Finding {
  readonly key: string;
  /** The machine that the finding concerns. */
  readonly at: string | undefined;
  readonly what: string;
  readonly detail: ReactNode;
}

function Group(props: {
  readonly title: string;
  readonly glyph: GlyphName;
  readonly tone: string;
  readonly items: readonly Finding[];
  readonly onSelect: (id: string) => void;
}) {
  const { title, glyph, tone, items, onSelect } = props;
  if (items.length === 0) return null;
  return (
    <div className="border-line px-3.5 py-2.5 not-last:border-b">
      <Label className="flex items-center gap-1.5">
        <Glyph name={glyph} size="sm" className={tone} />
        <span>
          {title}, {items.length}
        </span>
      </Label>
      <ul>
        {items.map(({ key, at, what, detail }) => (
          <li key={key}>
            <button
              type="button"
              onClick={() => at !== undefined && onSelect(`machine:${at}`)}
              className="-mx-1.5 block w-[calc(100%+12px)] rounded-1! px-1.5 py-1 text-left text-12 hover:bg-surface-2"
            >
              <span className="mono block wrap-anywhere" title={what}>
                {what}
              </span>
              <span className="block text-ink-3 wrap-anywhere">{detail}</span>
            </button>
          </li>
        ))}
      </ul>
    </div>
  );
}
