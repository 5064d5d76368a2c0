import { formatAge, formatDuration } from "@/lib/format-duration.ts";
import { formatCount } from "@/lib/format-number.ts";
import { type MapLine, shortType } from "../scene/map-lines.ts";
import type { MapScene, SceneNode } from "../scene/map-scene.ts";
import type { FoldedProcess } from "./fold-process.ts";
import {
  formatOrders,
  type Line,
  type ProcessGraph,
  type ProcessReceiver,
  type Step,
  stalledText,
} from "./process-graph.ts";

const RECEIVERS_MAX = 2;
const NAME_MAX = 60;
const MINUTE_MS = 60_000;

/** The rows beside a line. */
export interface Label {
  readonly rows: readonly string[];
  readonly warnings: readonly string[];
}

/** A line to draw. */
export type DrawnLine = Pick<Line, "id" | "from" | "to"> &
  Label & { readonly weight: number; readonly isStalled?: boolean };

/** The process of all orders. */
export function processScene(graph: ProcessGraph, { steps, lines }: FoldedProcess): MapScene {
  const drawn = lines.map((line): DrawnLine => {
    const numbers = `${formatOrders(line.orders, graph)}, ${formatDuration(line.medianMs)}`;
    const text = line.isParallel ? `${numbers}, in parallel` : numbers;
    const isStalled = stalledText(line) !== undefined;
    return {
      ...line,
      ...withReceivers(text, line.receivers, isStalled),
      weight: line.orders / (graph.lines[0]?.orders ?? 1),
      isStalled,
    };
  });
  return sceneOfSteps(steps, drawn);
}

/**
 * A row of numbers, and then the receivers that the line may wait for.
 *
 * @param isStalled - whether orders wait on it. Otherwise a stuck receiver may only listen, and is not blamed.
 */
export function withReceivers(
  numbers: string,
  receivers: readonly ProcessReceiver[],
  isStalled: boolean,
): Label {
  const stuck = isStalled ? receivers.filter(troubleOf) : [];
  const names = receivers.slice(0, RECEIVERS_MAX).map(({ name }) => shortType(name));
  const more = receivers.length - names.length;
  const via = `via ${[...names, ...(more > 0 ? [`${more} more`] : [])].join(" or ")}`;
  return {
    // If several receivers are stuck, keep the "via A or B" row to show that each is only a candidate.
    rows: stuck.length === receivers.length && stuck.length < 2 ? [numbers] : [numbers, via],
    warnings: stuck.map((one) => `${one.name}: ${troubleOf(one)}`),
  };
}

/** The stuck receivers that no line blames, such as one that only listens. */
export function unblamedReceivers({ steps, lines }: ProcessGraph): readonly ProcessReceiver[] {
  const blamed = new Set(lines.filter(stalledText).flatMap(({ receivers }) => receivers));
  const all = new Set(steps.flatMap(({ receivers }) => receivers));
  return [...all].filter((one) => troubleOf(one) && !blamed.has(one));
}

/** What the broker reports of a receiver's queue, if that is a problem. */
export function troubleOf({ reading }: ProcessReceiver): string | undefined {
  if (reading === undefined) return undefined;
  const { noConsumerMs, stoppedMs, growingMs, backlog } = reading;
  if (noConsumerMs === undefined && stoppedMs !== undefined)
    return `no progress for ${formatAge(stoppedMs)}`;
  if (noConsumerMs === undefined)
    return growingMs === undefined ? undefined : `backlog growing, ${formatCount(backlog)}`;
  return noConsumerMs < MINUTE_MS ? "no consumer" : `no consumer for ${formatAge(noConsumerMs)}`;
}

export function sceneOfSteps(
  steps: readonly (Step & Pick<SceneNode, "places">)[],
  lines: readonly DrawnLine[],
): MapScene {
  const names = new Map(steps.map(({ id, name }) => [id, name]));
  const firstSteps = steps.toSorted((one, other) => other.firstOf - one.firstOf);
  const backwards = backwardsOf(firstSteps, lines);
  const byId = (one: { readonly id: string }, other: { readonly id: string }): number =>
    one.id.localeCompare(other.id);
  return {
    isProcess: true,
    firstId: firstSteps[0]?.id,
    isLabelled: true,
    frames: [],
    nodes: steps.toSorted(byId).map((step) => ({
      id: step.id,
      kind: "event",
      name: shortType(step.name, NAME_MAX),
      said: step.orders,
      openLetters: step.openLetters,
      quiet: stalledText(step),
      places: step.places,
    })),
    lines: lines.toSorted(byId).map((line): MapLine => {
      const { id, from, to, rows, warnings, weight, isStalled = false } = line;
      const label = [...rows, ...warnings];
      const description = [`${names.get(from)} to ${names.get(to)}`, ...label]
        .filter(Boolean)
        .join(", ");
      const isBack = backwards.has(line);
      return {
        id,
        from,
        to,
        label,
        arrows: [{ id, from, to, links: [] }],
        process: { description, weight, isBack, isStalled, warningRow: rows.length },
      };
    }),
  };
}

/** The lines that close a cycle, by a depth-first search that takes steps and lines in the given order. */
function backwardsOf(steps: readonly Step[], lines: readonly DrawnLine[]): ReadonlySet<DrawnLine> {
  const backwards = new Set<DrawnLine>();
  const isOpen = new Map<string, boolean>();
  const visit = (id: string): void => {
    if (isOpen.has(id)) return;
    isOpen.set(id, true);
    for (const line of lines.filter(({ from, to }) => from === id && to !== id)) {
      if (isOpen.get(line.to)) backwards.add(line);
      else visit(line.to);
    }
    isOpen.set(id, false);
  };
  for (const { id } of steps) visit(id);
  return backwards;
}
