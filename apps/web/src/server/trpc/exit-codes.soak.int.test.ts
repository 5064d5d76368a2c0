import type { Server } from "node:http";
import {
  type Client,
  createClient,
  defineProject,
  type Engine,
  NonRetryableError,
  sagaBuilder,
} from "@sagascope/core";
import { createApiToken } from "@sagascope/core/internal";
import { eventually, publish, startTestEngine } from "@sagascope/core/internal/testing";
import { fromPg } from "@sagascope/core/postgres";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { runHere } from "../../../../worker/src/cli/testing/run-here.ts";
import { database as processDatabase } from "../database/database.ts";
import { liveHub } from "../live/process-hub.ts";
import { openTestDatabase, type WebTestDatabase } from "../testing/open-test-database.ts";
import { listenTRPC } from "./testing/listen-trpc.ts";

/** What each service does in the current test; by default it succeeds. */
let bank: { charge?: () => Promise<unknown>; refund?: () => Promise<unknown> };
const refuse = () => Promise.reject(new NonRetryableError("the bank is closed"));
const crash = () => Promise.reject(new TypeError("total is undefined \0\ud800"));
const charge = { invoke: async () => bank.charge?.(), compensate: async () => bank.refund?.() };
const PAUSING = { pauseOn: "programming-error" } as const;

const project = defineProject({
  name: "shop",
  machines: [
    sagaBuilder<unknown, { type: "SHIPPED" }>("order", PAUSING)
      .step("charge", charge)
      .waitFor("shipment", { event: "SHIPPED" })
      .machine(),
    sagaBuilder("batch", PAUSING)
      .forEach("charge", { items: () => [1], ...charge })
      .machine(),
    sagaBuilder("gift").step("send", { invoke: charge.invoke }).machine(),
    sagaBuilder("transfer")
      .request("debit", {
        service: "bank",
        command: "debit",
        success: "debited",
        timeoutMs: 50,
        compensate: { command: "credit", success: "credited", failure: "declined" },
      })
      .machine(),
  ],
});

let database: WebTestDatabase;
let engine: Engine;
let client: Client;
let server: Server;
let variables: Record<"database" | "console", Record<string, string>>;
let subject: string;
let tests = 0;

beforeAll(async () => {
  database = await openTestDatabase();
  process.env.DATABASE_URL = database.url;
  process.env.BETTER_AUTH_SECRET = "a secret of a test that is long enough";
  engine = await startTestEngine(database, project);
  client = createClient({ databaseUrl: database.url });
  const api = await listenTRPC();
  server = api.server;
  const { token } = await createApiToken(fromPg(database.pool), {
    name: "ci",
    scopes: ["administer"],
    createdBy: "test",
  });
  variables = {
    database: { DATABASE_URL: database.url },
    console: { SAGASCOPE_CONSOLE: api.base, SAGASCOPE_TOKEN: token },
  };
});
beforeEach(() => {
  bank = {};
  tests += 1;
  subject = `case-${tests}`;
});
afterAll(async () => {
  server.close();
  await client.close();
  await engine.stop();
  await liveHub().listening.stop();
  await processDatabase().pool.end();
  await database.drop();
});

const failure = (text: string) => ({ code: 1, stderr: expect.stringContaining(text) });
const SUCCESS = { code: 0, stderr: "" };

const reaches = (revision: number, one = subject) =>
  eventually(
    `revision ${revision}`,
    async () =>
      (await database.prisma.instance.count({
        where: { subject: one, revision: { gte: revision } },
      })) > 0,
  );

async function startUntilLetter(machine: string): Promise<string> {
  await client.start(machine, subject, {});
  return eventually(
    "a dead letter",
    async () => (await database.prisma.deadLetter.findFirst({ where: { subject } }))?.id,
  );
}

/** Reply once the compensating command has been published for the n-th time. */
async function reply(n: number, type: string): Promise<void> {
  const text = "SELECT envelope FROM sagascope.event WHERE subject = $1 AND type = 'credit'";
  const { envelope } = await eventually(
    "the command",
    async () => (await database.pool.query(text, [subject])).rows[n - 1],
  );
  const fields = { source: "bank", extensions: { requestid: envelope.requestid } };
  await publish(database.pool, "shop.commands", type, subject, {}, fields);
}

