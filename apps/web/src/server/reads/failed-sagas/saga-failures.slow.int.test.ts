import { defineProject, type Engine, type ServiceCall, sagaBuilder } from "@sagascope/core";
import { fromPgPool } from "@sagascope/core/postgres";
import { eventually, publish, startTestEngine } from "@sagascope/core/testing";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { createSignalReader } from "../../../../../../packages/core/src/stores/postgres/alerts/read-signals.ts";
import { groupFailures } from "../../../../../../packages/core/src/stores/postgres/saga-failures/group-failures.ts";
import { runHere } from "../../../../../worker/src/cli/testing/run-here.ts";
import { openTestDatabase, type WebTestDatabase } from "../../testing/open-test-database.ts";
import { createCallerFactory } from "../../trpc/init.ts";
import { appRouter } from "../../trpc/router.ts";
import { actorAs, callerAs, contextAs } from "../../trpc/testing/caller-as.ts";

const OUTAGE = Array.from({ length: 12 }, (_, n) => `order-${n + 1}`);
const TITLE = "fetch failed for <id>: carrier answered 503";

/** The bank answers a known key from its cache, even after a refund. */
const world = { isCarrierDown: true, answered: new Set<string>(), charged: new Set<string>() };

const fulfil = sagaBuilder<{ readonly password: string }>("fulfil", { startEvent: "START" })
  .step("charge", {
    async invoke({ idempotencyKey, subject, context }) {
      if (subject === "declined") throw new Error(`declined, code ${context.input.password} QX7Z`);
      if (!world.answered.has(idempotencyKey)) world.charged.add(idempotencyKey);
      world.answered.add(idempotencyKey);
    },
    async compensate({ stepIdempotencyKey = "", subject }) {
      if (subject === "closed") throw new Error("the account is closed");
      world.charged.delete(stepIdempotencyKey);
    },
  })
  .step("ship", {
    async invoke({ subject }: Pick<ServiceCall, "subject">) {
      if (!world.isCarrierDown) return;
      const cause = new Error("carrier answered 503");
      const outcomeUnknown = subject === "order-12";
      throw Object.assign(new Error(`fetch failed for ${subject}`, { cause }), { outcomeUnknown });
    },
  })
  .machine();

let database: WebTestDatabase;
let engine: Engine;
const api = () => callerAs("admin", database);
const groups = async () => (await api().failedSagas.groups({})).groups;
const grouped = (count: number) =>
  eventually(`${count} grouped sagas`, async () => {
    const { sagaCount, ungrouped } = await api().failedSagas.groups({});
    return sagaCount === count && ungrouped === 0 ? true : undefined;
  });
const summaryOf = async (subject: string) =>
  (await api().subjects.diagnosis({ subject }))?.diagnosis?.summary;
const outageFilter = async () => ({
  machine: "fulfil",
  failure: (await groups()).find(({ step }) => step === "ship")?.fingerprint ?? "",
});
const ended = ({ id }: { readonly id: string }) =>
  eventually("the job's end", async () => {
    const job = await api().replayJobs.get({ id });
    return job.state === "running" || job.open > 0 ? undefined : job;
  });

beforeAll(async () => {
  database = await openTestDatabase();
  const once = { attemptsMax: 1 };
  const other = {
    chart: { id: "other", initial: "failed", states: { failed: { type: "final" } } },
  };
  const project = defineProject({
    name: "shop",
    topics: ["commands", { name: "events", onUnknown: "ignore" }],
    machines: [
      { ...fulfil, services: { charge: once, ship: once, compensate_charge: once } },
      { ...other, logic: {} },
    ],
    routes: [
      { topic: "commands", type: "START", machine: "fulfil" },
      { topic: "commands", type: "sagascope.start", machine: "other" },
    ],
  });
  // A lease that expires on a busy machine would make a call's outcome unknown.
  engine = await startTestEngine(database, project, { timings: { effectLeaseMs: 120_000 } });
  await publish(database.pool, "commands", "sagascope.start", "no-saga");
  for (const subject of [...OUTAGE, "declined", "closed"])
    await publish(database.pool, "commands", "START", subject, { password: "hunter22" });
  await grouped(OUTAGE.length + 2);
});
afterAll(async () => {
  await engine.stop();
  await database.drop();
});

