import { PrismaPg } from "@prisma/adapter-pg";
import { ConfiguredClient } from "@sagascope/core/internal/migrations";
import type { Pool } from "pg";
import { PrismaClient } from "../generated/client.ts";

/**
 * A Prisma Client over node-postgres, reading the Postgres schema `sagascope`.
 *
 * @param database - a pool, which the caller must close, or a connection string, in which case the client creates its
 *   own pool and `$disconnect` closes it
 */
export function makePrisma(database: Pool | string): PrismaClient {
  const connection =
    typeof database === "string"
      ? { connectionString: database, Client: ConfiguredClient }
      : database;
  return new PrismaClient({ adapter: new PrismaPg(connection, { schema: "sagascope" }) });
}
