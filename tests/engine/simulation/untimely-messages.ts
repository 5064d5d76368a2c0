// Customers whose messages come before their order's start, twice, or long after their wait has begun.

import type { Case } from "./case.ts";
import { createDice, type Order } from "./scenario.ts";

/** The latest tick of any message, counted from its order's start. */
const LATE_TICKS = 12;

/** It draws from dice of its own, so the order's other choices stay as they are. */
export function withUntimelyMessages(order: Order, lastTick = Number.POSITIVE_INFINITY): Order {
  const { subject, saga, startTick } = order;
  const dice = createDice("untimely", subject, startTick);
  const messages = [...order.messages];
  for (const { name: wait } of saga.stages.filter(({ kind }) => kind === "wait")) {
    const at = messages.findIndex((message) => message.wait === wait);
    const first = messages[at];
    if (first === undefined) {
      const tick = Math.min(startTick + LATE_TICKS, lastTick);
      messages.push({ kind: "paid", wait, id: `${subject}-${wait}-late`, tick });
    } else if (startTick > 0 && dice.chance(0.25))
      messages[at] = { ...first, tick: Math.max(0, startTick - dice.int(1, 2)) };
    else if (dice.chance(0.4)) messages[at] = { ...first, isClickedTwice: true };
  }
  return { ...order, messages: messages.sort((first, second) => first.tick - second.tick) };
}

/** The second click has no id, so its dead letter would name none of the order's messages. */
export function* doubleClicksNeedNoOperator({ order, context, letters }: Case): Iterable<string> {
  const isOwn = (id?: string) => order.messages.some((message) => message.id === id);
  for (const { id, kind, wait = "", isClickedTwice } of order.messages) {
    if (!isClickedTwice || context.results[wait]?.id !== id) continue;
    if (letters.some((one) => one.eventType === `${wait}_${kind}` && !isOwn(one.envelopeId)))
      yield `the second click on ${id} is a dead letter`;
  }
}
