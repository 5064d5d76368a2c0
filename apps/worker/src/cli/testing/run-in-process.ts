import { main } from "../main.ts";

export interface CommandRun {
  readonly code: number;
  readonly out: string;
  readonly remarks: string;
}

/** Run a command in this process against a database, which is faster than `runCli`. */
export async function runInProcess(
  databaseUrl: string,
  argv: readonly string[],
  cwd = "/",
): Promise<CommandRun> {
  const lines: string[] = [];
  const remarks: string[] = [];
  const code = await main({
    argv,
    cwd,
    variables: { DATABASE_URL: databaseUrl },
    signal: new AbortController().signal,
    print: (line) => void lines.push(line),
    warn: (line) => void remarks.push(line),
  });
  return { code, out: lines.join("\n"), remarks: remarks.join("\n") };
}
