import { closeSync, openSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";

/** The demo's first order number, chosen so that order 42 comes early. */
export const FIRST_NUMBER = 40;

const LOCK_STALE_MS = 5_000;

/** Order numbers that an endless run reserves at a time; few, because unused numbers are never released. */
const BLOCK_SIZE = 20;

/**
 * Create a function that returns the next order number. Numbers count up from `first` if it is given. Otherwise they
 * are reserved in `file`, or count up from 40 if there is no file. The function returns undefined while another process
 * holds the file's lock.
 */
export function numberSource(source: {
  readonly first?: number;
  readonly file?: string;
  readonly orders: number;
}): () => number | undefined {
  const { first, file, orders } = source;
  if (first !== undefined || file === undefined) {
    let number = first ?? FIRST_NUMBER;
    return () => number++;
  }
  let next = 0;
  let end = 0;
  return () => {
    if (next === end) {
      const count = Number.isFinite(orders) ? orders : BLOCK_SIZE;
      const taken = takeNumbers(file, count);
      if (taken === undefined) return undefined;
      next = taken;
      end = taken + count;
    }
    return next++;
  };
}

/**
 * Reserve `count` numbers and return the first; undefined if another run holds the lock. The file stores the next free
 * number, and a lock file serialises access to it.
 */
export function takeNumbers(file: string, count: number): number | undefined {
  const lock = `${file}.lock`;
  if (!acquire(lock)) return undefined;
  try {
    const first = readNext(file);
    writeFileSync(file, `${first + count}\n`, { mode: 0o600 });
    return first;
  } finally {
    rmSync(lock, { force: true });
  }
}

function acquire(lock: string): boolean {
  try {
    closeSync(openSync(lock, "wx", 0o600));
    return true;
  } catch (error) {
    if (!(error instanceof Error && "code" in error && error.code === "EEXIST")) throw error;
    if (isStale(lock)) rmSync(lock, { force: true });
    return false;
  }
}

/** Whether the lock file is old enough to have been left behind by a process that was killed while holding it. */
function isStale(lock: string): boolean {
  const held = statSync(lock, { throwIfNoEntry: false });
  return held !== undefined && Date.now() - held.mtimeMs > LOCK_STALE_MS;
}

function readNext(file: string): number {
  if (statSync(file, { throwIfNoEntry: false }) === undefined) return FIRST_NUMBER;
  const next = Number(readFileSync(file, "utf8"));
  return Number.isSafeInteger(next) && next >= FIRST_NUMBER ? next : FIRST_NUMBER;
}
