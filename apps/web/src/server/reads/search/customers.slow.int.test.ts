// Search is judged by the generator's own record of whose each order is.
import { createEnvelope, defineProject, defineSaga } from "@sagascope/core";
import { indexFields, indexOrders } from "@sagascope/core/internal";
import { sized } from "@sagascope/core/internal/testing";
import { fromPgPool, registerProject } from "@sagascope/core/postgres";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { postgresIntakeStore } from "../../../../../../packages/core/src/stores/postgres/outbox/postgres-intake-store.ts";
import { serveInstances } from "../../export/serve-instances.ts";
import { openTestDatabase, type WebTestDatabase } from "../../testing/open-test-database.ts";
import { seedInstance, seedLetter } from "../../testing/seed-rows.ts";
import { actorAs, callerAs } from "../../trpc/testing/caller-as.ts";
import { describeSubject } from "../subjects/describe-subject.ts";
import { search } from "./search.ts";
import { CUSTOMERS, dataOf, generateOrders, type Order } from "./testing/generate-customers.ts";

const FIELDS = ["customer", "email", "recipient", "street"];
const ORDERS = generateOrders(sized(70, 600));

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

/** The subjects on all pages, in their order. */
async function listAll(text: string): Promise<string[]> {
  const all: string[] = [];
  for (let page = 0, more = true; more; page += 1) {
    const { groups } = await callerAs("viewer", database).search.all({ text, page });
    const group = groups.find(({ kind }) => kind === "subject");
    all.push(...(group?.hits.map(({ id }) => id) ?? []));
    more = group?.more ?? false;
  }
  return all;
}

const SEARCHED = ORDERS.filter(({ place }) => place !== "kiosk");
const subjectsOf = (orders: readonly Order[]) => orders.map(({ subject }) => subject).sort();
/** Two of the customers, unless this is the soak. */
const SOME = CUSTOMERS.slice(0, sized(2, CUSTOMERS.length));

describe("a customer's orders", () => {
  it.each(SOME)("are exactly those that $email finds", async (customer) => {
    const own = SEARCHED.filter((order) => order.customer === customer);
    expect((await listAll(customer.email.toUpperCase())).sort()).toEqual(subjectsOf(own));
  });

  it.each(SOME)("are all found by $name, with equal values first", async (customer) => {
    const own = SEARCHED.filter((order) => order.customer === customer);
    const equal = subjectsOf(own.filter(({ place }) => place !== "rental"));
    const all = await listAll(customer.name.toLowerCase());
    expect(all).toEqual(expect.arrayContaining(subjectsOf(own)));
    expect(all.slice(0, equal.length).sort()).toEqual(equal);
    const best = (await hitsOf(customer.name)).filter(({ kind }) => kind === "subject");
    expect(equal).toEqual(expect.arrayContaining(best.slice(0, equal.length).map(({ id }) => id)));
  });

  it.each(SOME)("are the only exact matches of $name, however it is written", async (customer) => {
    const { name, email } = customer;
    const own = SEARCHED.filter((order) => order.customer === customer && order.place !== "rental");
    for (const text of [name.replace(/(.+) (.+)/, "$2, $1"), `Jo Smith <${email}>`]) {
      const { groups } = await search(database.prisma, text, false, 0);
      const exact = groups[0]?.hits.filter(({ isSimilar }) => !isSimilar).map(({ id }) => id);
      expect(exact?.sort(), text).toEqual(subjectsOf(own));
    }
  });

  it("are each listed once when they fill several pages", async () => {
    const bergs = SEARCHED.filter(({ customer }) => / Berg/.test(customer.name));
    expect(bergs.length).toBeGreaterThan(20);
    expect((await listAll("berg")).sort()).toEqual(subjectsOf(bergs));
  });

  it("are missing only from the machines that the answer names", async () => {
    const unsearched = async (text: string) => (await search(database.prisma, text)).unsearched;
    const kiosk = { kind: "machine", name: "kiosk", searchable: [] };
    const rental = { kind: "machine", name: "rental", searchable: ["contact", "note"] };
    expect(await unsearched("Li Wu")).toMatchObject({ places: [kiosk] });
    expect(await unsearched("nobody@x.org")).toMatchObject({
      field: "email",
      places: [kiosk, rental],
    });
    expect(await unsearched(ORDERS[0]?.subject ?? "")).toBeUndefined();
  });

  it("show their customer, but no address, on their pages, in exports and as orders in progress", async () => {
    const api = callerAs("viewer", database);
    const nameOf = (subject: string) =>
      ORDERS.find((one) => one.subject === subject)?.customer.name;
    const shown: string[] = [];
    for (const { subject, place, customer } of SEARCHED.slice(0, 12)) {
      const { fields } = await describeSubject(
        database.prisma,
        { subject, machineIds: [place] },
        undefined,
      );
      shown.push(JSON.stringify(fields));
      expect(shown.at(-1), place).toContain(customer.name);
    }
    const request = new Request("http://console/api/export/instances?format=csv");
    const context = { ...database, actor: actorAs("viewer"), requestId: "test" };
    const [header, ...lines] = (await (await serveInstances(request, context)).text())
      .trimEnd()
      .split("\r\n");
    expect(header).toMatch(
      /,shown_status,field.contact,field.customer,field.note,field.recipient,field.street,outcome,/,
    );
    const firstField = header?.split(",").indexOf("field.contact") ?? 0;
    for (const {
      subject,
      place,
      customer: { name },
    } of ORDERS) {
      const cells = lines.find((line) => line.startsWith(`${subject},`))?.split(",");
      const ofPlace = {
        order: `,${name},,***,***`,
        rental: `${name} <***>,,ring at ***,,`,
        kiosk: ",,,,",
      };
      if (place === "desk") expect(cells).toBeUndefined();
      else
        expect(cells?.slice(firstField, firstField + 5).join()).toBe(
          ofPlace[place === "saga" ? "order" : place],
        );
    }
    const offered = await api.choreography.inProgress();
    expect(offered).toHaveLength(5);
    for (const { subject, label } of offered)
      expect(label ?? nameOf(subject)).toContain(nameOf(subject));
    expect(offered.some(({ label }) => label)).toBe(true);
    expect(JSON.stringify([shown, lines, offered])).not.toMatch(/zq/i);
  });
});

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
    const letters = async (text: string) => (await hitsOf(`letter: ${text}`)).map(({ id }) => id);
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
