import path from "node:path";
import { defineConfig } from "prisma/config";

const here = import.meta.dirname;

// Use the WebAssembly schema engine from npm, because Prisma's CLI would otherwise download a native one on each
// command.
process.env.PRISMA_SCHEMA_ENGINE_BINARY ??= path.join(here, "tools/schema-engine.mjs");

/** Configuration for the Prisma CLI only. At run time the URL is passed to `makePrisma` and `migrate`. */
export default defineConfig({
  schema: path.join(here, "schema.prisma"),
  migrations: { path: path.join(here, "migrations") },
  datasource: { url: inSagascopeSchema(process.env.DATABASE_URL) },
});

/** Set the URL's schema to `sagascope`, which holds all tables and Prisma's own record of migrations. */
function inSagascopeSchema(databaseUrl: string | undefined): string {
  const url = new URL(databaseUrl ?? "postgresql://postgres@127.0.0.1:5432/sagascope");
  url.searchParams.set("schema", "sagascope");
  return url.href;
}
