"use client";

import { useEffect, useMemo, useRef, useState } from "react";
import { cx } from "../../../lib/cx.ts";
import { useKeys } from "../../../lib/keys/use-keys.ts";
import { useUrlParams } from "../../../lib/use-url-params.ts";
import { ErrorState } from "../../../ui/error-state.tsx";
import { LoadingState } from "../../../ui/loading-state.tsx";
import type { ConversationViewName, Drawing, DrawingCounts } from "../layout/draw-conversation.ts";
import type { DrawnActivity } from "../layout/envelope-activity.ts";
import type { ConversationSource, ExpectedEnvelope } from "../layout/envelope-facts.ts";
import type { GraphItem } from "../layout/fold-envelopes.ts";
import { pathToFirst } from "../layout/path-to-first.ts";
import { ConversationBar } from "./conversation-bar.tsx";
import { ConversationCanvas, LANE_HEAD } from "./conversation-canvas.tsx";
import { SequenceCanvas } from "./sequence-canvas.tsx";
import type { CanvasProps } from "./use-canvas.ts";
import { useDrawing } from "./use-drawing.ts";
import { readViewState, toggle, unfold, type ViewChange } from "./view-state.ts";

const ZOOMS = [0.4, 0.5, 0.6, 0.75, 0.9, 1, 1.2, 1.5] as const;
const DEFAULT_ZOOM_INDEX = 5;
/** The smallest zoom at which a graph opens. Below it, the text is illegible. */
const OPENING_ZOOM_MIN = 0.6;
/** The same for a graph that opens on an envelope. */
const SELECTED_ZOOM_MIN = 0.9;
const NO_ACTIVITY: readonly DrawnActivity[] = [];
const NO_PATH: ReadonlySet<string> = new Set();

/** Which envelopes are currently drawn. Reported through `onDrawn`, so that the parent can load their details. */
export interface Drawn {
  /** The sequence numbers of the envelopes that have their own box. */
  readonly seqs: readonly string[];
  readonly counts: DrawingCounts;
}

export interface ConversationGraphProps {
  readonly source: ConversationSource;
  /** How the drawn envelopes were published and processed. May be incomplete while loading. */
  readonly activity?: readonly DrawnActivity[];
  /** Envelopes that a chart predicts next. */
  readonly expected?: readonly ExpectedEnvelope[];
  /** The generated types that nothing consumes. */
  readonly generatedTypes?: readonly string[];
  /** Id of the envelope whose details are shown elsewhere. */
  readonly selected?: string;
  readonly onSelect: (id: string) => void;
  readonly onDrawn?: (drawn: Drawn) => void;
  readonly className?: string;
}

/**
 * Shows a conversation as a causation graph or a sequence diagram, with a shared selection. The view,
 * grouping and expanded boxes are stored in the URL. It fills its parent.
 */
