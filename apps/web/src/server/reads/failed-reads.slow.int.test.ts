import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { openTestDatabase, type WebTestDatabase } from "../testing/open-test-database.ts";
import { callerAs } from "../trpc/testing/caller-as.ts";

type Read = (caller: ReturnType<typeof callerAs>) => Promise<unknown>;

let database: WebTestDatabase;
beforeAll(async () => {
  database = await openTestDatabase();
});
afterAll(() => database.drop());

it.each<[string, string, Read]>([
  ["the overview", "letter_tally", (caller) => caller.overview.get({ range: "24h" })],
  ["queues and workers", "pipe_sample", (caller) => caller.pipes.get({ range: "1h" })],
  ["alerts", "alert", (caller) => caller.alerts.list()],
  ["channels", "alert_channel", (caller) => caller.alerts.channels()],
  ["the audit", "audit_entry", (caller) => caller.audit.list({ filter: {} })],
  ["dead letters", "dead_letter", (caller) => caller.deadLetters.list({ filter: {} })],
  ["a dead letter", "dead_letter", (caller) => caller.deadLetters.get({ id: "l-1" })],
  ["replay jobs", "replay_job", (caller) => caller.replayJobs.list({})],
  ["a replay job", "replay_job", (caller) => caller.replayJobs.get({ id: "j-1" })],
])(
  "reading %s fails instead of returning an empty result if the table %s is unreadable",
  async (_what, table, read) => {
    await database.pool.query(`ALTER TABLE sagascope.${table} RENAME TO unreadable`);
    onTestFinished(async () => {
      await database.pool.query(`ALTER TABLE sagascope.unreadable RENAME TO ${table}`);
    });
    await expect(read(callerAs("admin", database))).rejects.toMatchObject({
      code: expect.stringMatching(/^(INTERNAL_SERVER_ERROR|SERVICE_UNAVAILABLE)$/),
    });
  },
);
