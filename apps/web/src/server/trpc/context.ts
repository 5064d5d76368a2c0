import { findTokenGrant, type TokenGrant } from "@sagascope/core/internal";
import { fromPg } from "@sagascope/core/postgres";
import type { PrismaClient } from "@sagascope/database";
import type pg from "pg";
import type { Actor } from "../access/actor.ts";
import { findActor } from "../auth/find-actor.ts";
import { findTokenActor } from "../auth/find-token-actor.ts";
import { createKnownActors, type KnownActors } from "../auth/known-actors.ts";
import { database } from "../database/database.ts";
import { consoleUrl, env } from "../env.ts";
import { bearerOf } from "../http/bearer.ts";
import { clientAddress, countedAddress } from "../http/client-address.ts";
import type { InstanceWatch } from "../live/instance-watch.ts";
import type { LiveHub } from "../live/live-hub.ts";
import { liveHub } from "../live/process-hub.ts";
import type { ReadCache } from "../live/read-cache.ts";

/** The actor cache is stored on the global object to survive hot reloads, like the database pool. */
const holder = globalThis as typeof globalThis & { sagascopeActors?: KnownActors };

function knownActors(): KnownActors {
  holder.sagascopeActors ??= createKnownActors(database().prisma);
  return holder.sagascopeActors;
}

export interface Context {
  /** Identifies this request in responses and in the log. */
  readonly requestId: string;
  /** The client's address for rate limiting, or `unknown`. */
  readonly address: string;
  readonly actor: Actor | undefined;
  /** Look up the actor again, for streams that outlive the request. */
  readonly findActor: () => Promise<Actor | undefined>;
  /** Like `findActor`, but bypassing the one-second cache. For results that a page keeps while it is open. */
  readonly findActorNow: () => Promise<Actor | undefined>;
  /** Look up the request's API token, even if its scopes grant no console role. */
  readonly findToken?: () => Promise<TokenGrant | undefined>;
  readonly consoleUrl?: string;
  readonly prisma: PrismaClient;
  readonly pool: pg.Pool;
  readonly hub: LiveHub;
  readonly instanceWatch: InstanceWatch;
  readonly reads: ReadCache;
}

export async function createContext({ headers }: { readonly headers: Headers }): Promise<Context> {
  const { hub, instanceWatch, reads } = liveHub();
  const db = database();
  const token = bearerOf(headers);
  // A bearer token takes precedence: any session cookie is ignored.
  const findActorUncached = () =>
    token === undefined ? findActor(headers) : findTokenActor(fromPg(db.pool), token);
  const findActorCached = () =>
    token === undefined ? knownActors().of(headers, findActorUncached) : findActorUncached();
  return {
    requestId: crypto.randomUUID().slice(0, 8),
    address: countedAddress(clientAddress(headers, env().SAGASCOPE_PROXIES)),
    actor: await findActorCached(),
    findActor: findActorCached,
    findActorNow: findActorUncached,
    findToken: async () =>
      token === undefined ? undefined : findTokenGrant(fromPg(db.pool), token),
    consoleUrl: consoleUrl(),
    ...db,
    hub,
    instanceWatch,
    reads,
  };
}
