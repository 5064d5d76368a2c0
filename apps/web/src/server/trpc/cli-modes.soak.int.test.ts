// Runs every command that takes `--console` on the database and through a console, and compares the answers.
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import type { Server } from "node:http";
import { tmpdir } from "node:os";
import path from "node:path";
import {
  type Client,
  createClient,
  defineProject,
  type Engine,
  NonRetryableError,
  parseSealKeys,
  RetryPolicy,
  sagaBuilder,
} from "@sagascope/core";
import { createApiToken, listFeeds, setApprovalRequired } from "@sagascope/core/internal";
import {
  eventually,
  publish,
  startTestEngine,
  tillProject,
} from "@sagascope/core/internal/testing";
import { fromPgPool } from "@sagascope/core/postgres";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { CONSOLE_COMMANDS } from "../../../../worker/src/cli/testing/console-commands.ts";
import { type HereRun, runHere } from "../../../../worker/src/cli/testing/run-here.ts";
import { database as processDatabase } from "../database/database.ts";
import { liveHub } from "../live/process-hub.ts";
import { openTestDatabase, type WebTestDatabase } from "../testing/open-test-database.ts";
import { seedLetter } from "../testing/seed-rows.ts";
import { listenTRPC } from "./testing/listen-trpc.ts";

const MODES = ["database", "console"] as const;
type Mode = (typeof MODES)[number];

/** A command line, its exit code, and a part of its JSON. `$name` stands for a value of {@link FIXTURES}. */
type Case = readonly [line: string, code: number, expected?: object];

const REAL = "--no-dry-run --yes --reason test";
const failsWith = (text: string) => ({ error: { message: expect.stringContaining(text) } });
const subjects = (...names: string[]) => ({ dead_letters: names.map((subject) => ({ subject })) });

/** Both modes work on the same records, and must print the same JSON. */
const READS: readonly Case[] = [
  ["dlq list --limit 2", 0, subjects("old-0", "old-1")],
  ["dlq list --machine relay", 0, { count: 502 }],
  ["dlq list --cause old --limit 501", 0, { count: 501 }],
  ["dlq list --machine=", 0, { count: 0 }],
  ["dlq show $letter", 0, { redactedPaths: ["/data/card"], event: "PAY", originalKept: true }],
  [
    "dlq show $callLetter",
    0,
    { callId: "reserve", call: { ref: "reserve" }, instance: { status: "active" } },
  ],
  ["dlq show nothing", 2],
  ["dlq replay $letter", 0, { outcome: "processed" }],
  ["dlq replay $letter --force --reason why", 0],
  ["dlq replay nothing", 2],
  ["dlq lookup $letter", 2, { outcome: "refused" }],
  ["dlq resolve $letter", 0, { dryRun: true }],
  ["dlq resolve $letter --answer kept", 2, { outcome: "refused" }],
  ["dlq list --machine till", 0, subjects("both-letter")],
  ["dlq put-back $letter", 2, { outcome: "refused" }],
  ["dlq put-back nothing", 2],
  ["dlq put-back --source nothing", 2],
  ["dlq unseal $letter --yes --reason test", 0, { fields: [{ path: "/data/card" }] }],
  ["dlq unseal nothing --yes --reason test", 2],
  ["dlq archive $resolved,$letter", 0],
  ["dlq archive $manyIds", 0],
  ["dlq restore $archived", 0],
  ["dlq list --machine till --all", 0, subjects("both-letter", "both-resolved")],
  ["dlq list --archived", 0, subjects("both-archived")],
  ["dlq purge --older-than 1d --dry-run", 0],
  ["dlq groups --all --limit 5000", 0],
  ["dlq groups --machine=", 0, { count: 0 }],
  ["dlq group old --assign mara", 0, { subjects: 502 }],
  [`dlq group nothing --assign mara ${REAL}`, 2],
  ["diagnose $waiting", 0],
  ["diagnose $failed", 0],
  ["diagnose nobody", 1],
  ["instances show $retrying", 0],
  ["instances show order $waiting", 0],
  ["instances show $endsInSlash", 0],
  ["instances show $long", 1],
  ["instances note $waiting rang", 0, { dryRun: true }],
  ["instances list --limit 20000", 0],
  ["instances list --machine order --status retrying --phase running", 0, { count: 1 }],
  ["instances list --machine=", 0, { count: 0 }],
  ["instances failures", 0, { groups: [{ hasRisen: false }] }],
  ["instances retries --machine order", 0, { groupCount: 1 }],
  ["instances terminate $waiting --if-revision 99", 2, { outcome: "refused" }],
  [
    "instances compensate $waiting --abandon-pivot",
    2,
    {
      refusals: [
        "the saga is not paused at a pivot: to undo its steps, cancel it without abandoning the pivot",
      ],
    },
  ],
  ["instances migrate $waiting --to 9", 2, failsWith("no version '9'")],
  ["instances select terminate --machine nothing", 2],
  ["instances select terminate --machine order --chart-version 9", 2],
  ["replay-job preview", 2, failsWith("several projects")],
  ["replay-job preview --id old-0,$letter", 2, failsWith("several projects")],
  [
    "replay-job show $idleJob --all --limit 1000",
    0,
    { items: expect.objectContaining({ length: 502 }) },
  ],
  ["replay-job show nothing", 2],
  ["replay-job list --limit 1000", 0, { count: 1 }],
  ["replay-job pause nothing --reason test", 2],
  ["replay-job resume $idleJob", 2],
  ["services list --project orders", 0, { count: 2 }],
  ["services pause order/chrage --reason test", 2, failsWith("did you mean 'order/charge'?")],
  ["services pause order/charge --reason test --until 2020-01-01T00:00Z", 2, failsWith("future")],
  ["services resume order/charge", 2, failsWith("is not paused")],
  ["feeds list --project=", 0, { count: 0 }],
  ["feeds delete nothing --yes --reason test", 1],
  ["audit list --action resolve --limit 1", 0, { count: 1 }],
  ["audit list --text $spaced", 0, { count: 0 }],
  ["erase show nothing", 2],
  ["erase dry-run", 2],
  ["approvals approve nothing --yes", 1],
  ["approvals reject nothing --yes", 1],
  ...[
    "diagnose",
    "dlq list --machine",
    "dlq list --cause",
    "dlq group",
    "dlq group old --note",
    "audit list --actor",
    "instances select terminate --machine order --state",
    "feeds move both --to latest --yes --reason",
  ].map((line): Case => [`${line} $long`, 2, failsWith("must be at most")]),
];

