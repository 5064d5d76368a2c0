import { ConfiguredClient } from "@sagascope/core/internal";
import type { DatabasePassword } from "@sagascope/core/postgres";
import { describeDatabase } from "../../postgres-url.ts";
import { CannotStartError } from "./errors.ts";

const CONNECT_MS = 5_000;

/**
 * Check that a database is reachable. The error message names the server and database, never the password.
 *
 * @throws {CannotStartError} if it is unreachable or older than PostgreSQL 15
 */
export async function checkDatabase(
  databaseUrl: string,
  password?: DatabasePassword,
): Promise<void> {
  let client: ConfiguredClient | undefined;
  try {
    // Construct the client inside the `try`: the constructor reads the certificate files that the URL names, and throws
    // if one is missing.
    client = new ConfiguredClient({
      connectionString: databaseUrl,
      password,
      connectionTimeoutMillis: CONNECT_MS,
      query_timeout: CONNECT_MS,
    });
    await client.connect();
    const { rows } = await client.query<{ server_version_num: string }>("SHOW server_version_num");
    requireVersion(Number(rows[0]?.server_version_num));
  } catch (cause) {
    if (cause instanceof CannotStartError) throw cause;
    throw new CannotStartError(
      `database '${describeDatabase(databaseUrl)}' cannot be reached: ${reason(cause)}`,
      {
        cause,
      },
    );
  } finally {
    await client?.end().catch(() => {}); // the client may never have connected
  }
}

function requireVersion(version: number): void {
  if (version >= 150_000) return;
  const found = `${Math.floor(version / 10_000)}`;
  throw new CannotStartError(`database must be PostgreSQL 15 or newer, found ${found}`);
}

/**
 * The error's message. Unwraps the AggregateError, whose own message is empty, that results when several addresses
 * refuse the connection.
 */
function reason(error: unknown): string {
  const { errors } = error as Partial<AggregateError>;
  if (errors?.length) return reason(errors[0]);
  const { message, code } = error as NodeJS.ErrnoException;
  return message || code || "no reason given";
}
