import type { ChildProcess } from "node:child_process";
import { once } from "node:events";

const children = new Set<ChildProcess>();
process.once("exit", () => {
  for (const child of children) child.kill("SIGKILL");
});

/** Return a function that kills a child process. The child is also killed when this process exits. */
export function stopperOf(child: ChildProcess): () => Promise<void> {
  const ended = once(child, "exit");
  children.add(child);
  return async () => {
    child.kill("SIGKILL");
    await ended;
  };
}
