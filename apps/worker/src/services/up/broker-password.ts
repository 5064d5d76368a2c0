import { readFileSync } from "node:fs";
import path from "node:path";
import { UsageError } from "../../cli/errors.ts";
import type { StackSettings } from "./stack-settings.ts";

/** The variable from which a configuration of `init --from` reads the broker's password. */
export const PASSWORD_VARIABLE = "SAGASCOPE_BROKER_PASSWORD";

/**
 * Ask for the broker's password if the project file reads it and it is not set. It is passed to the worker, and never stored.
 *
 * @param ask - prompts without showing the answer; absent without a terminal
 * @throws {UsageError} if the password is needed and is not given
 */
export async function withBrokerPassword<
  Settings extends Pick<StackSettings, "project" | "variables" | "envFileNames">,
>(
  settings: Settings,
  ask: ((question: string) => Promise<string | undefined>) | undefined,
): Promise<Settings> {
  const { project, variables } = settings;
  if (variables[PASSWORD_VARIABLE] || !readsPassword(project)) return settings;
  const password = await ask?.("The broker's password: ");
  if (!password)
    throw new UsageError(
      `${path.basename(project)} needs the broker's password: set ${PASSWORD_VARIABLE}, or type it in a terminal`,
    );
  // The worker would read an empty value in .env again.
  const envFileNames = settings.envFileNames?.filter((name) => name !== PASSWORD_VARIABLE);
  return { ...settings, envFileNames, variables: { ...variables, [PASSWORD_VARIABLE]: password } };
}

function readsPassword(project: string): boolean {
  try {
    return readFileSync(project, "utf8").includes(`process.env.${PASSWORD_VARIABLE}`);
  } catch {
    return false; // The worker reports a file that cannot be read.
  }
}
