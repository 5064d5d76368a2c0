import { afterAll, beforeAll, expect, it } from "vitest";
import { openTestDatabase, type WebTestDatabase } from "../../testing/open-test-database.ts";
import { callerAs } from "../testing/caller-as.ts";

let database: WebTestDatabase;
beforeAll(async () => {
  database = await openTestDatabase();
  await database.pool.query(`
    INSERT INTO sagascope.subscription (topic, type, sink, kind, project) VALUES ('bus', 'paid', 'warehouse', 'queue', 'shop');
    INSERT INTO sagascope.letter_source (project, name) VALUES ('shop', 'legacy')`);
});
afterAll(() => database.drop());

const alerts = () => callerAs("admin", database).alerts;
const RULE = {
  id: "",
  name: "r",
  signal: "new-letter" as const,
  threshold: 1,
  channels: [],
  enabled: true,
};

it("offers the names that each signal measures", async () => {
  expect(await alerts().limits()).toMatchObject({
    "new-letter": ["legacy", "shop", "warehouse"],
    "source-failing": ["legacy", "shop"],
    overdue: ["shop"],
  });
});

it.each([
  [{ machineId: "Warehouse" }, "did you mean 'warehouse'?"],
  [{ machineId: "warehouse", signal: "overdue" as const }, "would never fire"],
  [{ channels: ["gone"] }, "does not exist"],
  [{ signal: "compensation-ratio" as const, threshold: 20 }, "at most 1"],
  [{ id: "gone" }, "was deleted"],
])("refuses a rule with %j", async (fields, words) => {
  await expect(alerts().saveRule({ ...RULE, ...fields })).rejects.toThrow(words);
});

it("can turn off a rule whose limit no longer exists", async () => {
  const rule = { ...RULE, machineId: "legacy" };
  const { id } = await alerts().saveRule(rule);
  await database.prisma.letterSource.deleteMany();

  await expect(alerts().saveRule({ ...rule, id })).rejects.toThrow("would never fire");
  await alerts().saveRule({ ...rule, id, enabled: false });
  expect(await database.prisma.alertRule.findMany()).toMatchObject([{ id, enabled: false }]);
});
