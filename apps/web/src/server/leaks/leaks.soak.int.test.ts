// The leak judge: it plants markers in a project with default settings, and searches everything that leaves.

import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { propagation, trace, context as traceContext } from "@opentelemetry/api";
import {
  InMemorySpanExporter,
  NodeTracerProvider,
  SimpleSpanProcessor,
} from "@opentelemetry/sdk-trace-node";
import { createClient, parseSealKeys } from "@sagascope/core";
import { createApiToken, generateSealKey, postgresAlertStore } from "@sagascope/core/internal";
import { eventually, publish, startTestEngine } from "@sagascope/core/internal/testing";
import { fromPg, fromPgPool } from "@sagascope/core/postgres";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { evaluateAlerts } from "../../../../../packages/core/src/alerts/watch-alerts.ts";
import { COMMANDS } from "../../../../worker/src/cli/testing/for-console.ts";
import { runHere } from "../../../../worker/src/cli/testing/run-here.ts";
import { serveInstances } from "../export/serve-instances.ts";
import { serveLetters } from "../export/serve-letters.ts";
import { serveMetrics } from "../metrics/serve-metrics.ts";
import { openTestDatabase, type WebTestDatabase } from "../testing/open-test-database.ts";
import { seedLetter } from "../testing/seed-rows.ts";
import { callerAs, contextAs } from "../trpc/testing/caller-as.ts";
import {
  type Answer,
  callProcedures,
  commandLines,
  type Target,
  textOf,
} from "./testing/call-everything.ts";
import {
  CLAIM,
  CUSTOMER,
  FATES,
  MARKERS,
  markedShop,
  OPERATOR_TEXT,
  READABLE,
} from "./testing/marked-shop.ts";

vi.setConfig({ testTimeout: 300_000, hookTimeout: 300_000 });

/** Unsealing shows an original by design. The others would destroy the markers, or hash a password. */
const SKIPPED_MUTATIONS = /^deadLetters\.(unseal|purge)$|^(users|welcome)\./;
/** Besides unsealing, these run until they are stopped, or write a project. */
const SKIPPED_COMMANDS = /^(dlq unseal|init|dev|up|console|worker)$/;

const SEAL_KEYS = `k1:${generateSealKey()}`;
const keys = parseSealKeys(SEAL_KEYS);
const spans = new InMemorySpanExporter();
const logged: Answer[] = [];
const line = (message: string, fields?: object): void =>
  void logged.push({ place: `log: ${message}`, text: textOf([message, fields]) });
const logger = { debug: line, info: line, warn: line, error: line };
const targets: Target[] = [];
let database: WebTestDatabase;
let stop: () => Promise<void>;
let folder: string;

const admin = () => callerAs("admin", database);

function leaksIn(answers: readonly Answer[]): string[] {
  const leaks = answers.flatMap(({ place, text }) =>
    Object.entries(MARKERS)
      .filter(([, marker]) => text.toLowerCase().includes(marker.toLowerCase()))
      .map(([what, marker]) => {
        const at = text.toLowerCase().indexOf(marker.toLowerCase());
        return [`${place} has ${what}`, text.slice(Math.max(0, at - 70), at + 20)] as const;
      }),
  );
  return [...new Map(leaks)].map((parts) => parts.join(": "));
}

const placesOf = (answers: readonly Answer[], part: string): string[] =>
  answers.filter(({ text }) => text.includes(part)).map(({ place }) => place);

/** An imported dead letter as 0.10 stored it, with a query's parameters in its error and title. */
async function plantOldLetter(): Promise<void> {
  const message = `Failed query: select $1, $2\nparams: zqparameter,${CUSTOMER.recipient}`;
  await seedLetter(database.prisma, {
    ...{ id: "old", consumer: "mailer", machineId: null, source: "external", subject: "mail-1" },
    ...{ eventType: "mail", fingerprint: "old", causeTitle: message.replace("\n", " ") },
    envelope: { body: CUSTOMER, headers: { "x-exception": message }, properties: {} },
    errors: [{ name: "Error", message, at: new Date().toISOString(), attempt: 1 }],
  });
}

