import { expect, it, onTestFinished } from "vitest";
import { createTestDatabase } from "../../testing/fixtures/postgres/test-database.ts";
import {
  eventually,
  publish,
  startTestEngine,
} from "../../testing/fixtures/postgres/test-engine.ts";
import { tillProject } from "../../testing/fixtures/sagas/till-project.ts";

it.each([
  ["a NUL", "a\0b", "coin a\\u0000b is refused"],
  ["an emoji where it is truncated", `${"x ".repeat(497)}😀`, `coin ${"x ".repeat(497)}\uFFFD`],
])(
  "a dead letter can be stored in Postgres when its error message has %s",
  async (_what, n, message) => {
    const database = await createTestDatabase();
    const engine = await startTestEngine(database, tillProject({ isBroken: true }));
    onTestFinished(() => engine.stop().then(database.drop));
    await publish(database.pool, "commands", "pay", "till-1", { n });
    const read = "SELECT errors -> 0 ->> 'message' AS message FROM sagascope.dead_letter";
    const letter = await eventually(
      "a dead letter",
      async () => (await database.pool.query(read)).rows[0],
    );
    expect(letter).toEqual({ message });
  },
);
