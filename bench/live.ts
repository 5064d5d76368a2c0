/**
 * Measures the database statements per second caused by open console pages, with one browser and with many, both while
 * instances change and while idle; see bench/README.md. `DATABASE_URL=… npx tsx bench/live.ts [--browsers 200]
 * [--seconds 20] [--moves 20] [--apart]`
 */
import { createHmac, randomUUID } from "node:crypto";
import { setTimeout as pause } from "node:timers/promises";
import { parseArgs } from "node:util";
import { migrate } from "@sagascope/database/migrate";
import pg from "pg";
import { describeMachine, writeResults } from "./comparison/write-results.ts";
import { type BenchBrowser, openBrowser, type PageRead } from "./live/bench-browser.ts";

const { values } = parseArgs({
  options: {
    browsers: { type: "string", default: "200" },
    seconds: { type: "string", default: "20" },
    apart: { type: "boolean", default: false },
    moves: { type: "string", default: "20" },
  },
});
const [BROWSERS, SECONDS, MOVES] = [
  Number(values.browsers),
  Number(values.seconds),
  Number(values.moves),
];
const INSTANCES = 500;
const POLL_INTERVAL_MS = 100;
const OPENED_AT_ONCE = 5;
const WARM_UP_MS = 2_000; // long enough for the initial page loads to finish
const SECRET = "a secret that is used only by this benchmark";

const databaseUrl = process.env.DATABASE_URL;
if (databaseUrl === undefined) throw new Error("set DATABASE_URL to a dedicated database");
Object.assign(process.env, { BETTER_AUTH_SECRET: SECRET, PORT: "4101" });
await migrate(databaseUrl);
const writer = new pg.Client({ connectionString: databaseUrl });
await writer.connect();

const { database } = await import("../apps/web/src/server/database/database.ts");
const { serveTRPC } = await import("../apps/web/src/server/trpc/serve-trpc.ts");

/** Counts every statement on the console's connections. */
let statements = 0;
database().pool.on("connect", (client) => {
  const query = client.query.bind(client) as (...args: unknown[]) => unknown;
  client.query = ((...args: unknown[]) => {
    statements += 1;
    return query(...args);
  }) as typeof client.query;
});

const watched = { anyInstance: true, deadLetters: true };
const FRAME: PageRead = {
  path: "shell.counts",
  filter: { ...watched, workers: true },
  intervalMs: 1_000,
};
/** The queries of the instance list page, including the app shell's. */
const PAGE: readonly PageRead[] = [
  {
    path: "instances.list",
    input: { filter: {}, order: "newest", limit: 50 },
    filter: watched,
    intervalMs: 500,
  },
  { path: "instances.facets", input: { filter: {} }, filter: watched, intervalMs: 2_000 },
  FRAME,
];

/**
 * The queries of an instance page, with a different instance for each browser. Only the app shell's query is the same
 * for all browsers.
 */
function pageOfInstance(at: number): readonly PageRead[] {
  const subject = `s-${1 + (at % INSTANCES)}`;
  const live = { filter: { instances: [`m/${subject}`] }, intervalMs: 250 };
  return [
    { path: "instances.get", input: { machineId: "m", subject }, ...live },
    { path: "instances.history", input: { machineId: "m", subject }, ...live },
    { path: "envelopes.list", input: { subject }, ...live },
    { path: "subjects.diagnosis", input: { subject }, ...live, intervalMs: 1_000 },
    FRAME,
  ];
}

const pageOf = values.apart ? pageOfInstance : () => PAGE;

async function seed(): Promise<void> {
  await writer.query(`
    WITH v AS (
      INSERT INTO sagascope.machine_version (project, machine_id, version, structure_hash, content_hash, chart)
      VALUES ('bench', 'm', '1', 'x', 'x', '{"id":"m","initial":"a","states":{"a":{"on":{"GO":"a"}}}}') RETURNING id)
    INSERT INTO sagascope.machine (machine_id, project, chart_id) SELECT 'm', 'bench', id FROM v`);
  await writer.query(
    `INSERT INTO sagascope.instance (machine_id, subject, project, chart_id, revision, status, phase, states, snapshot, correlation_id)
     SELECT 'm', 's-' || n, 'bench', (SELECT max(id) FROM sagascope.machine_version), 1, 'active', 'running', '{a}', '{}', 'c-' || n
     FROM generate_series(1, $1::int) n`,
    [INSTANCES],
  );
}