export function ConversationGraph(props: ConversationGraphProps) {
  const {
    source,
    activity = NO_ACTIVITY,
    expected,
    generatedTypes,
    selected,
    onSelect,
    onDrawn,
    className,
  } = props;
  const url = useUrlParams();
  const state = useViewState(url.get);
  // The first drawing's view is kept, so that it does not change while the conversation grows.
  const [openingView, setOpeningView] = useState<ConversationViewName>();
  const { view = openingView, folding, showPath, showsGenerated } = state;
  const options = useMemo(
    () => ({
      view,
      folding: { ...folding, reveal: selected },
      activity,
      expected,
      generatedTypes,
      showsGenerated,
    }),
    [view, folding, selected, activity, expected, generatedTypes, showsGenerated],
  );
  const { drawing, error } = useDrawing(source, options);
  if (view === undefined && drawing) setOpeningView(drawing.layout.view);
  useEffect(() => {
    if (drawing) onDrawn?.(drawnOf(drawing));
  }, [drawing, onDrawn]);
  const path = useMemo(
    () => (drawing && showPath ? pathToFirst(drawing.items, selected) : NO_PATH),
    [drawing, selected, showPath],
  );
  const scroller = useRef<HTMLDivElement>(null);
  const zoom = useZoom(
    drawing,
    scroller,
    selected === undefined ? OPENING_ZOOM_MIN : SELECTED_ZOOM_MIN,
  );
  const change = (to: ViewChange) => url.set(to, "push");
  const onToggle = (item: GraphItem) => {
    change(toggle(state, item));
    // If collapsing would hide the selected envelope, select the collapsed box instead.
    if (!item.isCollapsed && item.first && path.has(item.id)) onSelect(item.first.id);
  };
  const onView = (next: ConversationViewName) => change({ view: next });
  const focusedItem = () => {
    const id = (document.activeElement as HTMLElement | null)?.dataset.box;
    return drawing?.items.find((item) => item.id === id);
  };
  useKeys([
    { keys: "1", label: "graph", group: "Conversation", run: () => onView("graph") },
    { keys: "2", label: "sequence", group: "Conversation", run: () => onView("sequence") },
    {
      keys: "e",
      label: "show or hide what follows the focused box",
      group: "Conversation",
      run: () => {
        const item = focusedItem();
        if (item && item.after > 0) onToggle(item);
      },
    },
    {
      keys: "m",
      label: "show more of the focused stack",
      group: "Conversation",
      run: () => {
        const group = focusedItem()?.group;
        if (group !== undefined) change(unfold(state, group));
      },
    },
    { keys: "+", label: "zoom in", group: "Conversation", run: () => zoom.step(1) },
    { keys: "=", label: "zoom in", group: "Conversation", run: () => zoom.step(1) },
    { keys: "-", label: "zoom out", group: "Conversation", run: () => zoom.step(-1) },
    { keys: "0", label: "fit", group: "Conversation", run: zoom.fit },
  ]);
  return (
    <div className={cx("flex min-h-0 min-w-0 flex-1 flex-col", className)}>
      <ConversationBar
        view={view ?? "graph"}
        onView={onView}
        counts={drawing?.counts}
        by={folding.by}
        onGroup={(by) => change({ group: by === "type" ? undefined : by, open: undefined })}
        showPath={showPath}
        onShowPath={(show) => url.set({ path: show ? undefined : "off" })}
        showsGenerated={showsGenerated}
        onShowGenerated={(show) => url.set({ generated: show ? "on" : undefined })}
        onZoomIn={() => zoom.step(1)}
        onZoomOut={() => zoom.step(-1)}
        onFit={zoom.fit}
      />
      {error !== undefined && (
        <ErrorState
          title="The conversation could not be drawn"
          consequence={`${error}. What is shown below may be older.`}
        />
      )}
      {drawing ? (
        <Canvas
          scroller={scroller}
          drawing={drawing}
          zoom={zoom.value}
          path={path}
          selected={selected}
          onSelect={onSelect}
          onUnfold={(group) => change(unfold(state, group))}
          onToggle={onToggle}
        />
      ) : (
        error === undefined && <LoadingState label="Drawing the conversation" rows={8} />
      )}
    </div>
  );
}

function Canvas(props: CanvasProps) {
  const { layout } = props.drawing;
  if (layout.view === "graph") return <ConversationCanvas {...props} layout={layout} />;
  return <SequenceCanvas {...props} layout={layout} />;
}

/**
 * Reads the view state from the URL. Returns the same object while the parameters are unchanged, to avoid redrawing.
 */
function useViewState(get: (name: string) => string | undefined) {
  const key = ["view", "group", "open", "shut", "path", "generated"]
    .map((name) => get(name) ?? "")
    .join("|");
  // biome-ignore lint/correctness/useExhaustiveDependencies: `key` covers every parameter that is read
  return useMemo(() => readViewState(get), [key]);
}

function drawnOf({ items, counts }: Drawing): Drawn {
  return {
    counts,
    seqs: items.flatMap(({ kind, first }) => (kind === "envelope" && first ? [first.seq] : [])),
  };
}

/** Manages the zoom. A graph opens zoomed out to fit, but no further than `openingMin`. */
function useZoom(
  drawing: Drawing | undefined,
  scroller: React.RefObject<HTMLDivElement | null>,
  openingMin: number,
): {
  readonly value: number;
  readonly step: (by: number) => void;
  readonly fit: () => void;
} {
  const [zoom, setZoom] = useState<number>(DEFAULT_ZOOM_INDEX);
  const layout = drawing?.layout;
  const within = (at: number) => Math.min(ZOOMS.length - 1, Math.max(0, at));
  const fitBetween = (min: number, max: number) => {
    const place = scroller.current;
    if (!place || !layout) return;
    const width = place.clientWidth / (layout.width + (layout.view === "graph" ? LANE_HEAD : 0));
    const whole =
      layout.view === "graph" ? Math.min(width, place.clientHeight / layout.height) : width;
    setZoom(within(ZOOMS.findLastIndex((one) => one <= Math.min(max, Math.max(min, whole)))));
  };
  const isGraph = layout?.view === "graph";
  // biome-ignore lint/correctness/useExhaustiveDependencies: runs only once; after that the user controls the zoom
  useEffect(() => {
    if (isGraph) fitBetween(openingMin, 1);
  }, [isGraph]);
  return {
    value: ZOOMS[zoom] ?? 1,
    step: (by) => setZoom((now) => within(now + by)),
    fit: () => fitBetween(0, Number.POSITIVE_INFINITY),
  };
}
