import type { DatabasePassword } from "../../../ports/database-password.ts";
import { ConfiguredClient, hasSharedSession } from "./configured-client.ts";

const ROUNDS = 3;
const ANSWER_MS = 5_000;

/**
 * Whether a connected client keeps its server session, as LISTEN requires. Behind a pooler, this is tested by
 * alternating queries with a second client: in transaction mode the two clients share a session or switch sessions. A
 * wrong result only costs latency, because notifications are always backed by polling.
 */
export async function canListen(
  client: ConfiguredClient,
  connectionString: string,
  password?: DatabasePassword,
): Promise<boolean> {
  if (!hasSharedSession(client.connection)) return true;
  const other = new ConfiguredClient({ connectionString, password, query_timeout: ANSWER_MS });
  await other.connect();
  try {
    const own = await backendPid(client);
    for (let round = 0; round < ROUNDS; round += 1) {
      if ((await backendPid(client)) !== own || (await backendPid(other)) === own) return false;
    }
    return true;
  } finally {
    await other.end();
  }
}

async function backendPid(client: ConfiguredClient): Promise<number | undefined> {
  return (await client.query<{ pid: number }>("SELECT pg_backend_pid() AS pid")).rows[0]?.pid;
}
