// Holds one write of a worker: at the store's port, or inside PostgreSQL just before its transaction commits.
import { setTimeout } from "node:timers/promises";
import type pg from "pg";
import type { EngineStores } from "../../../packages/core/src/ports/engine-stores.ts";
import type { StepCommit } from "../../../packages/core/src/ports/step-commit.ts";

/** Every other method counts as a write, so that the matrix also holds one that is added later. */
const READS_AND_LEASES = /^(find|list|load|read|due|has|is|claim|reclaim|renew|hold)/;
const FACT_READS = ["findLetter", "findMembers"];
const POLL_MS = 10;
const BLOCKED = `
  SELECT FROM pg_stat_activity
  WHERE datname = current_database() AND wait_event_type = 'Lock' AND cardinality(pg_blocking_pids(pid)) > 0`;

export interface Hold {
  readonly reached: Promise<void>;
  /** The name of the store method that is held; undefined if there was no such write. */
  find(): Promise<string | undefined>;
  /** Wait until `work` ends, or waits for a lock of the held transaction. */
  outlast(work: Promise<unknown>): Promise<unknown>;
  /** Let the write go on. Unless the hold has ended by then, the next write waits for `pace`. */
  release(pace: () => Promise<void>): Promise<void>;
  /**
   * Wait for the paced write. No round awaits the write with which a `forEach` starts its items, so that write and
   * its `pace` could otherwise run on into the next hold.
   *
   * @returns whether there was such a write
   */
  end(): Promise<boolean>;
}

export interface Gate {
  /** @param inSession - the same worker's stores on the gate's session */
  wrap(stores: EngineStores, inSession: EngineStores): EngineStores;
  writeCount(): number;
  /** Hold the write with this number, counting from 1. With 0, hold the next command before it reads its facts. */
  hold(at: number, isInside: boolean): Hold;
}

type Write = () => Promise<unknown>;
type Pass = (name: string, write: Write, inSession: Write) => Promise<unknown>;

/** Make a pool of one connection ignore a store's `BEGIN` and `COMMIT`, so that the gate decides when a write commits. */
export function asSession(pool: pg.Pool): pg.Pool {
  pool.options.idleTimeoutMillis = 0;
  return pool.on("connect", (client) => {
    const query = client.query.bind(client) as (...args: unknown[]) => unknown;
    const ignoring = (...args: unknown[]) =>
      ["BEGIN", "COMMIT"].includes(Object(args[0]).text) ? { rows: [] } : query(...args);
    Object.assign(client, { query: ignoring });
  });
}

export function createGate(pool: pg.Pool, session: pg.Pool): Gate {
  let writeCount = 0;
  let pass: Pass | undefined;
  let passRead: ((name: string, read: Write) => Promise<unknown>) | undefined;

  const untilBlocked = async (work: Promise<unknown>): Promise<void> => {
    const ended = Promise.allSettled([work]);
    while (!(await Promise.race([ended, setTimeout(POLL_MS)])))
      if ((await pool.query(BLOCKED)).rows.length > 0) return;
  };

  const wrapStore = (store: object, inSession: object): object =>
    Object.fromEntries(
      Object.entries(store).map(([name, call]) => {
        const gated = (...args: unknown[]) => {
          const write = () => call(...args);
          if (name === "commit" && isOfRelay(args[0] as StepCommit[])) return write();
          writeCount += 1;
          return pass?.(name, write, () => Object(inSession)[name](...args)) ?? write();
        };
        const read = (...args: unknown[]) => passRead?.(name, () => call(...args)) ?? call(...args);
        return [
          name,
          FACT_READS.includes(name) ? read : READS_AND_LEASES.test(name) ? call : gated,
        ];
      }),
    );

  return {
    writeCount: () => writeCount,
    wrap: (stores, inSession) =>
      ({
        ...stores,
        lanes: wrapStore(stores.lanes, inSession.lanes),
        effects: wrapStore(stores.effects, inSession.effects),
        commands: wrapStore(stores.commands, inSession.commands),
      }) as EngineStores,
    hold(at, isInside) {
      const heldCount = writeCount + at;
      let held: Promise<string> | undefined;
      let open: Write | undefined;
      let paced: Promise<unknown> | undefined;
      const reached = new Promise<void>((onReached) => {
        const keep = (name: string, begun: Promise<unknown>, finish: Write): Promise<unknown> => {
          held = begun.then(() => name);
          onReached();
          return new Promise((resolve, reject) => {
            open = () => finish().then(resolve, reject);
          });
        };
        pass = (name, write, inSession) => {
          if (at === 0 || writeCount !== heldCount) return write();
          const begun = isInside ? session.query("BEGIN").then(inSession) : Promise.resolve();
          return keep(
            name,
            begun,
            isInside ? () => session.query("COMMIT").then(() => begun) : write,
          );
        };
        if (at > 0) return;
        let letterReads = 0;
        passRead = (name, read) => {
          // The first read of a dead letter only finds the command's lane.
          if (name === "findLetter" && ++letterReads === 1) return read();
          passRead = undefined;
          return keep(name, Promise.resolve(), read);
        };
      });
      return {
        reached,
        find: async () => held,
        outlast: (work) => (isInside ? untilBlocked(work) : work),
        async release(pace) {
          pass = (_, write) => {
            pass = undefined;
            paced = pace().then(write);
            return paced;
          };
          await open?.();
        },
        async end() {
          [pass, passRead] = [undefined, undefined];
          await Promise.allSettled([paced]);
          return paced !== undefined;
        },
      };
    },
  };
}

/** A relay's commit only records that a command was sent. */
function isOfRelay(commits: readonly StepCommit[]): boolean {
  return commits.every(({ machineId }) => machineId === "commands");
}
