import type { Client } from "@sagascope/core";
import { clientOn, displayClientOn } from "@sagascope/core/internal";
import { fromPgPrepared } from "@sagascope/core/postgres";
import type pg from "pg";
import { liveHub } from "../live/process-hub.ts";

interface Clients {
  /** Masks the errors that a snapshot keeps. */
  readonly display: Client;
  readonly unmasked: Client;
}

const clientsByPool = new WeakMap<pg.Pool, Clients>();

/** The clients for a pool. The console's existing change listener wakes their waits for results. */
export function processClients(pool: pg.Pool): Clients {
  const clients = clientsByPool.get(pool) ?? {
    display: displayClientOn(fromPgPrepared(pool), subscribe),
    unmasked: clientOn(fromPgPrepared(pool), subscribe),
  };
  clientsByPool.set(pool, clients);
  return clients;
}

const subscribe: Parameters<typeof clientOn>[1] = async (onChange) => {
  const unsubscribe = liveHub().hub.subscribe(({ change }) =>
    onChange(change.everything || change.deadLetters ? undefined : change.instances),
  );
  return { close: async () => unsubscribe() };
};
