import { ENV_MODE_VARIABLE } from "../../cli/env-mode.ts";
import { SECRET_SETTINGS } from "../../env.ts";
import { LOOPBACK } from "../processes/free-port.ts";

/** The environment variables that Next.js needs to build and serve the console. */
export const NEXT_ENV = { NODE_ENV: "production", NEXT_TELEMETRY_DISABLED: "1" };

/**
 * Which parts of the example's demo run. The world is its simulated external services; a calm world has no random
 * failures.
 */
export type Demo = "none" | "calm world" | "world and traffic";

export interface StackSettings {
  /** The root of the repository. */
  readonly root: string;
  readonly dataDir: string;
  /** The console's port; 0 for any free one. */
  readonly port: number;
  readonly host: string;
  /** The external database's URL; undefined to use the embedded Postgres. */
  readonly databaseUrl: string | undefined;
  /** The same database without a pooler. */
  readonly directDatabaseUrl?: string;
  /** The project file. */
  readonly project: string;
  /** Whether the demo's external services run, with or without customer traffic. */
  readonly demo: Demo;
  /** The seal keys. If undefined, they are generated and stored in the data folder. */
  readonly sealKeys: string | undefined;
  readonly authSecret: string | undefined;
  /** The console's external URL; undefined means localhost on `port`. */
  readonly consoleUrl: string | undefined;
  /** The origin that browsers use, if there is a proxy. */
  readonly publicUrl?: string;
  /** The mode whose env files the worker reads. */
  readonly envMode?: string | undefined;
  /** The names in `variables` that came from env files. */
  readonly envFileNames?: readonly string[];
  /** The environment that the programs inherit. */
  readonly variables: Readonly<Record<string, string | undefined>>;
}

/** Values that are determined only while the stack starts. */
export interface StackFacts {
  readonly port: number;
  readonly consoleUrl: string;
  readonly databaseUrl: string;
  readonly sealKeys: string;
  readonly authSecret: string;
  readonly ingestToken: string;
  /** The port of the demo's simulated external services; undefined if they do not run. */
  readonly worldPort: number | undefined;
}

/** The environment of the stack's programs. */
export function buildProgramEnv(
  settings: StackSettings,
  facts: StackFacts,
): Record<string, string | undefined> {
  const { worldPort } = facts;
  const world =
    worldPort === undefined
      ? {}
      : { WORLD_PORT: String(worldPort), WORLD_URL: worldUrl(worldPort) };
  return {
    ...withoutSecretFileVariables(settings.variables),
    ...world,
    // The console then links to orders that the traffic places.
    ...(settings.demo === "world and traffic" && { SAGASCOPE_EXAMPLE: "1" }),
    ...NEXT_ENV,
    DATABASE_URL: facts.databaseUrl,
    SAGASCOPE_DIRECT_DATABASE_URL: settings.directDatabaseUrl,
    PORT: String(facts.port),
    SAGASCOPE_DATA: settings.dataDir,
    SAGASCOPE_PROJECT: settings.project,
    SAGASCOPE_URL: facts.consoleUrl,
    SAGASCOPE_SEAL_KEYS: facts.sealKeys,
    SAGASCOPE_INGEST_TOKEN: facts.ingestToken,
    BETTER_AUTH_SECRET: facts.authSecret,
  };
}

/** The worker's environment. It reads the env files itself, so a restarted worker sees edits to them. */
export function buildWorkerEnv(
  settings: StackSettings,
  facts: StackFacts,
): Record<string, string | undefined> {
  const variables = Object.fromEntries(
    Object.entries(settings.variables).filter(([name]) => !settings.envFileNames?.includes(name)),
  );
  const { DATABASE_URL, DATABASE_URL_FILE } = variables;
  return {
    ...buildProgramEnv({ ...settings, variables }, facts),
    [ENV_MODE_VARIABLE]: settings.envMode,
    // The console's port would replace the application's, also in values that refer to it.
    PORT: variables.PORT,
    SAGASCOPE_DATABASE_URL: facts.databaseUrl,
    // Set to empty rather than left unset, so that .env cannot supply a direct URL for a different server than the
    // embedded database.
    SAGASCOPE_DIRECT_DATABASE_URL: settings.directDatabaseUrl ?? "",
    SAGASCOPE_DIRECT_DATABASE_URL_FILE: "",
    // If Sagascope has its own database, the project's code keeps the application's DATABASE_URL.
    ...(settings.variables.SAGASCOPE_DATABASE_URL && { DATABASE_URL, DATABASE_URL_FILE }),
  };
}

/** Drop the `*_FILE` variables. Secrets read from files are passed on by value, and setting both forms is an error. */
export function withoutSecretFileVariables(
  variables: StackSettings["variables"],
): StackSettings["variables"] {
  const files = new Set<string>(SECRET_SETTINGS.map((name) => `${name}_FILE`));
  return Object.fromEntries(Object.entries(variables).filter(([name]) => !files.has(name)));
}

/** The URL of the example's simulated external services. */
export function worldUrl(port: number): string {
  return `http://${LOOPBACK}:${port}`;
}
