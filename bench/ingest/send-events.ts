import { randomUUID } from "node:crypto";
import { connect } from "node:net";
import { COMMANDS, COUNT } from "../contenders/bench-project.ts";

const SUBJECTS = 2_000;
/** Detects the end of a response. Both servers answer with a flat JSON object, so the closing brace is enough. */
const RESPONSE_END = /\}$/;

export interface Load {
  readonly port: number;
  readonly token: string;
  readonly connections: number;
  readonly seconds: number;
}

/**
 * Send one CloudEvent per request, with one request in flight per connection. It writes to raw sockets, because an HTTP client would
 * take more CPU than the server being measured.
 *
 * @returns the number of accepted events
 * @throws {Error} if a response is not 202
 */
export async function sendEvents(load: Load): Promise<number> {
  const endsAtMs = performance.now() + load.seconds * 1_000;
  const counts = await Promise.all(
    Array.from({ length: load.connections }, () => sendOnConnection(load, endsAtMs)),
  );
  return counts.reduce((sum, count) => sum + count, 0);
}

function sendOnConnection({ port, token }: Load, endsAtMs: number): Promise<number> {
  return new Promise((resolve, reject) => {
    const socket = connect({ port, host: "127.0.0.1", noDelay: true }).setEncoding("latin1");
    let accepted = 0;
    let received = "";
    socket
      .on("error", reject)
      .on("close", () => reject(new Error("the server closed the connection")));
    socket.on("data", (part: string) => {
      received += part;
      if (received.includes("chunked"))
        return void socket.destroy(new Error(`the Next.js router answered: ${received}`));
      if (!RESPONSE_END.test(received)) return;
      if (!received.startsWith("HTTP/1.1 202")) return void socket.destroy(new Error(received));
      received = "";
      accepted += 1;
      if (performance.now() < endsAtMs) return void socket.write(requestOf(token));
      resolve(accepted);
      socket.end();
    });
    socket.write(requestOf(token));
  });
}

function requestOf(token: string): string {
  const subject = `account-${Math.floor(Math.random() * SUBJECTS)}`;
  const data = { amount: 1_250, currency: "EUR", note: "x".repeat(100) };
  const event = {
    specversion: "1.0",
    id: randomUUID(),
    source: "/bench",
    type: COUNT,
    subject,
    data,
  };
  const body = JSON.stringify(event);
  return [
    `POST /api/events/${COMMANDS} HTTP/1.1`,
    "host: localhost",
    `authorization: Bearer ${token}`,
    "content-type: application/cloudevents+json",
    `content-length: ${body.length}`,
    "",
    body,
  ].join("\r\n");
}
