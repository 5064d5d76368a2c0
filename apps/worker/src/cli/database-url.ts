import path from "node:path";
import { dataFolderAt } from "../services/up/data-folder.ts";
import { findRunningStack } from "../services/up/running-stack.ts";
import type { Invocation } from "./command.ts";
import { UsageError } from "./errors.ts";

type Place = Pick<Invocation, "env" | "cwd">;

/** The variables that can name the database, in order of precedence. */
const DATABASE_VARIABLES = ["SAGASCOPE_DATABASE_URL", "DATABASE_URL", "DATABASE_URL_FILE"];

/** The database that a command works on: DATABASE_URL, or the embedded one of the local stack running in this folder. */
export function findDatabaseUrl({ env, cwd }: Place): string | undefined {
  if (env.databaseUrl !== undefined) return env.databaseUrl;
  const { runningFile } = dataFolderAt(path.resolve(cwd, env.dataDir));
  return findRunningStack(runningFile)?.databaseUrl;
}

/** As `findDatabaseUrl`. @throws {UsageError} if there is none */
export function getDatabaseUrl(place: Place): string {
  const url = findDatabaseUrl(place);
  if (url !== undefined) return url;
  throw new UsageError("no database: set DATABASE_URL, or start Sagascope first");
}

export type DatabaseInvocation = Place & Pick<Invocation, "envFiles" | "variables" | "output">;

/**
 * Guards commands that can only use the database when SAGASCOPE_CONSOLE is set. A database named in the process
 * environment is used with a warning. A database from the local stack or an env file is refused, because it is unlikely to
 * be the one that the console uses.
 *
 * @throws {UsageError} if SAGASCOPE_CONSOLE is set and the environment names no database
 */
export function checkIgnoredConsole(invocation: DatabaseInvocation): void {
  const { env, variables, envFiles, output } = invocation;
  if (env.askedConsole === undefined) return;
  const name = DATABASE_VARIABLES.find((each) => variables[each]) ?? "DATABASE_URL";
  const problem = "SAGASCOPE_CONSOLE is set, but this command only works directly on a database";
  if (env.databaseUrl === undefined || envFiles?.sources[name] !== undefined) {
    throw new UsageError(
      `${problem}: run it with that console's ${name}, or with SAGASCOPE_CONSOLE= (empty)`,
    );
  }
  output.note(`sagascope: warning: ${problem}; using ${name}`);
}
