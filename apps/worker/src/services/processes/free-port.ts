import { once } from "node:events";
import net from "node:net";

/** The loopback address, on which every server listens unless configured otherwise. */
export const LOOPBACK = "127.0.0.1";

/** A TCP port that is currently free. Bind it soon, before another process does. */
export async function findFreePort(): Promise<number> {
  const server = await listen(0, LOOPBACK);
  const address = server.address();
  await close(server);
  if (address === null || typeof address === "string") throw new Error("no TCP port was assigned");
  return address.port;
}

/** Whether `port` can currently be bound on `host`, or on all addresses if `host` is omitted. */
export async function isPortFree(port: number, host?: string): Promise<boolean> {
  try {
    await close(await listen(port, host));
    return true;
  } catch {
    return false;
  }
}

async function listen(port: number, host: string | undefined): Promise<net.Server> {
  const server = net.createServer().listen({ port, host, exclusive: true });
  await once(server, "listening");
  return server;
}

function close(server: net.Server): Promise<void> {
  return new Promise((resolve) => server.close(() => resolve()));
}
