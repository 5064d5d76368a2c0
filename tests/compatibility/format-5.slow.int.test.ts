import { randomUUID } from "node:crypto";
import { writeFileSync } from "node:fs";
import path from "node:path";
import { describe, expect, it, vi } from "vitest";
import project from "./format-5/project.ts";
import { expectLosslessMigration, FOR_REAL } from "./released-database.ts";
import { SOON, useFormat } from "./use-format.ts";

const ANSWERS = ["no-effect", "kept", "undone"];
const BOOKED_TRIP = ["charge", "confirm", "hold", "open"];
const SHIPPED_ORDER = ["charge", "reserve", "ship"];

const fixture = useFormat("format-5", "SHOP_BOOKS");
const { rows, cli, resultOf, letterOf, effectsOf, expectFailed, restart, expectRefusedRestart } =
  fixture;

const ledgerOf = async (machine: string, subject: string) =>
  (await fixture.client.get(machine, subject))?.ledger;

/** Wait until an invoice has published a command `count` times. @returns the request ids, oldest first */
function requestIdsOf(subject: string, command: string, count: number): Promise<string[]> {
  return vi.waitFor(async () => {
    const published = await rows(
      "SELECT envelope FROM sagascope.event WHERE subject = $1 AND type = $2 ORDER BY seq",
      subject,
      command,
    );
    expect(published).toHaveLength(count);
    return published.map(({ envelope }) => envelope.requestid);
  }, SOON);
}

async function reply(subject: string, type: string, requestid: string | undefined): Promise<void> {
  const file = path.join(path.dirname(fixture.books), "reply.json");
  const event = { specversion: "1.0", id: randomUUID(), source: "partner", type, subject };
  writeFileSync(file, JSON.stringify([{ ...event, requestid, data: {} }]));
  await cli("publish", "shop.commands", file);
}

describe("after upgrading a database written by an older Sagascope version (format 5)", () => {
  it("the migration leaves every stored value unchanged", async () => {
    await expectLosslessMigration(fixture.database);
  });

  it("a worker builds the stored charts, and registers no new version", async () => {
    await fixture.startWorker();
    await fixture.expectStoredCharts(project);
  });

  it.each([
    ["running", "before", "1200 EUR"],
    ["restarted", "before", "1200 EUR"],
    ["pending", "after", "500 USD"],
  ])(
    "the order '%s' completes with its schema's output, and charges once",
    async (subject, reserve, total) => {
      expect(await resultOf("order", subject)).toEqual({
        reserve,
        charge: "after",
        ship: "after",
        total,
      });
      expect(effectsOf(subject)).toEqual(SHIPPED_ORDER);
    },
  );

  it("an interrupted compensation finishes", async () => {
    await expectFailed("order", "compensating");
    expect(effectsOf("compensating")).toEqual([]);
  });

  it("a request accepts the reply to a command that the release published", async () => {
    const [requestId] = await requestIdsOf("waiting", "letter.post", 1);
    await reply("waiting", "letter.posted", requestId);
    expect(await resultOf("invoice", "waiting")).toEqual({ bill: {}, post: {} });
  });

  it("a start that the schema refused has no instance, and its dead letter can be resolved", async () => {
    expect(await fixture.client.get("order", "invalid")).toBeUndefined();
    await cli("dlq", "resolve", await letterOf("invalid"), ...FOR_REAL);
  });

  it.each([
    ["order", "skipped-no-effect", "charge"],
    ["invoice", "locked-no-effect", "bill"],
  ])(
    "%s '%s' stays in effect, because its service had reported success",
    async (machine, subject, step) => {
      expect(await ledgerOf(machine, subject)).toContainEqual(
        expect.objectContaining({ step, state: "applied" }),
      );
      await expectRefusedRestart(`${machine}/${subject}`);
    },
  );

  describe.each(ANSWERS)("the answer %s", (answer) => {
    const isSkipAccepted = answer !== "no-effect";

    it.each([
      ["a call's dead letter", "lost", "resolved"],
      ...(isSkipAccepted ? [["a call's skipped compensation", "skipped", "undone"]] : []),
    ])("for %s lets a restart charge exactly once", async (_what, prefix, declared) => {
      const subject = `${prefix}-${answer}`;
      expect(await ledgerOf("order", subject)).toContainEqual(
        expect.objectContaining({ step: "charge", state: "declared", declared, answer }),
      );
      await restart("order", subject);
      expect(effectsOf(subject)).toEqual(SHIPPED_ORDER);
      const keys = new Set(
        (await ledgerOf("order", subject))?.flatMap(({ step, key }) =>
          step === "charge" ? [key] : [],
        ),
      );
      expect(keys.size).toBe(answer === "kept" ? 1 : 2);
    });

    it.each([
      ["a request's dead letter", "silent", "resolved", 1],
      ...(isSkipAccepted ? [["a request's skipped compensation", "locked", "undone", 2]] : []),
    ])("for %s decides a restart's request id", async (_what, prefix, declared, posts) => {
      const subject = `${prefix}-${answer}`;
      expect(await ledgerOf("invoice", subject)).toContainEqual(
        expect.objectContaining({ step: "bill", state: "declared", declared, answer }),
      );
      await cli("instances", "restart", `invoice/${subject}`, ...FOR_REAL);
      const [before, after] = await requestIdsOf(subject, "bill.issue", 2);
      expect(after === before).toBe(answer === "kept");

      await reply(subject, "bill.issued", after);
      const posted = await requestIdsOf(subject, "letter.post", posts);
      await reply(subject, "letter.posted", posted.at(-1));
      expect(await resultOf("invoice", subject)).toEqual({ bill: {}, post: {} });
    });
  });

  it("an unknown outcome without an answer blocks a restart until it gets one", async () => {
    await expectRefusedRestart("order/lost-open");
    await cli("dlq", "resolve", await letterOf("lost-open"), "--answer", "kept", ...FOR_REAL);
    await restart("order", "lost-open");
    expect(effectsOf("lost-open")).toEqual(SHIPPED_ORDER);
  });

  it("an abandoned pivot keeps its answer, and its cancelled saga stays compensated", async () => {
    expect(await ledgerOf("order", "abandoned")).toContainEqual(
      expect.objectContaining({ step: "ship", state: "declared", answer: "no-effect" }),
    );
    await expectRefusedRestart("order/abandoned");
    expect(effectsOf("abandoned")).toEqual([]);
  });

  it.each([
    ["repaired", []],
    ["repairing", []],
    ["family-kept", ["charge"]],
    ["family-undone", []],
  ])("the repaired family '%s' restarts, and charges exactly once", async (trip, remaining) => {
    await expectFailed("trip", trip);
    expect(effectsOf(trip)).toEqual(remaining);
    await restart("trip", trip);
    expect(effectsOf(trip)).toEqual(BOOKED_TRIP);
  });

  it("one resume at the root repairs a family whose grandchild's refund had failed", async () => {
    await expectRefusedRestart("trip/stuck");
    await cli("instances", "resume", "trip/stuck", ...FOR_REAL);
    await expectFailed("trip", "stuck");
    expect(effectsOf("stuck")).toEqual([]);
    await restart("trip", "stuck");
    expect(effectsOf("stuck")).toEqual(BOOKED_TRIP);
  });

  it("no dead letter remains open, and the audit chain is valid", async () => {
    await fixture.expectSettled();
  });
});
