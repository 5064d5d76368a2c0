import { parseSealKeys } from "@sagascope/core";
import { generateSealKey, postgresAlertStore, saveChannel } from "@sagascope/core/internal";
import {
  createTestDatabase,
  eventually,
  publish,
  startTestEngine,
  type TestDatabase,
  type Till,
  tillProject,
} from "@sagascope/core/internal/testing";
import { fromPgPool } from "@sagascope/core/postgres";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { runHere } from "./testing/run-here.ts";

const [OLD, NEW] = [`k1:${generateSealKey()}`, `k2:${generateSealKey()}`];
const NOWHERE = "/nonexistent/sagascope";
const CARD = "4111 1111 1111 1111";
const till: Till = { isBroken: true };
let database: TestDatabase;
let letterId: string;

/** Run a worker with these seal keys for the duration of `use`. */
async function withKeys<Result>(keys: string, use: () => Promise<Result>): Promise<Result> {
  const engine = await startTestEngine(database, tillProject(till), { keys: parseSealKeys(keys) });
  try {
    return await use();
  } finally {
    await engine.stop();
  }
}

const cli = (keys: string | undefined, ...argv: string[]) =>
  runHere(
    {
      DATABASE_URL: database.url,
      SAGASCOPE_DATA: NOWHERE, // a nonexistent folder, because a developer's local data folder may contain keys
      ...(keys === undefined ? {} : { SAGASCOPE_SEAL_KEYS: keys }),
    },
    argv,
  );
const json = (text: string) => JSON.parse(text) as Record<string, unknown>;
const lastAudit = async () =>
  (
    await database.pool.query(
      "SELECT actor, action, target, reason, outcome, detail FROM sagascope.audit_entry ORDER BY seq DESC LIMIT 1",
    )
  ).rows[0];
const WHY = ["--yes", "--reason", "the bank asks"];

beforeAll(async () => {
  database = await createTestDatabase();
  letterId = await withKeys(OLD, async () => {
    await publish(database.pool, "commands", "pay", "p-1", { n: 1, card: CARD, note: "a gift" });
    const letter = await eventually("the letter", async () => {
      const { rows } = await database.pool.query("SELECT id FROM sagascope.dead_letter");
      return rows[0] as { id: string } | undefined;
    });
    return letter.id;
  });
});
afterAll(() => database.drop());

describe("sagascope dlq unseal", () => {
  it("shows the original values of masked fields, and audits the fields and the reason", async () => {
    const all = await cli(OLD, "dlq", "unseal", letterId, "--json", ...WHY);
    expect(json(all.stdout).fields).toEqual([{ path: "/data/card", value: CARD }]);
    const target = `dead letter ${letterId}`;
    expect(await lastAudit()).toMatchObject({
      action: "unseal",
      target,
      reason: "the bank asks",
      outcome: "unsealed",
      detail: { fields: ["/data/card"], keyId: "k1" },
    });
    const one = await cli(
      OLD,
      "dlq",
      "unseal",
      letterId,
      "--fields",
      "/data/note,/data/none",
      ...WHY,
    );
    expect(one.stdout).toBe('/data/note  "a gift"\n/data/none  -');
    expect(JSON.stringify((await lastAudit()).detail)).not.toContain("a gift");
  });

  it("prints nothing if the seal key, --reason or --yes is missing, and audits a refusal caused by a missing key", async () => {
    expect(await cli(OLD, "dlq", "unseal", letterId, "--yes")).toMatchObject({
      code: 2,
      stdout: "",
    });
    expect(await cli(OLD, "dlq", "unseal", letterId, "--reason", "r")).toMatchObject({ code: 2 });
    for (const [keys, why] of [
      [NEW, "seal key 'k1' is not in the key ring"],
      [undefined, "no seal keys are configured"],
    ] as const) {
      const run = await cli(keys, "dlq", "unseal", letterId, ...WHY);
      expect(run).toMatchObject({ code: 2, stdout: "", stderr: expect.stringContaining(why) });
      expect(await lastAudit()).toMatchObject({ action: "unseal", outcome: "refused" });
    }
  });
});

