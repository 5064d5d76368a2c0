import { identifyDatabase } from "@sagascope/core/internal";
import type { SiblingSettings } from "@sagascope/core/internal/siblings";
import { createTestDatabase } from "@sagascope/core/internal/testing";
import { fromPg } from "@sagascope/core/postgres";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { checkShares } from "./check-shares.ts";

let database: Awaited<ReturnType<typeof createTestDatabase>>;
let ownId: string;

beforeAll(async () => {
  database = await createTestDatabase();
  await database.pool.query("INSERT INTO sagascope.share (name) VALUES ('1/3')");
  ({ databaseId: ownId } = await identifyDatabase(fromPg(database.pool)));
});
afterAll(() => database.drop());

/** @param consoles - each console's share; `own` serves this database, and `down` does not answer */
async function check(
  consoles: Readonly<Record<string, string | null>>,
  configured = 1,
  settings: SiblingSettings = {},
) {
  vi.stubGlobal("fetch", async (url: string, { headers }: RequestInit) => {
    const name = new URL(url).hostname.replace(".test", "");
    if (name === "down" || new Headers(headers).get("authorization") !== `Bearer t-${name}`)
      throw new Error("no answer");
    const json = { share: consoles[name], databaseId: name === "own" ? ownId : name };
    return Response.json({ result: { data: { json } } });
  });
  const names = Object.keys(consoles);
  const findings = await checkShares(
    database.url,
    { index: configured, count: 3 },
    {
      SAGASCOPE_SIBLINGS: names.map((name) => `${name}=https://${name}.test`).join(),
      SAGASCOPE_SIBLING_TOKENS: names.map((name) => `${name}=t-${name}`).join(),
      ...settings,
    },
  );
  return findings.map(({ state, found }) => `${state}: ${found}`);
}

it("accepts one database for each share, beside the consoles of other deployments", async () => {
  expect(await check({ own: "1/3", two: "2/3", three: "3/3", old: null, older: "1/2" })).toEqual([
    "ok: this database holds share 1/3, and each share has one database",
  ]);
});

it("reports a doubled share, a missing one, and a console that is down", async () => {
  expect(await check({ own: "1/3", copy: "1/3", two: "2/3", down: "3/3" })).toEqual([
    "problem: share 1/3 is held by 2 databases: this database, console 'copy'",
    "problem: no console that answered holds share 3/3",
    "warning: console 'down' did not report a share: it could not be reached",
  ]);
});

it("says that it cannot check the others without siblings", async () => {
  expect(await check({})).toEqual([
    "warning: this database holds share 1/3; the other shares were not checked",
  ]);
});

it("reports a setting that differs from the stored share", async () => {
  expect(await check({}, 2)).toEqual([
    "problem: SAGASCOPE_SHARE is 2/3, but this database holds share 1/3",
  ]);
});

it("needs no token for its own console, but asks it if there is one", async () => {
  const consoles = { copy: "1/3", two: "2/3", three: "3/3" };
  const own = { SAGASCOPE_PUBLIC_URL: "https://copy.test" };
  expect(
    await check(consoles, 1, { ...own, SAGASCOPE_SIBLING_TOKENS: "two=t-two,three=t-three" }),
  ).toEqual(["ok: this database holds share 1/3, and each share has one database"]);
  expect(await check(consoles, 1, own)).toEqual([
    "problem: share 1/3 is held by 2 databases: this database, console 'copy'",
  ]);
});

it.each<[SiblingSettings, string]>([
  [{ SAGASCOPE_SIBLINGS: "two=http://two.test" }, "SAGASCOPE_SIBLINGS must list https:// URLs"],
  [{ SAGASCOPE_SIBLING_TOKENS: "t-two" }, "SAGASCOPE_SIBLING_TOKENS must be comma-separated pairs"],
])("warns of %j, which a console refuses", async (settings, reason) => {
  expect(await check({ two: "2/3" }, 1, settings)).toEqual([
    expect.stringContaining(`warning: the other shares were not checked: ${reason}`),
  ]);
});
