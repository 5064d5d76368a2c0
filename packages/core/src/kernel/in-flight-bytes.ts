import { getHeapStatistics } from "node:v8";

/** The default memory for all the work that a process has in flight, as `estimateBytes` counts it: half of the heap's limit. */
export function defaultInFlightBytes(): number {
  return Math.floor(getHeapStatistics().heap_size_limit / 2);
}

/** The size of the JSON that one reader may load at a time. Parsing, planning and writing make several copies of it. */
export function readBytesOf(inFlightBytes: number = defaultInFlightBytes()): number {
  return Math.ceil(inFlightBytes / 32);
}
