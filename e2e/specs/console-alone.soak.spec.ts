import { spawn } from "node:child_process";
import { once } from "node:events";
import pg from "pg";
import { findFreePort } from "../../apps/worker/src/services/processes/free-port.ts";
import { consoleProgram } from "../../apps/worker/src/services/up/programs.ts";
import { NEXT_ENV } from "../../apps/worker/src/services/up/stack-settings.ts";
import { migrate } from "../../prisma/src/migrate.ts";
import { databaseUrlOf } from "../fixtures/database.ts";
import { expect, test } from "../fixtures/test.ts";
import { ROOT } from "../fixtures/test-stack.ts";

const NAME = "console_alone";

test("the production console server takes over alert evaluation when no worker runs, and answers /api/events without the Next.js router", async ({
  testStack,
}) => {
  const admin = new pg.Pool({ connectionString: databaseUrlOf(testStack), max: 1 });
  await admin.query(`CREATE DATABASE ${NAME}`);
  const url = Object.assign(new URL(databaseUrlOf(testStack)), { pathname: `/${NAME}` }).href;
  await migrate(url);
  const pool = new pg.Pool({ connectionString: url, max: 1 }).on("error", () => undefined);
  const port = await findFreePort();
  const env = {
    ...NEXT_ENV,
    DATABASE_URL: url,
    BETTER_AUTH_SECRET: "a secret of a test that is long enough",
  };
  const server = spawn(process.execPath, consoleProgram({ port, host: "127.0.0.1" }, ROOT).args, {
    env: env as NodeJS.ProcessEnv,
    stdio: "ignore",
  });
  const ended = once(server, "exit");
  try {
    const leader = async () =>
      (await pool.query("SELECT owner FROM sagascope.alert_watch")).rows[0]?.owner ?? "";
    await expect.poll(leader, { timeout: 60_000 }).toContain(`console:${server.pid}:`);

    await expect(async () => {
      const response = await fetch(`http://127.0.0.1:${port}/api/events/orders`, {
        method: "POST",
      });
      expect(response.status).toBe(401);
      expect(response.headers.get("vary")).toBeNull(); // the Next.js router would add a Vary header to every response
    }).toPass({ timeout: 30_000 });
  } finally {
    server.kill();
    await ended;
    await pool.end();
    await admin.query(`DROP DATABASE ${NAME} WITH (FORCE)`);
    await admin.end();
  }
});