async function plant(): Promise<void> {
  const { pool, prisma } = database;
  const client = createClient({ databaseUrl: database.url });
  // First, because only the first of similar failures is logged.
  await client.start("order", READABLE.subject, { ...CUSTOMER, fate: "paused" });
  await eventually("a dead letter", async () => (await prisma.deadLetter.count()) === 1);
  for (const fate of FATES) await client.start("order", `order-${fate}`, { ...CUSTOMER, fate });
  await client.cancel("order", "order-cancelled", { reason: OPERATOR_TEXT });
  await client.close();
  await publish(pool, "commands", "joined", "customer-1", CUSTOMER);
  await publish(pool, "commands", "moved", "customer-1", CUSTOMER);
  await publish(pool, "commands", "no.such.type", "customer-2", CUSTOMER);
  await publish(pool, "audited", "booked", "customer-3", CUSTOMER);
  await publish(pool, "bus", "parcel.scanned", "order-done", CUSTOMER);
  for (const fate of ["done", "paused"])
    await publish(pool, "commands", "approved", `claim-${fate}`, { ...CLAIM, fate });
  await eventually("the dead letters", async () => (await prisma.deadLetter.count()) === 8);
  await eventually("the payout", async () => {
    return (await prisma.instance.count({ where: { machineId: "payout", status: "done" } })) === 1;
  });
  await plantOldLetter();
  await eventually("the index", async () => {
    const { rows } = await pool.query("SELECT DISTINCT subject FROM sagascope.instance_field");
    return rows.length === FATES.length + 1;
  });
}

/** A target for each instance, dead letter, event and bulk job. */
async function findTargets(): Promise<Target[]> {
  const { prisma, pool } = database;
  const operator = {
    reason: OPERATOR_TEXT,
    note: OPERATOR_TEXT,
    NOTE: OPERATOR_TEXT,
    "--reason": OPERATOR_TEXT,
  };
  const common = { dryRun: true, limit: 50, after: "0", format: "csv", ...operator };
  const instances = (await prisma.instance.findMany()).map((row) => {
    const { machineId, subject, chartId, correlationId } = row;
    const data = JSON.stringify(CUSTOMER);
    return {
      ...{ machineId, subject, chartId, correlationId, revision: 2, step: "label" },
      version: "0.0.0",
      ...{ machine: machineId, machineIds: [machineId], subjects: [subject], text: subject },
      ...{
        first: { machineId, subject, revision: 1 },
        second: { machineId, subject, revision: 2 },
      },
      ...{ kind: "machine", name: machineId, event: "MOVED", payload: CUSTOMER, output: CUSTOMER },
      ...{ action: { kind: "send", event: "MOVED", payload: CUSTOMER }, before: "999" },
      ...{ KEY: `${machineId}/${subject}`, SUBJECT: subject, EVENT: "MOVED", REVISION: "1" },
      ...{ "--payload": data, "--machine": machineId },
    };
  });
  const letters = (await prisma.deadLetter.findMany()).map(({ id, fingerprint }) => ({
    ...{ id, ids: [id], cause: fingerprint, ID: id, FINGERPRINT: fingerprint },
    edit: [{ op: "replace", path: "/data/recipient", value: "zq.reason@customers.test" }],
  }));
  const events = await pool.query(
    "SELECT DISTINCT ON (type) id, type, seq::text FROM sagascope.event",
  );
  const commands = await prisma.operatorCommand.findMany({
    select: { id: true },
    distinct: ["kind", "dryRun"],
  });
  const jobs = await prisma.replayJob.findMany({ include: { letterSelection: true } });
  return [
    ...instances,
    ...instances
      .filter(({ machineId }) => machineId === "order")
      .slice(0, 1)
      .map((one) => ({ ...one, entry: "label", "--entry": "label", "--answer": "undone" })),
    ...letters,
    ...events.rows.map(({ id, type, seq }) => ({ id, type, seqs: [seq] })),
    ...commands,
    ...jobs.flatMap(({ id, letterSelection }) => [
      { id, which: "all", JOB: id, "--all": true },
      { id: letterSelection.id },
    ]),
    ...[READABLE.city, "ring twice", "7b", "550", "customers"].map((text) => ({ text })),
    { kind: "system", name: "shop", "--system": "shop" },
    { "--out": "site", "--with-traffic": true },
    { FILE: "audit.csv" },
  ].map((target) => ({ ...common, ...target }));
}

/** Act as operators do, so that the audit log, commands and jobs have something to leak. */
async function operate(): Promise<void> {
  const { deadLetters, operations, replayJobs, instanceJobs } = admin();
  const { prisma } = database;
  const reason = OPERATOR_TEXT;
  const { id, fingerprint } = await prisma.deadLetter.findFirstOrThrow({
    where: { subject: "customer-1" },
  });
  await deadLetters.note({ cause: fingerprint, note: reason });
  await admin().instances.note({ machineId: "crm", subject: "customer-1", note: reason, reason });
  await deadLetters.replay({ id, reason });
  const edit = [{ op: "replace", path: "/data/recipient", value: "zq.reason@customers.test" }];
  await deadLetters.editAndReplay({ id, edit, dryRun: false, reason });
  const send = { machineId: "crm", subject: "customer-1", event: "JOINED", payload: CUSTOMER };
  await operations.send({ ...send, dryRun: false, reason });
  const letters = await replayJobs.preview({ machine: "crm" });
  await replayJobs.rehearse({ selectionId: letters.id, hash: letters.hash });
  const action = { kind: "send", event: "MOVED", payload: CUSTOMER } as const;
  const instances = await instanceJobs.preview({ machine: "crm", action });
  await instanceJobs.dryRun({ selectionId: instances.id, hash: instances.hash });
  await eventually(
    "the jobs",
    async () => (await prisma.replayJob.count({ where: { state: "done" } })) === 2,
  );
}

