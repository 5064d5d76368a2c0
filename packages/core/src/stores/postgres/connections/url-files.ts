import { readFileSync, statSync } from "node:fs";
import { decodeFileText } from "../../../kernel/file-text.ts";

/** A registered symbol, because a bundler may duplicate this module. */
const URL_FILES: unique symbol = Symbol.for("sagascope.urlFiles.1");
const holder = globalThis as typeof globalThis & { [URL_FILES]?: Map<string, string> };

/** Make every later connection of this process to `url` use the URL that is then in `file`, which `url` was read from. */
export function followUrlFile(url: string, file: string): void {
  holder[URL_FILES] ??= new Map();
  holder[URL_FILES].set(url, file);
}

/** The file that `url` was read from, if there is one. */
export function findUrlFile(url: string): string | undefined {
  return holder[URL_FILES]?.get(url);
}

/** The present content of the file that `url` was read from, if there is one and it can be read again. */
export function findLatestUrl(url: string): string | undefined {
  const file = findUrlFile(url);
  return file === undefined ? undefined : readUrlFile(file);
}

/** Undefined if the file is empty, missing or not UTF-8, as while it is being replaced, or is a pipe, on which a second read would block. */
export function readUrlFile(file: string): string | undefined {
  try {
    if (!statSync(file).isFile()) return undefined;
    return decodeFileText(readFileSync(file))?.replace(/\r?\n$/, "") || undefined;
  } catch {
    return undefined;
  }
}
