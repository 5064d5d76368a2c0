import { TRACE_HEADER, validTraceparent } from "./caller-trace.ts";

/** A later version than 00, which a receiver reads as version 00, ignoring any further fields. */
const LATER_VERSION = /^(?!00|ff)[0-9a-f]{2}(-.{52})(?:-.*)?$/;

/** The trace of an HTTP request. An invalid header is ignored, as the W3C standard requires. */
export function findRequestTraceparent(headers: {
  get(name: string): string | null | undefined;
}): string | undefined {
  const read = (name: string) =>
    validTraceparent(headers.get(name)?.replace(LATER_VERSION, "00$1") ?? "");
  return read(TRACE_HEADER) ?? read("traceparent");
}
