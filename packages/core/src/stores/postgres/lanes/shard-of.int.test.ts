import { expect, it, onTestFinished } from "vitest";
import { createTestDatabase } from "../../../testing/fixtures/postgres/test-database.ts";
import { predictShard } from "./shard-of.ts";

it("predictShard agrees with the server for every length of subject, also outside ASCII", async () => {
  const database = await createTestDatabase();
  onTestFinished(database.drop);
  const subjects = ["order-1234567", "ÿé注文😀-"].flatMap((text) =>
    Array.from({ length: 100 }, (_, length) => [...text.repeat(20)].slice(0, length).join("")),
  );
  const { rows } = await database.pool.query(
    "SELECT sagascope.shard_of(unnest($1::text[])) AS shard",
    [subjects],
  );
  expect(subjects.map(predictShard)).toEqual(rows.map(({ shard }) => shard));
});
