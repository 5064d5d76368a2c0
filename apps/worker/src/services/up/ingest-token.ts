import { chmodSync, existsSync, readFileSync, writeFileSync } from "node:fs";
import { createApiToken, verifyApiToken } from "@sagascope/core/internal";
import { fromPg } from "@sagascope/core/postgres";
import type { Pool } from "pg";

/**
 * An ingest token for the demo and `npm run traffic`. Reuses the token in `file` while it is valid; otherwise creates
 * one and saves it there, readable only by its owner.
 */
export async function ensureIngestToken(pool: Pool, file: string): Promise<string> {
  const sql = fromPg(pool);
  const saved = existsSync(file) ? readFileSync(file, "utf8").trim() : undefined;
  if (saved && (await verifyApiToken(sql, saved, "ingest"))) return saved;
  const { token } = await createApiToken(sql, {
    name: "local traffic",
    scopes: ["ingest"],
    createdBy: "sagascope up",
  });
  writeFileSync(file, `${token}\n`, { mode: 0o600 });
  chmodSync(file, 0o600);
  return token;
}
