import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, it } from "vitest";
import { CommandFailedError, UsageError } from "../errors.ts";
import { consoleApi } from "./console-api.ts";

it("reads a payload with a key that encoders refuse, as the console sends it", async () => {
  const payload = '{"__proto__":{"polluted":true}}';
  const data = {
    json: { id: "l-1", envelope: [payload] },
    meta: { values: { envelope: [["custom", "odd-keys"]] }, v: 1 },
  };
  const server = createServer((_request, response) => {
    response.writeHead(200, { "content-type": "application/json" });
    response.end(JSON.stringify({ result: { data } }));
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  try {
    const { port } = server.address() as AddressInfo;
    const api = consoleApi(`http://127.0.0.1:${port}`, "sgs_x");
    const { envelope } = await api.query<{ envelope: object }>("deadLetters.get", { id: "l-1" });
    expect(JSON.stringify(envelope)).toBe(payload);
    expect(({} as Record<string, unknown>).polluted).toBeUndefined();
  } finally {
    server.close();
    server.closeAllConnections();
  }
});

const failure = (message: string) =>
  JSON.stringify({ error: { json: { message, code: -32600, data: {} } } });

it.each([
  [401, failure("no"), UsageError, "the console rejected the token"],
  [403, failure("this token may not replay"), UsageError, "this token may not replay"],
  [400, failure('[{"path":["id"],"message":"too long"}]'), UsageError, "id: too long"],
  [429, failure("too many requests"), CommandFailedError, "too many requests"],
  [502, "<h1>Bad gateway</h1>", CommandFailedError, "answered 502"],
  [404, '{"detail":"another server"}', CommandFailedError, "answered 404"],
  [302, "", CommandFailedError, "cannot be reached"],
])("reports status %i with the body %s", async (status, body, kind, message) => {
  const server = createServer((_request, response) => {
    response.writeHead(status, { location: "/elsewhere" }).end(body);
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  try {
    const { port } = server.address() as AddressInfo;
    const error = await consoleApi(`http://127.0.0.1:${port}`, "sgs_x")
      .mutate("deadLetters.replay", { id: "l-1" })
      .catch((thrown) => thrown);
    expect(error).toBeInstanceOf(kind);
    expect(error).toHaveProperty("message", expect.stringContaining(message));
  } finally {
    server.close();
    server.closeAllConnections();
  }
});
