import {
  assignLetterGroup,
  getCause,
  measureOpenLetters,
  noteLetterGroup,
} from "@sagascope/core/internal";
import { fromPg, fromPgPool } from "@sagascope/core/postgres";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { serveLetters } from "../../export/serve-letters.ts";
import { openTestDatabase, type WebTestDatabase } from "../../testing/open-test-database.ts";
import { seedLetter } from "../../testing/seed-rows.ts";
import { actorAs, callerAs } from "../../trpc/testing/caller-as.ts";
import { fittingRange } from "../overview/fitting-range.ts";
import { listTimeline } from "../subjects/list-timeline.ts";
import { getLetter } from "./get-letter.ts";
import { letterFilterSchema } from "./letter-filter.ts";
import { listCauses } from "./list-causes.ts";
import { listFacets } from "./list-facets.ts";
import { listLetters } from "./list-letters.ts";

const now = new Date();
const minutesAgo = (minutes: number) => new Date(now.getTime() - minutes * 60_000);
const causesOf = async (filter: object = {}) =>
  (await listCauses(database.pool, letterFilterSchema.parse(filter))).causes;
let database: WebTestDatabase;

beforeAll(async () => {
  database = await openTestDatabase();
  const seed = (id: string, minutes: number, fingerprint: string, causeTitle: string) =>
    seedLetter(database.prisma, {
      id,
      subject: id,
      consumer: "payment",
      eventType: "pay",
      fingerprint,
      causeTitle,
      capturedAt: minutesAgo(minutes),
      lastSeenAt: minutesAgo(minutes),
      errors: [
        {
          name: "Error",
          message: "card answered 503",
          causes: [{ name: "Error", message: "password=hunter2" }],
        },
      ],
    });
  await seed("stored", 20, "family", "Error: card answered <n>");
  await seed("new-503", 16, "family.503", "Error: card answered 503");
  await seed("new-429", 5, "family.429", "Error: card answered 429, password=hunter2");
});
afterAll(() => database.drop());

describe("dead-letter causes (groups of similar failures)", () => {
  it("are titled with a real error message, masked by the current rules, even if the stored title has placeholders", async () => {
    const [newest, ...older] = (await causesOf()).map(({ title }) => title);
    expect(older).toEqual(["Error: card answered 503", "Error: card answered 503"]);
    expect(newest).toMatch(/^Error: card answered 429, password=(?!hunter2)/);
    const letter = await getLetter(database, "new-429");
    expect(letter.errors[0]?.causes).toHaveLength(1);
    expect(JSON.stringify(letter)).not.toContain("hunter2");
  });

  it("inherit the notes and assignee of the broader cause that they were split from", async () => {
    const sql = fromPgPool(database.pool);
    const actor = "ops@example.com";
    await noteLetterGroup(sql, { fingerprint: "family", note: "ticket 7", actor });
    await assignLetterGroup(sql, { fingerprint: "family", assignee: "payments", actor });
    await assignLetterGroup(sql, { fingerprint: "family.429", assignee: "platform", actor });
    expect((await causesOf()).map(({ assignee, notes }) => [assignee, notes])).toEqual([
      ["platform", 1],
      ["payments", 1],
      ["payments", 1],
    ]);
    expect(await getCause(fromPg(database.pool), "family.503")).toMatchObject({
      assignee: "payments",
      notes: [{ note: "ticket 7" }],
    });
  });
});

describe("a time filter on dead letters", () => {
  it.each([
    [{ since: "15m" }, ["new-429"]],
    [{ from: minutesAgo(16).toISOString(), before: minutesAgo(5).toISOString() }, ["new-503"]],
    [{ before: minutesAgo(17).toISOString(), q: "sto" }, ["stored"]],
  ])(
    "selects the same dead letters in the list, the count and the causes, given %j",
    async (input, ids) => {
      const filter = letterFilterSchema.parse(input);
      const page = await listLetters(database.pool, filter, { cursor: undefined, limit: 10 });
      expect(page.rows.map(({ id }) => id)).toEqual(ids);
      expect((await listFacets(database, filter, now)).letters).toBe(1);
      expect((await causesOf(input)).map(({ letters }) => letters)).toEqual([1]);
    },
  );
});

