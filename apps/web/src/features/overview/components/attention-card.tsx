import { useState } from "react";
import { Button, ButtonLink } from "@/ui/button.tsx";
import { Card, CardHeader } from "@/ui/card.tsx";
import { StateGlyph } from "@/ui/chip.tsx";
import { EmptyState } from "@/ui/empty-state.tsx";
import { Time } from "@/ui/time.tsx";
import type { AttentionItem } from "../attention-item.ts";
import { listAttentionItems } from "../list-attention-items.ts";
import type { Overview } from "../overview.ts";

const COLLAPSED_MAX = 6;

/** Problems that need an operator, most severe first. */
export function AttentionCard({ overview }: { readonly overview: Overview }) {
  const needs = listAttentionItems(overview);
  const [isExpanded, setExpanded] = useState(false);
  const shown = isExpanded ? needs : needs.slice(0, COLLAPSED_MAX);
  return (
    <Card label="Needs attention" className="flex flex-col">
      <CardHeader
        title="Needs attention"
        sub={needs.length > 1 ? `${needs.length} items, most severe first` : undefined}
      >
        {needs.length > COLLAPSED_MAX && (
          <Button
            kind="ghost"
            size="sm"
            aria-expanded={isExpanded}
            onClick={() => setExpanded(!isExpanded)}
          >
            {isExpanded ? "Show fewer" : `Show ${needs.length - COLLAPSED_MAX} more`}
          </Button>
        )}
      </CardHeader>
      {needs.length === 0 ? (
        <EmptyState title="No action needed." checkedAt={overview.at} />
      ) : (
        <ul>
          {shown.map((need) => (
            <NeedRow key={need.key} need={need} />
          ))}
        </ul>
      )}
    </Card>
  );
}

function NeedRow({ need }: { readonly need: AttentionItem }) {
  return (
    <li className="flex min-h-11 items-center gap-x-3 border-line px-3.5 not-last:border-b max-narrow:flex-wrap">
      <StateGlyph state={need.state} size="md" />
      <span
        className="my-1.5 line-clamp-3 max-narrow:line-clamp-5 min-w-0 flex-1 wrap-anywhere"
        title={`${need.what} ${need.detail}`}
      >
        <b className="font-strong">{need.what}</b> <span className="text-ink-2">{need.detail}</span>
      </span>
      <span className="flex flex-none items-center justify-end gap-3 max-narrow:mb-2 max-narrow:basis-full">
        {need.since && (
          <Time at={need.since} show="age" className="text-12 whitespace-nowrap text-ink-3" />
        )}
        <ButtonLink href={need.action.href} size="sm" className="w-22">
          {need.action.label}
        </ButtonLink>
      </span>
    </li>
  );
}
