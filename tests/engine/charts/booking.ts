// Runs a machine whose calls the test ends one by one, in either store.

import { setImmediate as turn } from "node:timers/promises";
import { vi } from "vitest";
import type { Service, ServiceCall } from "../../../packages/core/src/charts/logic.ts";
import type { JsonObject } from "../../../packages/core/src/kernel/json.ts";
import type { MachineDefinition } from "../../../packages/core/src/projects/project.ts";
import { openShop } from "../pending/shop.ts";
import type { Backend } from "../simulation/worker.ts";

interface Call {
  readonly idempotencyKey: string;
  readonly input: unknown;
  readonly signal: AbortSignal;
  resolve(result: JsonObject): void;
  reject(error: unknown): void;
}

/** A booking that leaves `charging` for the state that an event names. The test ends each call. */
export function bookingOf(
  service: Service,
  settings: Partial<MachineDefinition>,
): MachineDefinition {
  const invoke = (src: string, onDone: string) => ({ src, onDone, onError: "ended" });
  const on = { END: "ended", REST: "resting", UNDO: "refunding", RETRY: "backoff" };
  const states = {
    charging: { invoke: invoke("charge", "ended"), on },
    backoff: { after: { 5000: "charging" }, on: { END: "ended" } },
    refunding: { invoke: invoke("refund", "ended") },
    resting: { after: { 86400000: "ended" } },
    ended: { type: "final" },
  };
  const services = { charge: service, refund: service };
  return { chart: { id: "order", initial: "charging", states }, logic: { services }, ...settings };
}

export async function openBooking(
  backend: Backend,
  settings: Partial<MachineDefinition> = {},
  machineOf = bookingOf,
) {
  const calls: Call[] = [];
  const service = ({ signal, idempotencyKey, input }: ServiceCall) =>
    new Promise<JsonObject>((resolve, reject) =>
      calls.push({ signal, idempotencyKey, input, resolve, reject }),
    );
  // Counts the store's requests in flight, so that a test can wait until a late outcome has been judged.
  let busy = 0;
  const counted = <Store extends object>(store: Store): Store =>
    new Proxy(store, {
      get(target, name) {
        const method: unknown = Reflect.get(target, name);
        if (typeof method !== "function" || name === "firstKeyTag") return method;
        return async (...args: unknown[]) => {
          busy += 1;
          try {
            return await method(...args);
          } finally {
            busy -= 1;
          }
        };
      },
    });
  const storesOf: Backend["storesOf"] = (worker) => {
    const stores = backend.storesOf(worker);
    return { ...stores, lanes: counted(stores.lanes), effects: counted(stores.effects) };
  };
  // No round waits for a call.
  const sleepers = { count: () => Number.POSITIVE_INFINITY, onSleep: () => undefined };
  const shop = await openShop({ ...backend, storesOf, sleepers }, machineOf(service, settings));
  const pass = async (ms = 0): Promise<void> => {
    for (const step of [0, ms, 0]) {
      await shop.pass(step);
      await turn();
      await vi.waitUntil(() => busy === 0, { timeout: 30_000, interval: 1 });
    }
  };
  await shop.client.start("order", "o-1");
  await pass();
  return {
    ...shop,
    pass,
    calls,
    send: (type: string) => shop.client.send("order", "o-1", { type }).then(() => pass()),
    async end(index: number, error?: unknown): Promise<void> {
      if (error === undefined) calls[index]?.resolve({ id: "ch_1" });
      else calls[index]?.reject(error);
      await pass();
    },
  };
}
