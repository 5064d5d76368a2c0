import type { Server } from "node:http";
import type { Engine } from "@sagascope/core";
import { createApiToken, type TokenScope } from "@sagascope/core/internal";
import {
  eventually,
  publish,
  startTestEngine,
  type Till,
  tillProject,
} from "@sagascope/core/internal/testing";
import { fromPg } from "@sagascope/core/postgres";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { runHere } from "../../../../worker/src/cli/testing/run-here.ts";
import { database as processDatabase } from "../database/database.ts";
import { liveHub } from "../live/process-hub.ts";
import { openTestDatabase, type WebTestDatabase } from "../testing/open-test-database.ts";
import { listenTRPC } from "./testing/listen-trpc.ts";

const till: Till = { isBroken: false };
let database: WebTestDatabase;
let engine: Engine;
let server: Server;
let base: string;

beforeAll(async () => {
  database = await openTestDatabase();
  process.env.DATABASE_URL = database.url;
  process.env.BETTER_AUTH_SECRET = "a secret of a test that is long enough";
  engine = await startTestEngine(database, tillProject(till));
  ({ server, base } = await listenTRPC());
});
afterAll(async () => {
  server.close();
  await engine.stop();
  await liveHub().listening.stop();
  await processDatabase().pool.end();
  await database.drop();
});

const tokenFor = async (scope: TokenScope) =>
  (
    await createApiToken(fromPg(database.pool), {
      name: `ci-${scope}`,
      scopes: [scope],
      createdBy: "test",
    })
  ).token;

/** Run the CLI against the console, with no database URL to fall back on. */
const cli = (token: string, ...argv: string[]) =>
  runHere({ SAGASCOPE_CONSOLE: base, SAGASCOPE_TOKEN: token }, argv);

async function letterOf(subject: string): Promise<string> {
  till.isBroken = true;
  await publish(database.pool, "commands", "pay", subject, { n: 1, card: "4111111111111111" });
  const letter = await eventually(
    `a letter of ${subject}`,
    async () => (await database.prisma.deadLetter.findFirst({ where: { subject } })) ?? undefined,
  );
  till.isBroken = false;
  return letter.id;
}

const REAL = ["--no-dry-run", "--yes", "--reason", "mended"];

