import { once } from "node:events";
import http from "node:http";
import http2 from "node:http2";
import net from "node:net";
import { createInterface } from "node:readline";
import * as grpc from "@grpc/grpc-js";
import axios from "axios";
import { createTransport } from "nodemailer";
import { describe, expect, it, onTestFinished } from "vitest";
import { z } from "zod";
import { freePort } from "../../testing/fixtures/network/free-port.ts";
import {
  expectOutcome,
  LOOPBACK,
  listenForTest,
  startReplyLosingProxy,
} from "../../testing/fixtures/postgres/lost-replies.ts";

const Charge = z.object({ id: z.string() });
const urlOf = (port: number) => `http://${LOOPBACK}:${port}`;

const HTTP_CLIENTS: Record<string, (port: number, signal?: AbortSignal) => Promise<unknown>> = {
  async fetch(port, signal) {
    const response = await fetch(urlOf(port), { method: "POST", signal });
    if (!response.ok) throw new Error("the charge failed", { cause: response });
    return Charge.parse(await response.json());
  },
  axios: async (port, signal) =>
    Charge.parse((await axios.post(urlOf(port), {}, { proxy: false, signal })).data),
};

describe.each(Object.entries(HTTP_CLIENTS))("%s", (_, post) => {
  it.each<[string, (response: http.ServerResponse, call: AbortController) => unknown]>([
    ["a closed connection", ({ socket }) => socket?.destroy()],
    ["an abort", (_, call) => call.abort()],
    ["a reply that is not HTTP", ({ socket }) => socket?.end("nonsense\r\n\r\n")],
    [
      "a truncated body",
      ({ socket }) => socket?.end("HTTP/1.1 200 OK\r\ncontent-length: 9\r\n\r\n{"),
    ],
    ["oversized headers", (response) => response.setHeader("x", "x".repeat(99_000)).end()],
    ["invalid gzip", (response) => response.setHeader("content-encoding", "gzip").end("nonsense")],
    ["invalid Brotli", (response) => response.setHeader("content-encoding", "br").end("nonsense")],
    ["invalid JSON", (response) => response.end("<html>")],
    ["a body that fails validation", (response) => response.end('{"id":1}')],
    ["a 503 without Retry-After", (response) => response.writeHead(503).end()],
  ])("an applied request is unknown after %s", async (_, answer) => {
    const call = new AbortController();
    let applied = 0;
    const server = http.createServer((_, response) => {
      applied += 1;
      answer(response, call);
    });
    await expectOutcome(post(await listenForTest(server), call.signal), "unknown");
    expect(applied).toBe(1);
  });

  it.each([
    [402, {}, "refused"],
    [429, {}, "inconclusive"],
    [503, { "Retry-After": "5" }, "inconclusive"],
    [409, {}, "assumed"],
  ])("a %i with the headers %o is %s", async (status, headers, outcome) => {
    const server = http.createServer((_, response) => response.writeHead(status, headers).end());
    await expectOutcome(post(await listenForTest(server)), outcome);
  });

  it("a 404 after a redirect is no evidence about the first request", async () => {
    const server = http.createServer(({ method }, response) =>
      response.writeHead(method === "POST" ? 303 : 404, { location: "/receipt" }).end(),
    );
    await expectOutcome(post(await listenForTest(server)), "assumed");
  });

  it("a closed port is an inconclusive refusal", async () => {
    await expectOutcome(post(await freePort()), "inconclusive");
  });
});

describe("HTTP/2", () => {
  const { NGHTTP2_INTERNAL_ERROR, NGHTTP2_REFUSED_STREAM } = http2.constants;

  function post(port: number): Promise<unknown> {
    const session = http2.connect(urlOf(port)).on("error", () => undefined);
    onTestFinished(() => session.destroy());
    return once(session.request({ ":method": "POST" }).end(), "response");
  }

  it.each<[string, string, (stream: http2.Http2Stream) => unknown]>([
    ["a reset stream", "unknown", (stream) => stream.close(NGHTTP2_INTERNAL_ERROR)],
    ["a failed session", "unknown", ({ session }) => session?.goaway(NGHTTP2_INTERNAL_ERROR)],
    ["REFUSED_STREAM", "inconclusive", (stream) => stream.close(NGHTTP2_REFUSED_STREAM)],
  ])("%s is %s", async (_, outcome, answer) => {
    const server = http2
      .createServer()
      .on("stream", (stream) => answer(stream.on("error", () => undefined)));
    await expectOutcome(post(await listenForTest(server)), outcome);
  });

  it("a closed port is an inconclusive refusal", async () => {
    await expectOutcome(post(await freePort()), "inconclusive");
  });
});

