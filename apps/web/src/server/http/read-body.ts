import type { IncomingMessage } from "node:http";
import type { ApiRequest } from "./api-exchange.ts";

export class BodyTooLargeError extends Error {
  constructor(bytesMax: number) {
    super(`the body is larger than ${bytesMax} bytes`);
  }
}

export class BodyTooSlowError extends Error {
  constructor(waitMs: number) {
    super(`the body did not arrive within ${waitMs / 1_000} s`);
  }
}

const WAIT_MS = 30_000; // the deadline for the whole body; enough for 8 MiB on a slow connection

/**
 * Read a body of at most `bytesMax` bytes. `Content-Length` is not trusted: reading stops at the first byte over the
 * limit. `waitMs` is a deadline for the whole body, so a sender cannot extend it by trickling bytes.
 *
 * @throws {BodyTooLargeError} if the body is larger
 * @throws {BodyTooSlowError} if the body is incomplete at the deadline
 */
export async function readBody(
  { body }: Pick<ApiRequest, "body">,
  bytesMax: number,
  waitMs = WAIT_MS,
): Promise<Uint8Array> {
  if (body === null) return new Uint8Array();
  return "getReader" in body
    ? readWebStream(body, bytesMax, waitMs)
    : readNodeStream(body, bytesMax, waitMs);
}

function readNodeStream(
  body: IncomingMessage,
  bytesMax: number,
  waitMs: number,
): Promise<Uint8Array> {
  return new Promise((resolve, reject) => {
    const chunks: Buffer[] = [];
    let length = 0;
    const fail = (error: Error): void => {
      clearTimeout(timer);
      body.off("data", onData); // discard the rest, so that the sender can read the response
      chunks.length = 0;
      reject(error);
    };
    const onData = (chunk: Buffer): void => {
      length += chunk.byteLength;
      if (length > bytesMax) fail(new BodyTooLargeError(bytesMax));
      else chunks.push(chunk);
    };
    const onLost = (): void => fail(new BodyTooSlowError(waitMs));
    const timer = setTimeout(onLost, waitMs);
    if (body.destroyed) return onLost();
    body.on("data", onData).on("error", onLost);
    body.on("end", () => {
      clearTimeout(timer);
      resolve(Buffer.concat(chunks));
    });
  });
}

async function readWebStream(
  body: ReadableStream<Uint8Array>,
  bytesMax: number,
  waitMs: number,
): Promise<Uint8Array> {
  const reader = body.getReader();
  let isLate = false;
  const timer = setTimeout(() => {
    isLate = true;
    reader.cancel().catch(() => {}); // resolves the pending read
  }, waitMs);
  try {
    const chunks: Uint8Array[] = [];
    let length = 0;
    for (let part = await reader.read(); !part.done; part = await reader.read()) {
      length += part.value.byteLength;
      if (length > bytesMax) {
        await reader.cancel().catch(() => {});
        throw new BodyTooLargeError(bytesMax);
      }
      chunks.push(part.value);
    }
    if (isLate) throw new BodyTooSlowError(waitMs);
    return Buffer.concat(chunks, length);
  } finally {
    clearTimeout(timer);
  }
}
