/**
 * Restate: a separate server with its own log, which calls a handler in this process. Each workflow is timed from its
 * request to the response, over keep-alive connections.
 *
 * Not provided in this setup: ordering per key (this is a plain service), a shared transaction with the application's
 * tables, published events.
 */
import { once } from "node:events";
import { createServer } from "node:http2";
import type { AddressInfo } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import type { Context } from "@restatedev/restate-sdk";
import { runInLoops } from "../contenders/closed-loops.ts";
import type { OpenContender } from "../contenders/contender.ts";
import { openHttpCalls } from "../contenders/http-calls.ts";
import { ADMIN, INGRESS, startRestate } from "./restate-server.ts";

const START_TRIES_MAX = 120;
const START_WAIT_MS = 250;
/**
 * The number of warm-up workflows: enough to reach every partition, so that each has a leader before the clock starts.
 */
const FIRST_RUNS = 200;

// Import the SDK only after this setup: it reads RESTATE_LOGGING when it loads, and needs `Promise.withResolvers`,
// which Node 20 lacks.
process.env.RESTATE_LOGGING = "ERROR";
if (!("withResolvers" in Promise)) Object.assign(Promise, { withResolvers });
const restate = await import("@restatedev/restate-sdk");

const fulfil = restate.service({
  name: "fulfil",
  handlers: {
    async run(context: Context, order: number) {
      const reserved = await context.run("reserve", async () => ({ order }));
      const charged = await context.run("charge", async () => ({ order: reserved.order }));
      return context.run("ship", async () => ({ order: charged.order }));
    },
  },
});

export const openContender: OpenContender = async ({ restateServer }) => {
  if (restateServer === undefined) throw new Error("restate needs its server");
  const server = await startRestate(restateServer);
  const endpoint = createServer(restate.createEndpointHandler({ services: [fulfil] }));
  await once(endpoint.listen(0, "127.0.0.1"), "listening");
  const uri = `http://127.0.0.1:${(endpoint.address() as AddressInfo).port}`;
  const http = openHttpCalls();
  const run = async (order: number) =>
    void (await http.call(`http://${INGRESS}/fulfil/run`, order));
  await onceStarted(() => http.call(`http://${ADMIN}/deployments`, { uri }));
  await onceStarted(() => runInLoops(FIRST_RUNS, 1, run));
  return {
    workflows: async (count, atOnce) => () => runInLoops(count, atOnce, run),
    alone: async () => () => run(0),
    serverCpuSeconds: server.cpuSeconds,
    async close() {
      http.close();
      endpoint.close();
      await server.stop();
    },
  };
};

async function onceStarted(ask: () => Promise<unknown>): Promise<unknown> {
  for (let tries = 1; tries < START_TRIES_MAX; tries += 1) {
    try {
      return await ask();
    } catch {
      await sleep(START_WAIT_MS);
    }
  }
  return ask();
}

function withResolvers() {
  const settlers = {};
  const promise = new Promise((resolve, reject) => Object.assign(settlers, { resolve, reject }));
  return { promise, ...settlers };
}
