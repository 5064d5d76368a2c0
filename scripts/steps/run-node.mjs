import { spawn } from "node:child_process";
import { ROOT } from "./paths.mjs";

/**
 * Run a Node program from the repository root and show its output; resolves to its exit code. It gets pipes instead of
 * the terminal, so that concurrent programs do not redraw each other's lines.
 *
 * @param {{ signal?: AbortSignal, node?: string }} [options] - `signal` interrupts it as Ctrl-C does; `node` is another executable
 */
export function runNode(args, env = {}, { signal, node = process.execPath } = {}) {
  return new Promise((resolve) => {
    const child = spawn(node, args, {
      signal,
      killSignal: "SIGINT",
      cwd: ROOT,
      stdio: ["ignore", "pipe", "pipe"],
      env: { ...process.env, ...env },
    });
    child.stdout.pipe(process.stdout);
    child.stderr.pipe(process.stderr);
    child.on("error", (error) => {
      if (child.pid !== undefined) return; // interrupted, so it exits when it has cleaned up
      console.error(`sagascope: ${error.message}`);
      resolve(127);
    });
    // A server that outlives the program may hold its pipes, which must not keep this process alive.
    for (const pipe of [child.stdout, child.stderr]) pipe.unref();
    child.once("exit", (code) => resolve(code ?? 1));
  });
}

/** Run a program from the repository root and capture its output; resolves to the exit code and output. */
export function runQuietly(command, args, env = {}) {
  return new Promise((resolve) => {
    const child = spawn(command, args, {
      cwd: ROOT,
      stdio: ["ignore", "pipe", "pipe"],
      env: { ...process.env, ...env },
    });
    let stdout = "";
    let stderr = "";
    child.stdout.setEncoding("utf8").on("data", (text) => {
      stdout += text;
    });
    child.stderr.setEncoding("utf8").on("data", (text) => {
      stderr += text;
    });
    child.once("error", (error) => resolve({ code: 127, stdout, stderr: String(error) }));
    child.once("close", (code) => resolve({ code: code ?? 1, stdout, stderr }));
  });
}
