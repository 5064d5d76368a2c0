import { makePrisma, type PrismaClient } from "@sagascope/database";
import type pg from "pg";
import { narrowSql } from "./narrow-sql.ts";

/** The two database clients, which share one connection pool. */
export interface DatabaseHandles {
  readonly pool: pg.Pool;
  readonly prisma: PrismaClient;
}

const CACHE_SIZE_MAX = 100; // the number of cached machine sets; limited because each holds its own Prisma client

const handlesByPool = new WeakMap<pg.Pool, Map<string, DatabaseHandles>>();

/** Read-only database handles that see only the rows of `machines`. They share the connections of `pool`. */
export function narrowDatabase(pool: pg.Pool, machines: readonly string[]): DatabaseHandles {
  const cache = handlesByPool.get(pool) ?? new Map<string, DatabaseHandles>();
  handlesByPool.set(pool, cache);
  const key = JSON.stringify([...machines].sort());
  const cached = cache.get(key);
  if (cached) return cached;
  if (cache.size >= CACHE_SIZE_MAX) cache.clear();
  const narrow = narrowPool(pool, machines);
  const handles = { pool: narrow, prisma: makePrisma(narrow) };
  cache.set(key, handles);
  return handles;
}

function narrowPool(pool: pg.Pool, machines: readonly string[]): pg.Pool {
  return new Proxy(pool, {
    get(target, key) {
      if (key === "query") return narrowQuery(target, machines);
      if (key === "connect") return async () => narrowClient(await target.connect(), machines);
      return bound(target, key);
    },
  });
}

function narrowClient(client: pg.PoolClient, machines: readonly string[]): pg.PoolClient {
  return new Proxy(client, {
    get: (target, key) => (key === "query" ? narrowQuery(target, machines) : bound(target, key)),
  });
}

type Query = (query: string | pg.QueryConfig, values?: unknown[]) => Promise<unknown>;

/**
 * Wrap `query` so that each statement passes through `narrowSql`. Supports only the promise form of `query`, not the
 * callback form.
 */
function narrowQuery(target: pg.Pool | pg.PoolClient, machines: readonly string[]): Query {
  return async (query, values) => {
    const { name: _otherText, ...config } =
      typeof query === "string" ? { text: query, values } : query;
    const text = narrowSql(config.text, machines);
    return target.query({ ...config, text, values: config.values ?? values });
  };
}

function bound<Target extends object>(target: Target, key: string | symbol): unknown {
  const value: unknown = Reflect.get(target, key, target);
  return typeof value === "function" ? value.bind(target) : value;
}
