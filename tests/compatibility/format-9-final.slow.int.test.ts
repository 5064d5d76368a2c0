import { describe, expect, it } from "vitest";
import { createEnvelope } from "../../packages/core/src/envelope/create-envelope.ts";
import { fromPgPool, publishEvents } from "../../packages/core/src/stores/postgres/index.ts";
import project from "./format-9-final/project.ts";
import { expectLosslessMigration, FOR_REAL } from "./released-database.ts";
import { SOON, useFormat } from "./use-format.ts";

const fixture = useFormat("format-9-final");
const { cli, rows } = fixture;

/** The request ids of an invoice's refund commands, oldest first. */
async function refundsOf(subject: string): Promise<string[]> {
  const sent = await rows(
    "SELECT envelope ->> 'requestid' AS id FROM sagascope.event WHERE subject = $1 AND type = 'bank.refund' ORDER BY seq",
    subject,
  );
  return sent.map(({ id }) => id);
}

/** Wait for an invoice's `count`-th refund command, and confirm it. */
async function confirmRefund(subject: string, count: number): Promise<void> {
  await expect.poll(() => refundsOf(subject), SOON).toHaveLength(count);
  const extensions = { requestid: (await refundsOf(subject)).at(-1) ?? "" };
  await publishEvents(fromPgPool(fixture.database.pool), {
    topic: "shop.commands",
    envelopes: [createEnvelope({ type: "bank.refunded", subject, extensions })],
    direction: "received",
  });
}

const openLettersOf = (subject: string) =>
  rows(
    "SELECT id, errors::json -> -1 ->> 'report' AS report FROM sagascope.dead_letter WHERE subject = $1 AND resolved_at IS NULL",
    subject,
  );

/** The saga has ended, and a dead letter says that its refund may have run before its charge. */
async function expectQuestion(subject: string): Promise<string> {
  await fixture.expectFailed("invoice", subject);
  const letters = await openLettersOf(subject);
  expect(letters).toMatchObject([{ report: "undo-spent" }]);
  return letters[0].id;
}

describe("after upgrading a database written by the final 0.9.0 (format 9, with doubtedUndos)", () => {
  it("the migration leaves every stored value unchanged", async () => {
    await expectLosslessMigration(fixture.database);
  });

  it("a worker builds the stored charts, and registers no new version", async () => {
    await fixture.startWorker();
    await fixture.expectStoredCharts(project);
  });

  it("a running saga repeats the id of its doubted refund, and does not trust its confirmation", async () => {
    await fixture.client.cancel("invoice", "packing");
    await confirmRefund("packing", 2);
    const id = await expectQuestion("packing");
    expect(new Set(await refundsOf("packing")).size).toBe(1);
    await cli("dlq", "resolve", id, "--answer", "undone", ...FOR_REAL);
  });

  it("a saga that awaited the confirmation of its doubted refund does not trust it either", async () => {
    await confirmRefund("refunding", 2);
    await cli(
      "dlq",
      "resolve",
      await expectQuestion("refunding"),
      "--answer",
      "undone",
      ...FOR_REAL,
    );
  });

  it("the replay of such a dead letter refunds the charge under a new id", async () => {
    const id = await expectQuestion("asking");
    await Promise.all([cli("dlq", "replay", id, ...FOR_REAL), confirmRefund("asking", 3)]);
    await expect.poll(() => openLettersOf("asking"), SOON).toEqual([]);
    expect(new Set(await refundsOf("asking")).size).toBe(2);
  });

  it("a refund that was first sent after its charge had succeeded is trusted", async () => {
    await fixture.client.cancel("invoice", "trusted");
    await confirmRefund("trusted", 2);
    await fixture.expectFailed("invoice", "trusted");
    expect(await openLettersOf("trusted")).toEqual([]);
  });

  it("every instance has ended, no dead letter remains open, and the audit chain is valid", async () => {
    await fixture.expectSettled();
    expect(await rows("SELECT FROM sagascope.instance WHERE status = 'active'")).toEqual([]);
  });
});
