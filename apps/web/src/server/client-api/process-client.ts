import type { Client } from "@sagascope/core";
import {
  clientOn,
  displayClientOn,
  type FollowProgress,
  followProgressOn,
  fromPgPrepared,
} from "@sagascope/core/internal";
import type pg from "pg";
import { liveHub } from "../live/process-hub.ts";

interface Clients {
  /** A client that masks the errors stored in a snapshot. */
  readonly display: Client;
  readonly unmasked: Client;
  readonly followProgress: FollowProgress;
}

const clientsByPool = new WeakMap<pg.Pool, Clients>();

/** The cached clients for a pool. Calls that wait for a result are woken by the console's existing change listener. */
export function processClients(pool: pg.Pool): Clients {
  const clients = clientsByPool.get(pool) ?? {
    display: displayClientOn(fromPgPrepared(pool), subscribe),
    unmasked: clientOn(fromPgPrepared(pool), subscribe),
    followProgress: followProgressOn(fromPgPrepared(pool), subscribe),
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
