import { appendFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { createOutboxRelay } from "../../packages/core/src/outbox/relay/outbox-relay.ts";
import {
  defineOutboxTable,
  fromPgPool,
  postgresOutbox,
  requeueDeadLetters,
} from "../../packages/core/src/stores/postgres/index.ts";
import project from "./format-8/project.ts";
import { expectLosslessMigration, FOR_REAL } from "./released-database.ts";
import {
  keysOf,
  type Notification,
  RECEIVER_HOST,
  useAlertReceiver,
} from "./use-alert-receiver.ts";
import { SOON, useFormat } from "./use-format.ts";

const fixture = useFormat("format-8", "SHOP_BOOKS");
const { cli, effectsOf, resultOf, rows, servicesOf } = fixture;
const { evaluate, expectRecoveries, received, released } = useAlertReceiver("format-8", fixture);

/** The bank finishes the order's pending call, and sends its webhook. */
async function finish(machine: string, order: string, status: string): Promise<void> {
  appendFileSync(fixture.books, `bank ${order} ${status}\n`);
  await fixture.client.wake(machine, order);
}

async function awaitOnlyDeadLetter(order: string): Promise<string> {
  await expect
    .poll(() => cli("dlq", "list"), SOON)
    .toMatchObject({ dead_letters: [{ subject: order }] });
  return fixture.letterOf(order);
}

describe("after upgrading a database written by an older Sagascope version (format 8)", () => {
  it("the migration leaves every stored value unchanged", async () => {
    await expectLosslessMigration(fixture.database);
  });

  it("a worker builds the stored charts, and registers no new version", async () => {
    await fixture.startWorker({ SAGASCOPE_ALERT_HOSTS: RECEIVER_HOST });
    await fixture.expectStoredCharts(project);
  });

  it.each(["deferred", "large"])(
    "the deferred call of '%s' is sent once, although it has waited for longer than its timeout",
    async (order) => {
      const results = await resultOf("order", order);
      expect(results).toEqual({ reserve: "after", charge: "after", ship: "after" });
      expect(servicesOf(order)).toEqual(["reserve", "charge", "ship"]);
    },
  );

  it("an interrupted call is repeated with its key", async () => {
    expect(await resultOf("order", "running")).toMatchObject({ charge: "before", ship: "after" });
    expect(effectsOf("running")).toEqual(["charge", "reserve", "ship"]);
  });

  it("an interrupted refund that the bank had accepted is not sent again", async () => {
    await finish("order", "undoing", "applied");
    await fixture.expectFailed("order", "undoing");
    expect(servicesOf("undoing")).toEqual(["reserve", "charge", "refund", "release"]);
  });

  it("a timer and a deferred event each keep the correlation id of their order", async () => {
    const releases = () =>
      rows(
        "SELECT correlation_id AS id FROM sagascope.event WHERE type = 'points.released' ORDER BY 1",
      );
    await expect.poll(releases, SOON).toEqual([{ id: "order-1" }, { id: "order-2" }]);
    await fixture.client.send("loyalty", "customer-1", { type: "CLOSE" });
    await resultOf("loyalty", "customer-1");
  });

  it("the open alerts stay open, and are sent only to the channel that had not accepted them", async () => {
    await evaluate();
    await evaluate();
    const open = { silent_since: null, recovered_at: null };
    const alerts = await rows("SELECT silent_since, recovered_at FROM sagascope.alert");
    expect(alerts).toEqual([open, open]);
    expect(keysOf(received, "/pager")).toEqual([]);
    expect(keysOf(received, "/chat")).toEqual(keysOf(released, "/chat"));
    const idsOf = (all: readonly Notification[]) => all.flatMap(({ id }) => id ?? []).toSorted();
    expect(idsOf(received)).toEqual(idsOf(released));
  });

  it("a call whose lookups kept failing completes without being sent again", async () => {
    await finish("order", "blind", "applied");
    expect(await resultOf("order", "blind")).toMatchObject({ charge: "found", ship: "after" });
    expect(servicesOf("blind")).toEqual(["reserve", "charge", "ship"]);
  });

  it("a stored selection answers its unknown outcome, whose evidence has not changed", async () => {
    const [{ id, hash }] = await rows(
      "SELECT id, hash FROM sagascope.letter_selection ORDER BY no DESC LIMIT 1",
    );
    const job = await cli("replay-job", "start", id, "--hash", hash, "--wait", "50s", ...FOR_REAL);
    expect(job).toMatchObject({ succeeded: 1, skipped: 0 });
    expect(await cli("dlq", "list")).toMatchObject({ dead_letters: [] });
  });

  it("each alert then recovers once, under the keys with which the release raised it", async () => {
    await expectRecoveries();
  });

  it("a followed charge that the bank refuses is not refunded, and its saga can then restart", async () => {
    await fixture.expectRefusedRestart("hasty/unknown");
    await finish("hasty", "unknown", "refused");
    const followUps = () =>
      rows("SELECT id FROM sagascope.effect WHERE subject = 'unknown' AND status = 'pending'");
    await expect.poll(followUps, SOON).toEqual([]);
    await fixture.restart("hasty", "unknown");
    expect(servicesOf("unknown").join(" ")).toBe("reserve charge release reserve charge ship");
  });

  it("a followed charge that succeeds reopens its dead letter, and a replay refunds it", async () => {
    await finish("hasty", "overdue", "applied");
    await cli("dlq", "replay", await awaitOnlyDeadLetter("overdue"), ...FOR_REAL);
    await expect.poll(() => effectsOf("overdue"), SOON).toEqual([]);
    expect(servicesOf("overdue")).toEqual(["reserve", "charge", "release", "refund"]);
  });

  it("a followed refund that succeeds after it was repaid by hand opens a dead letter", async () => {
    await finish("order", "repaid", "applied");
    const id = await awaitOnlyDeadLetter("repaid");
    await cli("dlq", "resolve", id, "--answer", "undone", ...FOR_REAL);
    expect(servicesOf("repaid")).toEqual(["reserve", "charge", "refund", "release"]);
  });

  it("a pending and a dead-lettered outbox message keep their publisher's ids", async () => {
    const sql = fromPgPool(fixture.database.pool);
    const outbox = defineOutboxTable({ table: "public.mail_outbox" });
    expect(await requeueDeadLetters(sql, outbox, ["rejected-mail"], { by: "messageId" })).toBe(1);
    const ids: string[] = [];
    await createOutboxRelay({
      storage: postgresOutbox(sql, outbox),
      publish: async ({ id }) => void ids.push(id),
    }).runOnce();
    expect(ids.toSorted()).toEqual(["pending-mail", "rejected-mail"]);
  });

  it("every instance has ended, no dead letter remains open, and the audit chain is valid", async () => {
    await fixture.expectSettled();
    expect(await rows("SELECT subject FROM sagascope.instance WHERE status <> 'done'")).toEqual([]);
  });
});
