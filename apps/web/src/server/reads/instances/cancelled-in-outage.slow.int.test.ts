// An order is cancelled after a 503, and its refund waits for the end of a pause.
import { createClient, defineProject, defineSaga } from "@sagascope/core";
import { eventually, startTestEngine } from "@sagascope/core/internal/testing";
import { expect, it, onTestFinished } from "vitest";
import { outlineOf } from "../../../components/diagnosis/cause-words.ts";
import { openTestDatabase } from "../../testing/open-test-database.ts";
import { callerAs } from "../../trpc/testing/caller-as.ts";

const succeed = async () => {};

it("its page, its diagnosis and its incident name the doubt, the pause and their causes", async () => {
  const booking = defineSaga("booking", { cancelAfterMs: 3_600_000 })
    .step("charge", { invoke: succeed, compensate: succeed })
    .step("hotel", {
      invoke: () => Promise.reject(Object.assign(new Error("hotel answered 503"), { status: 503 })),
      compensate: succeed,
    })
    .step("email", { invoke: succeed })
    .machine();
  const database = await openTestDatabase();
  const engine = await startTestEngine(
    database,
    defineProject({ name: "shop", machines: [booking] }),
  );
  const client = createClient({ databaseUrl: database.url });
  onTestFinished(async () => {
    await client.close();
    await engine.stop();
    await database.drop();
  });
  const api = callerAs("admin", database);
  const diagnose = () => api.subjects.diagnosis({ subject: "b-1" });
  const stateOf = (subject: string) => client.get("booking", subject);

  await client.start(booking, "b-1", {});
  await eventually("the 503", async () => (await stateOf("b-1"))?.ledger?.[1]?.error);
  await api.services.pause({ name: "booking/charge", reason: "maintenance" });
  // A call that waits shows that the worker has read the pause.
  let probes = 0;
  await eventually("the pause", async () => {
    if ((await stateOf(`probe-${probes}`))?.retries?.[0]?.step === "charge") return true;
    const ledger = (await stateOf(`probe-${probes}`))?.ledger;
    if (probes === 0 || ledger?.[1]) await client.start(booking, `probe-${++probes}`, {});
    return false;
  });
  const waiting = await api.subjects.diagnosis({ subject: `probe-${probes}` });
  expect(waiting.diagnosis?.summary).toMatch(/it is cancelled at \S+ \(cancelAfterMs\)\.$/);

  await database.pool.query("UPDATE sagascope.timer SET due_at = now() WHERE subject = 'b-1'");
  await eventually("the refund", async () => (await stateOf("b-1"))?.retries?.[0]?.isCompensation);

  const { diagnosis, instances } = await diagnose();
  expect(instances[0]?.diagnosis).toEqual(diagnosis);
  const pause = /Meanwhile, the compensation of charge has not been sent, .* \(maintenance\)/;
  expect(diagnosis?.summary).toMatch(/may have taken effect/);
  expect(diagnosis?.summary).toMatch(pause);
  expect(diagnosis?.causes.map((cause) => outlineOf(cause, undefined))).toMatchObject([
    {
      lead: "Step hotel may have taken effect (hotel answered 503).",
      notes: expect.stringMatching(pause),
    },
  ]);
  const { incidents } = await api.incidents.list({});
  const doubt = incidents.find(({ parts }) => parts.some(({ kind }) => kind === "letters"));
  expect(doubt?.error).toBe("hotel answered 503");

  await api.services.resume({ name: "booking/charge" });
  await eventually("the end", async () => (await stateOf("b-1"))?.status === "cancelled");
  expect((await diagnose()).diagnosis?.summary).toMatch(
    /^booking was cancelled with compensation \(it did not finish within 1 hour \(cancelAfterMs\)\), but step hotel/,
  );
});
