// What people see of calls that are stored as waiting. `tests/engine/pager` lets a worker park them.
import { defineProject, defineSaga } from "@sagascope/core";
import { listDueWork, listStalledWork } from "@sagascope/core/internal";
import { eventually, publish, startTestEngine } from "@sagascope/core/internal/testing";
import { fromPg } from "@sagascope/core/postgres";
import { afterAll, beforeAll, beforeEach, expect, it, onTestFinished } from "vitest";
import { createPostgresClient } from "../../../../../../packages/core/src/stores/postgres/client/postgres-client.ts";
import { outlineOf } from "../../../components/diagnosis/cause-words.ts";
import { readInstanceDigests } from "../../live/instance-digests.ts";
import { openTestDatabase, type WebTestDatabase } from "../../testing/open-test-database.ts";
import { actorAs, callerAs } from "../../trpc/testing/caller-as.ts";

const HOTEL = "service:booking/hotel";
const BOOKINGS = ["b-1", "b-2", "b-3", "b-4", "b-5", "b-6"];
const UNSENT = "b-6";
const ERRORS = JSON.stringify(
  [1, 2, 3].map((attempt) => ({ name: "Error", message: "hotel answered 503", attempt })),
);
const hang = () => new Promise<void>(() => undefined);

let database: WebTestDatabase;
const run = (text: string, ...values: unknown[]) => database.pool.query(text, values);
const api = (machines?: string[]) =>
  callerAs("admin", { ...database, ...(machines && { actor: { ...actorAs("admin"), machines } }) });

async function listRows(machines?: string[]): Promise<string[]> {
  const { problems, incidents, quiet } = await api(machines).incidents.list({});
  return [
    ...problems.map(({ harm = "none", label, name, detail }) =>
      [`${harm}:`, label, name, detail].filter(Boolean).join(" "),
    ),
    ...[...incidents, ...quiet].map(({ error }) => error),
  ];
}

async function close(target: string, agoMs: number): Promise<string> {
  const state = { closedAtMs: Date.now() - agoMs, nextProbeAtMs: Date.now() + 3_600_000 };
  await run(
    "INSERT INTO sagascope.service_gate VALUES ('shop', $1, '', $2) ON CONFLICT (project, target, part) DO UPDATE SET state = $2",
    ...[target, JSON.stringify(state)],
  );
  return new Date(state.nextProbeAtMs).toISOString();
}

const pause = (target: string, endsAt: string | null = null) =>
  run(
    `INSERT INTO sagascope.service_pause (project, target, reason, paused_by, ends_at)
     VALUES ('shop', $1, 'maintenance', 'ada', $2) ON CONFLICT (project, target) DO UPDATE SET ends_at = $2`,
    ...[target, endsAt],
  );

const park = (target: string, machines = ["booking"]) =>
  run(
    `UPDATE sagascope.effect SET gate = $1, gate_part = '', parked_at = now(), was_parked = true WHERE machine_id = ANY ($2)`,
    ...[target, machines],
  );

beforeAll(async () => {
  database = await openTestDatabase();
  const names = ["booking", "trip"];
  const project = defineProject({
    name: "shop",
    topics: ["commands", { name: "events", onUnknown: "ignore" }, "out"],
    machines: names.map((id) =>
      defineSaga(id, { startEvent: id })
        .step("hotel", { invoke: hang, compensate: hang })
        .machine(),
    ),
    routes: names.map((machine) => ({ topic: "commands", type: machine, machine })),
    relays: [{ name: "orders", topic: "out", publish: hang }],
  });
  const engine = await startTestEngine(database, project);
  for (const subject of BOOKINGS) await publish(database.pool, "commands", "booking", subject);
  await publish(database.pool, "commands", "trip", "t-1");
  await eventually("the calls", async () => (await run("TABLE sagascope.effect")).rowCount === 7);
  await engine.stop(0);
  await run(
    "UPDATE sagascope.worker SET stopped_at = NULL, heartbeat_at = now() + interval '1 hour'",
  );
  await run("UPDATE sagascope.instance SET started_at = started_at - interval '1 day'");
});
afterAll(() => database.drop());

