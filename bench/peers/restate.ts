/**
 * Restate: a server of its own with its own log, which calls a handler in this process. The time of each workflow is from its request
 * to the answer, over connections that are kept.
 *
 * Not promised here: order per key (a plain service), one transaction with the application's own tables, published events.
 */
import { once } from "node:events";
import { Agent, type IncomingMessage, request } from "node:http";
import { createServer } from "node:http2";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import type { Context } from "@restatedev/restate-sdk";
import { runInLoops } from "../contenders/closed-loops.ts";
import type { OpenContender } from "../contenders/contender.ts";
import { ADMIN, INGRESS, startRestate } from "./restate-server.ts";

const START_TRIES_MAX = 120;
const START_WAIT_MS = 250;
/** Enough to meet each partition, so that all have a leader before the clock starts. */
const FIRST_RUNS = 200;

// The SDK reads the one as it loads, and needs the other, which Node 20 lacks.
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
  const agent = new Agent({ keepAlive: true });
  const run = (order: number) => post(agent, `http://${INGRESS}/fulfil/run`, order);
  await onceStarted(() => post(agent, `http://${ADMIN}/deployments`, { uri }));
  await onceStarted(() => runInLoops(FIRST_RUNS, 1, run));
  return {
    workflows: async (count, atOnce) => () => runInLoops(count, atOnce, run),
    alone: async () => () => run(0),
    serverCpuSeconds: server.cpuSeconds,
    async close() {
      agent.destroy();
      endpoint.close();
      await server.stop();
    },
  };
};

/** By `node:http`: `fetch` would cost this process more than the workflow does. */
async function post(agent: Agent, url: string, body: unknown): Promise<void> {
  const headers = { "content-type": "application/json" };
  const sent = request(url, { method: "POST", agent, headers }).end(JSON.stringify(body));
  const [response] = (await once(sent, "response")) as [IncomingMessage];
  const answer = await text(response);
  const { statusCode = 500 } = response;
  if (statusCode >= 300) throw new Error(`${url} answered ${statusCode}: ${answer}`);
}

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
