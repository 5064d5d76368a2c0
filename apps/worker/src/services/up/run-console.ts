import { openCheckedPool } from "@sagascope/core/internal";
import { migrate } from "@sagascope/database/migrate";
import { ROOT } from "../../installation.ts";
import { startProcess } from "../processes/start-process.ts";
import { buildConsole } from "./build-console.ts";
import { checkDatabase } from "./check-database.ts";
import { claimPort } from "./claim-port.ts";
import { dataFolderAt } from "./data-folder.ts";
import { PartEndedError } from "./errors.ts";
import { createFirstAdminInvite } from "./first-admin-invite.ts";
import { consoleProgram, findBuildProgram } from "./programs.ts";
import { NEXT_ENV, type StackSettings, withoutSecretFileVariables } from "./stack-settings.ts";
import { localUrl, type UpControl } from "./start-local-stack.ts";
import { type LocalStack, supervise } from "./supervise.ts";
import { urlFileVariables } from "./url-file-variables.ts";
import { waitForHealth } from "./wait-for-health.ts";

const START_MS = 60_000;

/** Settings for running the console without the rest of the local stack. */
export type ConsoleSettings = Omit<StackSettings, "root" | "project" | "demo" | "consoleUrl"> & {
  readonly databaseUrl: string;
  readonly cwd: string;
};

/**
 * Serve the console until `control.stop`. The installed package writes no files for this.
 *
 * @throws {CannotStartError | PartEndedError} if the server cannot start, or keeps crashing
 */
export async function runConsole(settings: ConsoleSettings, control: UpControl): Promise<void> {
  const outcome = await supervise(
    (stack) => start(stack, settings, control),
    control.stop,
    control.note,
  );
  if (outcome.kind === "crashed")
    throw new PartEndedError(outcome.part, outcome.how, outcome.deaths);
}

async function start(
  stack: LocalStack,
  settings: ConsoleSettings,
  { note, onReady }: UpControl,
): Promise<void> {
  const { signal } = stack;
  const { databaseUrl, host } = settings;
  const port = await claimPort(settings, { patienceMs: 0, signal });
  await checkDatabase(databaseUrl);
  await migrate(settings.directDatabaseUrl ?? databaseUrl, undefined, { onWait: note });
  const env = {
    ...withoutSecretFileVariables(settings.variables),
    ...NEXT_ENV,
    PORT: String(port),
    DATABASE_URL: databaseUrl,
    SAGASCOPE_DIRECT_DATABASE_URL: settings.directDatabaseUrl,
    BETTER_AUTH_SECRET: settings.authSecret,
    SAGASCOPE_SEAL_KEYS: settings.sealKeys,
  };
  const logFile = dataFolderAt(settings.dataDir).logFile("build");
  await buildConsole({ root: ROOT, program: findBuildProgram(), env, logFile, signal, note });
  await stack.start("console", async () =>
    startProcess({
      ...consoleProgram({ port, host }, settings.cwd),
      env: { ...env, ...urlFileVariables(settings.variables) },
    }),
  );
  await waitForHealth(localUrl(host, port), { signal, timeoutMs: START_MS, path: "/livez" });

  const pool = openCheckedPool(databaseUrl, { max: 1, name: "sagascope-cli" });
  const invite = await createFirstAdminInvite(pool).finally(() => pool.end());
  const url = settings.publicUrl ?? `http://localhost:${port}`;
  onReady({
    url,
    welcomeUrl: invite && `${url}/welcome?token=${invite}`,
    demo: "none",
    worldUrl: undefined,
  });
}
