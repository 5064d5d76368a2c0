import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { unseal } from "../../kernel/seal/seal.ts";
import { requestCommand } from "../../stores/postgres/operations/request-command.ts";
import { changeReplayJob } from "../../stores/postgres/replay-jobs/change-job.ts";
import { freezeSelection } from "../../stores/postgres/replay-jobs/freeze-selection.ts";
import { listReplayItems } from "../../stores/postgres/replay-jobs/list-jobs.ts";
import { startReplayJob } from "../../stores/postgres/replay-jobs/start-job.ts";
import { fromPgPool, type SqlPool } from "../../stores/postgres/sql.ts";
import { replayJobEnd } from "../../testing/fixtures/operations/replay-job-end.ts";
import { tableChecksums } from "../../testing/fixtures/postgres/table-checksums.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../testing/fixtures/postgres/test-database.ts";
import {
  eventually,
  publish,
  startTestEngine,
  TEST_SEAL_KEYS,
} from "../../testing/fixtures/postgres/test-engine.ts";
import { type Till, tillProject } from "../../testing/fixtures/sagas/till-project.ts";
import { sized } from "../../testing/fixtures/soak.ts";
import type { Engine } from "../engine.ts";

const till: Till = { isBroken: false };
let database: TestDatabase;
let sql: SqlPool;
let engines: readonly Engine[];

beforeAll(async () => {
  database = await createTestDatabase();
  sql = fromPgPool(database.pool);
  const start = () => startTestEngine(database, tillProject(till));
  engines = [await start(), await start()];
});
afterAll(async () => {
  await Promise.all(engines.map((engine) => engine.stop()));
  await database.drop();
});

const rows = async <Row>(text: string, ...values: unknown[]) =>
  (await database.pool.query(text, values)).rows as Row[];
const count = async (text: string, ...values: unknown[]) =>
  Number(
    (await rows<{ n: string }>(`SELECT count(*) AS n FROM sagascope.${text}`, ...values))[0]?.n,
  );

/** Pay coins into each wallet while the till is broken, so that each payment is dead-lettered. */
async function deadLetterPayments(wallets: readonly string[], coins: number): Promise<void> {
  till.isBroken = true;
  const before = await count("dead_letter");
  for (let n = 1; n <= coins; n += 1) {
    await Promise.all(
      wallets.map((wallet) =>
        publish(database.pool, "commands", "pay", wallet, { n, card: "4111111111111111" }),
      ),
    );
  }
  const expected = before + wallets.length * coins;
  await eventually("the letters", async () => (await count("dead_letter")) === expected);
  till.isBroken = false;
}

const walletsOf = (test: string, size: number) =>
  Array.from({ length: size }, (_purse, at) => `${test}-${at}`);

const preview = (subject: string) =>
  freezeSelection(sql, { project: "shop", filter: { subject }, actor: "mara" });

async function replay(subject: string, settings: { readonly dryRun?: boolean } = {}) {
  const { id: selectionId, hash } = await preview(subject);
  const real = { dryRun: false, reason: "the till is mended", actor: "mara" };
  return startReplayJob(sql, { selectionId, hash, ...real, ...settings });
}

const ended = (id: string) => replayJobEnd(sql, id);

const coinsOf = async (subject: string): Promise<readonly number[]> => {
  const [row] = await rows<{ coins: number[] }>(
    "SELECT snapshot -> 'context' -> 'coins' AS coins FROM sagascope.instance WHERE subject = $1",
    subject,
  );
  return row?.coins ?? [];
};

