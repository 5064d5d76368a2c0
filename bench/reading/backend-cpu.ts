import { readFileSync } from "node:fs";
import type pg from "pg";

const TICK_MS = 10; // Linux's USER_HZ is the same on all hardware

/**
 * Return a function that reports the server CPU time of a pool's sessions so far, in milliseconds. Unlike elapsed time,
 * it is independent of machine load. It reports undefined if the server is remote or the system has no `/proc`.
 */
export function watchBackends(pool: pg.Pool): () => number | undefined {
  const pids = new Set<number>();
  pool.on("connect", (client) => {
    const { processID } = client as unknown as { processID?: number };
    if (processID !== undefined && processID !== null) pids.add(processID);
  });
  return () => {
    try {
      return [...pids].reduce((sum, pid) => sum + usedMs(pid), 0);
    } catch {
      return undefined;
    }
  };
}

function usedMs(pid: number): number {
  const stat = readFileSync(`/proc/${pid}/stat`, "utf8");
  const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
  return (Number(fields[11]) + Number(fields[12])) * TICK_MS; // user and system CPU time
}