describe("gRPC", () => {
  const METHOD = "/bank.Bank/Charge";
  const encode = (text: string) => Buffer.from(text);

  function serve(handle: grpc.handleUnaryCall<string, string>): Promise<number> {
    const server = new grpc.Server();
    server.register(METHOD, handle, encode, String, "unary");
    onTestFinished(() => server.forceShutdown());
    return new Promise((resolve) =>
      server.bindAsync(`${LOOPBACK}:0`, grpc.ServerCredentials.createInsecure(), (_, port) =>
        resolve(port),
      ),
    );
  }

  function charge(port: number, options: grpc.CallOptions = {}): Promise<unknown> {
    const client = new grpc.Client(`${LOOPBACK}:${port}`, grpc.credentials.createInsecure(), {
      "grpc.enable_http_proxy": 0,
      "grpc.max_receive_message_length": 100,
    });
    onTestFinished(() => client.close());
    const decode = (bytes: Buffer) => JSON.parse(String(bytes));
    return new Promise((resolve, reject) =>
      client.makeUnaryRequest(METHOD, encode, decode, "order-1", options, (error, result) =>
        error ? reject(error) : resolve(result),
      ),
    );
  }

  it.each([
    ["INVALID_ARGUMENT", "refused"],
    ["FAILED_PRECONDITION", "refused"],
    ["ALREADY_EXISTS", "assumed"],
    ["ABORTED", "assumed"],
    ["UNKNOWN", "unknown"],
    ["UNAVAILABLE", "unknown"],
  ] as const)("the status %s is %s", async (status, outcome) => {
    await expectOutcome(
      charge(await serve((_, answer) => answer({ code: grpc.status[status] }))),
      outcome,
    );
  });

  it.each([
    ["is lost with its connection", '"dropped"'],
    ["cannot be decoded", "{"],
    ["is too large", "1".repeat(200)],
  ])("a response that %s is unknown", async (_, response) => {
    const port = await serve((_, answer) => answer(null, response));
    const proxy = await startReplyLosingProxy({ host: LOOPBACK, port }, /dropped/, (client) =>
      client.destroy(),
    );
    await expectOutcome(charge(proxy), "unknown");
  });

  it("an exceeded deadline is unknown", async () => {
    await expectOutcome(
      charge(await serve(() => undefined), { deadline: Date.now() + 200 }),
      "unknown",
    );
  });

  it("a closed port is an inconclusive refusal", async () => {
    await expectOutcome(charge(await freePort()), "inconclusive");
  });
});

describe("Nodemailer", () => {
  const send = (port: number) =>
    createTransport({ host: LOOPBACK, port }).sendMail({
      from: "shop@example.com",
      to: "ann@example.com",
      text: "Your gift card",
    });

  // A line with one dot ends the message.
  it.each<[string, string, string, (socket: net.Socket) => unknown]>([
    ["a connection closed after the message", "unknown", ".", (socket) => socket.end()],
    ["a connection reset after the message", "unknown", ".", (socket) => socket.resetAndDestroy()],
    ["a shutdown after the message", "unknown", ".", (socket) => socket.end("421 closing\r\n")],
    ["an unreadable reply to the message", "unknown", ".", (socket) => socket.end("nonsense\r\n")],
    ["a rejected message", "refused", ".", (socket) => socket.write("554 spam\r\n")],
    ["a deferred message", "inconclusive", ".", (socket) => socket.write("451 try later\r\n")],
    ["a rejected recipient", "refused", "RCPT", (socket) => socket.write("550 no such user\r\n")],
  ])("%s is %s", async (_, outcome, lastLine, answer) => {
    let isReached = false;
    const server = net.createServer((socket) => {
      socket.write("220 ready\r\n");
      const lines = createInterface(socket).on("error", () => undefined);
      lines.on("line", (line) => {
        if (line.startsWith(lastLine)) {
          isReached = true;
          answer(socket);
        } else if (line === "DATA") socket.write("354 continue\r\n");
        else if (/^(EHLO|MAIL|RCPT) /.test(line)) socket.write("250 ok\r\n");
      });
    });
    await expectOutcome(send(await listenForTest(server)), outcome);
    expect(isReached).toBe(true);
  });

  it("a closed port is an inconclusive refusal", async () => {
    await expectOutcome(send(await freePort()), "inconclusive");
  });
});
