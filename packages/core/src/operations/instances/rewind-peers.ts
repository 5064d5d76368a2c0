// A rewind moves one instance. The machines that it exchanges events with stay where they are.

import type { Chart } from "../../charts/chart.ts";
import { hasTransitionOn, laterUseOf } from "../../charts/reachability.ts";
import { defaultEventName } from "../../envelope/event-names.ts";
import type { InstanceRecord } from "../../ports/records.ts";
import { outboundTopicOf } from "../../projects/define-project.ts";
import { machineIdOf } from "../../projects/machine-names.ts";
import type { Peer, RepairFacts } from "../commands/repair-facts.ts";
import { canPublish, declaresType } from "../diagnosis/awaited-events.ts";
import { keyOfConsumer } from "../failures/restart-consumers.ts";
import { type Finding, finding } from "../findings.ts";
import type { OperationDependencies } from "../operation-dependencies.ts";
import type { ActionContext } from "./action-context.ts";

/** One peer for each route from or to the instance's machine. A peer's subject is unknown if `keyFrom` chooses it. */
export async function peersOfRewind(
  { routes, project, env, commands }: OperationDependencies,
  { machineId, subject, chartId }: InstanceRecord,
): Promise<readonly Peer[]> {
  const lookup = env.machines.version(machineId, chartId);
  if (lookup.kind === "missing") return [];
  const subjectOn = ({ topic, keyFrom }: { topic: string; keyFrom?: string | null | undefined }) =>
    (keyFrom ?? project?.topics.find(({ name }) => name === topic)?.keyFrom) ? undefined : subject;
  const topic = outboundTopicOf(lookup.runtime.definition);
  const own = routes.map((route) => ({ ...route, machineId: route.machine }));
  const consumers = [...own, ...(await commands.listOtherRoutes(topic))]
    .filter((route) => route.topic === topic)
    .map((route) => ({
      machineId: route.machineId,
      subject: subjectOn(route),
      consumes: route.type,
    }));
  const producers = (project?.machines ?? []).flatMap((definition) => {
    const other = env.machines.current(machineIdOf(definition));
    if (other.kind === "missing") return [];
    const { machineId: id, compiled } = other.runtime;
    return own
      .filter(
        (route) => route.machineId === machineId && route.topic === outboundTopicOf(definition),
      )
      .filter((route) => declaresType(compiled.chart, route.type))
      .map((route) => ({
        machineId: id,
        subject: subjectOn(route),
        produces: route.event ?? defaultEventName(route.type),
      }));
  });
  return [...consumers, ...producers].filter((peer) => peer.machineId !== machineId);
}

/** A warning for each peer that the instance needs again from these states, and that has ended or may have. */
export function peerFindings(
  { peers, member }: RepairFacts,
  { command }: ActionContext,
  chart: Chart,
  states: readonly string[],
): readonly Finding[] {
  const isNeeded = ({ consumes, produces = "" }: Peer): boolean =>
    consumes === undefined
      ? hasTransitionOn(chart, produces, states) || laterUseOf(chart, states, produces).isTakenLater
      : canPublish(chart, states, consumes);
  const details = peers.filter(isNeeded).flatMap((peer) => {
    const isHidden = command.target.machines?.includes(peer.machineId) === false;
    const name = isHidden ? "a machine that your role cannot see" : `machine '${peer.machineId}'`;
    const { instance } = member(keyOfConsumer(peer)) ?? {};
    if (peer.subject === undefined || isHidden)
      return `${name} exchanges events with this instance, and is not rewound: check that it has not ended`;
    if (instance === undefined || instance.status === "active") return [];
    return `${name} has ended for this subject, and is not rewound: it takes no further event and sends none, so this instance may wait for it for ever`;
  });
  return [...new Set(details)].map((detail) => finding("Consumers", "warning", detail));
}
