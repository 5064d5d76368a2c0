import { packageIn, withoutPackage } from "../operations/diagnosis/short-types.ts";
import { spanText } from "../operations/diagnosis/usually-text.ts";
import { receiverText } from "../receivers/receiver-text.ts";
import type { EngineFacts, ListedStall } from "./engine-facts.ts";
import type { EngineProblem } from "./engine-problem.ts";

/** Every release knows these harms, so an earlier one can send and end the alert. */
const HARM_OF_LEVEL = { new: undefined, warning: "delayed", page: "stalled" } as const;

/** The stalls of observed orders. Their text names no order, because erasure cannot reach a sent notification. */
export function stalledOrders({ stalls = [] }: EngineFacts): EngineProblem[] {
  const typePackage = packageIn(stalls);
  return stalls.map((stall): EngineProblem => {
    const { key, level, count, ageMs, receiver, after } = stall;
    const shown = withoutPackage(stall, typePackage);
    return {
      ...{ kind: "stalled-orders", key: `stall ${key}`, stall, count, ageMs },
      ...{ label: headlineOf(shown), name: "", detail: evidenceOf(shown) },
      place: receiver
        ? `receiver ${receiver.name}`
        : `orders after ${[after.service, after.event].filter(Boolean).join(" › ")}`,
      link: { label: "Quiet orders", path: "/choreography?quiet=1" },
      owners: [...stall.projects, receiver?.name, after.service, after.topic].flatMap(
        (name) => name ?? [],
      ),
      harm: HARM_OF_LEVEL[level],
      action: actionOf(stall),
    };
  });
}

function headlineOf({ count, receiver, isInQueue, after, hasOpeningHours }: ListedStall): string {
  const orders = `${count.toLocaleString("en-US")} ${count === 1 ? "order is" : "orders are"}`;
  if (receiver && isInQueue) return `${orders} waiting for ${receiverText(receiver)}.`;
  return `${orders} ${hasOpeningHours ? "" : "possibly "}quiet after ${after.event}.`;
}

function evidenceOf(stall: ListedStall): string {
  const { receiver, isInQueue, after, next, usualMs, hasOpeningHours } = stall;
  return [
    next && usualMs !== undefined
      ? `${next.event} usually follows ${after.event} within ${spanText(usualMs, Math.ceil)}.`
      : `The last event was ${after.event}.`,
    !isInQueue && receiver && `That event goes to ${receiverText(receiver)}.`,
    !isInQueue && !hasOpeningHours && "Opening hours are not known until a week has been observed.",
  ]
    .filter(Boolean)
    .join(" ");
}

function actionOf({ receiver, isInQueue, next }: ListedStall): string {
  if (!receiver || !isInQueue)
    return `Check the service that sends ${next?.event ?? "the next event"}: its log, and its dead letters.`;
  return receiver.reading?.noConsumerMs === undefined
    ? `Check whether the consumers of ${receiver.address} hang or are too few.`
    : `Start the service that ${receiver.broker === "kafka" ? "has the consumer group" : "consumes"} ${receiver.address}. If it has been retired, remove its receiver.`;
}
