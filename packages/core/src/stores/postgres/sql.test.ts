import { EventEmitter } from "node:events";
import type { Pool } from "pg";
import { describe, expect, it } from "vitest";
import { fromPgPool } from "./sql.ts";

/** A fake single-connection pool that logs every statement. */
function scriptedPool(failing: string) {
  const log: string[] = [];
  const client = Object.assign(new EventEmitter(), {
    query: async (asked: string | { readonly text: string }) => {
      const text = typeof asked === "string" ? asked : asked.text;
      await Promise.resolve();
      log.push(text);
      if (text === failing) throw new Error(`${text} failed`);
      return { rows: [] };
    },
    release: () => log.push("release"),
  });
  return { log, pool: { connect: async () => client } as unknown as Pool };
}

const twoInTurn = (pool: Pool) =>
  fromPgPool(pool).transaction("test", async (sql) => {
    await sql.query("first", "first");
    await sql.query("second", "second");
  });

describe("a transaction", () => {
  it("begins, sends its statements in order, and commits", async () => {
    const { log, pool } = scriptedPool("nothing");
    await twoInTurn(pool);
    expect(log).toEqual(["BEGIN", "first", "second", "COMMIT", "release"]);
  });

  it("sends no statement after a failed BEGIN, since it would autocommit", async () => {
    const { log, pool } = scriptedPool("BEGIN");
    await expect(twoInTurn(pool)).rejects.toThrow("BEGIN failed");
    expect(log).toEqual(["BEGIN", "ROLLBACK", "release"]);
  });

  it("sends no further statement after one fails", async () => {
    const { log, pool } = scriptedPool("first");
    await expect(twoInTurn(pool)).rejects.toThrow("first failed");
    expect(log).toEqual(["BEGIN", "first", "ROLLBACK", "release"]);
  });
});
