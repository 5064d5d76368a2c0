import { defaultEventName } from "@sagascope/core";
import { type DocumentKind, type MachineStart, START_EVENT } from "@sagascope/core/internal";
import type { PrismaClient } from "@sagascope/database";

/** An event that is sent directly to a machine, and the document's message that it counts as. */
interface DirectMessage {
  readonly machineId: string;
  /** The type with which the event is stored. */
  readonly sentAs: string;
  /** Null for a message without a route. */
  readonly topic: string | null;
  readonly type: string;
}

/**
 * Clients, schedules and parent sagas bypass topics. Their events count as the first routed message that becomes the same
 * event in the chart, and an unrouted start as the machine's default command.
 */
export async function listDirectMessages(
  prisma: PrismaClient,
  kind: DocumentKind,
  name: string,
): Promise<readonly DirectMessage[]> {
  if (kind === "import") return [];
  const machines = await prisma.machine.findMany({
    where: kind === "machine" ? { machineId: name } : { project: name },
    select: { machineId: true, starts: true },
  });
  const routes = await prisma.subscription.findMany({
    where: {
      kind: "queue",
      sink: { in: machines.map((one) => one.machineId) },
      NOT: { type: "*" },
    },
    orderBy: [{ topic: "asc" }, { type: "asc" }],
  });
  return machines.flatMap(({ machineId, starts }) => {
    const start = (starts as readonly MachineStart[] | null)?.find(
      ({ takes }) => takes === "input",
    )?.event;
    const messages = new Map<string, Pick<DirectMessage, "topic" | "type">>();
    for (const { sink, topic, type, event } of routes) {
      const becomes = event ?? defaultEventName(type);
      const sentAs = becomes === start ? START_EVENT : becomes;
      if (sink === machineId && !messages.has(sentAs)) messages.set(sentAs, { topic, type });
    }
    if (start !== undefined && !messages.has(START_EVENT))
      messages.set(START_EVENT, { topic: null, type: `xsm.${machineId}.${start}` });
    return [...messages].map(([sentAs, message]) => ({ machineId, sentAs, ...message }));
  });
}
