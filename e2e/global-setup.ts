import { type ChildProcess, spawn } from "node:child_process";
import { chmodSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { createInterface } from "node:readline";
import { pathToFileURL } from "node:url";
import { request } from "@playwright/test";
import { ADMIN } from "./fixtures/people.ts";
import {
  adminSession,
  ROOT,
  SKIPS_FIRST_START,
  TEST_STACK_VARIABLES,
  type TestStack,
} from "./fixtures/test-stack.ts";

const START = path.join(ROOT, "scripts/start.mjs");
/** Makes the local stack stop when this process exits, and lets it shut down in order on Windows, which has no signals. */
const FOLLOW_PARENT = pathToFileURL(path.join(ROOT, "apps/worker/bin/follow-parent.mjs")).href;

/**
 * Start a dedicated local stack with an empty database, a free port and the example's external services, but no
 * traffic. Specs find it through the variables that `currentTestStack` reads. Returns the teardown function.
 */
export default async function setUp(): Promise<() => Promise<void>> {
  const dataDir = mkdtempSync(path.join(os.tmpdir(), "sagascope-e2e-"));
  chmodSync(dataDir, 0o711); // under root, Postgres runs as another user, who must be able to traverse this folder
  const args = [START, "--json", "--port", "0", "--no-traffic", "--data", dataDir];
  const child = spawn(process.execPath, ["--import", FOLLOW_PARENT, ...args], {
    cwd: ROOT,
    stdio: ["ignore", "pipe", "inherit", "ipc"],
  });
  const tearDown = async () => {
    await stop(child);
    rmSync(dataDir, { recursive: true, force: true });
  };
  try {
    const ready = await untilReady(child);
    const testStack = { ...ready, dataDir, ingestToken: readToken(dataDir) };
    exportToEnv(testStack);
    if (SKIPS_FIRST_START) await createAdmin(testStack);
  } catch (error) {
    await tearDown();
    throw error;
  }
  return tearDown;
}

/** Wait for the stack's first line of output, which contains its URLs. */
function untilReady(
  child: ChildProcess,
): Promise<Pick<TestStack, "url" | "welcomeUrl" | "worldUrl">> {
  return new Promise((resolve, reject) => {
    child.once("exit", (code) =>
      reject(new Error(`the test stack did not start: exit code ${code}`)),
    );
    if (child.stdout === null) return reject(new Error("the test stack has no output stream"));
    createInterface({ input: child.stdout }).once("line", (line) => resolve(JSON.parse(line)));
  });
}

/** Create the first admin and save their session, as `first-start.spec.ts` does. */
async function createAdmin({ url, welcomeUrl, dataDir }: TestStack): Promise<void> {
  const api = await request.newContext({
    baseURL: url,
    extraHTTPHeaders: { origin: url },
    failOnStatusCode: true,
  });
  const token = new URL(welcomeUrl).searchParams.get("token");
  await api.post("/api/trpc/welcome.createAdmin", { data: { json: { token, ...ADMIN } } });
  const { email, password } = ADMIN;
  await api.post("/api/auth/sign-in/email", { data: { email, password } });
  await api.storageState({ path: adminSession(dataDir) });
  await api.dispose();
}

function readToken(dataDir: string): string {
  return readFileSync(path.join(dataDir, "ingest.token"), "utf8").trim();
}

function exportToEnv(testStack: TestStack): void {
  for (const [name, variable] of Object.entries(TEST_STACK_VARIABLES)) {
    process.env[variable] = testStack[name as keyof TestStack];
  }
}

function stop(child: ChildProcess): Promise<void> {
  return new Promise((resolve) => {
    if (child.exitCode !== null || child.signalCode !== null) return resolve();
    child.once("exit", () => resolve());
    if (process.platform === "win32") child.send({ raise: "SIGTERM" });
    else child.kill("SIGTERM");
  });
}