describe("the command line with a token", () => {
  it.each(["console", "database"])(
    "erases a subject with a dry run followed by a real run, when connected to the %s",
    async (where) => {
      const token = await tokenFor("administer");
      const run = (...argv: string[]) =>
        where === "console" ? cli(token, ...argv) : runHere({ DATABASE_URL: database.url }, argv);
      const subject = `erased-on-${where}`;
      await letterOf(subject);
      expect((await cli(await tokenFor("operate"), "erase", "dry-run", subject)).code).toBe(2);
      const { stdout } = await run("erase", "dry-run", subject, "--end-running");
      expect(stdout).toContain("warning: 1 open dead letter can never be replayed");
      const [, id = "", hash = ""] = /erase run (\S+) --hash (\S+)/.exec(stdout) ?? [];
      expect((await run("erase", "run", id, "--hash", hash, "--reason", "asked")).code).toBe(2);
      expect(
        (await run("erase", "run", id, "--hash", hash, "--yes", "--reason", "asked")).code,
      ).toBe(0);
      expect(JSON.parse((await run("erase", "show", id, "--json")).stdout)).toMatchObject({
        status: "done",
        counts: { deadLetters: 1, events: 1 },
      });
      expect(await database.prisma.deadLetter.count({ where: { subject } })).toBe(0);
    },
  );

  it("lists, shows, dry-runs, replays and resolves dead letters through the console, with the token's name as the actor", async () => {
    const token = await tokenFor("operate");
    const id = await letterOf("api-1");
    const list = JSON.parse((await cli(token, "dlq", "list", "--json")).stdout);
    expect(list).toMatchObject({ count: 1, dead_letters: [{ id, machineId: "till" }] });
    const shown = await cli(token, "dlq", "show", id);
    expect(shown.stdout).toContain("coin 1 is refused");
    expect(shown.stdout).not.toContain("4111111111111111");
    const dry = await cli(token, "dlq", "replay", id, "--json");
    expect(JSON.parse(dry.stdout)).toMatchObject({ dryRun: true, outcome: "processed" });
    const real = await cli(token, "dlq", "replay", id, "--json", ...REAL);
    expect(JSON.parse(real.stdout)).toMatchObject({ dryRun: false, outcome: "processed" });
    const audit = JSON.parse((await cli(token, "audit", "list", "--json")).stdout);
    expect(audit.audit[0]).toMatchObject({ actor: "token:ci-operate", outcome: "processed" });
    const closed = await letterOf("api-2");
    expect((await cli(token, "dlq", "resolve", closed, ...REAL)).code).toBe(0);
    expect(await cli(token, "dlq", "show", "nothing")).toEqual({
      code: 2,
      stdout: "",
      stderr: "sagascope: no dead letter with id 'nothing'",
    });
  });

  it("diagnoses a subject, and applies a bulk action to instances", async () => {
    const token = await tokenFor("operate");
    await publish(database.pool, "commands", "pay", "many-1", { n: 1 });
    await eventually(
      "its instance",
      async () =>
        (await database.prisma.instance.findFirst({ where: { subject: "many-1" } })) ?? undefined,
    );
    expect((await cli(token, "diagnose", "many-1")).stdout).toMatch(
      /till (is waiting|has waited \d+ minutes?) for pay\./,
    );
    const seen = await cli(
      token,
      "instances",
      "select",
      "terminate",
      "--machine",
      "till",
      "--subjects",
      "many-1",
      "--json",
    );
    const { id, hash } = JSON.parse(seen.stdout);
    const run = await cli(
      token,
      "replay-job",
      "start",
      id,
      "--hash",
      hash,
      "--wait",
      "1m",
      "--json",
    );
    expect(JSON.parse(run.stdout)).toMatchObject({ kind: "cancel", dryRun: true, succeeded: 1 });
  });

  it("replays a previewed selection of dead letters in bulk", async () => {
    const token = await tokenFor("operate");
    for (const n of [1, 2, 3]) await letterOf(`bulk-${n}`);
    const seen = await cli(token, "replay-job", "preview", "--subject", "bulk-", "--json");
    const { id, hash, letters } = JSON.parse(seen.stdout);
    expect(letters).toBe(3);
    const run = await cli(
      token,
      "replay-job",
      "start",
      id,
      "--hash",
      hash,
      "--wait",
      "30s",
      "--json",
      ...REAL,
    );
    expect(run.code).toBe(0);
    expect(JSON.parse(run.stdout)).toMatchObject({ state: "done", succeeded: 3 });
  });

  it("archives dead letters and assigns a cause to a user, as a dry run by default", async () => {
    const token = await tokenFor("operate");
    const id = await letterOf("care-1");
    const resolved = await letterOf("care-2");
    expect((await cli(token, "dlq", "resolve", resolved, ...REAL)).code).toBe(0);
    const archive = ["dlq", "archive", `${id},${resolved}`, "--json"];
    const dry = JSON.parse((await cli(token, ...archive)).stdout);
    expect(dry).toEqual({ dry_run: true, archived: [resolved] });
    const real = JSON.parse((await cli(token, ...archive, ...REAL)).stdout);
    expect(real).toEqual({ dry_run: false, archived: [resolved] });
    const { groups } = JSON.parse((await cli(token, "dlq", "groups", "--json")).stdout);
    const [{ fingerprint }] = groups;
    const assign = ["dlq", "group", fingerprint, "--assign", "mara", "--json"];
    expect(JSON.parse((await cli(token, ...assign)).stdout)).toMatchObject({
      dry_run: true,
      assignee: null,
      would: { assignee: "mara" },
    });
    expect(JSON.parse((await cli(token, ...assign, ...REAL)).stdout)).toMatchObject({
      assignee: "mara",
    });
  });

  it("lists, shows and acts on instances, and lists feeds, as it does with direct database access", async () => {
    const token = await tokenFor("operate");
    await publish(database.pool, "commands", "pay", "inst-1", { n: 7 });
    await eventually("the instance", async () => {
      const where = { machineId_subject: { machineId: "till", subject: "inst-1" } };
      return (await database.prisma.instance.findUnique({ where })) ?? undefined;
    });
    const list = JSON.parse((await cli(token, "instances", "list", "--json")).stdout);
    expect(list.instances).toContainEqual(
      expect.objectContaining({ machine: "till", subject: "inst-1", revision: 1 }),
    );
    const shown = JSON.parse((await cli(token, "instances", "show", "inst-1", "--json")).stdout);
    expect(shown).toMatchObject({ machine: "till", context: { coins: [7] } });
    const terminate = ["instances", "terminate", "till/inst-1", "--json"];
    expect(JSON.parse((await cli(token, ...terminate)).stdout)).toMatchObject({ dryRun: true });
    expect(JSON.parse((await cli(token, ...terminate, ...REAL)).stdout)).toMatchObject({
      dryRun: false,
      outcome: "processed",
    });
    expect(
      JSON.parse((await cli(token, "instances", "show", "inst-1", "--json")).stdout),
    ).toMatchObject({ status: "cancelled" });
    const audit = JSON.parse((await cli(token, "audit", "list", "--json")).stdout).audit;
    expect(audit[0]).toMatchObject({ actor: "token:ci-operate" });
    const feeds = JSON.parse((await cli(token, "feeds", "list", "--json")).stdout);
    expect(feeds).toMatchObject({ count: 0, feeds: [], holders: expect.any(Array) });
    expect(
      await cli(token, "feeds", "move", "nowhere", "--to", "latest", "--yes", "--reason", "r"),
    ).toMatchObject({ code: 1, stderr: "sagascope: no feed 'nowhere'" });
    expect(await cli(token, "instances", "show", "nobody")).toMatchObject({ code: 1 });
    const read = await tokenFor("read");
    expect(await cli(read, "instances", "terminate", "till/inst-1")).toMatchObject({
      code: 2,
      stderr: "sagascope: the token may not do this: it lacks the scope 'operate'",
    });
  });

  it("refuses actions outside the token's scope with exit code 2 and a one-line error", async () => {
    const id = await letterOf("scope-1");
    const read = await tokenFor("read");
    expect((await cli(read, "dlq", "list")).code).toBe(0);
    for (const [scope, ...argv] of [
      ["operate", "dlq", "replay", id],
      ["administer", "dlq", "purge", "--id", id, "--yes", "--reason", "r"],
    ]) {
      expect(await cli(read, ...argv)).toEqual({
        code: 2,
        stdout: "",
        stderr: `sagascope: the token may not do this: it lacks the scope '${scope}'`,
      });
    }
    const operate = await tokenFor("operate");
    expect((await cli(operate, "dlq", "purge", "--id", id, "--yes", "--reason", "r")).code).toBe(2);
    expect(
      (
        await cli(
          await tokenFor("administer"),
          "dlq",
          "purge",
          "--id",
          id,
          "--unresolved",
          "--yes",
          "--reason",
          "r",
        )
      ).code,
    ).toBe(0);
    for (const token of ["sgs_unknown", await tokenFor("ingest")]) {
      const run = await cli(token, "dlq", "list");
      expect(run).toMatchObject({
        code: 2,
        stderr:
          "sagascope: the console rejected the token: check that SAGASCOPE_TOKEN is for this console, and has not expired or been revoked",
      });
    }
  });

  it("prints a one-line error for a missing token or an unreachable console", async () => {
    expect(await cli("", "dlq", "list")).toMatchObject({
      code: 2,
      stderr: "sagascope: --console needs a token in SAGASCOPE_TOKEN",
    });
    const nowhere = await cli("sgs_x", "dlq", "list", "--console", "http://127.0.0.1:9");
    expect(nowhere).toMatchObject({
      code: 1,
      stderr: expect.stringContaining("cannot be reached"),
    });
  });
});
