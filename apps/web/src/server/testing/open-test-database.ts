import { createTestDatabase } from "@sagascope/core/internal/testing";
import { makePrisma, type PrismaClient } from "@sagascope/database";
import type pg from "pg";

/** A migrated database for one test file, with the console's two clients. */
export interface WebTestDatabase {
  readonly url: string;
  readonly pool: pg.Pool;
  readonly prisma: PrismaClient;
  drop(): Promise<void>;
}

/** Clone a database from the template; `drop` it in `afterAll`. */
export async function openTestDatabase(
  options?: Parameters<typeof createTestDatabase>[0],
): Promise<WebTestDatabase> {
  const { url, pool, drop } = await createTestDatabase(options);
  // As in the console's pool: compiling its status queries takes far longer than running them.
  await pool.query(
    `ALTER DATABASE "${new URL(url).pathname.slice(1)}" SET jit = off; SET jit = off`,
  );
  return { url, pool, prisma: makePrisma(pool), drop };
}
