import { createReadStream } from "node:fs";
import path from "node:path";
import { stdin } from "node:process";
import { decodeFileText, NOT_UTF8 } from "@sagascope/core/internal/file-text";
import { UsageError } from "./errors.ts";

/** The file name that means stdin. */
export const STDIN = "-";

/**
 * Read a file, or stdin for `-`. Stops reading once `maxBytes` is exceeded.
 *
 * @throws {UsageError} if it cannot be read, is larger than `maxBytes` or is not UTF-8
 */
export async function readText(file: string, cwd: string, maxBytes: number): Promise<string> {
  const name = file === STDIN ? "stdin" : `file '${file}'`;
  const stream = file === STDIN ? stdin : createReadStream(path.resolve(cwd, file));
  const chunks: Buffer[] = [];
  let bytes = 0;
  try {
    for await (const chunk of stream as AsyncIterable<Buffer>) {
      bytes += chunk.byteLength;
      if (bytes > maxBytes) throw new UsageError(`${name} is larger than ${maxBytes} bytes`);
      chunks.push(chunk);
    }
  } catch (error) {
    if (error instanceof UsageError) throw error;
    const { code = "unknown error" } = error as NodeJS.ErrnoException;
    throw new UsageError(`${name} cannot be read: ${code}`, { cause: error });
  }
  const text = decodeFileText(Buffer.concat(chunks));
  if (text === undefined) throw new UsageError(`${name} ${NOT_UTF8}`);
  return text;
}
