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
  /** Set for a start that the document has no message for. */
  readonly isUndocumented?: true;
}

/**
 * Clients, schedules and parent sagas bypass topics. Their events count as the first routed message that becomes the same
 * event in the chart, and an unrouted start as the machine's default command. A machine with neither a start event nor a
 * route for it has no message for its starts.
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
    const messages = new Map<string, Omit<DirectMessage, "machineId" | "sentAs">>();
    for (const { sink, topic, type, event } of routes) {
      const becomes = event ?? defaultEventName(type);
      const sentAs = becomes === start ? START_EVENT : becomes;
      if (sink === machineId && !messages.has(sentAs)) messages.set(sentAs, { topic, type });
    }
    if (!messages.has(START_EVENT)) {
      const type = `xsm.${machineId}.${start ?? START_EVENT}`;
      messages.set(START_EVENT, { topic: null, type, ...(!start && { isUndocumented: true }) });
    }
    return [...messages].map(([sentAs, message]) => ({ machineId, sentAs, ...message }));
  });
}