describe("a bulk replay", () => {
  it("replays and resolves the previewed dead letters, in order per subject, while new events arrive [RPL-05]", async () => {
    const wallets = walletsOf("order", 12);
    await deadLetterPayments(wallets, 5);
    const job = await replay("order-");
    for (let n = 101; n <= 110; n += 1) {
      await Promise.all(
        wallets.map((wallet) => publish(database.pool, "commands", "pay", wallet, { n })),
      );
    }
    const done = await ended(job);
    expect(done).toMatchObject({
      state: "done",
      letters: 60,
      subjects: 12,
      succeeded: 60,
      failed: 0,
    });
    expect(done.outcomes).toEqual({ processed: 60 });
    for (const wallet of wallets) {
      const coins = await eventually("all coins", async () => {
        const found = await coinsOf(wallet);
        return found.length === 15 && found;
      });
      expect(coins.filter((n) => n < 100)).toEqual([1, 2, 3, 4, 5]);
      expect(coins.filter((n) => n > 100)).toEqual([
        101, 102, 103, 104, 105, 106, 107, 108, 109, 110,
      ]);
    }
    expect(
      await count("dead_letter WHERE subject LIKE 'order-%' AND resolution = 'replayed'"),
    ).toBe(60);
    expect(await count("audit WHERE detail ->> 'jobId' = $1 AND outcome = 'processed'", job)).toBe(
      60,
    );
  });

  it("works from an encrypted original that decrypts to exactly the published bytes [RPL-07]", async () => {
    await deadLetterPayments(["exact-0"], 1);
    const [event] = await rows<{ text: string }>(
      "SELECT envelope::text AS text FROM sagascope.event WHERE subject = 'exact-0'",
    );
    const [kept] = await rows<{ id: string; sealed: Buffer }>(
      "SELECT id, sealed FROM sagascope.dead_letter WHERE subject = 'exact-0'",
    );
    expect(event?.text).toContain("4111111111111111");
    expect(unseal(TEST_SEAL_KEYS, kept?.sealed ?? Buffer.of(), kept?.id ?? "").toString()).toBe(
      event?.text,
    );
  });

  it("replays the original bytes, although the dead letter is masked [RPL-07]", async () => {
    await deadLetterPayments(["bytes-0"], 1);
    const [{ id: letterId }] = (await rows<{ id: string }>(
      "SELECT id FROM sagascope.dead_letter WHERE subject = 'bytes-0'",
    )) as [{ id: string }];
    const [before] = await rows<{ envelope: string }>(
      "SELECT envelope::text FROM sagascope.event WHERE subject = 'bytes-0'",
    );
    const [shown] = await rows<{ envelope: string }>(
      "SELECT envelope::text FROM sagascope.dead_letter WHERE id = $1",
      letterId,
    );
    expect(shown?.envelope).not.toContain("4111111111111111");
    expect((await ended(await replay("bytes-"))).outcomes).toEqual({ processed: 1 });
    const [receipt] = await rows<{ fingerprint: string }>(
      "SELECT fingerprint FROM sagascope.inbox WHERE scope LIKE '%bytes-0%'",
    );
    // The replay wrote the same receipt as normal processing would, so publishing the envelope again counts as a
    // duplicate, not as an idempotency mismatch.
    await publish(
      database.pool,
      "commands",
      "pay",
      "bytes-0",
      JSON.parse(before?.envelope ?? "{}").data,
      {
        id: JSON.parse(before?.envelope ?? "{}").id,
      },
    );
    await eventually("the redelivery", async () => (await count("delivery")) === 0);
    expect(receipt).toBeDefined();
    expect(await coinsOf("bytes-0")).toEqual([1]);
    expect(await count("dead_letter WHERE subject = 'bytes-0' AND resolved_at IS NULL")).toBe(0);
  });

  it("changes no table in a dry run, and reports the expected outcomes", async () => {
    await deadLetterPayments(walletsOf("dry", 4), 3);
    const before = await tableChecksums(database.pool);
    const done = await ended(await replay("dry-", { dryRun: true }));
    expect(done).toMatchObject({ succeeded: 12, outcomes: { processed: 12 } });
    expect(await tableChecksums(database.pool)).toEqual(before);
  });

  it("pauses automatically when the first (canary) replays fail, and does not replay those subjects' later dead letters", async () => {
    await deadLetterPayments(walletsOf("canary", 10), 2);
    till.isBroken = true;
    const job = await replay("canary-");
    const paused = await ended(job);
    expect(paused).toMatchObject({
      state: "paused",
      failed: 5,
      held: 5,
      succeeded: 0,
      waiting: 10,
    });
    till.isBroken = false;
    const go = { id: job, actor: "mara", reason: "mended for good" };
    await changeReplayJob(sql, { ...go, change: "resume" });
    expect(await ended(job)).toMatchObject({ state: "done", failed: 5, held: 5, succeeded: 10 });
    const items = await listReplayItems(sql, { jobId: job, limit: 100 });
    expect(items.map(({ state }) => state).sort()).toEqual([
      ...Array.from({ length: 5 }, () => "failed"),
      ...Array.from({ length: 5 }, () => "held"),
    ]);
  });
});

/** Test timeout, sized for the slowest machine, because the requests append to the audit chain one at a time. */
const MANY_REQUESTS_TIMEOUT_MS = 900_000;
const REQUESTS = sized(100, 1_000);

describe("many concurrent replay requests for the same dead letters", () => {
  it("cause one transition per dead letter [RPL-03]", {
    timeout: MANY_REQUESTS_TIMEOUT_MS,
  }, async () => {
    const wallets = walletsOf("often", 5);
    await deadLetterPayments(wallets, 1);
    const letters = await rows<{ id: string }>(
      "SELECT id FROM sagascope.dead_letter WHERE subject LIKE 'often-%'",
    );
    const ids = await Promise.all(
      Array.from({ length: REQUESTS }, (_request, at) =>
        requestCommand(sql, {
          project: "shop",
          kind: "replay",
          target: { letterId: letters[at % letters.length]?.id ?? "" },
          dryRun: false,
          reason: "everybody presses the button",
          actor: `mara-${at}`,
        }),
      ),
    );
    expect(new Set(ids).size).toBe(REQUESTS);
    await eventually(
      "all of them",
      async () =>
        (await count(
          "operator_command WHERE id = ANY ($1) AND status NOT IN ('waiting', 'running')",
          ids,
        )) === REQUESTS,
      MANY_REQUESTS_TIMEOUT_MS,
    );
    const outcomes = await rows<{ outcome: string; n: number }>(
      "SELECT result ->> 'outcome' AS outcome, count(*)::int AS n FROM sagascope.operator_command WHERE id = ANY ($1) GROUP BY 1 ORDER BY 1",
      ids,
    );
    expect(outcomes).toEqual([
      { outcome: "duplicate", n: REQUESTS - 5 },
      { outcome: "processed", n: 5 },
    ]);
    expect(await count("history WHERE subject LIKE 'often-%'")).toBe(5);
    for (const wallet of wallets) expect(await coinsOf(wallet)).toEqual([1]);
  });
});
