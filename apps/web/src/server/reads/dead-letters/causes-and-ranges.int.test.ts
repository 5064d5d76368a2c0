import { assignLetterGroup, noteLetterGroup } from "@sagascope/core/internal";
import { fromPgPool } from "@sagascope/core/postgres";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { openTestDatabase, type WebTestDatabase } from "../../testing/open-test-database.ts";
import { seedLetter } from "../../testing/seed-rows.ts";
import { fittingRange } from "../overview/fitting-range.ts";
import { getCause } from "./get-cause.ts";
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
      ...{ id, subject: id, consumer: "payment", eventType: "pay", fingerprint, causeTitle },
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

describe("causes", () => {
  it("show a real message, masked by today's rules, even if they were stored with placeholders", async () => {
    const [newest, ...older] = (await causesOf()).map(({ title }) => title);
    expect(older).toEqual(["Error: card answered 503", "Error: card answered 503"]);
    expect(newest).toMatch(/^Error: card answered 429, password=(?!hunter2)/);
    const letter = await getLetter(database, "new-429");
    expect(letter.errors[0]?.causes).toHaveLength(1);
    expect(JSON.stringify(letter)).not.toContain("hunter2");
  });

  it("inherit the notes and assignee of the group they were split from", async () => {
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
    expect(await getCause(database.pool, "family.503")).toMatchObject({
      assignee: "payments",
      notes: [{ note: "ticket 7" }],
    });
  });
});

describe("a time filter", () => {
  it.each([
    [{ since: "15m" }, ["new-429"]],
    [{ from: minutesAgo(16).toISOString(), before: minutesAgo(5).toISOString() }, ["new-503"]],
    [{ before: minutesAgo(17).toISOString(), q: "sto" }, ["stored"]],
  ])("lists, counts and groups exactly the dead letters of %j", async (input, ids) => {
    const filter = letterFilterSchema.parse(input);
    const page = await listLetters(database.pool, filter, { cursor: undefined, limit: 10 });
    expect(page.rows.map(({ id }) => id)).toEqual(ids);
    expect((await listFacets(database, filter, now)).letters).toBe(1);
    expect((await causesOf(input)).map(({ letters }) => letters)).toEqual([1]);
  });
});

describe("the default range of the charts", () => {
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
