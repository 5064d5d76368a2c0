import { declaresType } from "./awaited-events.ts";
import type { SubjectFacts } from "./subject-facts.ts";

/** A machine, and those that routes connect with it through any number of others. `downstream` follows events forwards only. */
export function linkedMachines(
  { machines, routes }: Pick<SubjectFacts, "machines" | "routes">,
  machineId: string,
  direction: "downstream" | "either",
): ReadonlySet<string> {
  const links = routes.flatMap((route) =>
    machines
      .filter(
        ({ chart, topic = route.topic }) =>
          topic === route.topic && declaresType(chart, route.type),
      )
      .map((producer) => [producer.machineId, route.machineId] as const),
  );
  const linked = new Set([machineId]);
  for (const known of linked)
    for (const [from, to] of links) {
      if (from === known) linked.add(to);
      if (to === known && direction === "either") linked.add(from);
    }
  return linked;
}
