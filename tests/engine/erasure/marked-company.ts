// Runs a generated company with marked customers, and leaves their data in every other place that can hold it.

import { importedLetter } from "../../../packages/core/src/dead-letters/imported-letter.ts";
import { createLetterCapture } from "../../../packages/core/src/dead-letters/redacting-capture.ts";
import { createEnvelope } from "../../../packages/core/src/envelope/create-envelope.ts";
import type { JsonObject } from "../../../packages/core/src/kernel/json.ts";
import { NonRetryableError } from "../../../packages/core/src/kernel/retry-errors.ts";
import { defineProject, type Project } from "../../../packages/core/src/projects/define-project.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { writeDeadLetters } from "../../../packages/core/src/stores/postgres/commit/write-dead-letters.ts";
import { noteInstance } from "../../../packages/core/src/stores/postgres/instances/instance-notes.ts";
import { requestCommand } from "../../../packages/core/src/stores/postgres/operations/request-command.ts";
import { scheduleEvents } from "../../../packages/core/src/stores/postgres/outbox/schedule-events.ts";
import { freezeInstances } from "../../../packages/core/src/stores/postgres/replay-jobs/freeze-instances.ts";
import { freezeSelection } from "../../../packages/core/src/stores/postgres/replay-jobs/freeze-selection.ts";
import { startReplayJob } from "../../../packages/core/src/stores/postgres/replay-jobs/start-job.ts";
import { indexFields } from "../../../packages/core/src/stores/postgres/search/index-fields.ts";
import { fromPgPool } from "../../../packages/core/src/stores/postgres/sql.ts";
import { replayJobEnd } from "../../../packages/core/src/testing/fixtures/operations/replay-job-end.ts";
import type { TestDatabase } from "../../../packages/core/src/testing/fixtures/postgres/test-database.ts";
import {
  eventually,
  publish,
  startTestEngine,
  TEST_SEAL_KEYS,
} from "../../../packages/core/src/testing/fixtures/postgres/test-engine.ts";
import { type Company, nameOf } from "../companies/company.ts";
import type { Message, Rows } from "../companies/engine.ts";
import { createIds, type Ids } from "../companies/ids.ts";
import { createPartners } from "../companies/partners.ts";
import { createProviders } from "../companies/providers.ts";
import type { Variant } from "../companies/styles.ts";
import { PARTNER_TOPIC, PROJECT, partnerOf, writeProject } from "../companies/write-project.ts";
import { CUSTOMERS, type Customer, detailsOf, FIELD, getCustomer } from "./customers.ts";

const actor = "operator";
const IS_BUSY = `
  SELECT FROM sagascope.delivery
  UNION ALL SELECT FROM sagascope.effect WHERE status = 'pending' AND (leased_by IS NOT NULL OR due_at < now() + interval '1 minute')
  UNION ALL SELECT FROM sagascope.operator_command WHERE finished_at IS NULL`;
const INSTANCES = `SELECT machine_id AS "machineId", subject, status = 'active' AS "isActive", states FROM sagascope.instance`;

const SIGNED_UP = "xsm.signup.transition.completed";

type Details = ReturnType<typeof detailsOf>;

/** Its first round is declined, and its label always fails with an error that names the customer. */
const refund = defineSaga<Details>("refund")
  .step("pay", {
    async invoke({ context, round }) {
      if (round === 1) throw new NonRetryableError(`card of ${context.input.customer} declined`);
      return { paidTo: context.input.street };
    },
    rounds: 2,
    between: { event: "NEW_CARD" },
  })
  .step("label", {
    async invoke({ context: { input } }) {
      throw new NonRetryableError(`no label for ${input.customer}, ${input.street}`);
    },
    pauseOn: () => true,
  })
  .machine();

/** It lacks the field by which customers are erased. */
const payout = defineSaga<JsonObject>("payout")
  .step("transfer", { invoke: async () => ({}) })
  .machine();

/** Its end event starts a `welcome`, and has the customer's address only in the envelope that `welcome` receives. */
const signup = defineSaga<JsonObject>("signup")
  .step("register", { invoke: async () => ({}) })
  .machine();
const welcome = defineSaga<JsonObject>("welcome")
  .step("greet", { invoke: async () => ({}) })
  .machine();

/** The customer of each instance that a company can have, by `machine/subject`. */
export type Owners = ReadonlyMap<string, Customer>;

