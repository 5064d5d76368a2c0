import { randomUUID } from "node:crypto";
import pg from "pg";

/** Creates and drops databases on a server. */
export interface Databases {
  /** Create a database, and return its name and URL. */
  create(): Promise<{ readonly name: string; readonly url: string }>;
  /** The URL of the database `name`. If there is none, `seed` fills a copy of `template`, which gets that name once it is complete. */
  reuse(
    name: string,
    template: string | undefined,
    seed: (url: string) => Promise<void>,
  ): Promise<string>;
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
  const urlOf = (name: string) => Object.assign(new URL(serverUrl), { pathname: `/${name}` }).href;
  async function create(template = "DEFAULT") {
    const name = `sagascope_bench_${randomUUID().replaceAll("-", "")}`;
    await pool.query(`CREATE DATABASE ${name} TEMPLATE ${template}`);
    return { name, url: urlOf(name) };
  }
  return {
    create: () => create(),
    async reuse(name, template, seed) {
      const { rowCount } = await pool.query("SELECT FROM pg_database WHERE datname = $1", [name]);
      if (rowCount === 0) {
        const draft = await create(template);
        await seed(draft.url);
        await pool.query(`ALTER DATABASE ${draft.name} RENAME TO ${name}`);
      }
      return urlOf(name);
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