describe.each(["database", "console"] as const)("a command that waits on the %s", (where) => {
  const apply = (...argv: string[]) =>
    runHere(variables[where], [...argv, "--no-dry-run", "--yes", "--reason", "test"]);
  async function select(...argv: string[]) {
    const { id, hash } = JSON.parse((await runHere(variables[where], [...argv, "--json"])).stdout);
    return () => apply("replay-job", "start", id, "--hash", hash, "--wait", "1m");
  }
  const selectOrder = (action: string) =>
    select("instances", "select", action, "--machine", "order", "--subjects", subject);

  it.each([
    ["one instance", (action: string) => apply("instances", action, subject)],
    ["a bulk job", async (action: string) => (await selectOrder(action))()],
  ])("fails until the compensation succeeds, for %s", async (_, act) => {
    bank.refund = refuse;
    await client.start("order", subject, {});
    await reaches(2);
    expect(await act("compensate")).toMatchObject(failure("the bank is closed"));
    expect(await act("resume")).toMatchObject(failure("the bank is closed"));
    bank = {};
    expect(await act("resume")).toMatchObject(SUCCESS);
    expect(await client.get("order", subject)).toMatchObject({ status: "cancelled" });
  });

  it("ends its text with the repair's success, and adds nothing to a failure or to JSON", async () => {
    bank.refund = refuse;
    for (const one of [subject, `${subject}-json`]) {
      await client.start("order", one, {});
      await reaches(2, one);
      const compensated = await apply("instances", "compensate", one);
      expect(compensated).toMatchObject(failure("the bank is closed"));
      expect(compensated.stdout).not.toContain("succeeded");
    }
    bank = {};
    const { stdout } = await apply("instances", "resume", subject);
    expect(stdout.trimEnd().split("\n").at(-1)).toBe(`the resume of order/${subject} succeeded`);
    const json = await apply("instances", "resume", `${subject}-json`, "--json");
    expect(json).toMatchObject(SUCCESS);
    expect(JSON.parse(json.stdout)).toMatchObject({ kind: "resume" });
  });

  it("fails if a job skipped the saga that it should have compensated", async () => {
    await client.start("order", subject, {});
    await reaches(2);
    const start = await selectOrder("compensate");
    await client.send("order", subject, { type: "SHIPPED" });
    await reaches(3);
    expect(await start()).toMatchObject(failure("skipped"));
  });

  it.each([
    ["succeeds and is undone", "order", undefined, SUCCESS],
    ["has an unknown outcome", "order", crash, failure("may have taken effect")],
    ["completes the saga", "gift", undefined, failure("completed before the cancellation")],
  ])("reports a cancellation whose running call %s", async (_, machine, end, expected) => {
    bank.charge = () => reaches(2).then(end);
    await client.start(machine, subject, {});
    await reaches(1);
    expect(await apply("instances", "compensate", subject)).toMatchObject(expected);
  });

  it.each([
    ["replay", "order"],
    ["replay", "batch"],
    ["resume", "order"],
  ])("fails if the %s of a cancelled, paused %s fails again", async (action, machine) => {
    bank.charge = crash;
    const id = await startUntilLetter(machine);
    expect(await apply("instances", "compensate", subject)).toMatchObject(
      failure("did not succeed"),
    );
    const argv = action === "replay" ? ["dlq", action, id] : ["instances", action, subject];
    expect(await apply(...argv)).toMatchObject(failure("ended as failed: total is undefined"));
  });

  it("fails to replay an irreversible step, whose key the dry run and the ledger show", async () => {
    bank.charge = crash;
    const id = await startUntilLetter("gift");
    const key = `gift/${subject}/send/1`;
    const printed = async (...argv: string[]) => (await runHere(variables[where], argv)).stdout;
    expect((await apply("dlq", "replay", id)).code).not.toBe(0);
    expect(await printed("dlq", "replay", id, "--json")).toContain(key);
    expect(await printed("instances", "show", subject)).toMatch(RegExp(`send +unknown +1 +${key}`));
  });

  it("fails until a reply confirms a compensating command", async () => {
    const id = await startUntilLetter("transfer");
    expect(await apply("dlq", "replay", id, "--wait", "2s")).toMatchObject({ code: 1 });
    const [declined] = await Promise.all([apply("dlq", "replay", id), reply(2, "declined")]);
    expect(declined).toMatchObject(failure("bank replied 'declined'"));
    const start = await select("replay-job", "preview", "--id", id);
    const [job] = await Promise.all([start(), reply(3, "declined")]);
    expect(job).toMatchObject(failure("bank replied 'declined'"));
    const [confirmed] = await Promise.all([apply("dlq", "replay", id), reply(4, "credited")]);
    expect(confirmed).toMatchObject(SUCCESS);
    expect(confirmed.stdout).toContain(`the compensation of dead letter ${id} succeeded`);
  });
});
