import type { ConversationLayout } from "./conversation-layout.ts";
import type { DrawnActivity } from "./envelope-activity.ts";
import { type EnvelopeFacts, type ExpectedEnvelope, laneOf } from "./envelope-facts.ts";
import { findGenerated } from "./find-generated.ts";
import { type Folding, foldEnvelopes, type GraphItem } from "./fold-envelopes.ts";
import { layoutConversation } from "./layout-conversation.ts";
import { layoutSequence, type SequenceLayout } from "./layout-sequence.ts";
import { type Causation, readCausation } from "./read-causation.ts";
import { shortHash } from "./short-hash.ts";

export type ConversationViewName = "graph" | "sequence";

/** How many services, and how many columns of the graph, a laptop's screen shows. */
const FITTING_LANES_MAX = 4;
const FITTING_HOPS_MAX = 6;

export interface DrawingOptions {
  /** By default, the view that fits the conversation. */
  readonly view: ConversationViewName | undefined;
  readonly folding: Folding;
  /** How the drawn envelopes were published and processed. May be incomplete while loading. */
  readonly activity: readonly DrawnActivity[];
  readonly expected?: readonly ExpectedEnvelope[];
  /** The generated types that nothing consumes. Their envelopes are left out, unless `showsGenerated` is set. */
  readonly generatedTypes?: readonly string[];
  readonly showsGenerated?: boolean;
}

/** How many of a conversation's envelopes are drawn, stacked or hidden. */
export interface DrawingCounts {
  readonly envelopes: number;
  readonly services: number;
  /** Envelopes that have their own box. */
  readonly drawn: number;
  /**
   * The number of envelopes that are grouped into stacks (one box for many similar envelopes), and the number of
   * stacks.
   */
  readonly folded: number;
  readonly stacks: number;
  /** Envelopes hidden behind collapsed boxes, and the number of collapsed boxes. */
  readonly hidden: number;
  readonly shut: number;
  /** Causes that are referenced but were not recorded. */
  readonly gaps: number;
  /** Generated envelopes that can be left out. */
  readonly generated: number;
}

/** A conversation's boxes and their layout in one view. */
export interface Drawing {
  readonly items: readonly GraphItem[];
  readonly counts: DrawingCounts;
  readonly layout:
    | ({ readonly view: "graph" } & ConversationLayout)
    | ({ readonly view: "sequence" } & SequenceLayout);
}

/**
 * Groups a conversation's envelopes into boxes and lays them out. Pure. Runs in time linear in the number of envelopes,
 * and returns at most a few hundred boxes.
 */
export function drawConversation(whole: Causation, options: DrawingOptions): Drawing {
  const generated = findGenerated(whole, options.generatedTypes ?? []);
  const isShown = ({ id }: EnvelopeFacts) => !generated.has(id) || id === options.folding.reveal;
  const causation =
    generated.size === 0 || options.showsGenerated
      ? whole
      : readCausation(whole.inOrder.filter(isShown));
  const folded = foldEnvelopes(causation, options.folding);
  const items = [...folded, ...expectedItems(folded, options.expected ?? [])];
  return {
    items,
    counts: { ...countsOf(whole, items), generated: generated.size },
    layout: layoutOf(causation, items, options),
  };
}

function layoutOf(
  causation: Causation,
  items: readonly GraphItem[],
  { view = fittingViewOf(items), activity }: DrawingOptions,
): Drawing["layout"] {
  const bySeq = new Map(activity.map((one) => [one.seq, one]));
  if (view === "graph") return { view, ...layoutConversation(items, causation) };
  return { view, ...layoutSequence(items, causation, bySeq) };
}

/** The sequence suits a long chain among a few services, because it grows downwards. */
function fittingViewOf(items: readonly GraphItem[]): ConversationViewName {
  if (new Set(items.map(({ lane }) => lane)).size > FITTING_LANES_MAX) return "graph";
  return items.every(({ hop }) => hop < FITTING_HOPS_MAX) ? "graph" : "sequence";
}

function countsOf(
  causation: Causation,
  items: readonly GraphItem[],
): Omit<DrawingCounts, "generated"> {
  const sum = (list: readonly GraphItem[], of: (item: GraphItem) => number) =>
    list.reduce((total, item) => total + of(item), 0);
  const stacks = items.filter(({ kind }) => kind === "stack");
  const shut = items.filter(({ isCollapsed }) => isCollapsed);
  return {
    envelopes: causation.inOrder.length,
    services: causation.lanes.size,
    drawn: items.filter(({ kind }) => kind === "envelope").length,
    folded: sum(stacks, ({ count }) => count),
    stacks: stacks.length,
    hidden: sum(shut, ({ after }) => after),
    shut: shut.length,
    gaps: causation.gaps.size,
  };
}

/** Boxes for the envelopes that the charts predict, each placed after its cause. */
function expectedItems(
  items: readonly GraphItem[],
  expected: readonly ExpectedEnvelope[],
): readonly GraphItem[] {
  const byId = new Map(items.map((item) => [item.id, item]));
  return expected.flatMap((one): GraphItem[] => {
    const cause = byId.get(one.causationId);
    if (!cause || cause.isCollapsed) return [];
    const id = `expected ${cause.id} ${one.type}`;
    return [
      {
        ...cause,
        id,
        kind: "expected",
        status: "expected",
        type: one.type,
        types: 1,
        count: 0,
        key: shortHash(id),
        lane: laneOf(one),
        hop: cause.hop + 1,
        cause: cause.id,
        first: undefined,
        group: undefined,
        dead: undefined,
        deadCount: 0,
        attempts: 1,
        after: 0,
        rank: Number.MAX_SAFE_INTEGER,
      },
    ];
  });
}