beforeAll(async () => {
  database = await openTestDatabase();
  folder = mkdtempSync(path.join(os.tmpdir(), "sagascope-leaks-"));
  vi.stubEnv("DATABASE_URL", database.url);
  vi.stubEnv("BETTER_AUTH_SECRET", "a secret of a test that is long enough");
  vi.stubEnv("SAGASCOPE_SEAL_KEYS", SEAL_KEYS);
  new NodeTracerProvider({ spanProcessors: [new SimpleSpanProcessor(spans)] }).register();
  ({ stop } = await startTestEngine(database, markedShop(), { logger, keys }));
  await plant();
  await operate();
  targets.push(...(await findTargets()));
});

afterAll(async () => {
  await stop();
  for (const global of [trace, traceContext, propagation]) global.disable();
  await database.drop();
  rmSync(folder, { recursive: true });
});

describe("a customer's data under default settings", () => {
  it("is stored and published unchanged, where the judge finds it", async () => {
    const read = async (query: string) => [
      { place: "", text: textOf((await database.pool.query(query)).rows) },
    ];
    const planted = leaksIn([{ place: "", text: textOf(CUSTOMER) }]).length;
    expect(planted).toBe(9);
    for (const query of [
      "SELECT sagascope.whole(snapshot) -> 'context' -> 'input' FROM sagascope.instance WHERE subject = 'order-done'",
      "SELECT envelope FROM sagascope.dead_letter WHERE subject = 'customer-2'",
      "SELECT envelope FROM sagascope.event WHERE subject = 'customer-1' AND direction = 'published' ORDER BY seq LIMIT 1",
    ])
      expect(leaksIn(await read(query)), query).toHaveLength(planted);
  });

  it("reaches the project's own machines unmasked, and is in none of their published envelopes", async () => {
    const { rows } = await database.pool.query(`
      SELECT envelope::text, unmasked::text FROM sagascope.event
      WHERE topic = 'events' AND machine_id IN ('claim', 'payout', 'transfer')`);
    const leaksOf = (texts: unknown) => leaksIn([{ place: "", text: textOf(texts) }]);
    expect(leaksOf(rows.map(({ envelope }) => envelope))).toEqual([]);
    expect(leaksOf(rows.map(({ unmasked }) => unmasked))).toHaveLength(2);
    const inputs = await database.pool.query(
      "SELECT sagascope.whole(snapshot) FROM sagascope.instance WHERE machine_id = 'transfer'",
    );
    expect(leaksOf(inputs.rows)).toHaveLength(2);
  });

  it("still finds her orders, by a field and by an error's text", async () => {
    const find = async (text: string) => textOf(await admin().search.all({ text }));
    expect(await find(CUSTOMER.recipient)).toContain("recipient: ***");
    expect(await find(CUSTOMER.delivery.street)).toContain("street: ***");
    expect(await find("zq.error@customers.test")).toContain("550 <***>");
  });

  it("can be unsealed, and an edit cannot move it to where it would be shown", async () => {
    const { deadLetters } = admin();
    const { id } = await database.prisma.deadLetter.findFirstOrThrow({
      where: { subject: "customer-1" },
    });
    const unsealed = textOf(await deadLetters.unseal({ id, reason: "a test" }));
    for (const text of [CUSTOMER.recipient, CUSTOMER.delivery.street])
      expect(unsealed).toContain(text);
    const moveTo = async (path: string): Promise<string> => {
      const masks = [{ at: "", from: "/data/delivery/street" }];
      const edit = [{ op: "add", path, value: "***", masks }];
      return textOf(await deadLetters.editAndReplay({ id, edit, dryRun: true }));
    };
    expect(await moveTo("/data/remark")).toContain("would no longer be masked at '/data/remark'");
    expect(await moveTo("/data/delivery/line1")).toContain("550 <***>");
  });

  it("is in no answer of a query", async () => {
    const answers = await callProcedures("query", contextAs("admin", database), targets);
    expect(leaksIn(answers)).toEqual([]);
    const accepted = answers.filter(({ code }) => code !== "BAD_REQUEST").map(({ place }) => place);
    const refused = answers.filter(({ place }) => !accepted.includes(place));
    expect(refused, "add the fields of these queries to the targets").toEqual([]);
    // Partners get the document, so it has not even the values that are shown.
    expect(placesOf(answers, READABLE.city)).not.toContain("asyncapi.get");
    for (const text of [READABLE.city, READABLE.postcode])
      expect(placesOf(answers, text)).toEqual(
        expect.arrayContaining(["instances.get", "deadLetters.get", "envelopes.get"]),
      );
  });

  it("is in no output or file of a command", async () => {
    const variables = { DATABASE_URL: database.url, SAGASCOPE_SEAL_KEYS: SEAL_KEYS };
    const answers: Answer[] = [];
    for (const [place, lines] of commandLines(COMMANDS, targets, SKIPPED_COMMANDS)) {
      for (const argv of lines) {
        const { stdout, stderr } = await runHere(variables, argv, folder);
        // A command may suggest itself again, with the arguments that were typed.
        const text = argv.reduce((left, typed) => left.replaceAll(typed, ""), stdout + stderr);
        answers.push({ place, text });
      }
    }
    const files = readdirSync(folder, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map(({ parentPath, name }) => ({
        place: name,
        text: readFileSync(path.join(parentPath, name), "utf8"),
      }));
    expect(leaksIn([...answers, ...files])).toEqual([]);
    expect(placesOf(answers, READABLE.city)).toEqual(
      expect.arrayContaining(["instances show", "dlq show"]),
    );
    expect(placesOf(files, READABLE.city).filter((name) => name !== "audit.csv")).toEqual([]);
    expect(placesOf(files, "ada@example.com")).toContain("audit.csv");
  });

  it("is in no export or metric", async () => {
    const answers: Answer[] = [];
    for (const [name, serve] of Object.entries({ serveInstances, serveLetters })) {
      for (const format of ["csv", "json"]) {
        const request = new Request(`http://console.test/?format=${format}`);
        const text = await (await serve(request, contextAs("admin", database))).text();
        expect(text).toContain(READABLE.subject);
        answers.push({ place: `${name} ${format}`, text });
      }
    }
    const grant = { name: "prometheus", scopes: ["metrics"], createdBy: "test" } as const;
    const { token } = await createApiToken(fromPg(database.pool), grant);
    const headers = new Headers({ authorization: `Bearer ${token}` });
    answers.push({
      place: "metrics",
      text: await (await serveMetrics(database.pool, headers)).text(),
    });
    expect(placesOf(answers, "sagascope_")).toContain("metrics");
    expect(leaksIn(answers)).toEqual([]);
  });

  it("is in no alert", async () => {
    const { alerts } = admin();
    const channel = {
      kind: "webhook",
      url: "https://hooks.test/",
      secret: "a long enough signing key",
    } as const;
    const { id } = await alerts.saveChannel({ name: "hook", channel, notifiesOfIncidents: true });
    for (const signal of ["new-letter", "stuck-compensation", "failed-sagas"] as const)
      await alerts.saveRule({
        id: "",
        name: signal,
        signal,
        threshold: 1,
        channels: [id],
        enabled: true,
      });
    const sent: Answer[] = [];
    const store = postgresAlertStore(fromPgPool(database.pool), keys);
    const send = async (_channel: unknown, message: { readonly rule: string }): Promise<void> =>
      void sent.push({ place: message.rule, text: textOf(message) });
    for (const minutes of [0, 10, 20])
      await evaluateAlerts(
        { store, owner: "judge", send, logger },
        new Date(Date.now() + minutes * 60_000),
      );
    expect(leaksIn([...sent, { place: "list", text: textOf(await alerts.list()) }])).toEqual([]);
    expect(placesOf(sent, "550")).not.toEqual([]);
  });

  // Some actions have no dry run, so they come after the reads.
  it("is in no answer of an action", async () => {
    const context = contextAs("admin", database);
    const answers = await callProcedures("mutation", context, targets, SKIPPED_MUTATIONS);
    const afterwards = await callProcedures("query", context, [{}]);
    expect(leaksIn([...answers, ...afterwards])).toEqual([]);
    expect(placesOf(answers, "550 <***>")).toEqual(
      expect.arrayContaining(["operations.send", "deadLetters.dryRun"]),
    );
  });

  it("is in no span, and reaches no logger", () => {
    const traced = spans.getFinishedSpans().map(({ name, attributes, events, status }) => ({
      place: name,
      text: textOf([name, attributes, events, status]),
    }));
    expect(leaksIn([...traced, ...logged])).toEqual([]);
    expect(placesOf(traced, READABLE.subject)).not.toEqual([]);
    expect(placesOf(logged, READABLE.subject)).not.toEqual([]);
    expect(placesOf(logged, "550 <***>")).not.toEqual([]);
  });
});