describe("sagascope seal-keys", () => {
  it.each([
    ["the right key", OLD, "ok", "can be decrypted", "current"],
    [
      "another secret under its id",
      `k1:${generateSealKey()}`,
      "problem",
      "'k1' has the wrong secret",
      "wrong secret",
    ],
    ["a missing key", NEW, "problem", "'k1' is missing", "no: its payloads"],
  ])(
    "'seal-keys list' and doctor report whether encrypted original payloads can be decrypted, given %s",
    async (_what, keys, state, found, listed) => {
      const { stdout } = await cli(keys, "doctor", "--json");
      expect(json(stdout).findings).toContainEqual(
        expect.objectContaining({
          what: "sealed originals",
          state,
          found: expect.stringContaining(found),
        }),
      );
      expect((await cli(keys, "seal-keys", "list")).stdout).toMatch(
        new RegExp(`k1 +1 +0 +${listed}`),
      );
    },
  );

  it("gives keys generated on the same day different ids", async () => {
    const idOfNew = async () =>
      parseSealKeys((await cli(undefined, "seal-keys", "new")).stdout).currentKeyId;
    expect(await idOfNew()).not.toBe(await idOfNew());
  });

  it("'dlq replay' prints the error in a dry run that predicts another failure", async () => {
    const { stdout } = await withKeys(OLD, () => cli(OLD, "dlq", "replay", letterId));
    expect(stdout).toMatch(/^replay \(dry run\) +dead_lettered$/m);
    expect(stdout).toMatch(/^error +\S/m);
  });

  it("rotates keys: after a reseal the new key decrypts everything, and the old one can be removed", async () => {
    const made = await cli(undefined, "seal-keys", "new", "--id", "k9");
    expect(() => parseSealKeys(made.stdout)).not.toThrow();
    const both = `${NEW},${OLD}`;
    expect(json((await cli(both, "seal-keys", "list", "--json")).stdout).keys).toEqual([
      { keyId: "k2", letters: 0, channels: 0, inRing: true, current: true },
      { keyId: "k1", letters: 1, channels: 0, inRing: true, current: false },
    ]);
    const dry = await cli(both, "seal-keys", "reseal", "--json");
    expect(json(dry.stdout)).toMatchObject({ dryRun: true, resealed: 1 });
    const real = await cli(both, "seal-keys", "reseal", "--no-dry-run", "--json", ...WHY);
    expect(json(real.stdout)).toEqual({ dryRun: false, resealed: 1, channels: 0, broken: [] });
    expect(await lastAudit()).toMatchObject({
      action: "reseal",
      detail: { toKey: "k2", resealed: 1 },
    });

    expect(
      json((await cli(NEW, "dlq", "unseal", letterId, "--json", ...WHY)).stdout).fields,
    ).toEqual([{ path: "/data/card", value: CARD }]);
    till.isBroken = false;
    const replayed = await withKeys(NEW, () =>
      cli(NEW, "dlq", "replay", letterId, "--no-dry-run", "--json", ...WHY),
    );
    expect(json(replayed.stdout)).toMatchObject({ outcome: "processed", warnings: [] });
  });

  it("with two keys that share an id, 'reseal' re-encrypts their data under one key, and 'accept-loss' records the loss of a missing one", async () => {
    const twin = `k2:${generateSealKey()}`;
    const both = `${twin},${NEW}`;
    const originals = async (keys: string) =>
      (json((await cli(keys, "doctor", "--json")).stdout).findings as { what: string }[]).find(
        ({ what }) => what === "sealed originals",
      );
    till.isBroken = true;
    await withKeys(twin, async () => {
      await publish(database.pool, "commands", "pay", "p-2", { n: 1, card: CARD });
      await eventually(
        "the second dead letter",
        async () => (await database.pool.query("SELECT FROM sagascope.dead_letter")).rowCount === 2,
      );
    });
    expect((await cli(twin, "seal-keys", "list")).stdout).toMatch(
      /k2 +1 +0 +current.*\nk2 +1 +0 +wrong secret/,
    );
    expect((await cli(both, "seal-keys", "list")).stdout).toMatch(
      /k2 +1 +0 +current.*\nk2 +1 +0 +yes/,
    );
    expect(await originals(twin)).toMatchObject({ state: "problem" });
    expect(await originals(both)).toMatchObject({ state: "ok" });
    expect((await cli(both, "dlq", "unseal", letterId, ...WHY)).stdout).toContain(CARD);

    expect(json((await cli(twin, "seal-keys", "accept-loss", "--json")).stdout)).toEqual({
      dryRun: true,
      lost: 1,
    });
    await cli(twin, "seal-keys", "accept-loss", "--no-dry-run", ...WHY);
    expect(await lastAudit()).toMatchObject({ action: "accept-key-loss", detail: { letters: 1 } });
    expect(await originals(twin)).toMatchObject({ state: "ok" });
    expect((await cli(twin, "seal-keys", "list")).stdout).toContain("loss accepted");

    expect(json((await cli(both, "seal-keys", "reseal", "--json")).stdout).resealed).toBe(1);
    const real = await cli(both, "seal-keys", "reseal", "--no-dry-run", "--json", ...WHY);
    expect(json(real.stdout)).toEqual({ dryRun: false, resealed: 1, channels: 0, broken: [] });
    expect(json((await cli(twin, "seal-keys", "list", "--json")).stdout).keys).toEqual([
      { keyId: "k2", letters: 2, channels: 0, inRing: true, current: true },
    ]);
  });

  it("lists and re-encrypts an alert channel's secret even if no dead letter uses the same seal key", async () => {
    await database.pool.query("UPDATE sagascope.dead_letter SET sealed = NULL, seal_key_id = NULL");
    const sql = fromPgPool(database.pool);
    const channel = { kind: "slack", url: "https://hooks.example.test/made-up" } as const;
    const id = await saveChannel(
      sql,
      parseSealKeys(OLD),
      { id: undefined, name: "pager", channel },
      "test",
    );
    const doctor = async (keys: string) =>
      json((await cli(keys, "doctor", "--json")).stdout).findings;
    const finding = (state: string) =>
      expect.objectContaining({ what: "alert channel secrets", state });

    expect(await doctor(NEW)).toContainEqual(finding("problem"));
    expect(await doctor(`k1:${generateSealKey()}`)).toContainEqual(finding("problem"));
    expect((await cli(NEW, "seal-keys", "list")).stdout).toMatch(/k1 +0 +1 +no: /);
    expect(await cli(NEW, "seal-keys", "reseal", "--no-dry-run", ...WHY)).toMatchObject({
      code: 1,
      stderr: expect.stringContaining("key 'k1' cannot be decrypted"),
    });

    const both = `${NEW},${OLD}`;
    expect((await cli(both, "seal-keys", "list")).stdout).toMatch(/k1 +0 +1 +yes/);
    expect((await cli(both, "seal-keys", "reseal")).stdout).toContain("1 alert channel would be");
    expect((await cli(both, "seal-keys", "reseal", "--no-dry-run", ...WHY)).code).toBe(0);
    expect(await doctor(NEW)).toContainEqual(finding("ok"));
    await database.pool.query(
      "INSERT INTO sagascope.alert_notice (channel_id, channel_name, kind, message) VALUES ($1, 'pager', 'test', '{}')",
      [id],
    );
    const [notice] = await postgresAlertStore(sql, parseSealKeys(NEW)).claimNotices(1, 1_000);
    expect(notice?.channel).toEqual(channel);
  });
});
