import { createHash } from "node:crypto";
import { expect, it, onTestFinished } from "vitest";
import {
  causeOf,
  selectsFingerprint,
} from "../../../../../../packages/core/src/dead-letters/cause.ts";
import { listLetters } from "../../../../../../packages/core/src/stores/postgres/dead-letters/list-letters.ts";
import { fromPgPool } from "../../../../../../packages/core/src/stores/postgres/sql.ts";
import { openTestDatabase } from "../../testing/open-test-database.ts";
import { seedLetter } from "../../testing/seed-rows.ts";
import { callerAs } from "../../trpc/testing/caller-as.ts";

const FACTS = { consumer: "order", reason: "dead_letter_state", eventType: "after.1000" } as const;
/** As 0.8.0 computed it. */
const RELEASED = createHash("sha256")
  .update('["order","dead_letter_state","dead_letter_state after.1000"]')
  .digest("hex")
  .slice(0, 32);

it("the fingerprint of 0.8.0 selects the dead letters of its states, but a family selects no variant of an error", {
  timeout: 120_000,
}, async () => {
  const database = await openTestDatabase();
  onTestFinished(() => database.drop());
  const error = { name: "Error", message: "card answered 503" };
  const fingerprints = {
    failed: causeOf({ ...FACTS, causeStates: ["paying"], error }).fingerprint,
    paying: causeOf({ ...FACTS, causeStates: ["paying"] }).fingerprint,
    picking: causeOf({ ...FACTS, causeStates: ["picking"] }).fingerprint,
  };
  for (const [id, fingerprint] of Object.entries(fingerprints))
    await seedLetter(database.prisma, { ...FACTS, id, subject: id, source: "state", fingerprint });
  const { deadLetters, replayJobs } = callerAs("responder", database);

  const expectSelected = async (cause: string, ids: readonly (keyof typeof fingerprints)[]) => {
    const expected = ids.map((id) => fingerprints[id]).sort();
    const sorted = (rows: readonly { fingerprint: string }[]) =>
      rows.map((row) => row.fingerprint).sort();
    expect({
      cli: sorted(await listLetters(fromPgPool(database.pool), { all: false, cause, limit: 9 })),
      console: sorted((await deadLetters.list({ filter: { cause } })).rows),
      memory: Object.values(fingerprints)
        .filter((one) => selectsFingerprint(cause, one))
        .sort(),
    }).toEqual({ cli: expected, console: expected, memory: expected });
    expect(await deadLetters.care({ cause })).toMatchObject({ subjects: ids.length });
  };
  await expectSelected(RELEASED, ["paying", "picking"]);
  await expectSelected(fingerprints.paying, ["paying"]);
  await expectSelected(fingerprints.failed, ["failed"]);
  await expectSelected(fingerprints.failed.slice(0, RELEASED.length), []);

  expect(await replayJobs.preview({ purpose: "resolve", cause: RELEASED })).toMatchObject({
    letters: 2,
  });
  await deadLetters.assign({ cause: RELEASED, assignee: "on-call" });
  expect(await deadLetters.care({ cause: fingerprints.picking })).toMatchObject({
    assignee: "on-call",
  });
});
