import { createTestDatabase } from "@sagascope/core/internal/testing";
import { expect, it, onTestFinished } from "vitest";
import { migrate } from "../index.ts";
import { checkDatabaseState } from "../services/doctor/check-database-state.ts";
import { requireKeyTags } from "../services/up/require-key-tags.ts";
import { runHere } from "./testing/run-here.ts";

async function setUp(options: Parameters<typeof createTestDatabase>[0]) {
  const { url, pool, drop } = await createTestDatabase(options);
  onTestFinished(drop);
  const run = async (text: string) => (await pool.query(text)).rows;
  return {
    databaseUrl: url,
    run,
    oldest: async () => (await run("TABLE sagascope.oldest_release"))[0].release,
    advice: async () =>
      (await checkDatabaseState(url)).find(({ what }) => what === "oldest release"),
    register: (id: string, release: string) =>
      run(`INSERT INTO sagascope.worker (id, project, host, pid, version, machines, release, heartbeat_at)
           VALUES ('${id}', 'shop', 'h', 1, '0.5.0', '[]', ${release}, now() + interval '1 hour')`),
  };
}

it("a new database requires 0.11.0, also if two processes create it at once", async () => {
  const { databaseUrl, oldest, advice } = await setUp({ migrated: false });
  await Promise.all([migrate({ databaseUrl }), migrate({ databaseUrl })]);
  expect([await oldest(), await advice()]).toEqual(["0.11.0", undefined]);
});

it("a new database requires 0.11.0, also if a deploy script asks for less", async () => {
  const { databaseUrl, oldest } = await setUp({ migrated: false });
  await migrate({ databaseUrl, require: "0.7.0" });
  expect(await oldest()).toBe("0.11.0");
});

it("an embedded database requires 0.11.0, once its killed worker has missed its heartbeats", async () => {
  const { databaseUrl, run, oldest, register } = await setUp({ upgraded: true });
  await register("a", "'0.10.0'");
  await requireKeyTags(databaseUrl, () =>
    run("UPDATE sagascope.worker SET heartbeat_at = 'epoch'"),
  );
  expect(await oldest()).toBe("0.11.0");
});

it.each([
  ["0.10.0", "0.9.0", true],
  ["0.11.0", "0.10.0", false],
])("%s can be required once no worker of %s is alive", async (require, older, isAdvised) => {
  const { databaseUrl, run, oldest, advice, register } = await setUp({ upgraded: true });
  await register("a", `'${older}'`);
  await expect(migrate({ databaseUrl, require })).rejects.toMatchObject({
    code: "OLDER_WORKERS",
  });
  await run("UPDATE sagascope.worker SET stopped_at = now()");
  await migrate({ databaseUrl, require });
  await migrate({ databaseUrl, require: older });
  expect([await oldest(), (await advice()) !== undefined]).toEqual([require, isAdvised]);
  await expect(run(`SELECT sagascope.require_release('${older}')`)).rejects.toThrow(
    `${require} or newer`,
  );
});

it("an upgraded database requires a release only when asked, once no older worker is alive, and never a lower one again", async () => {
  const { databaseUrl, run, oldest, advice, register } = await setUp({ upgraded: true });
  await migrate({ databaseUrl });
  expect(JSON.stringify(await advice())).toContain("sagascope migrate --require 0.11.0");
  await Promise.all([register("a", "NULL"), register("b", "'0.6.0'"), register("c", "'0.10.0'")]);
  await expect(migrate({ databaseUrl, require: "0.7.0" })).rejects.toMatchObject({
    code: "OLDER_WORKERS",
    message: expect.stringContaining(
      "(1 of project 'shop' on 0.5.0, 1 of project 'shop' on 0.6.0)",
    ),
  });
  expect(await oldest()).toBe("0.1.0");

  await run("UPDATE sagascope.worker SET stopped_at = now() WHERE id <> 'c'");
  const { code, stdout } = await runHere({ DATABASE_URL: databaseUrl }, [
    "migrate",
    "--require",
    "0.7.0",
  ]);
  expect([code, stdout]).toEqual([
    0,
    expect.stringMatching(/cannot be undone.*new backup.*0\.5 or older/s),
  ]);
  await migrate({ databaseUrl, require: "0.6.0" });
  expect(await oldest()).toBe("0.7.0");

  const refused = "the database requires Sagascope 0.7.0 or newer";
  await expect(register("d", "NULL")).rejects.toThrow(refused);
  await expect(
    run("UPDATE sagascope.worker SET heartbeat_at = now(), stopped_at = NULL WHERE id = 'a'"),
  ).rejects.toThrow(refused);
  await expect(run("SELECT sagascope.expect('a commit of 0.5', 1, 1)")).rejects.toThrow(refused);
});

it("a release that cannot be required is refused before anything is migrated", async () => {
  const { databaseUrl, run } = await setUp({ migrated: false });
  for (const require of ["", "0.7", "latest", "0.5.0", "0.100.0", "0.7.0'; --"])
    await expect(migrate({ databaseUrl, require })).rejects.toThrow(
      /^require must be a release from 0\.6\.0 to/,
    );
  expect(
    await runHere({ DATABASE_URL: databaseUrl }, ["migrate", "--require", "0.7"]),
  ).toMatchObject({ code: 2 });
  expect(await run("SELECT FROM pg_namespace WHERE nspname = 'sagascope'")).toEqual([]);
});