beforeEach(async () => {
  await run("TRUNCATE sagascope.service_gate, sagascope.service_pause, sagascope.delivery CASCADE");
  await run(
    `UPDATE sagascope.effect SET leased_by = NULL, leased_until = NULL, gate = NULL, gate_part = NULL, parked_at = NULL,
       was_parked = true, created_at = now() - interval '1 hour', due_at = now() + interval '1 day',
       attempts = CASE WHEN subject = ANY ($1) THEN 3 ELSE 0 END, errors = CASE WHEN subject = ANY ($1) THEN $2 ELSE '[]' END::json`,
    ...[BOOKINGS.filter((subject) => subject !== UNSENT), ERRORS],
  );
});

it("an outage is one row, which replaces that of the retries and includes unsent calls", async () => {
  expect(await listRows()).toEqual(["hotel answered 503"]);
  await park(HOTEL);
  for (const [agoMs, harm] of [
    [5_000, "none"],
    [90_000, "delayed"],
    [3_600_000, "unavailable"],
  ] as const) {
    await close(HOTEL, agoMs);
    expect(await listRows()).toEqual([`${harm}: booking › hotel is unavailable · 6 waiting`]);
  }
  await run("DELETE FROM sagascope.service_gate");
  expect(await listRows()).toEqual(["none: booking › hotel is available again · 6 waiting"]);
});

it("a call in its backoff waits only while its gate is closed, and a probe in flight still counts", async () => {
  await run("UPDATE sagascope.effect SET gate = $1, gate_part = '' WHERE attempts > 0", HOTEL);
  expect(await listRows()).toEqual(["hotel answered 503"]);
  const readStep = async () =>
    (await api().instances.saga({ machineId: "booking", subject: "b-2" }))?.steps[0];
  expect(await readStep()).toHaveProperty("dueAt", expect.any(Date));
  await close(HOTEL, 0);
  expect(await readStep()).toMatchObject({ awaitedService: "booking › hotel" });
  expect(await readStep()).not.toHaveProperty("dueAt");
  await run(`
    UPDATE sagascope.effect SET gate = NULL WHERE subject = 'b-1';
    UPDATE sagascope.service_gate SET state = state || '{"probeExpiresAtMs": 1}',
      probe_id = (SELECT id FROM sagascope.effect WHERE subject = 'b-1' AND status = 'pending')`);
  expect(await listRows()).toEqual(["none: booking › hotel is unavailable · 5 waiting"]);
  // The probe has failed and waits again, but the gate's state does not say so yet.
  await run("UPDATE sagascope.effect SET gate = $1 WHERE subject = 'b-1'", HOTEL);
  expect(await listRows()).toEqual(["none: booking › hotel is unavailable · 5 waiting"]);
  await run("UPDATE sagascope.effect SET gate = NULL");
  expect(await listRows()).toEqual(["none: booking › hotel is unavailable · 1 waiting"]);
});

it("steps that share a limit share a row, of which a limited role sees its own calls", async () => {
  await park("limit:hotels", ["booking", "trip"]);
  await close("limit:hotels", 0);
  await pause("service:booking/hotel");
  expect(await listRows()).toEqual([
    "none: Limit hotels is unavailable · 7 waiting",
    "none: booking › hotel is paused by ada (maintenance) · 0 waiting",
  ]);
  expect(await listRows(["trip"])).toEqual(["none: Limit hotels is unavailable · 1 waiting"]);
});

it("a pause hides an outage from the alerts, which starts again at the pause's end", async () => {
  await park(HOTEL);
  await close(HOTEL, 3_600_000);
  await pause(HOTEL);
  expect(await listRows()).toEqual([
    "none: booking › hotel is paused by ada (maintenance) · 6 waiting",
  ]);
  await pause(HOTEL, "now");
  expect(await listRows()).toEqual(["none: booking › hotel is unavailable · 6 waiting"]);
});

it("retries stay listed after a pause, but raise no alert for five minutes", async () => {
  const listFlags = async () =>
    (await api(["booking"]).incidents.list({})).incidents.map(({ isListedOnly }) => isListedOnly);
  await pause(HOTEL, "now");
  expect(await listFlags()).toEqual([true]);
  await run("UPDATE sagascope.service_pause SET ends_at = now() - interval '6 minutes'");
  expect(await listFlags()).toEqual([undefined]);
});

