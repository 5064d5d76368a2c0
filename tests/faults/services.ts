// The providers and destinations. They run in the test's process, so no fault of a worker affects their books.
import { EventEmitter, once } from "node:events";
import http from "node:http";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import { setTimeout as delay } from "node:timers/promises";
import type { ServiceCall } from "../../packages/core/src/charts/logic.ts";
import { systemTimers, type Timers } from "../../packages/core/src/kernel/clock.ts";
import { findOrder } from "../engine/simulation/children.ts";
import { createProviders, type Providers } from "../engine/simulation/providers.ts";
import { createRemoteService, type RemoteService } from "../engine/simulation/remote-service.ts";
import { type Order, type Step, stepsUpTo, TICK_MS } from "../engine/simulation/scenario.ts";
import { type Books, openBooks, type Request } from "../engine/undo/bank/books.ts";
import { PROBE, REAL_TICK_MS } from "./plan.ts";

/**
 * A provider that hangs drops the connection after this long, which is beyond every timeout. Otherwise a call that
 * ignores its signal would occupy its worker and its limit for up to a minute.
 */
const HANG_MS = 10 * REAL_TICK_MS;

/** The request bodies, by path. */
export interface Posts {
  readonly call: {
    readonly step: string;
    readonly isCompensation: boolean;
    readonly call: Partial<ServiceCall>;
  };
  readonly booking: Request;
  readonly command: string;
  readonly relay: readonly string[];
  readonly feed: readonly string[];
  readonly closing: { readonly scheduledFor: string; readonly key: string };
}

/** Withholds the answers to probes and to the relay, so that a fault finds both in flight. */
export interface Hold {
  readonly waiting: { readonly path: "call" | "relay"; readonly pid: number }[];
  release(): void;
}

export interface Services {
  readonly url: string;
  readonly providers: Providers;
  readonly remote: RemoteService;
  /** The bank's books of the bookings that are undone. */
  readonly books: Books;
  /** The ids of the events that each destination accepted, in the order of their first arrival. */
  readonly received: Readonly<Record<"relay" | "feed", ReadonlySet<string>>>;
  readonly closings: readonly Posts["closing"][];
  /** While true, the destinations of the relays and the feed drop every connection. */
  isDestinationDown: boolean;
  hold(): Hold;
  /** The number of delayed effects and answers that are still to come. */
  delayedCount(): number;
  close(): void;
}

export async function startServices(
  seed: number,
  orders: Order[],
  familyOrders: Order[],
): Promise<Services> {
  let delayedCount = 0;
  const timers: Timers = {
    after(delayMs, run) {
      delayedCount += 1;
      return systemTimers.after((delayMs / TICK_MS) * REAL_TICK_MS, () => {
        delayedCount -= 1;
        run();
      });
    },
  };
  const providers = createProviders(seed, timers, Date.now);
  const remote = createRemoteService([orders, familyOrders], providers, Date.now);
  const received = { relay: new Set<string>(), feed: new Set<string>() };
  const closings: Posts["closing"][] = [];
  const books = openBooks(Date.now);
  let released: Promise<unknown> | undefined;
  let passHold: ((request: Hold["waiting"][number]) => Promise<void>) | undefined;

  const handlers: { [Path in keyof Posts]: (body: Posts[Path], pid: number) => Promise<unknown> } =
    {
      async call({ step: name, isCompensation, call }, pid) {
        const orderIn = (list: Order[]) => findOrder(list, call.subject ?? "", call.context?.input);
        const order = (orderIn(orders) ?? orderIn(familyOrders)) as Order;
        const steps = stepsUpTo(order.saga).flatMap((one) => [one, one.notify ?? one]);
        const step = steps.find((one) => one.name === name && !one.child) as Step;
        const whole = { ...call, signal: new AbortController().signal } as ServiceCall;
        const behaviour = await Promise.race([
          providers.call({ isRemote: true }, order, step, isCompensation, whole),
          delay(HANG_MS, "losesAnswer", { ref: false }),
        ]);
        if (order.saga === PROBE) await passHold?.({ path: "call", pid });
        return behaviour;
      },
      async booking(request) {
        books.requests.push({ ...request, atMs: Date.now(), hasFailed: false });
        const id = books.apply(request);
        // A refund is answered only after the fault has struck.
        if (request.kind === "refund")
          await Promise.race([released, delay(HANG_MS, undefined, { ref: false })]);
        return id;
      },
      command: (envelope) => remote.receive({ envelope }),
      async relay(ids, pid) {
        for (const id of ids) received.relay.add(id);
        // The wait is bounded, because a worker that must isolate a suspect first waits for its relay deliveries.
        await Promise.race([
          passHold?.({ path: "relay", pid }),
          delay(2 * HANG_MS, undefined, { ref: false }),
        ]);
      },
      async feed(ids) {
        for (const id of ids) received.feed.add(id);
      },
      closing: async (closing) => void closings.push(closing),
    };

  const server = http.createServer({ keepAliveTimeout: 3_600_000 }, async (request, response) => {
    const [, path = "", pid] = (request.url ?? "").split("/");
    const body = await json(request).catch(() => undefined); // the worker may die while it sends
    const isDown = services.isDestinationDown && ["command", "relay", "feed"].includes(path);
    if (body === undefined || isDown) response.destroy();
    else response.end(await handlers[path as keyof Posts](body as never, Number(pid)));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");

  const services: Services = {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    providers,
    remote,
    books,
    received,
    closings,
    isDestinationDown: false,
    hold() {
      const waiting: (Hold["waiting"][number] & { resume(): void })[] = [];
      passHold = (request) => new Promise((resume) => waiting.push({ ...request, resume }));
      const signals = new EventEmitter();
      released = once(signals, "release");
      return {
        waiting,
        release() {
          passHold = undefined;
          signals.emit("release");
          for (const { resume } of waiting) resume();
        },
      };
    },
    delayedCount: () => delayedCount,
    close: () => server.close().closeAllConnections(),
  };
  return services;
}
