import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { vi } from "vitest";

/** The console's route for watches, on a socket of its own. */
export interface WatchConsole {
  readonly port: number;
  /** How many responses have not ended. */
  streams(): number;
  close(): Promise<void>;
}

export async function startWatchConsole(databaseUrl: string): Promise<WatchConsole> {
  vi.stubEnv("DATABASE_URL", databaseUrl);
  vi.stubEnv("BETTER_AUTH_SECRET", "a secret of a test that is long enough");
  const { serveWatch } = await import("../serve-client.ts");
  let streams = 0;
  const server = createServer(async (incoming, outgoing) => {
    const url = new URL(incoming.url ?? "", "http://console.test");
    const [machine = "", , subject = ""] = url.pathname.split("/").slice(4).map(decodeURIComponent);
    const request = new Request(url, { headers: incoming.headers as Record<string, string> });
    streams += 1;
    const { status, headers, body } = await serveWatch(
      request,
      Promise.resolve({ machine, subject }),
    );
    outgoing.writeHead(status, Object.fromEntries(headers));
    await pipeline(Readable.fromWeb(body as never), outgoing).catch(() => undefined);
    streams -= 1;
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  return {
    port: (server.address() as AddressInfo).port,
    streams: () => streams,
    async close() {
      server.close();
      server.closeAllConnections();
      await (await import("../../live/process-hub.ts")).liveHub().listening.stop();
      await (await import("../../database/database.ts")).database().pool.end();
    },
  };
}
