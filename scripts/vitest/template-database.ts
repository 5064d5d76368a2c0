import { createHash } from "node:crypto";
import pg from "pg";
import { INSTALLATION_SETTING } from "../../packages/core/src/stores/postgres/instances/key-tags.ts";
import { REPORT_VIEW_DIGEST } from "../../packages/core/src/stores/postgres/outcomes/report-view.ts";
import { REFERENCES_SETTING } from "../../packages/core/src/stores/postgres/results/reference-switch.ts";
import { writeSetting } from "../../packages/core/src/stores/postgres/settings.ts";
import { fromPg } from "../../packages/core/src/stores/postgres/sql.ts";
import { MIGRATIONS_DIR, migrate, readMigrations } from "../../prisma/src/migrate.ts";

const LOCK_KEY = 5_462_001; // advisory lock, so that only one run at a time builds a template
const DAY_MS = 24 * 60 * 60 * 1000;
const TEST_DATABASE_NAME = /^sagascope_(?:test|template)_(\d{8})_/;

/**
 * Return the name of a template database with the current migrations, creating it if the server has none from today.
 * Runs on the same server share it.
 */
export async function ensureTemplate(adminUrl: string): Promise<string> {
  const name = `sagascope_template_${dayOf(new Date())}_${await fingerprint()}`;
  await asAdmin(adminUrl, async (client) => {
    await client.query("SELECT pg_advisory_lock($1)", [LOCK_KEY]);
    if ((await listDatabases(client)).includes(name)) return;
    const draft = `${name}_draft`; // renamed when complete, so that a killed run leaves no partial template
    await client.query(`DROP DATABASE IF EXISTS ${draft}`);
    await client.query(`CREATE DATABASE ${draft} TEMPLATE template0`);
    await migrate(urlOf(adminUrl, draft));
    await asAdmin(urlOf(adminUrl, draft), async (own) => {
      const sql = fromPg(own as pg.PoolClient);
      // Every result becomes a reference, so that a reader which does not restore them fails its own tests.
      await writeSetting(sql, REFERENCES_SETTING, 0);
      // No key gets a tag, so that a test can assert the same keys in memory and here.
      await writeSetting(sql, INSTALLATION_SETTING, "");
    });
    await client.query(`ALTER DATABASE ${draft} RENAME TO ${name}`);
  });
  return name;
}

/** Drop test databases that were left on a shared server more than a day ago. */
export async function dropLeftovers(adminUrl: string): Promise<void> {
  const oldest = dayOf(new Date(Date.now() - DAY_MS));
  await asAdmin(adminUrl, async (client) => {
    for (const name of await listDatabases(client)) {
      const day = TEST_DATABASE_NAME.exec(name)?.[1];
      if (day === undefined || day >= oldest) continue;
      await client.query(`DROP DATABASE IF EXISTS ${name} WITH (FORCE)`);
    }
  });
}

async function fingerprint(): Promise<string> {
  const hash = createHash("sha256").update(REPORT_VIEW_DIGEST);
  for (const { name, checksum } of await readMigrations(MIGRATIONS_DIR))
    hash.update(name + checksum);
  return hash.digest("hex").slice(0, 12);
}

async function listDatabases(client: pg.Client): Promise<string[]> {
  const { rows } = await client.query<{ datname: string }>("SELECT datname FROM pg_database");
  return rows.map((row) => row.datname);
}

async function asAdmin(
  adminUrl: string,
  work: (client: pg.Client) => Promise<void>,
): Promise<void> {
  const client = new pg.Client({ connectionString: adminUrl });
  await client.connect();
  try {
    await work(client);
  } finally {
    await client.end();
  }
}

function urlOf(adminUrl: string, database: string): string {
  const url = new URL(adminUrl);
  url.pathname = `/${database}`;
  return url.href;
}

function dayOf(date: Date): string {
  return date.toISOString().slice(0, 10).replaceAll("-", "");
}