/** Each mode has its own records, so ids, times and actors are not compared. */
const CHANGES: readonly Case[] = [
  [`dlq replay $letter ${REAL}`, 0, { outcome: "processed" }],
  [`dlq replay $letter --edit [{"op":"replace","path":"/data/n","value":5}] ${REAL}`, 0],
  [`dlq resolve $letter ${REAL}`, 0, { dryRun: false }],
  [`dlq resolve old-0 --wait 1ms ${REAL}`, 1, failsWith("stays queued")],
  [`dlq archive $resolved ${REAL}`, 0],
  [`dlq restore $archived ${REAL}`, 0],
  ["dlq purge --id $resolved --yes --reason test", 0, { deleted: 1 }],
  [`dlq group old --assign mara ${REAL}`, 0, { assignee: "mara" }],
  [`instances send $waiting SHIPPED --payload {"n":12345678901234567890} ${REAL}`, 0],
  [`instances note $waiting rang ${REAL}`, 0, { dryRun: false }],
  [`instances skip $paused --output 1 ${REAL}`, 0],
  ["instances record $failed --entry none --answer undone", 2, { outcome: "refused" }],
  ["instances resume $paused", 0],
  [`instances resume $paused --if-state kept.00000000 ${REAL}`, 2, { outcome: "refused" }],
  ["instances retry $retrying", 0],
  ["instances restart $failed", 0],
  ["instances undo $failed --force", 2, { kind: "undo", outcome: "refused" }],
  ["instances rewind $waiting 1", 0],
  ["instances migrate $waiting", 2, { outcome: "refused" }],
  [`instances compensate $waiting ${REAL}`, 0],
  [`instances terminate $waiting ${REAL}`, 0],
  [
    "instances select send --event SHIPPED --machine order --subjects $waiting,",
    0,
    { instances: 1 },
  ],
  ...[
    "retry",
    "restart",
    "undo --force",
    "resume --phase running",
    "compensate --state shipment",
    "compensate --state nothing",
    "terminate --from 2020-01-01",
    "terminate --preview nothing",
    "restart --failure $failure",
    "retry --retrying $retryGroup",
  ].map((rest): Case => [`instances select ${rest} --machine order`, 0]),
  [
    "instances select terminate --machine order --field input.outcome=$indexed",
    0,
    { instances: 1 },
  ],
  ["replay-job preview --id $letter", 0, { letters: 1 }],
  ["replay-job preview --machine relay --subject old-50 --except old-50", 0, { letters: 2 }],
  ["replay-job preview --machine relay --subject $spaced", 0],
  ["replay-job preview --machine relay --type=", 0, { letters: 0 }],
  ["replay-job start $letters --reason why --wait 1m", 0, { reason: "why", succeeded: 1 }],
  [
    `replay-job start $letters --canary 0 --rate 50 --parallel 2 --pause-at 50 --wait 1m ${REAL}`,
    0,
  ],
  ["replay-job start $instances --reason why --force --wait 1m", 0, { succeeded: 1 }],
  [`replay-job start $instances --wait 1m ${REAL}`, 0],
  ["replay-job pause $idleJob --reason test", 0, { state: "paused" }],
  ["replay-job resume $pausedJob --reason test", 0, { state: "running" }],
  ["replay-job cancel $idleJob --reason test", 0, { state: "cancelled" }],
  ["services resume $pausedStep", 0, { status: "available" }],
  ["services pause order/reserve --reason test --until 2099-01-01T00:00Z", 0, { status: "paused" }],
  ["services resume $pausedStep --reason test", 0, { pause: null }],
  ["feeds list", 0, { count: 2 }],
  ["feeds move $feed --to earliest --yes --reason test", 0],
  [
    "feeds move $feed --to 999999 --yes --reason test",
    2,
    { error: { code: "FEED_OPERATION_REFUSED" } },
  ],
  ["feeds delete $feed --yes --reason test", 0],
  ["audit export $file --action resolve", 0],
  ["erase dry-run $indexed --end-running", 0],
  ["erase run $erasure --yes --reason test", 0, { status: "done" }],
];

