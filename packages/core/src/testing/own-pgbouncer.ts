import { chmodSync, existsSync, writeFileSync } from "node:fs";
import path from "node:path";
import { hasProgram, startOwnServer } from "./own-server.ts";

/** Debian installs it outside an ordinary user's PATH. */
const PROGRAM = existsSync("/usr/sbin/pgbouncer") ? "/usr/sbin/pgbouncer" : "pgbouncer";

/** Whether PgBouncer is installed. */
export function hasPgBouncer(): Promise<boolean> {
  return hasProgram(PROGRAM);
}

/** Start PgBouncer with its default settings in front of a database's server. */
export async function startPgBouncer(
  databaseUrl: string,
  mode: "session" | "transaction",
): Promise<{ readonly url: string; stop(): Promise<void> }> {
  const url = new URL(databaseUrl);
  const server = await startOwnServer(PROGRAM, ({ port, folder }) => {
    const [users, config] = [path.join(folder, "users"), path.join(folder, "pgbouncer.ini")];
    const lines = [
      "[databases]",
      `* = host=${url.hostname} port=${url.port || 5432}`,
      "[pgbouncer]",
      "listen_addr = 127.0.0.1",
      `listen_port = ${port}`,
      "unix_socket_dir =",
      "auth_type = trust",
      `auth_file = ${users}`,
      `pool_mode = ${mode}`,
    ];
    writeFileSync(users, decodeURIComponent(`"${url.username}" "${url.password}"\n`));
    writeFileSync(config, lines.join("\n"));
    if (process.getuid?.() !== 0) return [config];
    chmodSync(folder, 0o755); // it refuses to run as root
    return ["--user", "nobody", config];
  });
  url.host = `127.0.0.1:${server.port}`;
  return { url: url.href, stop: server.stop };
}