describe("the default time range of the charts", () => {
  it("grows with the age of the data", async () => {
    const count = (minutes: number) =>
      database.pool.query(
        "INSERT INTO sagascope.work_entry (at, project, machine_id, started) VALUES ($1, 'shop', 'order', 1)",
        [minutesAgo(minutes)],
      );
    await count(3);
    expect(await fittingRange(database.prisma, now)).toBe("15m");
    await count(30);
    expect(await fittingRange(database.prisma, now)).toBe("1h");
    await count(90);
    expect(await fittingRange(database.prisma, now)).toBe("24h");
  });
});

describe("the dead letters of an outage", () => {
  const SERVICES = ["capture", "refund"] as const;
  const TITLES = SERVICES.map((service) => `Error: no answer for order-… (${service})`);
  const exported = (query: string): Promise<Response> =>
    serveLetters(new Request(`http://console/api/export/dead-letters?${query}`), {
      actor: actorAs("viewer"),
      pool: database.pool,
      requestId: "test",
    });

  beforeAll(async () => {
    for (const service of SERVICES) {
      for (const subject of ["order-358", "order-36"]) {
        const at = minutesAgo((service === "capture" ? 0 : 28) + subject.length / 60);
        await seedLetter(database.prisma, {
          id: `${service}-${subject}`,
          subject,
          consumer: "card",
          fingerprint: service,
          eventType: `invoke.${service}`,
          causeTitle: `Error: no answer for ${subject}`,
          capturedAt: at,
          lastSeenAt: at,
        });
      }
    }
  });

  it("are grouped under titles that name the failed service but not an individual order", async () => {
    const { replayJobs } = callerAs("responder", database);
    const { kinds = [] } = await replayJobs.selection(
      await replayJobs.preview({ machine: "card" }),
    );
    expect(kinds.map(({ causeTitle }) => causeTitle)).toEqual(TITLES);
    for (const filter of [{ machine: "card" }, { q: "order" }]) {
      expect((await causesOf(filter)).map(({ title }) => title)).toEqual(TITLES);
    }
  });

  it("count as recent only for a cause that is still producing new dead letters", async () => {
    const spans = { since: minutesAgo(120), bucketMs: 3_600_000 };
    const { causes } = await measureOpenLetters(fromPgPool(database.pool), spans, 2);
    expect(causes.map(({ title, lately }) => [title, lately])).toEqual([
      [TITLES[0], 2],
      [TITLES[1], 0],
    ]);
  });

  it.each([
    ["Order 358", 2],
    ["order 3", 4],
    ["order_3", 0],
    ["order-3-", 0],
    ["(", 0],
  ])(
    "are filtered the same way in the list, its count, a selection and an export when searching for the subject %s",
    async (q, count) => {
      const { deadLetters, replayJobs } = callerAs("responder", database);
      const { rows } = await deadLetters.list({ filter: { q } });
      const file: { id: string }[] = await (await exported(`format=json&q=${q}`)).json();
      expect(rows).toHaveLength(count);
      expect(file.map(({ id }) => id)).toEqual(rows.map(({ id }) => id));
      expect((await deadLetters.facets({ filter: { q } })).letters).toBe(count);
      expect((await replayJobs.preview({ q })).letters).toBe(count);
    },
  );

  it("are exported as CSV with their errors masked, and the export is audited", async () => {
    const lines = (await (await exported("format=csv&q=new-429")).text()).trimEnd().split("\r\n");
    expect(lines).toEqual([
      expect.stringMatching(/^id,subject,/),
      expect.stringContaining("card answered 429"),
    ]);
    expect(lines[1]).not.toContain("hunter2");
    const entry = await database.prisma.auditEntry.findFirst({ orderBy: { seq: "desc" } });
    expect(entry).toMatchObject({ action: "export", target: "dead letters" });
    expect((await exported("format=xml")).status).toBe(400);
  });

  it("show each failure in the subject's timeline at its own time", async () => {
    const failure = (number: number, message: string) => ({
      number,
      at: minutesAgo(30 / number),
      reason: "max_attempts",
      attempts: 1,
      errors: [{ name: "Error", message }],
    });
    const [first, second] = [failure(1, "answered 503"), failure(2, "answered 401")];
    await seedLetter(database.prisma, {
      id: "twice",
      subject: "parcel-1",
      consumer: "label",
      eventType: "print",
      occurrences: 2,
      capturedAt: first.at,
      lastSeenAt: second.at,
      errors: second.errors,
      deadLetterOccurrences: { create: [first, second] },
    });
    expect((await listTimeline(database.prisma, "parcel-1")).entries).toMatchObject([
      { at: first.at, title: "Dead-lettered print", detail: "answered 503" },
      { at: second.at, title: "Dead-lettered print again", detail: "answered 401" },
    ]);
  });
});
