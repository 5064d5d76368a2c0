import type { IncomingMessage } from "node:http";
import type { ApiRequest } from "./api-exchange.ts";

/** A request's body went past its cap; nothing of it is kept. */
export class BodyTooLargeError extends Error {
  constructor(bytesMax: number) {
    super(`the body is larger than ${bytesMax} bytes`);
  }
}

/** A request's body did not arrive in time; nothing of it is kept. */
export class BodyTooSlowError extends Error {
  constructor(waitMs: number) {
    super(`the body did not arrive within ${waitMs / 1_000} s`);
  }
}

const WAIT_MS = 30_000; // for the whole: a slow line sends 8 MiB in that time

/**
 * Read a body of at most `bytesMax` bytes. What the sender says about its length is not believed: reading stops at the
 * first byte too many. Nor may it take its time: a sender who drips bytes is let go after `waitMs`, however many came.
 *
 * @throws {BodyTooLargeError} if there is more
 * @throws {BodyTooSlowError} if it is not whole by then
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
      body.off("data", onData); // the rest is discarded, so that the sender gets to read the response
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
    reader.cancel().catch(() => {}); // ends the read that waits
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