/** Its worker has stopped when this returns, so no row changes by itself. */
export async function runMarkedCompany(
  database: TestDatabase,
  generated: Company,
  variant: Variant,
): Promise<Owners> {
  // A batch would belong to several customers.
  const hasBatch = generated.machines.some(({ role }) => role === "batch");
  const orders = generated.orders.map((one) => ({ ...one, isDirect: one.isDirect || hasBatch }));
  const company = { ...generated, orders };
  const plain = createIds(company, variant.ids);
  const ids: Ids = {
    ...plain,
    dataOf: (order) =>
      ({ ...plain.dataOf(order), ...detailsOf(getCustomer(order.customer)) }) as never,
  };
  const providers = createProviders(company, ids);
  const owners = new Map<string, Customer>();
  for (const machine of company.machines.filter(({ role }) => role !== "batch" && role !== "child"))
    for (const order of orders)
      owners.set(nameOf(ids.placeOf(machine, order)), getCustomer(order.customer));

  const engine = await startTestEngine(
    database,
    withDesk(writeProject(company, variant, providers)),
  );
  try {
    const sides = CUSTOMERS.map((customer, index) => {
      const own = orders.filter((order) => order.customer === index);
      const run = { company: { ...company, orders: own }, variant, ids, providers };
      return { customer, own, partners: createPartners(run) };
    });
    const play = async (next: (side: (typeof sides)[number]) => Message[]): Promise<boolean> => {
      const due = sides.flatMap((side) => next(side).map((one) => ({ ...one, ...side })));
      for (const { type, subject, data, customer } of due) {
        const source = `/${partnerOf(type)}`;
        await publish(
          database.pool,
          PARTNER_TOPIC,
          type,
          subject,
          { ...data, to: customer.street },
          { source },
        );
      }
      await settle(database);
      return due.length > 0;
    };
    // An instance that never takes an order has only its opening to say whose it is.
    await play(({ partners, customer }) =>
      partners
        .prologue()
        .map((one) => (one.type.endsWith("Opened") ? { ...one, data: detailsOf(customer) } : one)),
    );
    await play(({ partners, own }) => partners.place(own));
    for (let isBusy = true; isBusy; ) {
      const rows = { instances: (await database.pool.query(INSTANCES)).rows } as unknown as Rows;
      isBusy = await play(({ partners }) => partners.answer(rows));
    }
    for (const [index, customer] of CUSTOMERS.entries()) {
      // Customers share numbers and gifts within groups of three.
      const group = index - (index % 3);
      const idOf = (kind: string, at: number) =>
        variant.ids === "serial"
          ? String(41 + 10 * group + (((index % 3) + at) % 4))
          : `${kind}-${index}`;
      owners.set(`refund/${idOf("refund", 0)}`, customer);
      await serveAtDesk(database, customer, idOf);
      await storeMessages(database, customer, idOf);
      await storeNotes(database, customer);
      // It has the number of one neighbour's refund, and mentions the other neighbour.
      const subject = idOf("payout", 1);
      const note = `a gift for ${getCustomer(group + ((index + 2) % 3)).name}`;
      owners.set(`payout/${subject}`, customer);
      const data = { seller: customer.name, street: customer.street, note };
      await publish(database.pool, "desk", "payout.due", subject, data);
      await signUp(database, customer, `signup-${index}`);
      const order = { machineId: "refund", subject: idOf("refund", 0), actor };
      const neighbour = getCustomer(group + ((index + 1) % 3));
      for (const text of [
        `Left at ${customer.street}`,
        `Called ${customer.name}`,
        `Ask ${neighbour.name}`,
      ])
        await noteInstance(fromPgPool(database.pool), { ...order, note: text });
    }
    while (await indexFields(fromPgPool(database.pool), PROJECT));
  } finally {
    await engine.stop(0);
  }
  return owners;
}

function withDesk(project: Project): Project {
  const route = { topic: "desk", machine: "refund" };
  return defineProject({
    ...project,
    machines: [
      ...[...project.machines, refund].map((one) => ({
        ...one,
        searchable: [FIELD, "data.email"],
      })),
      { ...payout, searchable: ["seller"] },
      { ...signup, topic: "signups" },
      { ...welcome, topic: "signups" },
    ],
    topics: [...project.topics, "desk", "signups"],
    routes: [
      ...(project.routes ?? []),
      { ...route, type: "refund.asked", event: "sagascope.start", starts: true, validate: true },
      { ...route, type: "refund.card", event: "NEW_CARD", starts: false },
      { ...route, machine: "payout", type: "payout.due", event: "sagascope.start", starts: true },
      { ...route, machine: "signup", type: "signed.up", event: "sagascope.start", starts: true },
      {
        topic: "signups",
        machine: "welcome",
        type: SIGNED_UP,
        event: "sagascope.start",
        starts: true,
      },
    ],
    schemas: { ...project.schemas, "refund.asked": { type: "object", required: ["cents"] } },
    observers: [
      ...project.observers,
      { name: "accounts", topic: "bus", types: ["account.changed"] },
    ],
  });
}

function settle({ pool }: TestDatabase): Promise<unknown> {
  return eventually(
    "an idle engine",
    async () => (await pool.query(IS_BUSY)).rowCount === 0,
    120_000,
  );
}

