import { stderr, stdin } from "node:process";
import { createInterface } from "node:readline";

/** Whether the CLI can prompt the user. */
export function hasTerminal(): boolean {
  return stdin.isTTY && stderr.isTTY;
}

/** Ask on stderr and read one line. Undefined if input ends or the signal is aborted first. */
export function askTerminal(question: string, signal: AbortSignal): Promise<string | undefined> {
  if (stdin.readableEnded) return Promise.resolve(undefined);
  stderr.write(question);
  // `terminal: false` avoids raw mode, so that Ctrl-C still sends SIGINT.
  const lines = createInterface({ input: stdin, terminal: false, signal });
  return new Promise((resolve) => {
    lines.once("close", () => resolve(undefined));
    lines.once("line", (line) => {
      resolve(line);
      lines.close();
    });
  });
}
