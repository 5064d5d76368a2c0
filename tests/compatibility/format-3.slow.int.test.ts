import { readFileSync } from "node:fs";
import { makePrisma } from "@sagascope/database";
import { beforeAll, describe, expect, it } from "vitest";
import { actorAs, callerAs } from "../../apps/web/src/server/trpc/testing/caller-as.ts";
import { publish } from "../../packages/core/src/testing/fixtures/postgres/test-engine.ts";
import project from "./format-3/project.ts";
import { expectLosslessMigration, FOR_REAL } from "./released-database.ts";
import { SOON, useFormat } from "./use-format.ts";

const fixture = useFormat("format-3", "MARKET_LEDGER");
const { rows, cli, resultOf, callsOf } = fixture;

// Keep the records that expire valid, however long after the release this runs.
beforeAll(async () => {
  for (const table of ["approval", "erased_message"]) {
    await rows(`UPDATE sagascope.${table} SET expires_at = now() + interval '1 day'`);
  }
});

async function replay(subject: string): Promise<void> {
  const [{ id }] = await rows(`SELECT id FROM sagascope.dead_letter WHERE subject = '${subject}'`);
  await cli("dlq", "replay", id, ...FOR_REAL);
}

async function findCommand(type: string) {
  return (await rows(`SELECT envelope FROM sagascope.event WHERE type = '${type}'`))[0]?.envelope;
}

async function reply(command: string, type: string): Promise<void> {
  await expect.poll(() => findCommand(command), SOON).toBeDefined();
  const { subject, requestid } = await findCommand(command);
  const fields = { source: "bank", extensions: { requestid } };
  await publish(fixture.database.pool, "market.commands", type, subject, { id: "tx-1" }, fields);
}

