import { isBrokenAmongHealthy } from "./book-rules.ts";
import { OUTAGE_FAULTS } from "./faults.ts";
import type { Run } from "./play.ts";
import { callsOf, closuresOf } from "./records.ts";
import { SHAPE_NAMES } from "./shapes.ts";
import { openingsOf } from "./traffic-rules.ts";

/** Each must occur in some run. Otherwise a rule could hold vacuously. */
export const SITUATIONS: readonly string[] = [
  ...OUTAGE_FAULTS,
  ...SHAPE_NAMES.map((shape) => `${shape} failed`),
  ...["book", "undo"].map((path) => `${path} probed`),
  ...["book", "undo", "event"].map((path) => `${path} held by a pause`),
  ...["crash", "retry", "replay", "paused", "unknown_outcome", "event failed"],
  ...["broken among healthy", "cancelled unsent", "large backlog"],
];

export function listSituations(run: Run): readonly string[] {
  const { requests, scenario } = run;
  const probes = [...closuresOf(run).values()].flat().flatMap((closure) => closure.requests);
  const followsPause = requests.filter(({ provider, atMs }) =>
    provider?.pauses.some(({ untilMs }) => atMs >= untilMs && atMs <= untilMs + 2_000),
  );
  return [
    ...requests.flatMap(({ fault, order, path }) =>
      fault ? [fault, `${path === "event" ? path : order.shape} failed`] : [],
    ),
    ...probes.map(({ path }) => `${path} probed`),
    ...followsPause.map(({ path }) => `${path} held by a pause`),
    ...run.crashesMs.map(() => "crash"),
    ...run.actions.map(({ kind }) => kind),
    ...run.letters.map(({ reason }) => reason),
    ...openingsOf(run).flatMap(({ waitingCount }) => (waitingCount > 12 ? "large backlog" : [])),
    ...scenario.orders.flatMap((order) => [
      ...(isBrokenAmongHealthy(run, order) ? ["broken among healthy"] : []),
      ...(`${callsOf(run, order).map(({ path }) => path)}` === "reserve,release"
        ? ["cancelled unsent"]
        : []),
    ]),
  ];
}
