import { describe, expect, it } from "vitest";
import { createEnvelope } from "../../packages/core/src/envelope/create-envelope.ts";
import { fromPgPool, publishEvents } from "../../packages/core/src/stores/postgres/index.ts";
import project from "./format-11/project.ts";
import { expectLosslessMigration, FOR_REAL } from "./released-database.ts";
import { SOON, useFormat } from "./use-format.ts";

const fixture = useFormat("format-11", "SHOP_BOOKS");
const { callsOf, cli, effectsOf, expectFailed, letterOf, resultOf, rows } = fixture;

const STORED_RESULT = "before ".repeat(400);

const publish = (id: string, type: string, subject: string) =>
  publishEvents(fromPgPool(fixture.database.pool), {
    topic: "desk",
    envelopes: [createEnvelope({ id, source: "/shop", type, subject })],
    direction: "received",
  });
const reasonsOf = async (subject: string) =>
  (await rows("SELECT reason FROM sagascope.dead_letter WHERE subject = $1", subject)).map(
    ({ reason }) => reason,
  );

describe("after upgrading a database written by 0.11.0", () => {
  it("the migration leaves every stored value unchanged", async () => {
    await expectLosslessMigration(
      fixture.database,
      [1, 2].map((revision) => ({ subject: "again", revision })),
    );
  });

  it("a worker builds the stored charts, and registers no new version", async () => {
    await fixture.startWorker();
    await fixture.expectStoredCharts(project);
  });

  it("a finished saga's result is read whole", async () => {
    expect(await resultOf("ticket", "done")).toMatchObject({ charge: STORED_RESULT });
  });

  it("a subject that was used again repeats its own key, and not that of the deleted instance", async () => {
    await resultOf("ticket", "again");
    const [first, ...repeats] = callsOf("again");
    expect(first).toMatch(/^charge ticket\/again\/[a-z]{10}-1\/charge\/1$/);
    expect(repeats).toEqual([first]);
    expect(callsOf("first")).toEqual([first?.replace("-1/", "/")]);
  });

  it("a running child repeats its call with the same key, and its parent goes on", async () => {
    await fixture.client.send("order", "packing", { type: "PICKED_UP" });
    expect(await resultOf("order", "packing")).toMatchObject({ charge: STORED_RESULT });
    const [, label, ...repeats] = callsOf("packing");
    expect(repeats).toEqual([label]);
  });

  it("a cancelled order and its child undo the keys that they sent", async () => {
    expect(await reasonsOf("waiting")).toEqual(["start_conflict"]);
    expect(effectsOf("waiting")).toEqual(["charge", "label"]);
    await fixture.client.cancel("order", "waiting");
    await expectFailed("order", "waiting");
    expect(effectsOf("waiting")).toEqual([]);
  });

  it("a saga whose effect remains is listed as such", async () => {
    expect(await cli("instances", "list", "--status", "effect_remains")).toMatchObject({
      instances: [{ subject: "kept" }],
    });
  });

  it("an abandoned call becomes a dead letter", async () => {
    await expect.poll(() => reasonsOf("left"), SOON).toEqual(["unknown_outcome"]);
  });

  it("a repeated event is still a duplicate, and an early one can be replayed in its turn", async () => {
    expect(await reasonsOf("early")).toEqual(["early_event"]);
    await publish("g1", "GUEST", "early");
    await publish("b2", "BOOK", "early");
    await expect
      .poll(() => fixture.client.get("room", "early"), SOON)
      .toMatchObject({ value: "unpaid", context: { guests: 1 } });
    await cli("dlq", "replay", await letterOf("early"), ...FOR_REAL);
    await resultOf("room", "early");
  });

  it("the replay of a missed run starts it", async () => {
    await cli("dlq", "replay", await letterOf("leap"), ...FOR_REAL);
    await expect
      .poll(() => callsOf("closing"), SOON)
      .toContainEqual(expect.stringContaining("leap-2020-02-29"));
  });

  it("an observed order is found by its customer", async () => {
    expect(JSON.stringify(await cli("diagnose", "C-7"))).toContain("cart-1");
  });
});
