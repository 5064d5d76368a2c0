// Search is judged by the generator's own record of whose each order is.
import { createEnvelope, defineProject, defineSaga } from "@sagascope/core";
import { indexFields, indexOrders } from "@sagascope/core/internal";
import { fromPgPool, registerProject } from "@sagascope/core/postgres";
import { sized } from "@sagascope/core/testing";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { postgresIntakeStore } from "../../../../../../packages/core/src/stores/postgres/outbox/postgres-intake-store.ts";
import { openTestDatabase, type WebTestDatabase } from "../../testing/open-test-database.ts";
import { seedInstance, seedLetter } from "../../testing/seed-rows.ts";
import { search } from "./search.ts";
import { CUSTOMERS, dataOf, generateOrders, type Order } from "./testing/generate-customers.ts";

const FIELDS = ["customer", "email", "recipient", "street"];
const ORDERS = generateOrders(sized(120, 600));

const saga = (id: string) => defineSaga(id).waitFor("approval", { event: "APPROVE" }).machine();
const PROJECT = defineProject({
  name: "shop",
  machines: [
    { ...saga("order"), searchable: FIELDS },
    { ...saga("saga"), searchable: FIELDS },
    { ...saga("rental"), searchable: ["contact", "note"] },
    saga("kiosk"),
  ],
  observers: [{ name: "desk", topic: "bus", types: ["order.placed"], searchable: FIELDS }],
});

let database: WebTestDatabase;

async function store(subject: string, place: Order["place"], data: object): Promise<void> {
  const { prisma, pool } = database;
  if (place === "desk") {
    const envelope = createEnvelope({ type: "order.placed", source: "/", subject, data });
    await postgresIntakeStore(fromPgPool(pool)).receive([{ topic: "bus", envelope }]);
    return;
  }
  const { chartId } = await prisma.machine.findUniqueOrThrow({ where: { machineId: place } });
  const context = place === "saga" ? { input: data, compensated: [] } : data;
  await seedInstance(prisma, { machineId: place, subject, chartId, snapshot: { context } });
}

async function index(): Promise<void> {
  const sql = fromPgPool(database.pool);
  while (await indexOrders(sql, { renewsAll: true }));
  while (await indexFields(sql, "shop"));
}

beforeAll(async () => {
  database = await openTestDatabase();
  await registerProject(fromPgPool(database.pool), PROJECT);
  await database.pool.query("UPDATE sagascope.searchable_field SET declared_at = '2000-01-01'");
  for (const order of ORDERS) await store(order.subject, order.place, dataOf(order));
  for (const [at, { email, street }] of CUSTOMERS.entries()) {
    // `zq` is within `bazqux`, but begins no word that is shown.
    const message = `bazqux refused <${email}> at ${street}`;
    const errors = [{ name: "Error", message, attempt: 1 }];
    const row = { id: `letter-${at}`, consumer: "order", subject: "job", eventType: "job" };
    await seedLetter(database.prisma, { ...row, errors, causeTitle: message });
  }
  await index();
});
afterAll(() => database.drop());

const hitsOf = async (text: string) =>
  (await search(database.prisma, text)).groups.flatMap(({ hits }) => hits);

/** Every run of whole words of a text that is not all of it, and each of them cut short. */
function partsOf(text: string): string[] {
  const starts = [...text.matchAll(/[\p{L}\p{N}]+/gu)].map(({ index }) => index);
  const parts = starts.flatMap((from) =>
    [from + 2, from + 4, ...starts, text.length - 1, text.length].map((to) => text.slice(from, to)),
  );
  return [...new Set(parts)].filter((part) => part !== "" && part !== text);
}

describe("a masked address", () => {
  it.each(CUSTOMERS.slice(0, sized(1, CUSTOMERS.length)))(
    "is not confirmed by any part of $email or $street",
    async ({ email, street }) => {
      const misspelt = [email.replace(".", ""), `recipient: ${email.slice(0, -1)}`];
      for (const part of [...partsOf(email), ...partsOf(street), ...misspelt]) {
        // Two letters may be in the name of an event type.
        const found = (await hitsOf(part)).filter(({ kind }) => kind !== "type");
        expect(found, part).toEqual([]);
      }
    },
  );

  it("finds only its own dead letter, as does the shown text beside it", async () => {
    const letters = async (text: string) =>
      (await hitsOf(text)).flatMap(({ kind, id }) => (kind === "letter" ? id : []));
    for (const [at, { email, street }] of CUSTOMERS.entries()) {
      expect(await letters(email.toUpperCase())).toEqual([`letter-${at}`]);
      expect(await letters(street)).toEqual([`letter-${at}`]);
    }
    expect(await letters("bazqux refu")).toHaveLength(CUSTOMERS.length);
  });

  it("displaces no shown value, however many begin with the text", async () => {
    await database.pool.query(
      `INSERT INTO sagascope.instance (machine_id, subject, project, chart_id, revision, status, phase, states, snapshot, correlation_id)
       SELECT machine_id, 'crowd-' || n, project, chart_id, 1, 'active', 'running', '{idle}',
              json_build_object('context', json_build_object('contact', 'lind' || n || '@lind.test')), 'c'
       FROM sagascope.machine, generate_series(1, 550) n WHERE machine_id = 'rental'`,
    );
    await store("lease", "rental", { contact: "Mara Lindz" });
    await index();
    const { groups } = await search(database.prisma, "lind");
    expect(groups[0]).toMatchObject({ hits: [{ id: "lease" }], more: false });
  });
});