it("an order that waits for an outage is retrying, and shows the probe's time instead of its deadline", async () => {
  await park(HOTEL);
  const until = await close(HOTEL, 0);
  const { rows } = await api().instances.list({ filter: { is: "retrying" } });
  expect(rows.map(({ subject }) => subject).sort()).toEqual(BOOKINGS);
  const { retries, nextDueAt } = rows.find(({ subject }) => subject === UNSENT) ?? {};
  expect(retries).toEqual([
    {
      ...{ step: "hotel", isCompensation: false, isExhausted: false },
      ...{ error: "not sent yet", attempt: 1 },
      waitingFor: { kind: "outage", service: "booking/hotel", until },
    },
  ]);
  expect(nextDueAt).toBeUndefined();

  const { diagnosis } = await api(["booking"]).subjects.diagnosis({ subject: "b-1" });
  expect(diagnosis).toMatchObject({ status: "retrying", causes: [{ actions: [] }] });
  expect(diagnosis?.summary).toContain(
    `attempt 4 waits for booking › hotel, which is unavailable; the next attempt to reach it is due at ${until}. No action is needed`,
  );
  expect(diagnosis?.causes.map((cause) => outlineOf(cause, undefined))).toMatchObject([
    {
      lead: "booking is waiting for booking › hotel, which is unavailable: hotel answered 503.",
      notes: expect.stringMatching(/^The next attempt to reach it is due in 59 min\. No action/),
    },
  ]);
});

it("operators learn who paused a service and why, and a client only until when", async () => {
  const until = "2099-01-01T04:00:00.000Z";
  await park(HOTEL);
  const digests = await readInstanceDigests(database.pool, [`booking/${UNSENT}`]);
  await pause(HOTEL, until);
  expect(await readInstanceDigests(database.pool, [`booking/${UNSENT}`])).not.toEqual(digests);
  const { diagnosis } = await api().subjects.diagnosis({ subject: UNSENT });
  expect(diagnosis?.causes).toHaveLength(1);
  expect(diagnosis?.lead).toBe(
    "booking is waiting for booking › hotel, which ada has paused (maintenance).",
  );
  expect(diagnosis?.summary).toContain(`the pause ends at ${until}`);

  const client = createPostgresClient({ databaseUrl: database.url });
  onTestFinished(() => client.close());
  const waitingFor = { kind: "pause", service: "booking/hotel", until };
  const retries = [{ step: "hotel", isCompensation: false, waitingFor }];
  expect((await client.get("booking", UNSENT))?.retries).toEqual(retries);
  const watch = client.watch("booking", UNSENT);
  expect((await watch.next()).value).toEqual({
    ...{ status: "active", shownStatus: "retrying", step: "hotel", retries },
    steps: [{ name: "hotel", status: "retrying" }],
  });
  await pause(HOTEL, "now");
  expect((await watch.next()).value.retries[0].waitingFor).toEqual({
    kind: "recovery",
    service: "booking/hotel",
  });
  await watch.return?.();
});

it("the time budget starts again when a call that has waited ends", async () => {
  const listOverdue = async () =>
    (await api().instances.list({ filter: { is: "overdue" } })).rows.map(({ subject }) => subject);
  await run(`
    UPDATE sagascope.effect SET was_parked = NULL WHERE subject = 'b-1';
    UPDATE sagascope.effect SET finished_at = now() - interval '1 minute' WHERE subject = 'b-2';
    UPDATE sagascope.effect SET finished_at = now() - interval '20 hours' WHERE subject = 'b-3'`);
  onTestFinished(async () => void (await run("UPDATE sagascope.effect SET finished_at = NULL")));
  expect((await listOverdue()).sort()).toEqual(["b-1", "b-3"]);
});

it("a paused relay's backlog is late only from the end of the pause", async () => {
  const sql = fromPg(database.pool);
  const lateness = async () => [
    (await listDueWork(sql, ["relay"])).filter(({ oldestSeconds }) => oldestSeconds > 60).length,
    (await listStalledWork(sql)).length,
  ];
  await publish(database.pool, "out", "order.placed", "o-1");
  await run("UPDATE sagascope.delivery SET due_at = now() - interval '1 hour'");
  expect(await lateness()).toEqual([1, 1]);
  await pause("relay:orders");
  expect(await lateness()).toEqual([0, 0]);
  expect(await listRows()).toContain(
    "none: Relay orders is paused by ada (maintenance) · 1 waiting",
  );
  await pause("relay:orders", "now");
  expect(await lateness()).toEqual([0, 0]);
  await run("UPDATE sagascope.service_pause SET ends_at = now() - interval '2 minutes'");
  expect(await lateness()).toEqual([1, 1]);
});
