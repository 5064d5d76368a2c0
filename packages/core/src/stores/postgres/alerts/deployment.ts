import type { AlertMessage } from "../../../alerts/alert-channel.ts";
import type { Sql } from "../sql.ts";

const KEY = "console.address";

/** A console on a laptop, with its default address, must not replace the public one. */
const RECORD = `
  INSERT INTO sagascope.setting AS s (key, value) VALUES ('${KEY}', json_build_object('url', $1::text, 'isPublic', $2::boolean))
  ON CONFLICT (key) DO UPDATE SET value = excluded.value, updated_at = excluded.updated_at
  WHERE $2 OR s.value ->> 'isPublic' = 'false'`;

const READ = `
  SELECT (SELECT value ->> 'url' FROM sagascope.setting WHERE key = '${KEY}') AS "consoleUrl",
         (SELECT name FROM sagascope.share) AS share, current_database() AS database`;

interface Deployment {
  readonly consoleUrl: string | null;
  readonly share: string | null;
  readonly database: string;
}

/**
 * Store where browsers reach the console, so that workers can link to it too.
 *
 * @param isPublic - whether the address was configured, and is not the default
 */
export async function recordConsoleUrl(sql: Sql, url: string, isPublic: boolean): Promise<void> {
  await sql.query("record console address", RECORD, [new URL(url).origin, isPublic]);
}

export async function readDeployment(sql: Sql): Promise<Deployment> {
  const [row] = await sql.query<Deployment>("read deployment", READ);
  if (row === undefined) throw new Error("the deployment was not read"); // unreachable: the SELECT always returns one row
  return row;
}

/** Name the deployment in a message, and link to its console. */
export function withDeployment(
  message: AlertMessage,
  { consoleUrl, share, database }: Deployment,
): AlertMessage {
  const name = consoleUrl === null ? `database ${database}` : new URL(consoleUrl).host;
  return {
    ...message,
    deployment: share === null ? name : `${name}, share ${share}`,
    ...(consoleUrl !== null && { url: `${consoleUrl}${message.incident?.path ?? "/alerts"}` }),
  };
}
