/** Reads the CPU time of a PostgreSQL server on this machine (Linux only). */
import { readdirSync, readFileSync } from "node:fs";
import type pg from "pg";

const TICKS_PER_SECOND = 100; // USER_HZ, which is the same on all common Linux platforms

/** The CPU seconds of all the server's processes so far; undefined if the server is remote. */
export type ServerCpu = () => number | undefined;

export async function openServerCpu(pool: pg.Pool): Promise<ServerCpu> {
  const { rows } = await pool.query<{ pid: number }>("SELECT pg_backend_pid() AS pid");
  const backend = readStat(rows[0]?.pid ?? 0);
  // Check that the pid is a Postgres process, because a remote backend's pid may belong to an unrelated local process.
  const postmaster = backend?.isPostgres ? backend.parent : undefined;
  return () => (postmaster === undefined ? undefined : secondsOf(postmaster));
}

/** The CPU seconds of a process and its children so far. */
export function secondsOf(root: number): number {
  const running = readdirSync("/proc").flatMap((name) => readStat(Number(name)) ?? []);
  const ticks = running.map(({ pid, parent, own, ended }) => {
    if (pid === root) return own + ended;
    return parent === root ? own : 0;
  });
  return ticks.reduce((sum, one) => sum + one, 0) / TICKS_PER_SECOND;
}

/**
 * Parse `/proc/<pid>/stat`; see proc(5). Fields are counted after the process name, which may contain spaces. `ended`
 * is the CPU time of reaped children.
 */
function readStat(pid: number) {
  try {
    const text = readFileSync(`/proc/${pid}/stat`, "utf8");
    const fields = text.slice(text.lastIndexOf(")") + 2).split(" ");
    const at = (index: number) => Number(fields[index]);
    const isPostgres = /^\d+ \(post(gres|master)/.test(text);
    return { pid, isPostgres, parent: at(1), own: at(11) + at(12), ended: at(13) + at(14) };
  } catch {
    return undefined;
  }
}
