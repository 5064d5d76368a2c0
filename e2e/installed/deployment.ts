import type { SpawnOptions } from "node:child_process";
import { randomBytes } from "node:crypto";
import { cpSync } from "node:fs";
import path from "node:path";
import { type Browser, expect } from "@playwright/test";
import pg from "pg";
import { parse } from "yaml";
import { instancePage } from "../pages/instance-page.ts";
import { type Folder, freePort } from "./folder.ts";
import { signUp } from "./tutorial.ts";

const NOBODY = { uid: 65_534, gid: 65_534 };

/** Stands in for a Docker image: a folder, a user and an environment. */
export interface Image extends Pick<SpawnOptions, "uid" | "gid" | "env"> {
  readonly cwd: string;
}

interface Service {
  readonly command: readonly string[];
  readonly healthcheck?: { readonly test: readonly string[] };
}

/** Carry out the Dockerfile's instructions without Docker, with one folder in `scratch` per stage. */
export async function buildImage(context: Folder, scratch: Folder): Promise<Image> {
  const ignored = context
    .read(".dockerignore")
    .trim()
    .split("\n")
    .map((name) => path.join(context.dir, name));
  let image: Image = { cwd: scratch.dir };
  for (const [, instruction = "", rest = ""] of context
    .read("Dockerfile")
    .matchAll(/^([A-Z]+) (.+)$/gm)) {
    if (instruction === "FROM")
      image = { cwd: path.join(scratch.dir, rest.split(" AS ")[1] ?? "final") };
    else if (instruction === "RUN") await scratch.run(rest, image.cwd);
    else if (instruction === "ENV")
      image = { ...image, env: { ...image.env, ...Object.fromEntries([rest.split("=")]) } };
    else if (instruction === "USER") image = { ...image, ...(process.getuid?.() === 0 && NOBODY) };
    // Skip the base image's CA certificates; this machine has its own at that path.
    else if (instruction === "COPY" && rest.endsWith(" /etc/ssl/certs/")) continue;
    else if (instruction === "COPY") {
      const [, stage] = /^--from=(\w+) \/app \.$/.exec(rest) ?? [];
      if (stage === undefined) expect(rest).toBe(". .");
      cpSync(stage ? path.join(scratch.dir, stage) : context.dir, image.cwd, {
        recursive: true,
        verbatimSymlinks: true,
        filter: (file) => !ignored.includes(file),
      });
    } else expect(["WORKDIR", "EXPOSE", "ENTRYPOINT", "CMD"]).toContain(instruction);
  }
  return image;
}

/** Run the compose file's services and health checks as processes on an empty database, and process one booking. */
export async function runComposeFile(
  folder: Folder,
  image: Image,
  browser: Browser,
): Promise<void> {
  const { services } = parse(folder.read("compose.production.yml"), { merge: true });
  const entrypoint = JSON.parse(/^ENTRYPOINT (.+)$/m.exec(folder.read("Dockerfile"))?.[1] ?? "");
  const env = {
    ...image.env,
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
    const running = folder.start(line([...entrypoint, ...command]), { ...image, env });
    if (healthcheck)
      await expect(() => folder.run(line(healthcheck.test.slice(1)))).toPass({ timeout: 90_000 });
    return { ...running, port };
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

  expect(await workers[0]?.stop("SIGTERM")).toBe(0);
  const token = await (
    await start({ command: ["token", "create", "--scope", "ingest", "--json"] })
  ).waitFor(/\{.+\}\n/);
  await folder.run(`PORT=${web.port} TOKEN=${JSON.parse(token).token} node send.mjs booking-9 USD`);
  await expect(async () => {
    await instancePage(page).openStatechart("booking", "booking-9");
    await expect(instancePage(page).state("completed")).toHaveAttribute("data-mark", "done");
  }).toPass({ timeout: 60_000 });
  await page.close();
  for (const service of [...workers, web]) expect(await service.stop("SIGTERM")).toBe(0);
}

/** A new database on the server that `sagascope dev` runs. */
export async function createDatabase(folder: Folder, name: string): Promise<string> {
  const { databaseUrl } = JSON.parse(folder.read(".sagascope/running.json"));
  const pool = new pg.Pool({ connectionString: databaseUrl });
  await pool.query(`CREATE DATABASE ${name}`).finally(() => pool.end());
  return new URL(`/${name}`, databaseUrl).href;
}
