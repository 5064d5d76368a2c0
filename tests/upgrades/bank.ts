// The services of `shop-project.ts`. They run in the test's process, apply each key once, and keep their own books.
import { EventEmitter, once } from "node:events";
import http from "node:http";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import { setTimeout as delay } from "node:timers/promises";
import type { BankRequest } from "./shop-project.ts";

/** Large enough that a database which may store references does so from an order's third step. */
const RECEIPT = { terms: "x".repeat(1_200) };

export type Fault = "decline" | "throttle" | "lose response" | "lose one response";

export interface Bank {
  /** The URL for the workers of a release. */
  urlFor(release: string): string;
  /** How the services fail, by order and then by service. Delete an entry to end the fault. */
  readonly faults: Map<string, Readonly<Record<string, Fault>>>;
  readonly requests: readonly (BankRequest & { readonly release: string })[];
  /** Resolves when a request of a release's worker arrives, before it is answered. */
  nextRequestOf(release: string): Promise<unknown>;
  /** The services that an order has in effect, sorted. One that was undone twice appears as "undo NAME". */
  effectsOf(order: string): string[];
  close(): void;
}

export async function startBank(latencyMs = 0): Promise<Bank> {
  const faults: Bank["faults"] = new Map();
  const requests: Bank["requests"][number][] = [];
  const books = new Map<string, BankRequest>();
  const arrivals = new EventEmitter();
  const server = http.createServer({ keepAliveTimeout: 3_600_000 }, async (request, response) => {
    const call = (await json(request).catch(() => undefined)) as BankRequest | undefined;
    if (call === undefined) return response.destroy(); // the worker was killed while it sent
    const release = request.url?.slice(1) ?? "";
    requests.push({ ...call, release });
    arrivals.emit(release);
    const fault = faults.get(call.order)?.[call.service];
    const isKnown = books.has(call.key);
    if (!isKnown && fault === "decline") return response.writeHead(402).end();
    if (fault === "throttle") return response.writeHead(429).end();
    if (call.service !== "lookup") books.set(call.key, call);
    await delay(latencyMs);
    if (fault === "lose response" || (fault === "lose one response" && !isKnown))
      return response.destroy();
    const found = isKnown ? { found: "applied", result: {} } : { found: "nothing" };
    return response.end(JSON.stringify(call.service === "lookup" ? found : RECEIPT));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  return {
    urlFor: (release) => `http://127.0.0.1:${(server.address() as AddressInfo).port}/${release}`,
    faults,
    requests,
    nextRequestOf: (release) => once(arrivals, release),
    effectsOf(order) {
      const own = [...books.values()].filter((call) => call.order === order);
      const steps = own.filter(({ undoes }) => undoes === undefined);
      const inEffect = new Map(steps.map(({ key, service }) => [key, service]));
      const extra = own.filter(({ undoes = "" }) => books.has(undoes) && !inEffect.delete(undoes));
      return [...inEffect.values(), ...extra.map(({ service }) => service)].toSorted();
    },
    close: () => server.close().closeAllConnections(),
  };
}
