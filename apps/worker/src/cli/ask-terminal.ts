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

/** Like {@link askTerminal}, but the answer is not shown. Ctrl-C gives undefined. */
export function askSecret(question: string, signal: AbortSignal): Promise<string | undefined> {
  // Raw mode turns off the terminal's echo, and without an output readline adds none.
  const lines = createInterface({ input: stdin, terminal: true, historySize: 0, signal });
  stderr.write(question);
  return new Promise((resolve) => {
    lines.once("close", () => {
      stderr.write("\n");
      resolve(undefined);
    });
    lines.once("line", (line) => {
      resolve(line);
      lines.close();
    });
  });
}
