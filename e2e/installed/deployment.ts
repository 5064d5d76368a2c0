import { randomBytes } from "node:crypto";
import { readFileSync } from "node:fs";
import path from "node:path";
import { type Browser, expect } from "@playwright/test";
import pg from "pg";
import { parse } from "yaml";
import { instancePage } from "../pages/instance-page.ts";
import { type Folder, freePort } from "./folder.ts";
import type { InImage } from "./image.ts";
import { signUp } from "./tutorial.ts";

interface Service {
  readonly command: readonly string[];
  readonly healthcheck?: { readonly test: readonly string[] };
}

/** Run the compose file's services and health checks as processes on an empty database, and process one booking. */
export async function runComposeFile(
  folder: Folder,
  browser: Browser,
  inImage: InImage = (command) => command,
): Promise<void> {
  const { services } = parse(folder.read("compose.production.yml"), { merge: true });
  const entrypoint = JSON.parse(/^ENTRYPOINT (.+)$/m.exec(folder.read("Dockerfile"))?.[1] ?? "");
  const env = {
    HOST: "127.0.0.1",
    SAGASCOPE_HEALTH_HOST: "127.0.0.1",
    DATABASE_URL: await createDatabase(folder, "production"),
    BETTER_AUTH_SECRET: randomBytes(32).toString("hex"),
    SAGASCOPE_SEAL_KEYS: await folder.run("node_modules/.bin/sagascope seal-keys new"),
  };
  const start = async ({ command, healthcheck }: Service) => {
    const port = await freePort(); // a free port per service, because unlike containers these processes share one network
    const line = (words: readonly string[]) =>
      words.map((word) => `"${word.replace(/428\d/, port)}"`).join(" ");
    // Signal the service by its process id, because buildah kills its command instead of passing a signal on.
    const script = `sh -c 'echo "pid $$"; exec "$@"' sh ${line([...entrypoint, ...command])}`;
    const running = folder.start(inImage(script, env), { env });
    const pid = Number((await running.waitFor(/pid \d+\n/)).slice("pid ".length));
    expect(pid, "the service must share this process namespace").toBeGreaterThan(1);
    const terminate = (): Promise<number | null> => {
      process.kill(pid, "SIGTERM");
      return running.exitCode();
    };
    if (healthcheck)
      await expect(() => folder.run(inImage(line(healthcheck.test.slice(1))))).toPass({
        timeout: 90_000,
      });
    return { ...running, port, terminate };
  };

  await (await start(services.migrate)).waitFor(/applied \d+/);
  const web = await start(services.console); // the console must become healthy before any worker runs
  const workers = await Promise.all(
    Array.from({ length: services.worker.deploy.replicas }, () => start(services.worker)),
  );
  const page = await signUp(browser, web);
  expect(await (await page.request.get("/api/health")).json()).toMatchObject({
    worker: { alive: 2 },
  });

  expect(await workers[0]?.terminate()).toBe(0);
  const token = await (
    await start({ command: ["token", "create", "--scope", "ingest", "--json"] })
  ).waitFor(/\{.+\}\n/);
  await folder.run(`PORT=${web.port} TOKEN=${JSON.parse(token).token} node send.mjs booking-9 USD`);
  await expect(async () => {
    await instancePage(page).openStatechart("booking", "booking-9");
    await expect(instancePage(page).state("completed")).toHaveAttribute("data-mark", "done");
  }).toPass({ timeout: 60_000 });
  await page.close();
  for (const service of [...workers.slice(1), web]) expect(await service.terminate()).toBe(0);
}

/** A new database on the server that `sagascope dev` runs. */
export function createDatabase(folder: Folder, name: string): Promise<string> {
  return createDatabaseIn(path.join(folder.dir, ".sagascope"), name);
}

/** {@link createDatabase} for the local stack that uses a data folder. */
export async function createDatabaseIn(dataDir: string, name: string): Promise<string> {
  const { databaseUrl } = JSON.parse(readFileSync(path.join(dataDir, "running.json"), "utf8"));
  const pool = new pg.Pool({ connectionString: databaseUrl });
  await pool.query(`CREATE DATABASE ${name}`).finally(() => pool.end());
  return new URL(`/${name}`, databaseUrl).href;
}