const WITH_APPROVAL: readonly Case[] = [
  ["erase run $erasure --yes --reason test", 2, { error: { code: "APPROVAL_REQUESTED" } }],
  ["approvals list", 0, { count: 2 }],
];

const SEAL_KEYS = `k1:${Buffer.alloc(32, 7).toString("base64")}`;
const till = { isBroken: false };
const ERRORS: Record<string, Error> = {
  failed: new NonRetryableError("the card was declined"),
  retrying: new Error("the bank is busy"),
};
const order = sagaBuilder<{ outcome: string }, { type: "SHIPPED" }>("order", {
  pauseOn: "programming-error",
})
  .step("reserve", {
    invoke: async ({ context: { input } }) => {
      if (input.outcome === "paused") throw new TypeError("total is undefined");
    },
    compensate: async () => undefined,
  })
  .step("charge", {
    invoke: async ({ context: { input } }) => {
      if (ERRORS[input.outcome]) throw ERRORS[input.outcome];
    },
    compensate: async () => undefined,
    retry: new RetryPolicy({ maxAttempts: 2, baseMs: 3_600_000, maxMs: 3_600_000, jitter: "none" }),
  })
  .waitFor("shipment", { event: "SHIPPED" })
  .machine();

let database: WebTestDatabase;
let engines: Engine[];
let client: Client;
let server: Server;
let folder: string;
let variables: Record<Mode, Record<string, string>>;

