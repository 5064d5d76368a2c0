import { expect, it, onTestFinished } from "vitest";
import { decodeJson } from "../brokers/json-mapping.ts";
import { createMemoryBrokerServer, memoryBroker } from "../brokers/memory/memory-broker.ts";
import { jsonLogger } from "../kernel/logger.ts";
import { defineProject } from "../projects/define-project.ts";
import { requestCommand } from "../stores/postgres/operations/request-command.ts";
import { registerProject } from "../stores/postgres/projects/register-project.ts";
import { fromPgPool } from "../stores/postgres/sql.ts";
import { createTestDatabase } from "../testing/fixtures/postgres/test-database.ts";
import { startTestEngine } from "../testing/fixtures/postgres/test-engine.ts";

const TIMEOUT = { timeout: 120_000 };
const EVENTS = "SELECT type, subject FROM sagascope.event ORDER BY seq";
const LETTERS = `
  SELECT source, reason, errors -> -1 ->> 'message' FROM sagascope.dead_letter WHERE resolved_at IS NULL`;
const NO_SUBJECT = expect.stringMatching(/^intake corrupt .*subjectFrom found no text or number/);
const LOANS = {
  name: "loans",
  topics: ["bus", "events"],
  machines: [
    { chart: { id: "loan", initial: "new", states: { new: { on: { asked: "open" } }, open: {} } } },
  ],
  routes: [{ topic: "bus", type: "asked", machine: "loan" }],
};

async function observe() {
  const database = await createTestDatabase();
  const server = createMemoryBrokerServer();
  const logged: string[] = [];
  let stop = async (): Promise<unknown> => undefined;
  onTestFinished(() => stop().then(() => database.drop()));
  const read = async (text: string) =>
    (await database.pool.query({ text, rowMode: "array" })).rows.map((row) => row.join(" ").trim());
  return {
    sql: fromPgPool(database.pool),
    read,
    expectRows: (text: string) => expect.poll(() => read(text), { timeout: 30_000 }),
    warnings: () => logged.filter((line) => line.includes("check its subjectFrom")),
    send: (body: object) => server.put("in", "x", Buffer.from(JSON.stringify(body))),
    async restart(subjectFrom = "/no") {
      await stop();
      const decode = decodeJson({ subjectFrom, typeFrom: "/kind" });
      const project = defineProject({
        name: "gate",
        observers: [{ name: "bank", topic: "bus" }],
        intakes: [{ broker: memoryBroker(server), from: "in", topic: "bus", decode }],
      });
      const logger = jsonLogger((line) => logged.push(line));
      const engine = await startTestEngine(database, project, { logger });
      stop = () => engine.stop();
    },
  };
}

it(
  "dead-letters a type that loses its subject, and accepts one that never has any, also after a restart",
  TIMEOUT,
  async () => {
    const { restart, send, expectRows, warnings } = await observe();
    send({ kind: "asked", loanNo: 0 });
    send({ kind: "asked", no: 1 });
    send({ kind: "asked", loanNo: 2 });
    send({ kind: "rate" });
    await restart();
    await expectRows(EVENTS).toEqual(["asked", "asked 1", "rate"]);
    await expectRows(LETTERS).toEqual([NO_SUBJECT]);

    await restart();
    const rates = Array.from({ length: 6 }, () => "rate");
    send({ kind: "asked", loanNo: 3 });
    for (const kind of rates) send({ kind });
    await expectRows(EVENTS).toEqual(["asked", "asked 1", "rate", ...rates]);
    await expectRows(LETTERS).toEqual([NO_SUBJECT, NO_SUBJECT]);
    await expectRows("SELECT inputs::text FROM sagascope.worker").toContainEqual(
      expect.stringContaining("hasFoundSubject"),
    );
    expect(warnings()).toEqual([]);
  },
);

it(
  "dead-letters a type that another project routes, and replays it only once subjectFrom is fixed",
  TIMEOUT,
  async () => {
    const { sql, restart, send, read, expectRows } = await observe();
    await registerProject(sql, defineProject(LOANS));
    await restart();
    send({ kind: "asked", loanNo: 7 });
    await expectRows(LETTERS).toEqual([NO_SUBJECT]);
    const [letterId = ""] = await read("SELECT id FROM sagascope.dead_letter");
    const replay = async () => {
      const id = await requestCommand(sql, {
        ...{ project: "gate", kind: "replay", target: { letterId } },
        ...{ dryRun: false, reason: "fixed", actor: "test" },
      });
      await expectRows(
        `SELECT 1 FROM sagascope.operator_command WHERE id = '${id}' AND result IS NOT NULL`,
      ).toEqual(["1"]);
    };

    await replay();
    expect([await read(EVENTS), await read(LETTERS)]).toEqual([[], [NO_SUBJECT]]);
    await restart("/loanNo");
    await replay();
    await expectRows("SELECT sink, subject FROM sagascope.delivery").toEqual(["loan 7"]);
    await expectRows(LETTERS).toEqual([]);
  },
);

it(
  "fills a CloudEvent's subject in the order of arrival, unless another project consumes its type",
  TIMEOUT,
  async () => {
    const { sql, restart, send, expectRows } = await observe();
    const sink = async () => undefined;
    const feeds = [{ name: "audit", topic: "bus", types: ["fed"], sink }];
    await registerProject(sql, defineProject({ ...LOANS, feeds }));
    const event = (type: string, subject?: string) =>
      send({ specversion: "1.0", id: type, source: "/bank", type, subject, data: { no: 7 } });
    event("first");
    event("second", "7");
    for (const type of ["third", "asked", "fed"]) event(type);
    await restart();
    await expectRows(EVENTS).toEqual(["first 7", "second 7", "third 7", "asked", "fed"]);
    await expectRows(
      "SELECT envelope::json ->> 'subject' FROM sagascope.event WHERE type = 'first'",
    ).toEqual(["7"]);
  },
);
