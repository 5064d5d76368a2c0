import type { Sql } from "@sagascope/core/postgres";
import { type Admitted, admitToken } from "../access/admit.ts";
import type { RequestHeaders } from "../http/api-exchange.ts";
import { IngestRefusedError } from "./errors.ts";

/**
 * Require a bearer token that may publish to this topic.
 *
 * @throws {IngestRefusedError} 401 for a missing or invalid token, 403 for one that may not publish here
 */
export async function requireToken(
  sql: Sql,
  headers: RequestHeaders,
  topic: string,
): Promise<Admitted> {
  const entry = await admitToken("/api/events/[topic]", sql, headers, { topic });
  if (entry.kind === "admitted") return entry;
  throw new IngestRefusedError(entry.status, entry.message, { field: "authorization" });
}
