import { randomUUID } from "node:crypto";
import pg from "pg";

/** Creates and drops databases on a server. */
export interface Databases {
  /** Create a database, and return its name and URL. */
  create(): Promise<{ readonly name: string; readonly url: string }>;
  /**
   * Drop a database, disconnecting any remaining sessions. Dropping also forces a checkpoint, so the next trial does
   * not start with a checkpoint due.
   */
  drop(name: string): Promise<void>;
  close(): Promise<void>;
}

/** @param serverUrl - the URL of any database on the server, for a role that can create databases */
export function openDatabases(serverUrl: string): Databases {
  const pool = new pg.Pool({ connectionString: serverUrl, max: 1 });
  return {
    async create() {
      const name = `sagascope_bench_${randomUUID().replaceAll("-", "")}`;
      await pool.query(`CREATE DATABASE ${name}`);
      const url = new URL(serverUrl);
      url.pathname = `/${name}`;
      return { name, url: url.href };
    },
    async drop(name) {
      // Try a plain DROP first, which waits for connections that are closing. FORCE would make those connections report
      // an error.
      const drop = `DROP DATABASE IF EXISTS ${name}`;
      await pool.query(drop).catch(() => pool.query(`${drop} WITH (FORCE)`));
    },
    close: () => pool.end(),
  };
}
