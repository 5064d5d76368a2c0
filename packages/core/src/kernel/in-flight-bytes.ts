import { getHeapStatistics } from "node:v8";

/** The part of the heap's limit that code and V8's young generation take. */
const RESERVED_BYTES = 128 * 2 ** 20;

/** The default memory for all the work that a process has in flight, as `estimateBytes` counts it: about half of the heap. */
export function defaultInFlightBytes(): number {
  const limit = getHeapStatistics().heap_size_limit;
  return Math.floor(Math.max(limit - RESERVED_BYTES, limit / 4) / 2);
}

/** The size of the JSON that one reader may load at a time. Parsing, planning and writing make several copies of it. */
export function readBytesOf(inFlightBytes: number = defaultInFlightBytes()): number {
  return Math.ceil(inFlightBytes / 32);
}

/** A reader always admits one event, which may be this large, so a smaller part would only shrink batches of small ones. */
const PART_BYTES_MIN = 1024 * 1024;

/** Each reader's part of `readBytes`, for readers that run at the same time and must not wait for each other. */
export function divideReadBytes(readBytes: number, readers: number): number {
  return Math.min(readBytes, Math.max(PART_BYTES_MIN, Math.ceil(readBytes / readers)));
}
