import { describe, expect, it } from "vitest";
import {
  createEnvelope,
  type NewEnvelope,
} from "../../packages/core/src/envelope/create-envelope.ts";
import { fromPgPool, publishEvents } from "../../packages/core/src/stores/postgres/index.ts";
import project from "./format-9/project.ts";
import { expectLosslessMigration, FOR_REAL } from "./released-database.ts";
import { RECEIVER_HOST, useAlertReceiver } from "./use-alert-receiver.ts";
import { SOON, useFormat } from "./use-format.ts";

const fixture = useFormat("format-9", "SHOP_BOOKS");
const { cli, effectsOf, resultOf, rows, servicesOf } = fixture;
const alerts = useAlertReceiver("format-9", fixture);

async function publish(topic: string, event: NewEnvelope): Promise<void> {
  const envelopes = [createEnvelope(event)];
  await publishEvents(fromPgPool(fixture.database.pool), {
    topic,
    envelopes,
    direction: "received",
  });
}

const openLettersOf = (subject: string) =>
  rows(
    "SELECT id, reason FROM sagascope.dead_letter WHERE subject = $1 AND resolved_at IS NULL",
    subject,
  );

async function expectStatus(machine: string, subject: string, shownStatus: string): Promise<void> {
  await expect
    .poll(() => fixture.client.get(machine, subject), SOON)
    .toMatchObject({ shownStatus });
}

/** Keep the worker from evaluating the rules, so that it reports none of the states that the tests pass through. */
const holdAlertLease = () =>
  rows("UPDATE sagascope.alert_watch SET leased_until = now() + interval '1 hour'");

