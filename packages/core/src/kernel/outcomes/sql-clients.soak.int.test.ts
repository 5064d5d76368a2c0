import { drizzle } from "drizzle-orm/node-postgres";
import knex from "knex";
import { Kysely, PostgresDialect, sql } from "kysely";
import pg from "pg";
import postgres from "postgres";
import { DataSource } from "typeorm";
import { describeSqlOutcomes } from "../../testing/fixtures/postgres/sql-client-outcomes.ts";

const ignore = () => undefined;
const poolOf = (connectionString: string) =>
  new pg.Pool({ connectionString })
    .on("error", ignore)
    .on("connect", (client) => client.on("error", ignore));

describeSqlOutcomes({
  async pg(url) {
    const client = new pg.Client(url).on("error", ignore);
    await client.connect();
    return {
      statement: (text) => client.query(text),
      async transaction(text) {
        for (const each of ["BEGIN", text, "COMMIT"]) await client.query(each);
      },
      close: () => client.end(),
    };
  },
  async "postgres.js"(url) {
    const db = postgres(url);
    return {
      statement: (text) => db.unsafe(text),
      transaction: (text) => db.begin((tx) => tx.unsafe(text)),
      close: () => db.end({ timeout: 0 }),
    };
  },
  async Drizzle(url) {
    const db = drizzle(poolOf(url));
    return {
      statement: (text) => db.execute(text),
      transaction: (text) => db.transaction((tx) => tx.execute(text)),
      close: () => db.$client.end(),
    };
  },
  async Kysely(url) {
    const db = new Kysely({ dialect: new PostgresDialect({ pool: poolOf(url) }) });
    return {
      statement: (text) => sql.raw(text).execute(db),
      transaction: (text) => db.transaction().execute((tx) => sql.raw(text).execute(tx)),
      close: () => db.destroy(),
    };
  },
  async Knex(url) {
    const db = knex({ client: "pg", connection: url, log: { warn: ignore } });
    return {
      statement: (text) => db.raw(text),
      transaction: (text) => db.transaction((tx) => tx.raw(text)),
      close: () => db.destroy(),
    };
  },
  async TypeORM(url) {
    const db = await new DataSource({ type: "postgres", url }).initialize();
    return {
      statement: (text) => db.query(text),
      transaction: (text) => db.transaction((tx) => tx.query(text)),
      close: () => db.destroy(),
    };
  },
});