/** Leaves only the end event of a signup, as retention does if it keeps events longer than instances and their history. */
async function signUp(database: TestDatabase, { email }: Customer, subject: string): Promise<void> {
  const { pool } = database;
  await publish(pool, "desk", "signed.up", subject, { email, data: { email } });
  await settle(database);
  for (const table of ["effect", "instance", "history", "history_result"])
    await pool.query(`DELETE FROM sagascope.${table} WHERE subject = $1`, [subject]);
  const others = "DELETE FROM sagascope.event WHERE subject = $1 AND type <> $2";
  await pool.query(others, [subject, SIGNED_UP]);
}

type IdOf = (kind: string, at: number) => string;

/** A failed start with an edited replay, a saga with rounds and errors, and a job of each kind. */
async function serveAtDesk(database: TestDatabase, customer: Customer, idOf: IdOf): Promise<void> {
  const { pool } = database;
  const sql = fromPgPool(pool);
  const subject = idOf("refund", 0);
  const by = { actor, dryRun: false, reason: `${customer.name} rang` };
  const runJob = async ({ id, hash }: { id: string; hash: string }) =>
    replayJobEnd(sql, await startReplayJob(sql, { ...by, selectionId: id, hash }));
  const openLetter = async (): Promise<string> => {
    await settle(database);
    const text =
      "SELECT id FROM sagascope.dead_letter WHERE consumer = 'refund' AND subject = $1 AND resolved_at IS NULL";
    return (await pool.query(text, [subject])).rows[0].id;
  };

  await publish(pool, "desk", "refund.asked", subject, detailsOf(customer));
  const edit = [{ op: "add", path: "/data/cents", value: `all, to ${customer.street}` }];
  const target = { letterId: await openLetter() };
  await requestCommand(sql, { ...by, project: PROJECT, kind: "replay", target, edit } as never);
  await settle(database);
  await publish(pool, "desk", "refund.card", subject, { billedTo: customer.street });
  const filter = { ids: [await openLetter()] };
  await runJob(await freezeSelection(sql, { project: PROJECT, filter, actor }));
  await settle(database);
  const action = { kind: "send", event: "NEW_CARD", payload: { to: customer.street } } as const;
  const targets = [{ subject, revision: 1 }];
  await runJob(
    await freezeInstances(sql, { machineId: "refund", action, targets, filter: {}, actor }),
  );
  // This start fails for good, so its subject never has an instance.
  await publish(pool, "desk", "refund.asked", `${idOf("refund", 0)}0`, detailsOf(customer));
  await settle(database);
}

/** Texts that belong to no instance, so that only the name says whose they are. */
async function storeNotes({ pool }: TestDatabase, { name }: Customer): Promise<void> {
  await pool.query(
    `INSERT INTO sagascope.letter_note (id, fingerprint, author, note) VALUES (gen_random_uuid(), 'cause', $1, $2)`,
    [actor, `Called ${name} today`],
  );
  await pool.query(
    `INSERT INTO sagascope.saved_view (id, page, name, query, shared, owner_id, owner_name)
     VALUES (gen_random_uuid(), 'instances', $2, $3, true, $1, $1)`,
    [actor, name, new URLSearchParams({ value: name }).toString()],
  );
}

/** Observed, scheduled and imported messages: with a subject of another service, and without any. */
async function storeMessages(
  database: TestDatabase,
  customer: Customer,
  idOf: IdOf,
): Promise<void> {
  const sql = fromPgPool(database.pool);
  const { name, street, email, password } = customer;
  const changed = (subject: string, data: JsonObject) =>
    publish(database.pool, "bus", "account.changed", subject, data, { source: "/accounts" });
  await changed(idOf("account", 1), { holder: name, street });
  await changed(idOf("refund", 0), { street });
  await changed("", { email });
  await changed("newsletter", { email, data: { customer: name } });
  const subject = idOf("refund", 0);
  const envelope = createEnvelope({
    type: "refund.card",
    subject,
    source: "/desk",
    data: { street },
  });
  await scheduleEvents(sql, [{ topic: "desk", envelope, delayMs: 3_600_000 }], "received");

  const imported = (body: string) =>
    importedLetter(
      {
        message: { body: Buffer.from(body), headers: {}, rawHeaders: [], properties: {} },
        error: { name: "Error", message: "rejected" },
      },
      {
        project: PROJECT,
        source: { name: "mailer" },
        at: new Date(),
        queue: { broker: "rabbitmq", from: "dlq" },
        capture: createLetterCapture({ machines: [] }, TEST_SEAL_KEYS),
      },
    );
  const letters = [
    imported(JSON.stringify({ email, password })),
    imported(`<parcel><to>${name}</to><at>${street}</at></parcel>`),
    { ...imported(`<invoice><to>${name}</to></invoice>`), subject: idOf("invoice", 2) },
  ];
  await sql.batch("import", writeDeadLetters(letters));
  await settle(database);
}
