import {
  CONSOLE_POOL,
  isPasswordRejected,
  openCheckedPool,
  whenReleaseIsRefused,
} from "@sagascope/core/internal";
import type { AnswerPatience } from "@sagascope/core/postgres";
import { makePrisma, type PrismaClient } from "@sagascope/database";
import type pg from "pg";
import { env } from "../env.ts";

/** The console's two database clients, which share one connection pool. */
export interface Database {
  readonly pool: pg.Pool;
  readonly prisma: PrismaClient;
}

/**
 * The database is stored on the global object so that a hot reload, which re-evaluates this module, does not open a
 * second pool.
 */
const holder = globalThis as typeof globalThis & {
  sagascopeDatabase?: Database;
  /** Set by `serve/main.mjs`: logs the reason, stops the server and exits with 1. */
  sagascopeFail?: (reason: string) => void;
  /** Called by `serve/main.mjs` for `/livez`. */
  sagascopeIsPasswordRejected?: () => boolean;
};

/** This process's database; connects at the first query, never at import. */
export function database(): Database {
  if (holder.sagascopeDatabase === undefined) {
    holder.sagascopeDatabase = openDatabase(env().DATABASE_URL);
    holder.sagascopeIsPasswordRejected = () => isPasswordRejected(env().DATABASE_URL);
    const refused = whenReleaseIsRefused(holder.sagascopeDatabase.pool);
    refused.addEventListener("abort", () => holder.sagascopeFail?.(refused.reason.message));
  }
  return holder.sagascopeDatabase;
}

/** Create a pool and a Prisma client. Exported for tests. */
export function openDatabase(connectionString: string, patience?: AnswerPatience): Database {
  const pool = openCheckedPool(connectionString, { ...CONSOLE_POOL, ...patience });
  return { pool, prisma: makePrisma(pool) };
}
