import { detailedWaitOf, serviceLabel } from "../kernel/service-wait.ts";
import type { DueWork } from "./due-work.ts";
import type { AwaitedService, EngineFacts } from "./engine-facts.ts";
import type { EngineProblem } from "./engine-problem.ts";
import { HARM_WORDS } from "./harm-words.ts";
import type { Harm } from "./incident-facts.ts";

const LABELS: Readonly<Record<string, string>> = { limit: "Limit", relay: "Relay" };

/**
 * One problem for each unavailable, paused or recovering service. Only an outage raises an alert.
 *
 * @param harmOf - the harm of an outage that has lasted so many seconds
 */
export function serviceProblems(
  { awaitedServices = [] }: EngineFacts,
  harmOf: (seconds: number) => Harm | undefined,
): EngineProblem[] {
  return awaitedServices.map((awaited) => {
    const { project, target, count, seconds, steps, error } = awaited;
    const wait = detailedWaitOf(awaited);
    const [kind = ""] = target.split(":");
    const machines = [...new Set(steps.map(({ machineId }) => machineId))];
    const [saga = "", ...step] = wait.service.split("/");
    const name = kind === "service" ? serviceLabel(wait.service) : wait.service;
    return {
      ...{
        kind: "service",
        key: `service ${project} ${target}`,
        wait,
        name,
        count,
        project,
        target,
      },
      label: LABELS[kind] ?? "",
      // A step's other incidents have the same place, so they share its alert.
      place: kind === "service" ? name : `${kind} ${name}`,
      names: kind === "service" ? { saga, step: step.join("/") } : undefined,
      detail: `${stateText(awaited)} · ${count.toLocaleString("en-US")} waiting`,
      ageMs: wait.kind === "recovery" ? undefined : seconds * 1_000,
      // No filter lists exactly the waiting instances. The service's row on Incidents offers to pause it.
      link:
        kind === "relay"
          ? { label: "Status", path: "/pipes#outbox" }
          : { label: "Incidents", path: "/" },
      owners: [project, wait.service, saga, ...machines],
      ...(wait.kind === "outage" && {
        error,
        harm: harmOf(seconds),
        action: HARM_WORDS.unavailable.action,
      }),
    };
  });
}

/** Counts parked calls as work that needs a worker: they are not due, but only a worker can release them. */
export function parkedWork({
  awaitedServices = [],
}: EngineFacts): Pick<DueWork, "project" | "oldestSeconds">[] {
  return awaitedServices.flatMap(({ project, pause, seconds }) =>
    pause ? [] : { project, oldestSeconds: seconds },
  );
}

function stateText({ pause, outage }: AwaitedService): string {
  if (pause) return `is paused by ${pause.pausedBy} (${pause.reason})`;
  return outage ? "is unavailable" : "is available again";
}
