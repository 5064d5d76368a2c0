import { EmbeddedPostgresError } from "./errors.ts";

/** The operating system user that Postgres runs as. */
export interface ServerUser {
  readonly uid: number;
  readonly gid: number;
}

/** Common unprivileged users. `postgres` exists if Postgres was ever installed on the system. */
const CANDIDATES = ["postgres", "nobody"];

/**
 * Postgres refuses to run as root, so under root pick an existing unprivileged user. For any other user, returns
 * `undefined`: Postgres runs as that user.
 *
 * @param uid - the current user's id; undefined on platforms without user ids
 * @param passwd - the contents of `/etc/passwd`
 * @throws {EmbeddedPostgresError} if running as root and none of the candidate users exists
 */
export function chooseServerUser(uid: number | undefined, passwd: string): ServerUser | undefined {
  if (uid !== 0) return undefined;
  const rows = passwd.split("\n").map((line) => line.split(":"));
  for (const name of CANDIDATES) {
    const row = rows.find(([user]) => user === name);
    if (row) return { uid: Number(row[2]), gid: Number(row[3]) };
  }
  throw new EmbeddedPostgresError(
    `cannot run as root, and none of the users ${CANDIDATES.join(", ")} exists`,
  );
}