describe("failed sagas", () => {
  it("are grouped by step and masked error, and each count equals its list", async () => {
    const found = await groups();
    expect(found.map(({ step, reason, count }) => [step, reason, count]).sort()).toEqual([
      ["charge", "compensation", 1],
      ["charge", "error", 1],
      ["ship", "error", OUTAGE.length],
    ]);
    expect(found[0]).toMatchObject({ title: TITLE, hasRisen: true });
    expect(JSON.stringify(await database.prisma.sagaFailure.findMany())).not.toContain("hunter22");
    for (const { fingerprint: failure, count } of found) {
      const filter = { machine: "fulfil", failure, ended: "1h" } as const;
      expect((await api().instances.list({ filter })).rows).toHaveLength(count);
    }
    const { stdout } = await runHere({ DATABASE_URL: database.url }, ["instances", "failures"]);
    expect(stdout).toContain(TITLE);
  });

  it("are on the Overview, raise an alert, and are found by their error", async () => {
    expect((await api().overview.get({})).risenFailures).toMatchObject([
      { title: TITLE, count: OUTAGE.length },
    ]);
    expect(await createSignalReader(fromPgPool(database.pool))()).toContainEqual({
      signal: "failed-sagas",
      subject: "fulfil",
      value: OUTAGE.length,
    });
    const hits = async (text: string) =>
      (await api().search.all({ text })).groups.find(({ kind }) => kind === "failure")?.hits;
    expect(await hits("carrier answered 503")).toMatchObject([
      { subtitle: "12 fulfil sagas failed at ship" },
    ]);
    expect(await hits("qx7z")).toMatchObject([{ href: "/instances/fulfil/declined" }]);
    expect(await hits("hunter22")).toBeUndefined();
  });

  it("are hidden from a role that is limited to another machine", async () => {
    const limitedTo = (machine: string) =>
      createCallerFactory(appRouter)({
        ...contextAs(undefined, database),
        actor: { ...actorAs("responder"), machines: [machine] },
      });
    expect((await limitedTo("fulfil").failedSagas.groups({})).groups).toHaveLength(3);
    const subject = "closed";
    expect((await limitedTo("fulfil").subjects.diagnosis({ subject }))?.diagnosis?.summary).toBe(
      await summaryOf(subject),
    );
    const other = limitedTo("other");
    expect(await other.failedSagas.groups({})).toMatchObject({ groups: [], sagaCount: 0 });
    expect((await other.overview.get({})).risenFailures).toEqual([]);
    expect((await other.search.all({ text: "carrier answered" })).groups).toEqual([]);
    await expect(other.operations.restart({ machineId: "fulfil", subject })).rejects.toThrow();
  });

  it("are diagnosed with their step, error chain and compensations", async () => {
    const failed = (subject: string) =>
      `fulfil failed at step ship (fetch failed for ${subject}: carrier answered 503)`;
    expect(await summaryOf("order-1")).toBe(`${failed("order-1")}. Compensated: charge.`);
    expect(await summaryOf("order-12")).toBe(
      `${failed("order-12")}. Compensated: charge. May have taken effect, and not compensated: ship.`,
    );
    expect(await summaryOf("closed")).toBe(
      `${failed("closed")}, and the compensation of charge failed (the account is closed). Not compensated: charge. Resume it to finish compensating.`,
    );
    expect(await summaryOf("declined")).toMatch(
      /^fulfil failed at step charge \(declined, code (?!hunter22).*\)\. No step needed compensation\.$/,
    );
  });

  it("stay ungrouped when grouping fails, and are grouped by the next attempt", async () => {
    const sql = fromPgPool(database.pool);
    const before = await groups();
    await sql.transaction("regroup", async (tx) => {
      await tx.query("ungroup", "UPDATE sagascope.saga_failure SET fingerprint = NULL");
      const query: typeof tx.query = (name, ...rest) =>
        name === "group failures" ? Promise.reject(new Error("lost")) : tx.query(name, ...rest);
      await expect(groupFailures({ ...tx, query })).rejects.toThrow("lost");
    });
    await grouped(OUTAGE.length + 2);
    expect(await groups()).toEqual(before);
  });

  it("are restarted as a group, each charged once, except one whose outcome is unknown", async () => {
    const filter = await outageFilter();
    world.isCarrierDown = false;
    const select = async () => {
      const { id, hash } = await api().instanceJobs.preview({
        ...filter,
        action: { kind: "restart" },
      });
      return { selectionId: id, hash };
    };
    const [first, second] = [await select(), await select()];
    const cli = ["instances", "select", "restart", "--machine", "fulfil", "--failure"];
    expect(
      (await runHere({ DATABASE_URL: database.url }, [...cli, filter.failure])).stdout,
    ).toContain(first.hash);
    const dryRun = await ended(await api().instanceJobs.dryRun(first));
    expect(dryRun).toMatchObject({ succeeded: 11, failed: 1 });
    expect(JSON.stringify(await api().replayJobs.items({ id: dryRun.id }))).toContain(
      "step 'ship' may have taken effect",
    );
    const charges = () => [...world.charged].map((key) => key.split("/")[1]).sort();
    expect(charges()).toEqual(["closed"]);

    const reason = "the carrier is back";
    const jobs = await Promise.all(
      [first, second].map(async (one) =>
        ended(await api().instanceJobs.start({ ...one, reason, canary: 0, pauseShare: 1 })),
      ),
    );
    expect(jobs.reduce((total, { succeeded }) => total + succeeded, 0)).toBe(11);
    await eventually("completed sagas", async () =>
      (await database.prisma.instance.count({ where: { phase: "completed" } })) === 11
        ? true
        : undefined,
    );
    expect(charges()).toEqual(["closed", ...OUTAGE.slice(0, 11)].sort());
    expect((await groups()).map(({ count }) => count)).toEqual([1, 1, 1]);
    expect((await api().overview.get({})).risenFailures).toEqual([]);
    const { rows } = await database.pool.query(
      "SELECT count(*)::int FROM sagascope.audit_entry WHERE action = 'restart' AND outcome = 'processed' AND reason = $1",
      [reason],
    );
    expect(rows).toEqual([{ count: 11 }]);
  });

  it("leave their group when their subject is erased", async () => {
    const { id, hash } = await api().erasure.dryRun({ subjects: ["declined"] });
    await api().erasure.run({ id, hash, reason: "the customer asked" });
    expect(JSON.stringify(await database.prisma.sagaFailure.findMany())).not.toContain("declined");
    expect(await groups()).toHaveLength(2);
  });
});
