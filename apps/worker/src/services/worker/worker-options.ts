import { env as processEnv } from "node:process";
import { jsonLogger, type Logger, type Project } from "@sagascope/core";
import { InvalidConfigError } from "@sagascope/core/errors";
import { describeUnknownOption, fieldsOf, withRedactedLog } from "@sagascope/core/internal";
import { readShare, shareProblem } from "@sagascope/core/internal/share";
import type { DatabasePassword } from "@sagascope/core/postgres";
import { parseEnv } from "../../env.ts";
import { requirePostgresUrl } from "../../postgres-url.ts";
import { compileProject } from "./compile-project.ts";
import type { WorkerLaunch } from "./launch-worker.ts";
import { readProcessFacts } from "./process-facts.ts";

/**
 * Matches the variables that an embedded worker ignores: those that locate a database, a console or a port. They may
 * refer to a different deployment than the options do.
 */
const NOT_FOR_EMBEDDED = /DATABASE_URL|^SAGASCOPE_(CONSOLE|TOKEN|HEALTH)/;

/** How a worker runs inside an application. */
export interface WorkerOptions {
  /** A `pg` connection URL. Required; the type allows `undefined` so that `process.env.DATABASE_URL` can be passed. */
  readonly databaseUrl: string | undefined;
  /** The same database without a pooler, for `LISTEN` and migrations. */
  readonly directDatabaseUrl?: string;
  /** The database's password, or a function that returns it for each new connection. */
  readonly password?: DatabasePassword | undefined;
  /** The keys that seal the originals of dead letters; default `SAGASCOPE_SEAL_KEYS`. */
  readonly sealKeys?: string;
  /**
   * With several databases: this one's number and their total, such as `"1/4"`; default `SAGASCOPE_SHARE`. It is stored at the
   * first start, and a worker that differs is refused.
   */
  readonly share?: string | undefined;
  /** Whether to apply pending migrations; default true. If false, a pending migration is an error. */
  readonly migrate?: boolean;
  /**
   * Receives the worker's logs, redacted and with errors as plain objects. It must not throw. The default writes JSON
   * lines to standard output.
   */
  readonly logger?: Logger;
  /** Where the worker's `SAGASCOPE_*` settings, such as `SAGASCOPE_CALLS_MAX`, are read; default `process.env`. */
  readonly env?: Readonly<Record<string, string | undefined>>;
}

const OPTIONS = fieldsOf<WorkerOptions>({
  databaseUrl: true,
  directDatabaseUrl: true,
  password: true,
  sealKeys: true,
  share: true,
  migrate: true,
  logger: true,
  env: true,
});

const OPTIONS_OF = { startWorker: OPTIONS, runOnce: [...OPTIONS, "timeLimitMs"] };

/**
 * Check the options.
 *
 * @throws {SagascopeError} naming the argument, variable or chart that cannot be used
 */
export function readWorkerOptions(
  caller: keyof typeof OPTIONS_OF,
  project: Project,
  options: WorkerOptions | undefined,
): Omit<WorkerLaunch, "signal"> {
  if (typeof project?.name !== "string" || !Array.isArray(project.machines)) {
    throw new InvalidConfigError("project", "must be the result of defineProject(…)");
  }
  const unknown = describeUnknownOption(options ?? {}, OPTIONS_OF[caller]);
  if (unknown !== undefined) throw new InvalidConfigError(`${caller}()`, unknown);
  // Next.js runs `instrumentation.ts` once, and never stops what an edited module has started.
  if (caller === "startWorker" && processEnv.NEXT_RUNTIME && processEnv.NODE_ENV === "development")
    throw new InvalidConfigError(
      "startWorker()",
      "cannot run inside 'next dev', where it would keep running a step's old code after an edit; run 'sagascope dev' beside it, and call startWorker only if NODE_ENV is 'production'",
    );
  const { directDatabaseUrl, password, sealKeys, migrate, logger, env } = options ?? {};
  const databaseUrl = requirePostgresUrl("databaseUrl", options?.databaseUrl);
  if (directDatabaseUrl) requirePostgresUrl("directDatabaseUrl", directDatabaseUrl);
  const share = readShare(options?.share);
  if (share === undefined && options?.share !== undefined && options.share !== "")
    throw new InvalidConfigError("share", shareProblem(options.share));
  const variables = Object.entries(env ?? processEnv).filter(
    ([name]) => name.startsWith("SAGASCOPE_") && !NOT_FOR_EMBEDDED.test(name),
  );
  const settings = parseEnv(Object.fromEntries(variables));
  compileProject(project);
  const level = settings.debug ? "debug" : "info";
  const log = logger ?? jsonLogger(readProcessFacts().writeLine, { level });
  return {
    ...withRedactedLog({ project, logger: log }),
    env: {
      ...settings,
      databaseUrl,
      directDatabaseUrl: directDatabaseUrl || undefined,
      password,
      sealKeys: sealKeys || settings.sealKeys,
      share: share ?? settings.share,
      migrate,
    },
  };
}
