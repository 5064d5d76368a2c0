// The machines that consume a saga's events, and whether they can still use the result of its restart.

import type { Chart } from "../../charts/chart.ts";
import { transitionEventType } from "../../charts/graph.ts";
import { matchesEvent } from "../../charts/matches-event.ts";
import { defaultEventName } from "../../envelope/event-names.ts";
import type { InstanceKey } from "../../ports/engine-store.ts";
import type { InstanceRecord } from "../../ports/records.ts";
import { outboundTopicOf } from "../../projects/define-project.ts";
import { quotedStates } from "../../sagas/saga-labels.ts";
import { sagaModelOf } from "../../sagas/saga-model.ts";
import { awaitedEvents, declaresType } from "../diagnosis/awaited-events.ts";
import type { RouteFacts } from "../diagnosis/subject-facts.ts";
import { type Finding, finding } from "../findings.ts";
import type { Planning } from "../operation-dependencies.ts";

/** The event types that a saga publishes when a step fails, is compensated, or cannot be compensated. */
const FAILURE_TYPE = /\.(failed|compensated|compensationFailed)$/;

/** A machine that has routes for a saga's events. */
export interface Consumer {
  readonly machineId: string;
  /** Its chart's names for the saga events that report success. */
  readonly events: readonly string[];
  /** Whether it consumes the saga's completion, or reacts to both its successes and its failures. */
  readonly needsResult: boolean;
  /** Whether a route takes the key from the event's data, so that its instance is not known. */
  readonly isKeyed: boolean;
}

/** @param routes - those of other machines on the saga's topic */
export function consumersOf(chart: Chart, routes: readonly RouteFacts[]): readonly Consumer[] {
  const completion = transitionEventType(chart.id, "completed");
  const taken = routes.filter(({ type }) => declaresType(chart, type));
  return [...new Set(taken.map(({ machineId }) => machineId))].map((machineId) => {
    const own = taken.filter((route) => route.machineId === machineId);
    const ofSuccess = own.filter(({ type }) => !FAILURE_TYPE.test(type));
    const takesBoth = ofSuccess.length > 0 && ofSuccess.length < own.length;
    return {
      machineId,
      events: ofSuccess.map(({ event }) => event),
      needsResult: takesBoth || own.some(({ type }) => type === completion),
      isKeyed: own.some(({ isKeyed }) => isKeyed),
    };
  });
}

/** The consumers' instances with the saga's subject. */
export function consumersOfRestart(
  { routes, project, env }: Pick<Planning, "routes" | "project" | "env">,
  { machineId: own, subject, chartId }: InstanceRecord,
): readonly (Consumer & InstanceKey)[] {
  const lookup = env.machines.version(own, chartId);
  if (lookup.kind === "missing") return [];
  const topic = outboundTopicOf(lookup.runtime.definition);
  const isTopicKeyed = project?.topics.some((one) => one.name === topic && one.keyFrom) === true;
  const others = routes
    .filter((route) => route.topic === topic && route.machine !== own)
    .map(({ type, machine, event, keyFrom }) => ({
      topic,
      type,
      machineId: machine,
      event: event ?? defaultEventName(type),
      isKeyed: isTopicKeyed || keyFrom !== undefined,
    }));
  return consumersOf(lookup.runtime.compiled.chart, others).map((one) => ({ ...one, subject }));
}

export function consumerFindings(deps: Planning, saga: InstanceRecord): readonly Finding[] {
  return consumersOfRestart(deps, saga).map((consumer) => {
    const { instance, lookup } = deps.facts.member(consumer) ?? {};
    const known = lookup?.kind === "found" && { chart: lookup.runtime.compiled.chart };
    return parentFinding(consumer, instance && { ...instance, ...known });
  });
}

/**
 * Check that a consumer can still accept the saga's result. If it has moved on, a successful restart would be wasted.
 *
 * @param instance - the consumer's instance with the saga's subject
 */
export function parentFinding(
  { machineId, events, needsResult, isKeyed }: Consumer,
  instance:
    | { readonly status: string; readonly states: readonly string[]; readonly chart?: Chart }
    | undefined,
): Finding {
  if (instance === undefined || isKeyed || !needsResult) {
    const detail = `machine '${machineId}' consumes this saga's events and is not rewound`;
    return finding("Parent", "warning", detail);
  }
  const { status, states, chart } = instance;
  const where = quotedStates(states, chart && sagaModelOf(chart));
  const refuse = (why: string): Finding =>
    finding("Parent", "refusal", `machine '${machineId}' ${why}: rewind it first`);
  if (status !== "active") return refuse(`has ended in ${where} and cannot take the saga's result`);
  const awaited = chart ? awaitedEvents(chart, states) : [];
  return events.some((event) => awaited.some((key) => matchesEvent(event, key)))
    ? finding("Parent", "fine", `machine '${machineId}' accepts this saga's events in ${where}`)
    : refuse(`no longer waits for this saga in ${where}`);
}
