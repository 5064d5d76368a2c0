import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";

/** A database URL behind added latency. */
export interface DelayProxy {
  readonly url: string;
  close(): void;
}

/**
 * Listen on loopback, and add `delayMs` to each round trip by delaying the server's responses. Bandwidth is not
 * limited.
 */
export async function openDelayProxy(databaseUrl: string, delayMs: number): Promise<DelayProxy> {
  const url = new URL(databaseUrl);
  const target = { host: url.hostname, port: Number(url.port || 5432), noDelay: true };
  const sockets = new Set<Socket>();
  const proxy = createServer({ noDelay: true }, (client) => {
    const server = connect(target);
    client.pipe(server);
    // Timers with the same duration fire in the order in which they were set, so chunks stay in order.
    server.on("data", (chunk) => setTimeout(() => client.write(chunk), delayMs));
    server.on("close", () => setTimeout(() => client.end(), delayMs));
    client.on("close", () => server.destroy());
    for (const socket of [client, server]) {
      sockets.add(socket);
      socket.on("error", () => socket.destroy()).on("close", () => sockets.delete(socket));
    }
  });
  await once(proxy.listen(0, "127.0.0.1"), "listening");
  url.host = `127.0.0.1:${(proxy.address() as AddressInfo).port}`;
  return {
    url: url.href,
    close() {
      proxy.close();
      for (const socket of sockets) socket.destroy();
    },
  };
}
