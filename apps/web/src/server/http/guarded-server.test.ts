// @vitest-environment node
import type { IncomingMessage, RequestListener, Server } from "node:http";
import { type AddressInfo, connect, type Socket } from "node:net";
import { eventually } from "@sagascope/core/internal/testing";
import { afterEach, describe, expect, it, vi } from "vitest";
import { createGuardedServer, stopServer } from "../../../serve/guarded-server.mjs";
import { readBody } from "./read-body.ts";

vi.setConfig({ testTimeout: 120_000 });

const servers: Server[] = [];
const sockets: Socket[] = [];

afterEach(() => {
  for (const socket of sockets.splice(0)) socket.destroy();
  for (const server of servers.splice(0)) server.close().closeAllConnections();
});

/** Start a guarded server with the given limits. It checks timeouts frequently, to keep the tests fast. */
async function serve(
  limits: { headersMs?: number; requestMs?: number; connectionsMax?: number },
  proxies = 0,
) {
  const server = createGuardedServer(
    (request, response) => {
      request.resume().on("end", () => {
        response.end(JSON.stringify({ from: request.headers["x-forwarded-for"] ?? null }));
      });
      request.on("error", () => {});
    },
    { proxies, limits: { checkMs: 20, ...limits } },
  );
  servers.push(server);
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  return (server.address() as AddressInfo).port;
}

function client(port: number) {
  const socket = connect(port, "127.0.0.1");
  sockets.push(socket);
  const seen = { text: "", isClosed: false };
  socket.on("data", (part) => {
    seen.text += String(part);
  });
  socket.on("close", () => {
    seen.isClosed = true;
  });
  socket.on("error", () => {});
  return { socket, seen };
}

describe("a server with untrusted clients", () => {
  it("times out 200 clients that send headers slowly, while serving others", async () => {
    const port = await serve({ headersMs: 200, requestMs: 3_600_000 });
    const slow = Array.from({ length: 200 }, () => client(port));
    for (const { socket } of slow) socket.write("GET / HTTP/1.1\r\nhost: x\r\n");
    const drip = setInterval(() => {
      for (const { socket } of slow) if (socket.writable) socket.write("x-slow: yes\r\n");
    }, 50);
    try {
      // On a busy machine a normal client may time out too, so retry.
      await eventually("somebody else to be served", async () => {
        const answer = await fetch(`http://127.0.0.1:${port}/`).catch(() => undefined);
        return answer?.status === 200;
      });
      await eventually("all to be released", async () => slow.every(({ seen }) => seen.isClosed));
    } finally {
      clearInterval(drip);
    }
    expect(slow.every(({ seen }) => seen.text === "" || seen.text.startsWith("HTTP/1.1 408"))).toBe(
      true,
    );
  });

  it("times out a client that sends its body slowly", async () => {
    const port = await serve({ headersMs: 100, requestMs: 200 });
    const { socket, seen } = client(port);
    socket.write("POST / HTTP/1.1\r\nhost: x\r\ncontent-length: 1000000\r\n\r\n");
    const drip = setInterval(() => socket.writable && socket.write("x"), 20);
    try {
      await eventually("it to be released", async () => seen.isClosed);
    } finally {
      clearInterval(drip);
    }
  });

  it("refuses oversized headers", async () => {
    const port = await serve({});
    const { socket, seen } = client(port);
    socket.write(`GET / HTTP/1.1\r\nhost: x\r\nx-large: ${"x".repeat(40_000)}\r\n\r\n`);
    await eventually("an answer", async () => /^HTTP\/1.1 431/.test(seen.text));
  });

  it("ignores X-Forwarded-For unless proxies are configured", async () => {
    const headers = { "x-forwarded-for": "10.9.8.7" };
    const from = async (proxies: number) => {
      const port = await serve({}, proxies);
      const answer = await fetch(`http://127.0.0.1:${port}/`, { headers });
      return ((await answer.json()) as { from: string | null }).from;
    };
    expect(await from(0)).toBeNull();
    expect(await from(1)).toBe("10.9.8.7");
  });

  it("shuts down while a browser keeps a stream open", async () => {
    const server = createGuardedServer((_request, response) => {
      response.writeHead(200, { "content-type": "text/event-stream" }).write("data: 1\n\n");
    });
    servers.push(server);
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    const { socket, seen } = client((server.address() as AddressInfo).port);
    socket.write("GET / HTTP/1.1\r\nhost: x\r\n\r\n");
    await eventually("the stream to begin", async () => seen.text.includes("data: 1"));
    await stopServer(server, 50);
    await eventually("it to be cut", async () => seen.isClosed);
  });
});

async function listen(handle: RequestListener): Promise<number> {
  const server = createGuardedServer(handle);
  servers.push(server);
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  return (server.address() as AddressInfo).port;
}

describe("a connection whose request was refused with 413 before its body was fully read", () => {
  /** Wrap the body in a web `Request`, as Next.js does for a route. */
  const webBody = (body: IncomingMessage) =>
    new Request("http://x", { method: "POST", body, duplex: "half" } as unknown as RequestInit);

  it.each<[string, (request: IncomingMessage) => Promise<unknown>]>([
    ["not read", async () => {}],
    ["read in part", async (request) => webBody(request).body?.getReader().read()],
    ["cancelled as too large", (request) => readBody(webBody(request), 10).catch(() => {})],
    ["too large for a direct route", (body) => readBody({ body }, 10).catch(() => {})],
  ])("serves the next request if the body was %s", async (_how, read) => {
    const port = await listen(async (request, response) => {
      if (request.method === "POST") await read(request);
      response.writeHead(request.method === "POST" ? 413 : 200).end();
    });
    const { socket, seen } = client(port);
    socket.write(`POST / HTTP/1.1\r\nhost: x\r\ncontent-length: 2000000\r\n\r\n${"x".repeat(2e6)}`);
    await eventually("the refusal", async () => seen.text.includes("HTTP/1.1 413"));
    socket.write("GET / HTTP/1.1\r\nhost: x\r\n\r\n");
    await eventually("the next response", async () => seen.text.includes("HTTP/1.1 200"));
  });
});

describe("the HTTP server's checks for every route", () => {
  it.each([
    ["/api/v1/machines/order/instances/a%00b", 400],
    ["/api/export/instances?format=csv&q=a%00", 400],
    ["/instances/order/a%00b", 400],
    ["/instances/order/%E0%A4%A", 400],
    ["/api/events/%ff", 400],
    ["/instances/order/100%2500", 200],
    ["/search?q=100%", 200],
  ])(
    "reject NUL bytes and malformed path escapes, but allow other percent signs: %s gets status %i",
    async (path, status) => {
      const port = await listen((_request, response) => response.end());
      expect((await fetch(`http://127.0.0.1:${port}${path}`)).status).toBe(status);
    },
  );

  it.each([
    ["/api/trpc/x", "", "no-store"],
    ["/api/%00", "", "no-store"],
    ["/api/trpc/live", "no-transform", "no-store, no-transform"],
    ["/_next/static/x.js", "immutable", "immutable"],
  ])(
    "add no-store to API responses only (path %s, route's cache-control '%s', sent as '%s')",
    async (path, own, sent) => {
      const port = await listen((_request, response) => {
        if (own !== "") response.setHeader("cache-control", own);
        response.end();
      });
      const { headers } = await fetch(`http://127.0.0.1:${port}${path}`);
      expect(headers.get("cache-control")).toBe(sent);
    },
  );
});
