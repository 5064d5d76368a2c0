import { renameSync, rmSync, writeFileSync } from "node:fs";
import { z } from "zod";
import { readIfPresent } from "../processes/read-if-present.ts";
import { isRunning } from "../processes/running-process.ts";

const runningStack = z.object({
  pid: z.int().positive(),
  url: z.url(),
  databaseUrl: z.string(),
  /** Whether it is on its way down. */
  stopping: z.boolean().default(false),
});

/** How other commands reach a house that is up: its console, and its database with its password. */
export type RunningStack = Readonly<z.infer<typeof runningStack>>;

/** Tell other commands about this house. */
export function writeRunningStack(
  file: string,
  stack: Omit<RunningStack, "stopping"> & { stopping?: boolean },
): void {
  const temporary = `${file}.new`; // renamed into place, so that no command reads a partial file
  rmSync(temporary, { force: true }); // an existing file would keep its mode
  writeFileSync(temporary, JSON.stringify(stack), { mode: 0o600 });
  renameSync(temporary, file);
}

/** The house that is up, if one is; what a killed one left behind does not count. */
export function findRunningStack(file: string): RunningStack | undefined {
  const text = readIfPresent(file);
  if (text === undefined) return undefined;
  const parsed = runningStack.safeParse(JSON.parse(text));
  return parsed.success && isRunning(parsed.data.pid) ? parsed.data : undefined;
}

/** Take back what `writeRunningStack` told. */
export function removeRunningStack(file: string): void {
  rmSync(file, { force: true });
}
