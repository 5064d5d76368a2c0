import { main } from "../main.ts";

export interface HereRun {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** Run a command in this process, which is faster than `runCli`. */
export async function runHere(
  variables: Readonly<Record<string, string>>,
  argv: readonly string[],
  cwd = ".",
  signal: AbortSignal = new AbortController().signal,
): Promise<HereRun> {
  const stdout: string[] = [];
  const stderr: string[] = [];
  const code = await main({
    argv,
    variables,
    cwd,
    signal,
    print: (line) => stdout.push(line),
    warn: (line) => stderr.push(line),
  });
  return { code, stdout: stdout.join("\n"), stderr: stderr.join("\n") };
}