describe("after upgrading a database written by an older Sagascope version (format 9)", () => {
  it("the migration leaves every stored value unchanged", async () => {
    await expectLosslessMigration(fixture.database);
  });

  it("a worker builds the stored charts, and registers no new version", async () => {
    await holdAlertLease();
    await fixture.startWorker({ SAGASCOPE_ALERT_HOSTS: RECEIVER_HOST });
    await fixture.expectStoredCharts(project);
  });

  it("a call that was being retried gets its next attempt, however long ago it failed", async () => {
    expect(await resultOf("order", "retrying")).toMatchObject({ reserve: "after" });
    expect(servicesOf("retrying")).toEqual(["reserve", "coupon", "charge:first", "ship"]);
  });

  it("an interrupted call is repeated with its key, and the refused step before it is not", async () => {
    const results = await resultOf("order", "running");
    expect(results).toEqual({ reserve: "before", charge: "before", ship: "after" });
    expect(effectsOf("running")).toEqual(["charge:first", "reserve", "ship"]);
    const { context } = (await fixture.client.get("order", "running")) ?? {};
    expect(context).toMatchObject({ failures: { coupon: { message: "declined" } } });
  });

  it("an interrupted round is repeated with its key and its card", async () => {
    await resultOf("order", "second");
    const charges = fixture.callsOf("second").filter((call) => call.startsWith("charge"));
    expect(charges).toEqual(Array(2).fill("charge:spare order/second/charge/2"));
  });

  it("a saga that waited between rounds runs its last round with a new key", async () => {
    const declined = await fixture.client.step("order", "third", "charge");
    expect(declined).toMatchObject({ status: "failed", roundsLeft: 1 });
    await fixture.client.send("order", "third", { type: "NEW_CARD", card: "last" });
    await resultOf("order", "third");
    expect(servicesOf("third").join(" ")).toBe("reserve coupon notify notify charge:last ship");
    expect(fixture.callsOf("third")).toContain("charge:last order/third/charge/3");
  });

  it("a restarted saga repeats the key of its kept charge, and its coupon stays refused", async () => {
    await resultOf("order", "restarted");
    expect(effectsOf("restarted")).toEqual(["charge:first", "reserve", "ship"]);
  });

  it("an unprocessed cancellation ends a paused step without sending it", async () => {
    await expectStatus("order", "cancelling", "cancelled");
    expect(servicesOf("cancelling").join(" ")).toBe(
      "reserve coupon charge:first refund restore release",
    );
    expect(effectsOf("cancelling")).toEqual([]);
  });

  it("a saga that was cancelled while paused in doubt finishes its interrupted compensation", async () => {
    await fixture.expectFailed("order", "cancelled");
    expect(servicesOf("cancelled").slice(3)).toEqual([
      "ship",
      "refund",
      "refund",
      "restore",
      "release",
    ]);
    expect(effectsOf("cancelled")).toEqual(["ship"]);
  });

  it("the alert that four places share stays open, and is not sent again", async () => {
    await alerts.evaluate();
    await alerts.evaluate();
    await holdAlertLease();
    const stored = await rows("SELECT silent_since, recovered_at FROM sagascope.alert");
    expect(stored).toEqual([{ silent_since: null, recovered_at: null }]);
    expect(alerts.received).toEqual([]);
  });

  it("a replay undoes the call that was in doubt when its saga was cancelled", async () => {
    const [letter] = await openLettersOf("cancelled");
    expect(letter.reason).toBe("unknown_outcome");
    await cli("dlq", "replay", letter.id, ...FOR_REAL);
    await expect.poll(() => effectsOf("cancelled"), SOON).toEqual([]);
  });

  it("a replay resumes a paused saga, whose end event has only the published result", async () => {
    await expectStatus("order", "paused", "paused");
    await cli("dlq", "replay", await fixture.letterOf("paused"), ...FOR_REAL);
    await resultOf("order", "paused");
    expect(servicesOf("paused")).toEqual(["reserve", "coupon", "charge:first", "ship"]);
    const ends = await rows(
      "SELECT envelope -> 'data' -> 'results' AS results FROM sagascope.event WHERE subject = 'paused' AND type = 'xsm.order.transition.completed'",
    );
    expect(ends).toEqual([{ results: { ship: "after" } }]);
  });

  it("a refund that was unconfirmed at a restart, and now lands, keeps the order from shipping", async () => {
    const charge = fixture.callsOf("reopened")[0]?.split(" ")[1];
    const extensions = { requestid: `${charge}:undo` };
    await publish("shop.commands", { type: "bank.refunded", subject: "reopened", extensions });
    await expect
      .poll(() => openLettersOf("reopened"), SOON)
      .toMatchObject([{ reason: "unknown_outcome" }]);
    await fixture.client.send("invoice", "reopened", { type: "PACKED" });
    await expectStatus("invoice", "reopened", "paused");
    await fixture.client.cancel("invoice", "reopened");
    await fixture.expectFailed("invoice", "reopened");
    const [{ id }] = await openLettersOf("reopened");
    await cli("dlq", "resolve", id, "--answer", "undone", ...FOR_REAL);
    expect(servicesOf("reopened")).toEqual(["charge"]);
    expect(await rows("SELECT FROM sagascope.event WHERE type = 'bank.refund'")).toHaveLength(1);
  });

  it("a dead letter shows its edit beside the original, both masked", async () => {
    expect(await cli("dlq", "show", await fixture.letterOf("edited"))).toMatchObject({
      envelope: { data: { iban: "***", cents: 5000 } },
      edited: { envelope: { data: { iban: "***", cents: 50 } } },
      edits: [
        { reason: "before the upgrade", paths: ["/data/iban", "/data/cents"], isStored: true },
      ],
    });
  });

  it.each([
    ["the stored edit", "edited", [], "pay:DE89370400440532013000:50"],
    ["the original with --original", "reverted", ["--original"], "pay:DE02120300000000202051:5000"],
  ])("a replay sends %s, with its sealed field", async (_, payout, flags, payment) => {
    await cli("dlq", "replay", await fixture.letterOf(payout), ...flags, ...FOR_REAL);
    await resultOf("payout", payout);
    expect(servicesOf(payout)).toEqual([payment]);
  });

  it("an event moves an overdue instance on, resolves a missed deadline's dead letter, and is ignored after the end", async () => {
    await expectStatus("parcel", "late", "overdue");
    expect(await openLettersOf("held")).toMatchObject([{ reason: "dead_letter_state" }]);
    for (const subject of ["arrived", "late", "held"])
      await publish("bus", { type: "parcel.delivered", subject });
    await expectStatus("parcel", "late", "completed");
    await expectStatus("parcel", "held", "completed");
    await expect.poll(() => rows("SELECT FROM sagascope.delivery"), SOON).toEqual([]);
    expect(await openLettersOf("held")).toEqual([]);
    expect(await openLettersOf("arrived")).toEqual([]);
  });

  it("a subject that has only observed events is diagnosed", async () => {
    const summary = expect.stringMatching(/cart\.opened from checkout.*cart\.paid from payments/);
    expect(await cli("diagnose", "cart-42")).toMatchObject({
      diagnosis: { summary },
      instances: [],
    });
  });

  it("every instance has ended, no dead letter remains open, and the audit chain is valid", async () => {
    await fixture.expectSettled();
    expect(await rows("SELECT subject FROM sagascope.instance WHERE status = 'active'")).toEqual(
      [],
    );
  });

  it("the alert then recovers under every key that the release paged, and keeps to its channels' filters", async () => {
    await alerts.expectRecoveries();
    const chat = alerts.received.filter(({ path }) => path === "/chat");
    expect(chat).toMatchObject([{ body: { incident: { severity: "critical", cause: "" } } }]);
  });
});
