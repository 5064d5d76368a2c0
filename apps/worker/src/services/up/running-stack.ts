import { renameSync, rmSync, writeFileSync } from "node:fs";
import { z } from "zod";
import { readIfPresent } from "../processes/read-if-present.ts";
import { isRunning } from "../processes/running-process.ts";

const runningStack = z.object({
  pid: z.int().positive(),
  url: z.url(),
  databaseUrl: z.string(),
  /** Whether the stack is shutting down. */
  stopping: z.boolean().default(false),
});

/** How other commands reach a running stack: the console's URL, and the database URL including its password. */
export type RunningStack = Readonly<z.infer<typeof runningStack>>;

/** Write the file through which other commands find this stack. */
export function writeRunningStack(
  file: string,
  stack: Omit<RunningStack, "stopping"> & { stopping?: boolean },
): void {
  const temporary = `${file}.new`; // renamed into place, so that no command reads a partial file
  rmSync(temporary, { force: true }); // remove a leftover file, which would keep its old permissions
  writeFileSync(temporary, JSON.stringify(stack), { mode: 0o600 });
  renameSync(temporary, file);
}

/** The running stack, if any. A file left by a killed stack is ignored. */
export function findRunningStack(file: string): RunningStack | undefined {
  const text = readIfPresent(file);
  if (text === undefined) return undefined;
  const parsed = runningStack.safeParse(JSON.parse(text));
  return parsed.success && isRunning(parsed.data.pid) ? parsed.data : undefined;
}

export function removeRunningStack(file: string): void {
  rmSync(file, { force: true });
}
