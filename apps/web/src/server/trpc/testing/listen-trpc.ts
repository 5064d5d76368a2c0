import { once } from "node:events";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { serveTRPC } from "../serve-trpc.ts";

/** Serve the console's API on a loopback port, for the CLI's `--console`. */
export async function listenTRPC(): Promise<{ readonly server: Server; readonly base: string }> {
  const server = createServer(async (incoming, outgoing) => {
    const body = incoming.method === "GET" ? undefined : await text(incoming);
    const headers = new Headers(incoming.headers as Record<string, string>);
    const url = new URL(incoming.url ?? "/", base);
    const answer = await serveTRPC(new Request(url, { method: incoming.method, headers, body }));
    outgoing.writeHead(answer.status, Object.fromEntries(answer.headers));
    outgoing.end(await answer.text());
  });
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  const base: string = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return { server, base };
}
