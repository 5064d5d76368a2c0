import { afterAll, beforeAll, expect, it } from "vitest";
import type { Client } from "../../client/client.ts";
import { defineProject } from "../../projects/define-project.ts";
import type { ServicePolicy } from "../../projects/project.ts";
import { defineSaga } from "../../sagas/define-saga.ts";
import { RetryPolicy } from "../../sagas/retry-policy.ts";
import { createClient } from "../../stores/create-client.ts";
import { fromPg } from "../../stores/postgres/sql.ts";
import { diagnoseSubject } from "../../stores/postgres/subjects/diagnose-subject.ts";
import { moveIntoThePast } from "../../testing/fixtures/postgres/move-into-the-past.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../testing/fixtures/postgres/test-database.ts";
import { eventually, startTestEngine } from "../../testing/fixtures/postgres/test-engine.ts";

const HOUR_MS = 3_600_000;
const retry = new RetryPolicy({ maxAttempts: 2, baseMs: 1, jitter: "none" });
const key = ({ subject }: { readonly subject: string }) => subject.charAt(0);

let database: TestDatabase;
let client: Client;
beforeAll(async () => {
  database = await createTestDatabase();
  client = createClient({ databaseUrl: database.url });
});
afterAll(async () => {
  await client.close();
  await database.drop();
});

const diagnosisOf = async (subject: string) =>
  (await diagnoseSubject(fromPg(database.pool), subject)).diagnosis;
const waitsFor = (
  subject: string,
  limit: string,
  status = "waiting",
  call = "the call to charge",
) =>
  eventually(`${subject} to wait for ${limit}`, async () => {
    const diagnosis = await diagnosisOf(subject);
    return (
      diagnosis?.status === status && diagnosis.summary.endsWith(`${call} is waiting for ${limit}.`)
    );
  });

it("limits on service calls apply across workers, retries and restarts, and a waiting instance's diagnosis names the limit that blocks it", async () => {
  const requests: string[] = [];
  let answer = (): void => undefined;
  const answered = new Promise<void>((resolve) => {
    answer = resolve;
  });
  const saga = defineSaga("bill")
    .step("charge", {
      async invoke({ subject, attempt }) {
        requests.push(subject);
        await answered;
        if (subject === "a1" && attempt === 1) throw new Error("busy");
      },
      retry,
      timeoutMs: HOUR_MS / 2,
      compensate: async () => undefined,
    })
    .machine();
  const charge: ServicePolicy = {
    rate: { limit: 3, perMs: HOUR_MS },
    perKey: { key, concurrency: 1 },
  };
  const project = defineProject({ name: "shop", machines: [{ ...saga, services: { charge } }] });
  const startWorker = () =>
    startTestEngine(database, project, { timings: { effectLeaseMs: 60_000 } });
  const workers = [await startWorker(), await startWorker()];
  try {
    await client.start("bill", "a1");
    await eventually("the first request", async () => requests.length === 1);
    for (const subject of ["a2", "b1"]) await client.start("bill", subject);
    await eventually("the other tenant's request", async () => requests.length === 2);
    await waitsFor("a2", "its key's concurrency limit of 1");

    answer();
    await client.result("bill", "a2");
    await Promise.all(workers.map((worker) => worker.stop()));
    workers.push(await startWorker());
    await waitsFor(
      "a1",
      "the service's rate limit of 3 per hour",
      "retrying",
      "charge failed (busy), and attempt 2",
    );
    expect(requests).toEqual(["a1", "b1", "a2"]);

    await moveIntoThePast(database.pool, HOUR_MS, ["timer", "call_permit"]);
    await client.result("bill", "a1");
    expect(requests).toEqual(["a1", "b1", "a2", "a1"]);
    expect((await diagnosisOf("a1"))?.status).toBe("finished");
  } finally {
    answer();
    await Promise.all(workers.map((worker) => worker.stop()));
  }
});