beforeAll(async () => {
  folder = mkdtempSync(path.join(tmpdir(), "cli-modes-"));
  database = await openTestDatabase();
  const settings = { DATABASE_URL: database.url, SAGASCOPE_SEAL_KEYS: SEAL_KEYS };
  for (const [name, value] of Object.entries(settings)) vi.stubEnv(name, value);
  vi.stubEnv("BETTER_AUTH_SECRET", "a secret of a test that is long enough");
  const start = (project: ReturnType<typeof tillProject>) =>
    startTestEngine(database, project, { keys: parseSealKeys(SEAL_KEYS) });
  // The project's first version leaves two feeds behind.
  const orders = { name: "orders", machines: [{ ...order, searchable: ["input.outcome"] }] };
  const feeds = MODES.map((mode) => ({
    name: `${mode}0`,
    topic: "events",
    sink: async () => undefined,
  }));
  const first = await start(defineProject({ ...orders, feeds }));
  await eventually("the feeds", async () => {
    const open = (await listFeeds(fromPgPool(database.pool), {})).filter(
      ({ streamState }) => streamState === "open",
    );
    return open.length === feeds.length;
  });
  await first.stop();
  engines = [await start(tillProject(till)), await start(defineProject(orders))];
  client = createClient({ databaseUrl: database.url });
  const api = await listenTRPC();
  server = api.server;
  await database.prisma.user.create({
    data: { id: "ada", name: "Ada", email: "ada@example.com", role: "admin" },
  });
  const { token } = await createApiToken(fromPgPool(database.pool), {
    name: "ci",
    scopes: ["administer"],
    createdBy: "test",
    userId: "ada",
  });
  variables = {
    database: settings,
    console: { SAGASCOPE_CONSOLE: api.base, SAGASCOPE_TOKEN: token },
  };
  // More than a page of dead letters with one capture time, in a project without a worker.
  for (let n = 0; n < 502; n += 1) {
    await seedLetter(database.prisma, {
      id: `old-${n}`,
      subject: `old-${n}`,
      project: "idle",
      consumer: "relay",
      machineId: null,
      eventType: "sold",
      fingerprint: "old",
      capturedAt: new Date("2026-01-01"),
      sealed: Buffer.from("sealed"),
      sealKeyId: "k1",
    });
  }
});
afterAll(async () => {
  rmSync(folder, { recursive: true });
  server.close();
  await client.close();
  await Promise.all(engines.map((engine) => engine.stop()));
  await liveHub().listening.stop();
  await processDatabase().pool.end();
  await database.drop();
});

/** Run a command that a fixture needs. */
async function given(line: string) {
  const { code, stdout, stderr } = await runHere(variables.database, [
    ...line.split(" "),
    "--json",
  ]);
  expect(code, stderr).toBe(0);
  return JSON.parse(stdout);
}

async function after(command: string, id: string): Promise<string> {
  await given(`${command} ${id}`);
  return id;
}

const letterOf = (subject: string) =>
  eventually(
    "a dead letter",
    async () => (await database.prisma.deadLetter.findFirst({ where: { subject } }))?.id,
  );

async function letter(subject: string): Promise<string> {
  till.isBroken = true;
  await publish(database.pool, "commands", "pay", subject, { n: 1, card: "4111111111111111" });
  const id = await letterOf(subject);
  till.isBroken = false;
  return id;
}

async function saga(subject: string, outcome = "waiting"): Promise<string> {
  await client.start("order", subject, { outcome });
  const { instance, sagaFailure } = database.prisma;
  if (outcome === "paused") await letterOf(subject);
  else if (outcome === "failed")
    await eventually(
      "its group",
      async () => (await sagaFailure.count({ where: { subject } })) > 0,
    );
  else
    await eventually(
      "the result of its charge",
      async () => (await instance.count({ where: { subject, revision: { gte: 3 } } })) > 0,
    );
  return subject;
}

/** A waiting saga whose searchable field holds its subject. */
async function indexed(subject: string): Promise<string> {
  await saga(subject, subject);
  await eventually(
    "its search index entry",
    async () => (await database.prisma.instanceField.count({ where: { subject } })) > 0,
  );
  return subject;
}

async function frozen(line: string): Promise<string[]> {
  const { id, hash } = await given(line);
  return [id, "--hash", hash];
}

const resolved = async (subject: string) => after(`dlq resolve ${REAL}`, await letter(subject));

async function idleJob(): Promise<string> {
  const selection = await frozen("replay-job preview --machine relay");
  return (await given(`replay-job start ${selection.join(" ")}`)).id;
}

