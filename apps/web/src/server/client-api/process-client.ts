import type { Client } from "@sagascope/core";
import { displayClientOn } from "@sagascope/core/internal";
import { fromPgPrepared } from "@sagascope/core/postgres";
import type pg from "pg";
import { liveHub } from "../live/process-hub.ts";

const clients = new WeakMap<pg.Pool, Client>();

/** The client of a pool. Its waits are woken by the changes that the console listens for anyway. */
export function processClient(pool: pg.Pool): Client {
  const client =
    clients.get(pool) ??
    displayClientOn(fromPgPrepared(pool), async (onChange) => {
      const unsubscribe = liveHub().hub.subscribe(({ change }) =>
        onChange(change.everything || change.deadLetters ? undefined : change.instances),
      );
      return { close: async () => unsubscribe() };
    });
  clients.set(pool, client);
  return client;
}
