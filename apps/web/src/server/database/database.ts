import { CONSOLE_POOL } from "@sagascope/core/internal";
import { type AnswerPatience, openPool } from "@sagascope/core/postgres";
import { makePrisma, type PrismaClient } from "@sagascope/database";
import type pg from "pg";
import { env } from "../env.ts";

/** The console's two doors to one pool of connections. */
export interface Database {
  readonly pool: pg.Pool;
  readonly prisma: PrismaClient;
}

/** Kept on the global object: a hot reload evaluates this module again, and must not open a second pool. */
const holder = globalThis as typeof globalThis & { sagascopeDatabase?: Database };

/** This process's database; connects at the first query, never at import. */
export function database(): Database {
  holder.sagascopeDatabase ??= openDatabase(env().DATABASE_URL);
  return holder.sagascopeDatabase;
}

/** Exported for its test. */
export function openDatabase(connectionString: string, patience?: AnswerPatience): Database {
  const pool = openPool(connectionString, { ...CONSOLE_POOL, ...patience });
  return { pool, prisma: makePrisma(pool) };
}
