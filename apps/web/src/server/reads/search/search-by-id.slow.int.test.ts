import { defineProject } from "@sagascope/core";
import { fromPgPool, registerProject } from "@sagascope/core/postgres";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { decodeJson } from "../../../../../../packages/core/src/brokers/json-mapping.ts";
import { rabbitMqBroker } from "../../../../../../packages/core/src/brokers/rabbitmq/rabbitmq-broker.ts";
import { runHere } from "../../../../../worker/src/cli/testing/run-here.ts";
import { openTestDatabase, type WebTestDatabase } from "../../testing/open-test-database.ts";
import { seedEvent } from "../../testing/seed-rows.ts";
import { actorAs, callerAs } from "../../trpc/testing/caller-as.ts";

const UUID = "f3a9c210-7b1e-4c55-9d02-6e8a1b7c4d90";
/** What is typed, and the subject that it means. `eu1-` is declared, and `parcel-` is only seen. */
const MEANT = [
  [UUID, `eu1-${UUID}`],
  [UUID.toUpperCase(), `eu1-${UUID}`],
  [`EU1-${UUID}`, `eu1-${UUID}`],
  ["Xk9QpL", "eu1-Xk9QpL"],
  ["xk9qpl", "eu1-xk9qpl"],
  ["BK-2027/17", "eu1-BK-2027/17"],
  ["42", "eu1-42"],
  ["ZQWERT", "parcel-ZQWERT"],
] as const;

let database: WebTestDatabase;
const viewer = () => callerAs("viewer", database);
const diagnose = (...args: string[]) =>
  runHere({ DATABASE_URL: database.url }, ["diagnose", ...args]);

beforeAll(async () => {
  database = await openTestDatabase();
  const register = (subjectPrefix: string) => {
    const decode = decodeJson({ type: "placed", subjectFrom: "/id", subjectPrefix });
    const broker = rabbitMqBroker({ url: "amqp://127.0.0.1" }); // defining a project contacts no broker
    const intakes = [
      { broker, from: { exchange: "shop", routingKey: "placed" }, topic: "bus", decode },
    ];
    const observers = [{ name: "shop", topic: "bus" }];
    return registerProject(
      fromPgPool(database.pool),
      defineProject({ name: "shop", observers, intakes }),
    );
  };
  await register("eu1-");
  await register("eu2-");
  for (const subject of new Set([...MEANT.map(([, subject]) => subject), "eu1-7", "eu2-7"]))
    await seedEvent(database.prisma, { id: subject, subject, topic: "bus", type: "placed" });
  // More than any scan of the newest events reads.
  await database.pool.query(`
    INSERT INTO sagascope.event (id, topic, type, source, subject, correlation_id, direction, envelope)
    SELECT n, 'bus', 'placed', '/external', 'parcel-' || md5(n::text), n, 'received', '{}' FROM generate_series(1, 20001) n`);
});
afterAll(() => database.drop());

describe("an old subject that has only events", () => {
  it.each(MEANT)("is found by %s in the search and by diagnose", async (text, subject) => {
    const { groups } = await viewer().search.all({ text });
    expect(groups[0]?.hits[0]).toMatchObject({ kind: "subject", id: subject, exact: true });
    const { code, stdout, stderr } = await diagnose(text);
    expect([code, stdout]).toEqual([0, expect.stringContaining("Last seen: placed from shop.")]);
    expect(stderr).toContain(`showing subject '${subject}'`);
  });

  it("is not chosen by diagnose if another has the same id", async () => {
    const { code, stderr } = await diagnose("7");
    expect(code).toBe((await diagnose("unknown")).code);
    expect(stderr).toContain("Did you mean 'eu1-7' or 'eu2-7'?");
  });

  it("is hidden from a limited role", async () => {
    const limited = callerAs("viewer", {
      ...database,
      actor: { ...actorAs("viewer"), machines: ["refund"] },
    });
    expect((await limited.search.all({ text: UUID })).groups).toEqual([]);
    expect((await limited.subjects.diagnosis({ subject: UUID })).unrecorded?.meant).toBeUndefined();
  });
});
