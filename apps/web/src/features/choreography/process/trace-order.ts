import type { DiagnosedCause, Usually } from "@sagascope/core/internal";
import { groupBy } from "@sagascope/core/internal/group-by";
import { shownCausesOf } from "@sagascope/core/internal/words";
import { formatAge, formatDuration } from "@/lib/format-duration.ts";
import { mapNodeName, type SubjectPath } from "../choreography.ts";
import { type ArrowMark, FAILED, type NodeMark, type PathMarks } from "../path/path-marks.ts";
import type { PathStep, Receiver, TracedPath } from "../path/trace-path.ts";
import { arrowId } from "../scene/map-lines.ts";
import type { MapScene } from "../scene/map-scene.ts";
import type { FoldedProcess } from "./fold-process.ts";
import { awaitedLine, kindOf, type ProcessGraph, stepId } from "./process-graph.ts";
import { type DrawnLine, sceneOfSteps, withReceivers } from "./process-scene.ts";

type LastSeen = Extract<DiagnosedCause["problem"], { kind: "last-seen" }>;

/** How many of a repeated event's places and times are drawn. The list has them all. */
const REPEATS_MAX = 3;

/** The counts of all orders would seem to be this one's. */
const NO_COUNTS = { quiet: 0, possiblyQuiet: 0, openLetters: 0 } as const;

/** One order on the process. */
export interface TracedOrder {
  readonly scene: MapScene;
  readonly marks: PathMarks;
  readonly traced: TracedPath;
  /** The line that leads to each event, and then to the expected one. */
  readonly lineIds: readonly (readonly string[])[];
}

/** Joins each of the followed order's events to the next, whether or not other orders take that line. */
export function traceOrder(
  graph: ProcessGraph,
  folded: FoldedProcess,
  { diagnosis }: Pick<SubjectPath, "diagnosis">,
): TracedOrder {
  const steps = graph.events.map((envelope): PathStep => {
    const from = stepId(kindOf(envelope));
    return { envelope, count: 1, from, receivers: receiversOf(graph, from, envelope) };
  });
  const hops = steps.slice(1).map(({ from: to, envelope }, at) => {
    const { from, envelope: before } = steps[at] as PathStep;
    return { id: arrowId({ from, to }), from, to, tookMs: envelope.atMs - before.atMs };
  });
  const taken = [...groupBy(hops, ({ id }) => id).values()].flatMap((same): DrawnLine[] => {
    const times = listed(same.map(({ tookMs }) => `+${formatDuration(tookMs)}`));
    return same.slice(0, 1).map((hop) => ({ ...hop, rows: [times], warnings: [], weight: 1 }));
  });

  const [lastSeen] = shownCausesOf(diagnosis).flatMap(({ problem }) =>
    problem.kind === "last-seen" ? problem : [],
  );
  const usually = lastSeen?.usually;
  const lastId = steps.at(-1)?.from;
  const expected = lastId && usually ? expectedLines(graph, lastId, usually) : [];
  const own = [...taken, ...expected];
  const others = folded.lines
    .filter(({ id }) => own.every((line) => line.id !== id))
    // An empty label keeps the steps as far apart as elsewhere.
    .map((line) => ({ ...line, rows: [""], warnings: [], weight: 0 }));
  const ids = new Set([...folded.steps.map(({ id }) => id), ...expected.map(({ to }) => to)]);
  for (const { from } of steps) ids.add(from);

  const nodes = nodeMarks(steps, expected, lastSeen && waitText(lastSeen));
  const arrows = new Map<string, ArrowMark>([
    ...taken.map(({ id }) => [id, "taken"] as const),
    ...expected.map(({ id }) => [id, "expected"] as const),
  ]);
  const stopId = [...nodes].find(([, { isCallout }]) => isCallout)?.[0] ?? lastId;
  return {
    scene: sceneOfSteps(
      graph.steps
        .filter(({ id }) => ids.has(id))
        .map((step) => ({ ...step, ...NO_COUNTS, places: placesOf(steps, step.id) })),
      [...own, ...others],
    ),
    marks: { nodes, arrows, stopId },
    traced: {
      steps,
      expected: expected.map(({ to, type }) => ({
        type,
        from: to,
        to: undefined,
        isNext: true,
        isUsual: true,
      })),
    },
    lineIds: [[], ...[...hops, ...expected].map(({ id }) => [id])],
  };
}

/** The line to the most frequent next event, if nearly all similar orders went on. */
function expectedLines(
  graph: ProcessGraph,
  from: string,
  { verdict, after, next: [next] }: Usually,
): (DrawnLine & { readonly type: string })[] {
  const step = next && graph.steps.find(({ id }) => id === stepId(next));
  if (step === undefined || (verdict !== "quiet" && verdict !== "on-its-way")) return [];
  const usual = awaitedLine(graph.lines, after, next);
  const time = usual ? `usually ${formatDuration(usual.medianMs)}` : "usually next";
  const ends = { from, to: step.id };
  const label = withReceivers(time, usual?.receivers ?? [], verdict === "quiet");
  return [{ ...ends, ...label, id: arrowId(ends), weight: 1, type: step.name }];
}

function receiversOf(
  { steps }: ProcessGraph,
  id: string,
  { consumers }: PathStep["envelope"],
): readonly Receiver[] {
  const declared = steps.find((step) => step.id === id)?.receivers ?? [];
  const all = [
    ...declared.map(({ name }) => ({ name, outcome: "sent" as const, letterId: null })),
    ...consumers.filter(({ outcome }) => outcome === "failed"),
  ];
  return [...new Map(all.map((one) => [one.name, one])).values()].map(
    ({ name, outcome, letterId }) => ({ to: `service:${name}`, outcome, letterId }),
  );
}

function nodeMarks(
  steps: readonly PathStep[],
  expected: readonly DrawnLine[],
  wait: string | undefined,
): PathMarks["nodes"] {
  const marks = new Map<string, NodeMark>();
  for (const [id, same] of groupBy(steps, ({ from }) => from)) {
    const failed = same.flatMap((one) => one.receivers).find(({ outcome }) => outcome === "failed");
    if (failed) {
      marks.set(id, { ...FAILED, text: `dead letter in ${mapNodeName(failed.to)}` });
    } else if (wait !== undefined && id === steps.at(-1)?.from) {
      marks.set(id, { outline: "warning", tone: "amber", text: wait, isCallout: true });
    } else marks.set(id, { outline: "taken", tone: "blue", text: "on the path" });
  }
  for (const { to } of expected)
    marks.set(to, marks.get(to) ?? { outline: "expected", tone: "teal", text: "usually next" });
  return marks;
}

/** Undefined unless the order has stalled. */
function waitText({ usually, receivers = [] }: LastSeen): string | undefined {
  const holder = receivers.find(({ message }) => message === "waiting");
  if (holder) return `waiting for ${holder.name}`;
  if (usually?.verdict !== "quiet") return undefined;
  return `${usually.isUnconfirmed ? "possibly " : ""}quiet for ${formatAge(usually.waitedMs)}`;
}

function placesOf(steps: readonly PathStep[], id: string): string | undefined {
  return listed(steps.flatMap(({ from }, at) => (from === id ? String(at + 1) : []))) || undefined;
}

function listed(all: readonly string[]): string {
  const shown =
    all.length > REPEATS_MAX ? [...all.slice(0, REPEATS_MAX - 1), "…", all.at(-1)] : all;
  return shown.join(", ");
}
