import pg from "pg";
import { expect, it } from "vitest";
import { parseEnv } from "./env.ts";
import { describeDatabase, isPostgresUrl } from "./postgres-url.ts";

it.each([
  ["postgresql://shop:secret@db.example/shop", "db.example:5432/shop"],
  ["postgresql://shop:secret@/shop?host=/cloudsql/p:r:i", "/cloudsql/p:r:i:5432/shop"],
  ["postgres://shop:secret@%2Frun%2Fpg:5433/shop", "/run/pg:5433/shop"],
  ["postgresql:///shop?host=db&port=6432&user=a@b&password=secret", "db:6432/shop"],
  ["pg://shop:se cret@db/shop", "db:5432/shop"],
  ["socket://shop:secret@/run/pg?db=shop", "/run/pg shop"],
  ["/run/pg shop", "/run/pg shop"],
])(
  "the database URL %s is accepted, and its description shows the host that pg uses but no password",
  (url, description) => {
    expect(parseEnv({ DATABASE_URL: url }).databaseUrl).toBe(url);
    expect(describeDatabase(url)).toBe(description);
    const { host, database } = new pg.Client({ connectionString: url });
    expect([description.startsWith(host), database]).toEqual([true, "shop"]);
  },
);

it.each(["/", "#", "?"])(
  "describeDatabase hides a password that contains an unescaped %s",
  (character) => {
    expect(describeDatabase(`postgresql://shop:123${character}secret@db/shop`)).toBe(
      "DATABASE_URL",
    );
  },
);

it.each([
  "mysql://a:b@db/shop",
  "file:./dev.db",
  "/data/dev.sqlite",
  "shop",
  "postgresql://a:b/c@db/shop",
])("isPostgresUrl rejects %s", (url) => {
  expect(isPostgresUrl(url)).toBe(false);
});
