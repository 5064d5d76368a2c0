import { expect, it, onTestFinished } from "vitest";
import { NonRetryableError } from "../../../kernel/retry-errors.ts";
import { preparePreview } from "../../../operations/preview/prepare-preview.ts";
import { previewHistory } from "../../../operations/preview/preview-history.ts";
import { defineProject, type Project } from "../../../projects/define-project.ts";
import { defineSaga } from "../../../sagas/define-saga.ts";
import { RetryPolicy } from "../../../sagas/retry-policy.ts";
import { createTestDatabase } from "../../../testing/fixtures/postgres/test-database.ts";
import { eventually, startTestEngine } from "../../../testing/fixtures/postgres/test-engine.ts";
import { createPostgresClient } from "../client/postgres-client.ts";
import { fromPgPool } from "../sql.ts";
import { postgresPreviewSource } from "./postgres-preview-source.ts";

const failing = (fields: object) => Object.assign(new Error("failed"), fields);
const [DECLINED, LOST] = [new NonRetryableError("declined"), failing({ code: "ECONNRESET" })];

/** By subject: the errors of the two attempts of the first round, and the order's end. */
const ORDERS = {
  declined: [DECLINED, DECLINED, "completed"],
  "402": [failing({ status: 402 }), failing({ status: 402 }), "completed"],
  found: [LOST, LOST, "completed"],
  lost: [LOST, DECLINED, "outcome_unknown"],
} as const;

function projectOf(options: object): Project {
  const retry = new RetryPolicy({ maxAttempts: 2, baseMs: 1 });
  const errorOf = (subject: string, attempt: number) => Object(ORDERS)[subject][attempt - 1];
  const order = defineSaga("order", { defaults: { retry } })
    .step("charge", {
      invoke: async ({ subject, attempt, idempotencyKey }) =>
        idempotencyKey.endsWith("/1") ? Promise.reject(errorOf(subject, attempt)) : "paid",
      compensate: async () => {},
      ...options,
    })
    .step("coupon", { invoke: () => Promise.reject(ORDERS[402][0]), continueOn: "refusal" })
    .step("mail", {
      invoke: () => Promise.reject(new TypeError("a bug")),
      continueOn: "any-error",
    });
  return defineProject({ name: "shop", machines: [order.machine()] });
}

it.each([
  [["declined", "402", "lost"] as const, {}],
  [["found"] as const, { lookup: async () => ({ found: "refused" }) }],
])("the preview reproduces the rounds of %j, and reports their removal", async (subjects, own) => {
  const rounds = { ...own, rounds: 2, between: { notify: async () => {} } };
  const database = await createTestDatabase();
  const engine = await startTestEngine(database, projectOf(rounds));
  const client = createPostgresClient({ databaseUrl: database.url });
  onTestFinished(async () => {
    await engine.stop(0);
    await client.close();
    await database.drop();
  });
  for (const subject of subjects) {
    await client.start("order", subject);
    const get = () => client.get("order", subject);
    await eventually("the end", async () => (await get())?.status === "done");
    expect([subject, (await get())?.shownStatus]).toEqual([subject, ORDERS[subject][2]]);
  }
  const previewOf = async (options: object) => {
    const source = postgresPreviewSource(fromPgPool(database.pool), "shop");
    const preview = await preparePreview(projectOf(options), source);
    return (await previewHistory(preview, { periodMs: 86_400_000 })).report;
  };
  const { rowCount } = await database.pool.query("SELECT FROM sagascope.history");

  expect(await previewOf(rounds)).toMatchObject({ groups: [], steps: { reproduced: rowCount } });
  expect((await previewOf(own)).groups).not.toEqual([]);
});
