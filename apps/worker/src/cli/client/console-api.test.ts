import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { describe, expect, it } from "vitest";
import { CommandFailedError, UsageError } from "../errors.ts";
import { withConsoleApi } from "./console-api.ts";
import { consoleClient } from "./console-client.ts";

it("the console client decodes a response that contains a __proto__ key without losing the key", async () => {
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
    const { envelope } = await withConsoleApi(`http://127.0.0.1:${port}`, "sgs_x", (api) =>
      api.deadLetters.get.query({ id: "l-1" }),
    );
    expect(JSON.stringify(envelope)).toBe(payload);
    expect(({} as Record<string, unknown>).polluted).toBeUndefined();
  } finally {
    server.close();
    server.closeAllConnections();
  }
});

const failure = (message: string, data: object = {}) =>
  JSON.stringify({ error: { json: { message, code: -32600, data } } });

it.each([
  [401, failure("no"), UsageError, "the console rejected the token"],
  [403, failure("this token may not replay"), UsageError, "this token may not replay"],
  [400, failure('[{"path":["id"],"message":"too long"}]'), UsageError, "id: too long"],
  [429, failure("too many requests"), CommandFailedError, "too many requests"],
  [502, "<h1>Bad gateway</h1>", CommandFailedError, "answered 502"],
  [404, '{"detail":"another server"}', CommandFailedError, "answered 404"],
  [302, "", CommandFailedError, "cannot be reached"],
])(
  "the console client throws the matching CLI error for status %i with the body %s",
  async (status, body, kind, message) => {
    const server = createServer((_request, response) => {
      response.writeHead(status, { location: "/elsewhere" }).end(body);
    });
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    try {
      const { port } = server.address() as AddressInfo;
      const error = await withConsoleApi(`http://127.0.0.1:${port}`, "sgs_x", (api) =>
        api.deadLetters.replay.mutate({ id: "l-1", reason: "fixed" }),
      ).catch((thrown) => thrown);
      expect(error).toBeInstanceOf(kind);
      expect(error).toHaveProperty("message", expect.stringContaining(message));
    } finally {
      server.close();
      server.closeAllConnections();
    }
  },
);

describe.each([
  ["findLetter", "DEAD_LETTER_NOT_FOUND"],
  ["findJob", "REPLAY_JOB_NOT_FOUND"],
] as const)("the console client's %s", (method, reason) => {
  async function find(status: number, body: string): Promise<unknown> {
    const server = createServer((_request, response) => response.writeHead(status).end(body));
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    try {
      const { port } = server.address() as AddressInfo;
      return await withConsoleApi<unknown>(`http://127.0.0.1:${port}`, "sgs_x", (api) =>
        consoleClient(api)[method]("x"),
      );
    } finally {
      server.close();
      server.closeAllConnections();
    }
  }

  it.each(["no record has the id 'x'", "'x' is unknown"])(
    "returns undefined for a record-not-found error code, even if the message is %j",
    async (message) => {
      expect(await find(404, failure(message, { code: "NOT_FOUND", reason }))).toBeUndefined();
    },
  );

  it.each([
    [403, "no permission: the role was not found", { code: "FORBIDDEN", reason: "NOT_BY_MACHINE" }],
    [400, "no dead letter has the id 'x'", { code: "BAD_REQUEST" }],
    [404, "No procedure found on path", { code: "NOT_FOUND" }],
  ])(
    "throws instead of returning undefined for status %i with the message %j",
    async (status, message, data) => {
      await expect(find(status, failure(message, data))).rejects.toEqual(new UsageError(message));
    },
  );
});