/** Each creates a record under a new subject, and returns the arguments that refer to it. */
const FIXTURES: Record<string, (subject: string) => string | Promise<string | string[]>> = {
  letter,
  resolved,
  archived: async (subject) => after(`dlq archive ${REAL}`, await resolved(subject)),
  callLetter: async (subject) => letterOf(await saga(subject, "paused")),
  waiting: saga,
  indexed,
  endsInSlash: (subject) => saga(`${subject}/`),
  failed: (subject) => saga(subject, "failed"),
  paused: (subject) => saga(subject, "paused"),
  retrying: (subject) => saga(subject, "retrying"),
  failure: async () => (await given("instances failures")).groups[0].fingerprint,
  retryGroup: async () => (await given("instances retries")).groups[0].fingerprint,
  letters: async (subject) => frozen(`replay-job preview --id ${await letter(subject)}`),
  instances: async (subject) =>
    frozen(`instances select terminate --machine order --subjects ${await saga(subject)}`),
  erasure: async (subject) => frozen(`erase dry-run ${await indexed(subject)} --end-running`),
  idleJob,
  pausedJob: async () => after("replay-job pause --reason test", await idleJob()),
  pausedStep: () => after("services pause --reason test", "order/reserve"),
  feed: (subject) => subject.replace(/\d.*/, "0"),
  file: (subject) => `${subject}.csv`,
  manyIds: () => Array.from({ length: 1_001 }, (_, n) => `old-${n}`).join(),
  long: () => "x".repeat(4_001),
  spaced: () => "  test",
};

const created = new Map<string, string | string[] | undefined>();

/** Run a case with the fixtures of `owner`, which are created on first use. */
async function run(mode: Mode, line: string, owner: string): Promise<HereRun> {
  for (const [, name = ""] of line.matchAll(/\$(\w+)/g)) {
    const subject = `${owner}-${name}`;
    if (!created.has(subject)) created.set(subject, await FIXTURES[name]?.(subject));
  }
  const fixture = (word: string) => created.get(word.replace("$", `${owner}-`));
  const argv = line
    .split(" ")
    .flatMap((word) => fixture(word) ?? word.replace(/\$\w+/g, (name) => String(fixture(name))));
  liveHub().reads.clear(); // the fixtures' notifications may still be in flight
  return runHere(variables[mode], [...argv, "--json"], folder);
}

function answerOf({ code, stdout, stderr }: HereRun, mask = (text: string) => text) {
  const json = JSON.parse(mask(stdout) || "{}");
  return {
    code,
    ...(code !== 0 && JSON.parse(mask(stderr))),
    ...json,
    at: typeof json.at, // the time of a worker's report
    holders: typeof json.holders, // open transactions on the whole server, which other tests share
    exported: json.file && readFileSync(path.join(folder, JSON.parse(stdout).file), "utf8"),
  };
}

const withoutIdentities = (text: string) =>
  text
    .replace(/[0-9a-f]{64}|[0-9a-f]{8}-[0-9a-f-]{27}/g, "ID")
    .replace(/\d{4}-\d\d-\d\dT[\d:.]+Z/g, "TIME")
    .replace(/("state": ?"[a-z-]+\.)[0-9a-f]{8}"/g, '$1DIGEST"') // it covers the subject
    .replace(/first sent [^,]+ ago/g, "first sent AGE ago")
    .replace(/(cli|token):[^"]+/g, "ACTOR")
    .replace(/(database|console)\d+/g, "OWNER");

let changes = 0;

async function compareChange(...[line, code, expected]: Case): Promise<void> {
  changes += 1;
  const direct = answerOf(await run("database", line, `database${changes}`), withoutIdentities);
  expect(answerOf(await run("console", line, `console${changes}`), withoutIdentities)).toEqual(
    direct,
  );
  expect(direct, direct.error?.message).toMatchObject({ code, ...expected });
}

describe("the CLI gives the same answer on the database and through a console", () => {
  it("for every command that takes --console", () => {
    const tested = [...READS, ...CHANGES, ...WITH_APPROVAL].map(([line]) =>
      CONSOLE_COMMANDS.find((name) => `${line} `.startsWith(`${name} `)),
    );
    expect(new Set(tested)).toEqual(new Set(CONSOLE_COMMANDS));
  });

  for (const [line, code, expected] of READS) {
    it(line, async () => {
      const direct = answerOf(await run("database", line, "both"));
      expect(answerOf(await run("console", line, "both"))).toEqual(direct);
      expect(direct, direct.error?.message).toMatchObject({ code, ...expected });
    });
  }

  for (const change of CHANGES) it(change[0], () => compareChange(...change));

  describe("if approval is required", () => {
    beforeAll(
      async () => void (await setApprovalRequired(fromPgPool(database.pool), true, "test")),
    );
    for (const change of WITH_APPROVAL) it(change[0], () => compareChange(...change));
  });
});