// Calls that the release had not yet made must get the same idempotency keys that the release would have given them.
describe("after upgrading a database written by an older Sagascope version (format 3)", () => {
  it("the migration leaves every stored value unchanged", async () => {
    await expectLosslessMigration(fixture.database);
  });

  it("a worker builds the stored charts, and registers no new version", async () => {
    await fixture.startWorker();
    await fixture.expectStoredCharts(project);
  });

  it("a forEach repeats its interrupted item with the same key, and no finished item", async () => {
    expect(await resultOf("payroll", "paying")).toEqual({ pay: ["before", "after", "after"] });
    expect(callsOf("paying")).toEqual([
      "pay:b payroll/paying/pay/1/1",
      "pay:c payroll/paying/pay/1/2",
    ]);
  });

  it("a compensating forEach undoes only the item that remains", async () => {
    await expect(resultOf("payroll", "recalling")).rejects.toMatchObject({ reason: "failed" });
    expect(callsOf("recalling")).toEqual([
      "recall:a payroll/recalling/compensate_pay/2/0 undoes payroll/recalling/pay/1/0",
    ]);
  });

  it("a step that was between two attempts keeps its key", async () => {
    await resultOf("order", "retrying");
    expect(callsOf("retrying")).toEqual([
      "ship order/retrying/ship/3",
      "notify order/retrying/notify/6",
    ]);
  });

  it("a request accepts the reply to the command that the release published", async () => {
    await reply("transfer.debit", "transfer.debited");
    expect(await resultOf("transfer", "requesting")).toEqual({
      debit: { id: "tx-1" },
      confirm: "after",
    });
  });

  it("a sleep that is due ends, and another one lasts until it is cancelled", async () => {
    await resultOf("trial", "waking");
    expect(callsOf("waking")).toEqual(["bill trial/waking/bill/3"]);
    await fixture.client.cancel("trial", "sleeping");
    await expect(resultOf("trial", "sleeping")).rejects.toMatchObject({ reason: "cancelled" });
    expect(callsOf("sleeping")).toEqual([
      "close trial/sleeping/compensate_open/3 undoes trial/sleeping/open/1",
    ]);
  });

  it("a cancellation still waits for the interrupted call, and then compensates it", async () => {
    await expect(resultOf("order", "cancelling")).rejects.toMatchObject({ reason: "cancelled" });
    expect(callsOf("cancelling")).toEqual([
      "charge order/cancelling/charge/2",
      "refund order/cancelling/compensate_charge/4 undoes order/cancelling/charge/2",
      "release order/cancelling/compensate_reserve/5 undoes order/cancelling/reserve/1",
    ]);
  });

  it.each([
    ["lost", /^refund \S+ undoes order\/lost\/charge\/2$/],
    ["lost-item", /^recall:b \S+ undoes payroll\/lost-item\/pay\/1\/1$/],
  ])("replaying the unknown outcome of '%s' compensates that call", async (subject, call) => {
    await replay(subject);
    expect(callsOf(subject)).toEqual([expect.stringMatching(call)]);
  });

  it("replaying a request that timed out compensates that request", async () => {
    await Promise.all([replay("unanswered"), reply("express.credit", "express.credited")]);
    const { requestid } = await findCommand("express.debit");
    expect(await findCommand("express.credit")).toMatchObject({ compensates: requestid });
  });

  it("replaying a paused step repeats it with the same key, which needs an answer once it has expired", async () => {
    await rows(
      "UPDATE sagascope.effect SET first_started_at = now() - interval '1 day' WHERE subject = 'paused'",
    );
    const id = await fixture.letterOf("paused");
    await expect(cli("dlq", "replay", id, ...FOR_REAL)).rejects.toThrow();
    await cli("dlq", "replay", id, "--answer", "no-effect", ...FOR_REAL);
    await resultOf("order", "paused");
    expect(callsOf("paused")[0]).toBe("charge order/paused/charge/2");
  });

  it("resuming a failed compensation repeats it with the same key, and compensates the rest", async () => {
    await cli("instances", "resume", "order/stuck", ...FOR_REAL);
    await expect
      .poll(() => callsOf("stuck"), SOON)
      .toEqual([
        "refund order/stuck/compensate_charge/5 undoes order/stuck/charge/2",
        expect.stringMatching(/^release \S+ undoes order\/stuck\/reserve\/1$/),
      ]);
  });

  it("restarting a saga whose 503 the release took for a refusal reuses the charge's key", async () => {
    await cli("instances", "restart", "order/gateway", ...FOR_REAL);
    await resultOf("order", "gateway");
    expect(callsOf("gateway")).toContain("charge order/gateway/charge/2");
    expect(callsOf("gateway")).not.toContain("reserve order/gateway/reserve/1");
  });

  it("an approval starts the job that it was given for", async () => {
    const { pool } = fixture.database;
    const actor = { ...actorAs("admin"), id: "ada" };
    const api = callerAs(undefined, { pool, prisma: makePrisma(pool), actor });
    const [run] = await rows(
      'SELECT target_id AS "selectionId", hash, reason FROM sagascope.approval',
    );
    const { id } = await api.replayJobs.start(run);
    expect(await api.replayJobs.get({ id })).toMatchObject({ approvedBy: "bob@example.com" });
    await expect.poll(() => callsOf("approved"), SOON).toEqual([expect.stringMatching(/^refund /)]);
  });

  it("a schedule continues without repeating a run, and a paused one stays paused", async () => {
    const calls = () => readFileSync(fixture.books, "utf8");
    await expect.poll(calls, SOON).toMatch(/^active-\S+ send/m);
    expect(calls()).not.toMatch(/^(suspended|active-manual|active-2026-12-28T00:30)/m);
  });

  it("a repeat of an erased event is dropped, and the audit chain stays valid", async () => {
    const erased = { id: "01a2ba0d-b96a-7887-a3b8-55e549666f5e", source: "sagascope/client" };
    await publish(fixture.database.pool, "@order", "sagascope.start", "zelda-quorn", {}, erased);
    await expect.poll(() => rows("TABLE sagascope.delivery"), SOON).toEqual([]);
    expect(await fixture.client.get("order", "zelda-quorn")).toBeUndefined();
    expect(await cli("audit", "verify")).toMatchObject({ intact: true });
  });

  it("no dead letter remains open, but that of the runs which the schedule has missed since the dump", async () => {
    const open = { dead_letters: [{ reason: "missed_runs" }] };
    await expect.poll(() => cli("dlq", "list"), SOON).toMatchObject(open);
  });
});
