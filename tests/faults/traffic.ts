// The customers, the replies of the remote service, and an operator who acts while the faults go on.
import { setTimeout as delay } from "node:timers/promises";
import type { Broker } from "../../packages/core/src/brokers/broker.ts";
import { createEnvelope } from "../../packages/core/src/envelope/create-envelope.ts";
import { playOperator, retryNow } from "../engine/simulation/operator.ts";
import type { RemoteService } from "../engine/simulation/remote-service.ts";
import type { Order } from "../engine/simulation/scenario.ts";
import { playCustomer, type World } from "../engine/simulation/world.ts";
import { REAL_TICK_MS } from "./plan.ts";

export const SESSIONS = ["session-a", "session-b"] as const;
const SAY_EVERY_TICKS = 4;
const OPERATOR_EVERY_TICKS = 8;
/** For how long after its addition an order gets requests to retry now. */
const RECENT_TICKS = 40;

/** Traffic flows only while one of these methods runs, so a database outage between them leaves no send in doubt. */
export interface Traffic {
  /** Add orders, whose ticks count from the next one. */
  add(orders: readonly Order[]): void;
  /** Play ticks until the task has finished. */
  during<Result>(task: Promise<Result>): Promise<Result>;
  /** Play ticks until every customer has sent everything. */
  finish(): Promise<void>;
  /** @returns the number of replies that were sent */
  sendReplies(): Promise<number>;
  /** Each session was sent the numbers from 0 to below this one. */
  saidCount(): number;
}

export async function startTraffic(
  world: World,
  remote: RemoteService,
  broker: Broker,
): Promise<Traffic> {
  const firstTicks = new Map<Order, number>();
  let saidCount = 0;
  let tick = 0;
  let lastTick = 0;
  for (const name of SESSIONS) await world.backend.client.start("session", name, { name });

  const sendReplies = async (): Promise<number> => {
    const replies = remote.takeReplies();
    for (const reply of replies) await broker.publish("inbound", reply);
    return replies.length;
  };
  const say = async (): Promise<void> => {
    for (const n of [saidCount++, saidCount++])
      for (const subject of SESSIONS)
        await broker.publish(
          "inbound",
          createEnvelope({ type: "xsm.session.SAY", source: "/chat", subject, data: { n } }),
        );
  };
  const playTick = async (): Promise<void> => {
    for (const [order, firstTick] of firstTicks) await playCustomer(world, order, tick - firstTick);
    await sendReplies();
    if (tick % SAY_EVERY_TICKS === 0) await say();
    const watched = world.orders.filter(({ isWatched }) => isWatched);
    if (tick % OPERATOR_EVERY_TICKS === 0) await playOperator(world, watched);
    // One order per tick, because the commands accumulate while the workers are down.
    const recent = watched.filter(
      (order) => tick - (firstTicks.get(order) ?? -Infinity) < RECENT_TICKS,
    );
    await retryNow(
      world,
      recent.filter((_order, at) => at === tick % recent.length),
    );
    tick += 1;
  };

  return {
    add(orders) {
      for (const order of orders) {
        firstTicks.set(order, tick);
        lastTick = Math.max(lastTick, tick + (order.messages.at(-1)?.tick ?? order.startTick));
      }
    },
    async during(task) {
      const settled = Promise.allSettled([task]);
      do await playTick();
      while (!(await Promise.race([settled, delay(REAL_TICK_MS, false)])));
      return task;
    },
    async finish() {
      while (tick <= lastTick) await playTick();
    },
    sendReplies,
    saidCount: () => saidCount,
  };
}