/** Create a new user with a session, and return its cookie. */
async function signIn(at: number): Promise<string> {
  const token = randomUUID();
  await writer.query(
    `WITH u AS (
       INSERT INTO sagascope."user" (id, name, email, email_verified, role) VALUES ($1, $1, $1 || '@example.com', true, 'viewer')
       RETURNING id)
     INSERT INTO sagascope.session (id, token, user_id, expires_at) SELECT $2, $2, id, now() + interval '1 day' FROM u`,
    [`person-${at}-${token.slice(0, 8)}`, token],
  );
  const signature = createHmac("sha256", SECRET).update(token).digest("base64");
  return `better-auth.session_token=${encodeURIComponent(`${token}.${signature}`)}`;
}

/** Update instances and send change notifications as workers do, until stopped. */
function move(): () => Promise<void> {
  let stopped = false;
  const moving = (async () => {
    for (let at = 0; !stopped; at += 1) {
      const subject = `s-${1 + (at % INSTANCES)}`;
      await writer.query(
        "UPDATE sagascope.instance SET revision = revision + 1, updated_at = now() WHERE machine_id = 'm' AND subject = $1",
        [subject],
      );
      await writer.query("SELECT pg_notify('sagascope_change', $1)", [
        JSON.stringify({ i: [`m/${subject}`] }),
      ]);
      await pause(1_000 / MOVES);
    }
  })();
  return async () => {
    stopped = true;
    await moving;
  };
}

async function measure(count: number, moving: boolean) {
  const browsers: BenchBrowser[] = [];
  const areShown = async () => {
    while (browsers.some((browser) => browser.answers() < pageOf(0).length))
      await pause(POLL_INTERVAL_MS);
  };
  for (let at = 0; at < count; at += 1) {
    browsers.push(openBrowser(serveTRPC, await signIn(at), pageOf(at)));
    if (at % OPENED_AT_ONCE === 0) await areShown(); // stagger the page loads, as real users would
  }
  const stop = moving ? move() : async () => {};
  await areShown();
  await pause(WARM_UP_MS);
  const answersBefore = browsers.map((browser) => browser.answers());
  const before = statements;
  const startedAt = performance.now();
  await pause(SECONDS * 1_000);
  const seconds = (performance.now() - startedAt) / 1_000;
  const statementsASecond = Number(((statements - before) / seconds).toFixed(2));
  const answers = browsers.map((browser, at) => browser.answers() - (answersBefore[at] ?? 0));
  await stop();
  for (const browser of browsers) browser.close();
  const figure = {
    browsers: count,
    moving,
    statementsASecond,
    answersASecond: Number((answers.reduce((sum, each) => sum + each, 0) / seconds).toFixed(2)),
    leastAnswersOfABrowser: Math.min(...answers),
  };
  console.log(figure);
  return figure;
}

await seed();
const figures = [];
for (const moving of [true, false]) {
  const one = await measure(1, moving);
  const many = await measure(BROWSERS, moving);
  const times = Number((many.statementsASecond / one.statementsASecond).toFixed(2));
  console.log(
    `${moving ? "while instances change" : "idle"}: ${many.statementsASecond} statements per second with ${BROWSERS} browsers, ` +
      `${one.statementsASecond} with one; ratio ${times}`,
  );
  figures.push(one, many, { moving, times });
}
const at = new Date();
const machine = await describeMachine(databaseUrl);
const result = { at, machine, seconds: SECONDS, movesASecond: MOVES, figures };
writeResults(at, values.apart ? "live-apart" : "live", result);
process.exit(0); // exit explicitly, because the live-update hub would keep the process running
