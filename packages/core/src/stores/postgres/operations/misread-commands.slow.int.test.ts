// The database's refusal of a command that its worker would misread. `tests/upgrades` shows it with a real worker of 0.5.0.
import { afterAll, beforeAll, expect, it } from "vitest";
import type { CommandRequest } from "../../../operations/commands/command-request.ts";
import { emptyInstanceReport } from "../../../operations/instances/instance-report.ts";
import { emptyReport } from "../../../operations/letters/replay-report.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../../testing/fixtures/postgres/test-database.ts";
import { fromPgPool } from "../sql.ts";
import { claimCommands } from "./claim-commands.ts";
import { findCommand } from "./find-command.ts";
import { requestCommand } from "./request-command.ts";

/** Their ids are their versions. `custom` is an engine before 0.6 that reports its application's version. */
const WORKERS = ["custom", "0.1.0", "0.4.0", "0.5.0", "0.6.0"];
const BEFORE_0_6 = WORKERS.slice(0, -1);
const SHARDS = Array.from({ length: 64 }, (_, shard) => shard);

let database: TestDatabase;

beforeAll(async () => {
  database = await createTestDatabase({ upgraded: true });
  await database.pool.query(`
    INSERT INTO sagascope.worker (id, project, host, pid, version, machines, release)
    SELECT id, 'shop', 'host', 1, id, '[]', CASE id WHEN '0.6.0' THEN id END FROM unnest('{${WORKERS}}'::text[]) AS id;
    INSERT INTO sagascope.dead_letter
      (id, project, consumer, work_key, source, reason, subject, event_type, attempts, errors, fingerprint, cause_title)
    SELECT source, 'shop', 'order', source, source, 'max_attempts', 'o-1', 'charge', 1, '[]', 'cause', 'reset'
    FROM unnest('{effect,envelope}'::text[]) AS source`);
});
afterAll(() => database.drop());

const seen = { state: "unknown.1" };
const machines = ["order"];
const onLetter = (kind: string, more = {}, target = {}) => ({
  kind,
  target: { letterId: "effect", ...target },
  ...more,
});
const resume = (target: object) => ({
  kind: "instance",
  action: { kind: "resume" },
  target: { machineId: "order", subject: "o-1", ...target },
});

async function offer(request: object, workerId: string) {
  const sql = fromPgPool(database.pool);
  const consent = { project: "shop", dryRun: false, reason: "checked", actor: "ada" };
  const id = await requestCommand(sql, { ...consent, ...request } as CommandRequest);
  const claimed = await claimCommands(sql, { project: "shop", workerId, leaseMs: 1e9 }, SHARDS, 9);
  return { isClaimed: claimed.some((one) => one.id === id), command: await findCommand(sql, id) };
}

it.each([
  ["a lookup", onLetter("lookup"), BEFORE_0_6],
  ["the dry run of a lookup", onLetter("lookup", { dryRun: true }), BEFORE_0_6],
  ["a replay with an answer", onLetter("replay", { answer: "no-effect" }), BEFORE_0_6],
  ["a resolution with an answer", onLetter("resolve", { answer: "kept" }), WORKERS.slice(0, 3)],
  ["a put-back", onLetter("put-back"), WORKERS.slice(0, 2)],
  ["a replay of facts that were seen", onLetter("replay", {}, { seen }), BEFORE_0_6],
  ["a resume of facts that were seen", resume({ seen }), BEFORE_0_6],
  ["a limited role's resume", resume({ machines }), BEFORE_0_6],
  ["a limited role's replay of a call", onLetter("replay", {}, { machines }), BEFORE_0_6],
  [
    "a limited role's replay of an event",
    onLetter("replay", {}, { machines, letterId: "envelope" }),
    [],
  ],
  ["a plain replay", onLetter("replay"), []],
  ["a plain resolution", onLetter("resolve"), []],
  ["a plain resume", resume({}), []],
])(
  "%s is refused for exactly the workers that would misread it",
  async (_what, request, refused) => {
    for (const workerId of WORKERS) {
      const { isClaimed, command } = await offer(request, workerId);
      const expected = refused.some((one) => one === workerId)
        ? [false, "refused"]
        : [true, "running"];
      expect([isClaimed, command?.status], workerId).toEqual(expected);
    }
  },
);

it("the refusal is a whole report, which names the worker and what to do", async () => {
  const refusing = (harm: string) => ({
    at: expect.stringMatching(/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z$/),
    refusals: [
      `worker 0.5.0 runs Sagascope 0.5, which would ${harm}: upgrade the project's workers, and try again`,
    ],
  });
  expect((await offer(onLetter("lookup"), "0.5.0")).command?.result).toEqual({
    ...emptyReport({ id: "effect", subject: "o-1" }, false, new Date()),
    ...refusing("replay the dead letter instead of asking the provider"),
  });
  const request = resume({ seen });
  expect((await offer(request, "0.5.0")).command?.result).toEqual({
    ...emptyInstanceReport({ ...request, dryRun: false }, "resume", new Date()),
    ...refusing("not check that the saga is unchanged"),
  });
});
