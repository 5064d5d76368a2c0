import { expect, it, onTestFinished } from "vitest";
import { createEnvelope } from "../../../envelope/create-envelope.ts";
import { eventually } from "../../../testing/fixtures/eventually.ts";
import { keyedPayment } from "../../../testing/fixtures/operations/keyed-payment.ts";
import { createTestDatabase } from "../../../testing/fixtures/postgres/test-database.ts";
import { startTestEngine } from "../../../testing/fixtures/postgres/test-engine.ts";
import { createClient } from "../../create-client.ts";
import { requestCommand } from "../operations/request-command.ts";
import { publishEvents } from "../outbox/publish-events.ts";
import { fromPgPool } from "../sql.ts";
import { diagnoseSubject } from "./diagnose-subject.ts";

it.each([
  [{ route: "/data/input/orderId" }, true],
  [{ topic: "/data/input/orderId" }, true],
  [{ route: "/data/results/charge/orderId" }, false],
  [{ route: "/data/input/orderId", isSplit: true }, true],
  [{ topic: "/data/input/orderId", isSplit: true }, true],
])("offers a restart only if its dry run finds the parent waiting: %o", async (keys, isKnown) => {
  const database = await createTestDatabase();
  const { project, split } = keyedPayment(keys);
  const engines: Awaited<ReturnType<typeof startTestEngine>>[] = [];
  for (const one of "isSplit" in keys ? split() : [project])
    engines.push(await startTestEngine(database, one));
  const client = createClient({ databaseUrl: database.url });
  onTestFinished(async () => {
    await client.close();
    for (const engine of engines) await engine.stop();
    await database.drop();
  });
  const sql = fromPgPool(database.pool);
  const found = (text: string, ...values: string[]) =>
    eventually(text, async () => (await database.pool.query(text, values)).rows[0]);
  const reach = (subject: string, state: string) =>
    found(
      "SELECT FROM sagascope.instance WHERE subject = $1 AND $2 = ANY (states)",
      subject,
      state,
    );
  const send = async (type: string, state: string) => {
    const envelopes = [createEnvelope({ type, source: "/shop", subject: "o-1" })];
    await publishEvents(sql, { topic: "shop", envelopes, direction: "received" });
    await reach("o-1", state);
  };
  const judge = async () => {
    const { diagnosis } = await diagnoseSubject(sql, "p-1");
    const id = await requestCommand(sql, {
      project: "shop",
      kind: "instance",
      target: { machineId: "payment", subject: "p-1" },
      action: { kind: "restart" },
      dryRun: true,
      actor: "operator",
      reason: "the card works again",
    });
    const { result } = await found(
      "SELECT result FROM sagascope.operator_command WHERE id = $1 AND result IS NOT NULL",
      id,
    );
    return {
      isOffered: diagnosis?.causes[0]?.actions.some(({ kind }) => kind === "restart"),
      isAllowed: result.refusals.length === 0,
    };
  };

  await send("PLACE", "paying");
  await client.start("payment", "p-1", { orderId: "o-1" });
  await reach("p-1", "failed");
  expect(await judge()).toEqual({ isOffered: isKnown, isAllowed: isKnown });

  await send("CANCEL", "cancelled");
  expect(await judge()).toEqual({ isOffered: false, isAllowed: false });
});
