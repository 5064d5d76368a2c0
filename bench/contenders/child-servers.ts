import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";

const children = new Set<ChildProcess>();
process.once("exit", () => {
  for (const child of children) child.kill("SIGKILL");
});

/** Kills a child process, at the latest when this process exits. */
export function stopperOf(child: ChildProcess): () => Promise<void> {
  const ended = once(child, "exit");
  children.add(child);
  return async () => {
    child.kill("SIGKILL");
    await ended;
  };
}

/** A loopback port that nothing listens on. */
export async function findFreePort(): Promise<number> {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  await once(server.close(), "close");
  return port;
}
