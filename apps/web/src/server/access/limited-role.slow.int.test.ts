import { makePrisma } from "@sagascope/database";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { serveInstances } from "../export/serve-instances.ts";
import { serveLetters } from "../export/serve-letters.ts";
import { NO_CHANGE } from "../live/change.ts";
import { openTestDatabase, type WebTestDatabase } from "../testing/open-test-database.ts";
import { seedInputs } from "../testing/seed-inputs.ts";
import {
  seedChart,
  seedEffect,
  seedEvent,
  seedHistory,
  seedInstance,
  seedLetter,
  seedTimer,
} from "../testing/seed-rows.ts";
import { createCallerFactory } from "../trpc/init.ts";
import { appRouter } from "../trpc/router.ts";
import { actorAs, contextAs } from "../trpc/testing/caller-as.ts";
import type { Actor } from "./actor.ts";
import { ACTIONS_BY_MACHINE, isWithinMachines, OWN_ACTIONS } from "./machines-of-action.ts";
import { narrowDatabase } from "./narrow-database.ts";

const MARK = "hush"; // a marker that appears in all data of the machine that the role must not see
const chart = (id: string) => ({
  id,
  initial: "idle",
  states: { idle: { on: { GO: "end" } }, end: {} },
});

let database: WebTestDatabase;
let charts: Record<string, number>;

beforeAll(async () => {
  database = await openTestDatabase();
  const { prisma } = database;
  charts = {};
  for (const [machineId, mark] of [
    ["parcel", "open"],
    [`payroll-${MARK}`, MARK],
  ] as const) {
    const chartId = await seedChart(prisma, { machineId, chart: chart(machineId) });
    charts[mark] = chartId;
    await database.pool.query(
      "INSERT INTO sagascope.service_pause (project, target, reason, paused_by) VALUES ('shop', $1, $2, 'ada')",
      [`service:${machineId}/pay`, `${mark} is closed`],
    );
    const subject = `${mark}-1`;
    await seedInstance(prisma, { machineId, subject, chartId, correlationId: `c-${mark}` });
    await seedHistory(prisma, { machineId, subject, chartId, revision: 1 });
    await seedTimer(prisma, { machineId, subject, label: mark, state: "idle", dueAt: new Date() });
    await seedEffect(prisma, { machineId, subject, src: mark, dueAt: new Date() });
    await seedLetter(prisma, {
      id: `letter-${mark}`,
      consumer: machineId,
      machineId,
      subject,
      eventType: `${mark}.type`,
      fingerprint: `cause-${mark}`,
      envelope: { id: `event-${mark}` },
    });
    await seedEvent(prisma, { id: `event-${mark}`, type: `${mark}.type`, subject, machineId });
  }
  await seedInputs(database.pool, [
    { name: `source-${MARK}`, state: "failing" },
    { name: `intake-${MARK}`, state: "failing", kind: "intake" },
  ]);
});
afterAll(() => database.drop());

const CLERK: Actor = {
  ...actorAs("responder"),
  role: "parcel-clerk",
  machines: ["parcel"],
};

type Call = (input: unknown) => Promise<unknown>;

function call(actor: Actor, path: string, input: unknown): Promise<unknown> {
  const context = { ...contextAs(undefined, database), actor };
  const caller = createCallerFactory(appRouter)(context) as unknown as Record<
    string,
    Record<string, Call>
  >;
  const [area = "", name = ""] = path.split(".");
  const procedure = caller[area]?.[name];
  if (procedure === undefined) throw new Error(`there is no procedure ${path}`);
  return procedure(input);
}

async function outcomeOf(actor: Actor, path: string, input: unknown): Promise<string> {
  try {
    return JSON.stringify((await call(actor, path, input)) ?? null, (_key, value) =>
      typeof value === "bigint" ? `${value}` : value,
    );
  } catch (error) {
    const { code, message } = error as { code?: string; message: string };
    return `${code}: ${message}`;
  }
}

const procedures = Object.entries(
  appRouter._def.procedures as unknown as Record<
    string,
    { _def: { type: string; meta?: { access?: string } } }
  >,
);
const queries = procedures
  .filter(([, { _def }]) => _def.type === "query" && _def.meta?.access !== "anyone")
  .map(([path]) => path);

/** An input with the fields of every console query, all referring to the machine that `mark` identifies. */
const inputFor = (mark: string) => ({
  id: `letter-${mark}`,
  machineId: mark === MARK ? `payroll-${MARK}` : "parcel",
  machineIds: [`payroll-${MARK}`, "parcel"],
  subject: `${mark}-1`,
  revision: 1,
  chartId: charts[mark],
  cause: `cause-${mark}`,
  kind: "machine",
  name: mark === MARK ? `payroll-${MARK}` : "parcel",
  correlationId: `c-${mark}`,
  after: "0",
  text: `${mark}-1`,
  range: "24h",
  step: "pay",
  filter: {},
});

describe("a role that is limited to one machine", () => {
  it.each(queries)("gets no data about other machines from the query %s", async (path) => {
    for (const input of [inputFor(MARK), { ...inputFor(MARK), id: `event-${MARK}` }]) {
      const answer = await outcomeOf(CLERK, path, input);
      const echo = Object.values(input).filter((value) => typeof value === "string");
      const rest = echo.reduce((text, value) => text.replaceAll(String(value), ""), answer);
      expect(rest).not.toContain(MARK);
      if (!/^[A-Z_]+: /.test(answer))
        expect(answer.replaceAll(`payroll-${MARK}`, "")).not.toContain(`"${MARK}`);
    }
  });

  it.each([
    ["instances.list", "open-1"],
    ["instances.get", "open-1"],
    ["instances.history", "idle"],
    ["instances.chart", "parcel"],
    ["instances.machines", "parcel"],
    ["deadLetters.list", "letter-open"],
    ["deadLetters.get", "open-1"],
    ["deadLetters.causes", "cause-open"],
    ["search.all", "open-1"],
    ["envelopes.list", "event-open"],
    ["envelopes.get", '"subject":"open-1"'],
    ["conversations.get", "open-1"],
    ["conversations.skeleton", "event-open"],
    ["overview.get", '"machineId":"parcel"'],
    ["services.list", "open is closed"],
    ["shell.counts", '"lettersOpen":1'],
  ])("sees its own machine's data in the query %s", async (path, part) => {
    const others: Record<string, object> = {
      "envelopes.get": { id: "event-open" },
      "conversations.skeleton": { correlationId: "c-open-1" },
    };
    const input = { ...inputFor("open"), ...others[path] };
    expect(await outcomeOf(CLERK, path, input)).toContain(part);
  });

  it("sees both machines once the limit is removed", async () => {
    const { machines: _none, ...everywhere } = CLERK;
    for (const path of ["instances.list", "deadLetters.list", "instances.machines"]) {
      expect(await outcomeOf(everywhere, path, inputFor("open"))).toContain(MARK);
    }
    expect(await outcomeOf(everywhere, "search.all", inputFor(MARK))).toContain(`payroll-${MARK}`);
  });

  it("does not see another machine's envelope that has the same id as an envelope of its own machine", async () => {
    const { prisma } = database;
    await seedEvent(prisma, { id: "event-twice", type: "open.type", subject: "open-1" });
    await seedEvent(prisma, { id: "event-twice", type: `${MARK}.type`, subject: `${MARK}-1` });
    await seedHistory(prisma, {
      machineId: "parcel",
      subject: "open-1",
      chartId: charts.open ?? 0,
      revision: 2,
      causeKind: "event",
      causeId: "event-twice",
    });
    const list = (subject: string) => outcomeOf(CLERK, "envelopes.list", { subject });
    expect(await list("open-1")).toContain("event-twice");
    expect(await list(`${MARK}-1`)).toBe('{"rows":[],"more":false}');
  });

  it("gets the same refusal for an instance of another machine as for one that does not exist", async () => {
    const there = await outcomeOf(CLERK, "instances.get", inputFor(MARK));
    const nowhere = await outcomeOf(CLERK, "instances.get", {
      ...inputFor(MARK),
      subject: "nobody",
    });
    expect(there.replaceAll(`${MARK}-1`, "X")).toBe(nowhere.replaceAll("nobody", "X"));
  });

  it("sees no dead-letter source or intake, and no project that contains only sources and intakes", async () => {
    const projectsOf = async (actor: Actor) => outcomeOf(actor, "shell.counts", undefined);
    expect(await projectsOf(actorAs("viewer"))).toContain('"ops"');
    expect(await projectsOf(CLERK)).not.toContain('"ops"');
    expect(await outcomeOf(actorAs("viewer"), "overview.get", {})).toContain(`intake-${MARK}`);
    expect(await outcomeOf(CLERK, "overview.get", {})).toContain('"inputs":[]');
  });

  it("sees only its machines' late work and no alerts, even after another user has read the overview", async () => {
    const { prisma, pool } = database;
    await prisma.timer.updateMany({ data: { dueAt: new Date(0) } });
    await prisma.alert.create({
      data: {
        id: "a",
        ruleId: "r",
        ruleName: "r",
        signal: "overdue",
        subject: MARK,
        value: 1,
        summary: MARK,
      },
    });
    const context = contextAs("viewer", { prisma, pool });
    const read = async (actor: Actor) => {
      const caller = createCallerFactory(appRouter)({ ...context, actor });
      const { lateWork, activeAlertCount } = await caller.overview.get({});
      return [new Set(lateWork.map(({ name }) => name)), activeAlertCount];
    };
    expect(await read(actorAs("viewer"))).toEqual([new Set(["parcel", `payroll-${MARK}`]), 1]);
    expect(await read(CLERK)).toEqual([new Set(["parcel"]), 0]);
  });

  it("is refused, with an explanation, queries that cannot be filtered by machine, such as the audit log", async () => {
    for (const path of [
      "audit.list",
      "choreography.get",
      "choreography.inProgress",
      "choreography.process",
      "choreography.quiet",
      "pipes.get",
      "alerts.list",
      "alerts.limits",
    ]) {
      expect(
        await outcomeOf(
          { ...CLERK, permissions: actorAs("admin").permissions },
          path,
          inputFor("open"),
        ),
      ).toMatch(/^FORBIDDEN: your role is limited to some machines/);
    }
  });

  const mutations = procedures
    .filter(
      ([, { _def }]) =>
        _def.type === "mutation" && !["anyone", "self"].includes(_def.meta?.access ?? ""),
    )
    .map(([path]) => path)
    .filter((path) => !OWN_ACTIONS.has(path));
  it.each(mutations)("cannot call %s on another machine", async (path) => {
    const everything = { ...CLERK, permissions: actorAs("admin").permissions };
    const inputs = [
      inputFor(MARK),
      { ...inputFor(MARK), ids: [`letter-${MARK}`, "letter-open"], machine: `payroll-${MARK}` },
    ];
    for (const input of inputs) {
      const isUnfiltered = path === "replayJobs.preview" && !("machine" in input);
      expect(await outcomeOf(everything, path, input)).toBe(
        ACTIONS_BY_MACHINE.has(path)
          ? `FORBIDDEN: the role 'parcel-clerk' may do this to parcel only${isUnfiltered ? "; filter by machine first" : ""}`
          : "FORBIDDEN: the role 'parcel-clerk' is limited to parcel, and this can affect other machines",
      );
    }
  });

  it.each(["dryRun", "replay", "resolve", "unseal", "editAndReplay"])(
    "cannot use deadLetters.%s on another machine's dead letter by adding its own dead letters' ids to the request",
    async (name) => {
      const everything = { ...CLERK, permissions: actorAs("admin").permissions };
      const order = { id: `letter-${MARK}`, ids: ["letter-open"], selectionId: "x", reason: "r" };
      const path = `deadLetters.${name}`;
      expect(await outcomeOf(everything, path, { ...order, edit: [{}] })).toMatch(/^FORBIDDEN: /);
    },
  );

  it("cannot archive a selection with another machine's dead letter by adding its own dead letters' ids to the request", async () => {
    const { machines: _none, ...unrestricted } = CLERK;
    const { id: selectionId, hash } = (await call(unrestricted, "replayJobs.preview", {})) as {
      id: string;
      hash: string;
    };
    const lists = [["letter-open", 5], ["letter-open", ""], new Array(1_001).fill("letter-open")];
    for (const ids of lists) {
      const bait = { ids, selectionId, hash, dryRun: true }; // the procedure would ignore this invalid `ids` list and use the selection
      expect(await outcomeOf(CLERK, "deadLetters.archive", bait)).toMatch(/^FORBIDDEN: /);
    }
    const plain = { selectionId, hash, dryRun: true };
    expect(await outcomeOf(CLERK, "deadLetters.archive", plain)).toMatch(/^FORBIDDEN: /);
  });

  it("cannot see or act on an imported dead letter, unlike an unrestricted role", async () => {
    const id = "letter-imported";
    await seedLetter(database.prisma, {
      id,
      consumer: "billing",
      machineId: null,
      source: "external",
      subject: "order-42",
      eventType: "invoice",
      fingerprint: "cause-imported",
    });
    const everything = { ...CLERK, permissions: actorAs("admin").permissions };
    expect(await outcomeOf(everything, "deadLetters.list", { filter: {} })).not.toContain(id);
    expect(await outcomeOf(everything, "deadLetters.get", { id })).toMatch(/^NOT_FOUND: /);
    const order = { id, ids: [id], cause: "cause-imported", machine: "billing", reason: "r" };
    for (const path of mutations)
      expect(await outcomeOf(everything, path, order), path).toMatch(/^FORBIDDEN: /);
    const { machines: _none, ...responder } = CLERK;
    expect(await outcomeOf(responder, "deadLetters.list", { filter: {} })).toContain(id);
    expect(await call(responder, "replayJobs.preview", { machine: "billing" })).toMatchObject({
      letters: 1,
    });
  });

  it("is authorized to act on a cause (a group of dead letters) by reading one row, not the whole group", async () => {
    const { prisma, pool } = database;
    const like = { consumer: "parcel", eventType: "open.type", fingerprint: "cause-large" };
    for (let n = 0; n < 5; n += 1) {
      await seedLetter(prisma, { ...like, id: `large-${n}`, subject: `large-${n}` });
    }
    const rows: number[] = [];
    const counted = new Proxy(pool, {
      get(target, key) {
        if (key !== "query") return Reflect.get(target, key);
        return async (...args: Parameters<typeof target.query>) => {
          const result = (await target.query(...args)) as unknown as { rows: unknown[] };
          rows.push(result.rows.length);
          return result;
        };
      },
    });
    const db = { pool: counted, prisma: makePrisma(counted) };
    const input = { cause: "cause-large", note: "n" };
    expect(await isWithinMachines(db, "deadLetters.note", input, ["parcel"])).toBe(true);
    expect(rows).toEqual([1]);
    await prisma.deadLetter.deleteMany({ where: { fingerprint: "cause-large" } });
  });

  it("may run every machine-scoped action on its own machine", async () => {
    const ids = { ids: ["letter-open"], machine: "parcel", name: "parcel/pay" };
    for (const path of ACTIONS_BY_MACHINE) {
      if (/^(replay|instance)Jobs\.(?!preview)/.test(path)) continue; // covered below and in instance-job.slow.int.test.ts
      if (path.startsWith("approvals.")) continue; // needs an approval request; covered in approval.slow.int.test.ts
      const input = { ...inputFor("open"), ...ids };
      expect(await isWithinMachines(database, path, input, ["parcel"]), path).toBe(true);
    }
  });

  it("may replay a selection of its own dead letters and see the results", async () => {
    const preview = (await call(CLERK, "replayJobs.preview", { machine: "parcel" })) as {
      id: string;
      hash: string;
    };
    const order = { selectionId: preview.id, hash: preview.hash };
    const job = (await call(CLERK, "replayJobs.rehearse", order)) as { id: string };
    expect(await outcomeOf(CLERK, "replayJobs.get", { id: job.id })).toContain(job.id);
    expect(await outcomeOf(CLERK, "replayJobs.items", { id: job.id, which: "all" })).toContain(
      "letter-open",
    );
    const succeeded = { succeededIn: job.id };
    expect(await outcomeOf(CLERK, "replayJobs.preview", succeeded)).toContain("not a finished dry");
    expect(await isWithinMachines(database, "replayJobs.preview", succeeded, ["other"])).toBe(
      false,
    );
    expect(await call(CLERK, "replayJobs.setPace", { id: job.id, parallel: 3 })).toMatchObject({
      parallel: 3,
    });
    await call(CLERK, "replayJobs.change", { id: job.id, change: "cancel", reason: "enough" });
  });

  it("may resolve a selection of its own dead letters", async () => {
    const filter = { machine: "parcel", purpose: "resolve" };
    const { id: selectionId, hash } = (await call(CLERK, "replayJobs.preview", filter)) as {
      id: string;
      hash: string;
    };
    const order = { selectionId, hash, reason: "handled by hand" };
    const job = (await call(CLERK, "replayJobs.resolve", order)) as { id: string };
    expect(job).toMatchObject({ kind: "resolve" });
    await call(CLERK, "replayJobs.change", { id: job.id, change: "cancel", reason: "enough" });
  });

  it.each([
    ["replay", "replayJobs.rehearse"],
    ["resolve", "replayJobs.resolve"],
  ])(
    "may %s its own dead letters by id, even if another project has dead letters",
    async (purpose, start) => {
      const id = `elsewhere-${purpose}`;
      const elsewhere = { id, project: MARK, consumer: MARK, machineId: MARK, subject: id };
      await seedLetter(database.prisma, { ...elsewhere, eventType: MARK, fingerprint: MARK });
      try {
        const filter = { purpose, ids: ["letter-open"] };
        const { id: selectionId, hash } = (await call(CLERK, "replayJobs.preview", filter)) as {
          id: string;
          hash: string;
        };
        expect(await call(CLERK, "replayJobs.selection", { id: selectionId })).toMatchObject({
          letters: 1,
        });
        const job = (await call(CLERK, start, { selectionId, hash, reason: "r" })) as {
          id: string;
        };
        await call(CLERK, "replayJobs.change", { id: job.id, change: "cancel", reason: "enough" });
        const both = { ids: ["letter-open", id] };
        expect(await outcomeOf(actorAs("responder"), "replayJobs.preview", both)).toContain(
          "the dead letters belong to several projects",
        );
      } finally {
        await database.prisma.deadLetter.delete({ where: { id } });
      }
    },
  );

  it("cannot select another machine's dead letter by id", async () => {
    const other = `letter-${MARK}`;
    for (const ids of [[other], ["letter-open", other], [], ["unknown"], "letter-open", null]) {
      expect(await outcomeOf(CLERK, "replayJobs.preview", { ids })).toMatch(/^FORBIDDEN: /);
    }
    const disguised = { machine: "parcel", ids: [other] };
    expect(await call(CLERK, "replayJobs.preview", disguised)).toMatchObject({ letters: 0 });
  });

  it("may select its own instances by subject", async () => {
    const operator = { ...CLERK, permissions: actorAs("admin").permissions };
    const ticked = { machine: "parcel", subjects: ["open-1"], action: { kind: "cancel" } };
    expect(await call(operator, "instanceJobs.preview", ticked)).toMatchObject({ instances: 1 });
  });

  it("may not replay a selection that contains another machine's dead letter, or see that selection's job", async () => {
    const { machines: _none, ...unrestricted } = CLERK;
    const preview = (await call(unrestricted, "replayJobs.preview", {})) as {
      id: string;
      hash: string;
    };
    const order = { selectionId: preview.id, hash: preview.hash };
    expect(await outcomeOf(CLERK, "replayJobs.rehearse", order)).toMatch(/^FORBIDDEN/);
    const job = (await call(unrestricted, "replayJobs.rehearse", order)) as { id: string };
    expect(await outcomeOf(CLERK, "replayJobs.get", { id: job.id })).toMatch(/^NOT_FOUND/);
    expect(await outcomeOf(CLERK, "replayJobs.list", {})).not.toContain(job.id);
    const change = { id: job.id, change: "cancel", reason: "r" };
    expect(await outcomeOf(CLERK, "replayJobs.change", change)).toMatch(/^FORBIDDEN/);
    const pace = { id: job.id, parallel: 3 };
    expect(await outcomeOf(CLERK, "replayJobs.setPace", pace)).toMatch(/^FORBIDDEN/);
    const resolution = { ...order, reason: "r" };
    expect(await outcomeOf(CLERK, "replayJobs.resolve", resolution)).toMatch(/^FORBIDDEN/);
  });

  it("gets no data of another machine in exports", async () => {
    const context = { ...contextAs(undefined, database), actor: CLERK };
    const request = new Request("http://x/api/export/instances?format=json");
    const text = await (await serveInstances(request, context)).text();
    expect(text).toContain("open-1");
    expect(text).not.toContain(MARK);
    const ofLetters = new Request("http://x/api/export/dead-letters?format=json&state=all");
    const letters = await (await serveLetters(ofLetters, context)).text();
    expect(letters).toContain("letter-open");
    expect(letters).not.toContain(MARK);
  });

  it("gets no live updates for another machine's instances", async () => {
    const context = contextAs(undefined, database);
    const caller = createCallerFactory(appRouter)({ ...context, actor: CLERK });
    const filter = { instances: [`payroll-${MARK}/x`, "parcel/x"], anyInstance: true };
    const updates = await caller.live.changes({ filter });
    const iterator = updates[Symbol.asyncIterator]();
    await iterator.next(); // the initial message, which asks the client to refetch
    context.hub.publish({
      ...NO_CHANGE,
      instances: [`payroll-${MARK}/x`],
      instancePages: [`payroll-${MARK}/x`],
      correlations: ["c-1"],
      audit: true,
    });
    context.hub.publish({ ...NO_CHANGE, instancePages: ["parcel/x"] });
    const { value } = await iterator.next();
    expect(JSON.stringify(value)).toContain("parcel/x");
    expect(JSON.stringify(value)).not.toContain(MARK);
    await iterator.return?.(undefined);
  });
});

describe("narrowDatabase", () => {
  it("rejects every form of write statement", async () => {
    const { pool, prisma } = narrowDatabase(database.pool, ["parcel"]);
    for (const text of [
      "DELETE FROM sagascope.instance",
      "UPDATE sagascope.dead_letter SET subject = 'x'",
      "WITH gone AS (DELETE FROM sagascope.instance RETURNING 1) SELECT * FROM gone",
      "SELECT sagascope.ensure_partitions(1)",
      "TRUNCATE sagascope.instance",
    ]) {
      await expect(pool.query(text), text).rejects.toThrow();
    }
    await expect(prisma.instance.deleteMany({})).rejects.toThrow();
    expect(await database.prisma.instance.count()).toBe(2);
  });

  it("escapes quotes in machine names", async () => {
    const { prisma } = narrowDatabase(database.pool, ["x']) OR true --", "par'cel"]);
    expect(await prisma.instance.count()).toBe(0);
  });
});

describe("a role that is limited to a dead-letter source", () => {
  const MAIL: Actor = { ...actorAs("admin"), role: "mail-team", machines: ["source:mail"] };
  const ofSource = (name: string) => ({
    id: `imported-${name}`,
    ids: [`imported-${name}`],
    cause: `cause-of-${name}`,
    machine: name,
  });

  beforeAll(async () => {
    for (const name of ["mail", `fax-${MARK}`]) {
      const { id, cause: fingerprint } = ofSource(name);
      const imported = { id, fingerprint, consumer: name, machineId: null, source: "external" };
      await seedLetter(database.prisma, { ...imported, subject: `${name}-1`, eventType: name });
      await database.prisma.letterSource.create({ data: { project: "ops", name } });
    }
  });

  it("sees that source's dead letters, and no data of other sources or machines in any query", async () => {
    expect(await outcomeOf(MAIL, "deadLetters.list", { filter: {} })).toContain("imported-mail");
    expect(await outcomeOf(MAIL, "deadLetters.groups", { filter: {} })).toContain("cause-of-mail");
    expect(await call(MAIL, "deadLetters.get", ofSource("mail"))).toMatchObject({
      subject: "mail-1",
    });
    expect(await call(MAIL, "deadLetters.sources", undefined)).toEqual(["mail"]);
    const input = { ...inputFor(MARK), ...ofSource(`fax-${MARK}`), text: `fax-${MARK}-1` };
    const echo = Object.values(input).filter((value) => typeof value === "string");
    for (const path of queries) {
      const answer = await outcomeOf(MAIL, path, input);
      const rest = echo
        .toSorted((one, other) => other.length - one.length)
        .reduce((text, value) => text.replaceAll(value, ""), answer);
      expect(rest, path).not.toContain(MARK);
    }
    expect(await outcomeOf(MAIL, "deadLetters.get", input)).toMatch(/^NOT_FOUND: /);
  });

  it("acts on the dead letters of that source only", async () => {
    const may = (path: string, input: object, entries = ["source:mail"]) =>
      isWithinMachines(database, path, input, entries);
    for (const path of ACTIONS_BY_MACHINE) {
      if (!/^deadLetters\.|^replayJobs\.preview/.test(path)) continue;
      expect(await may(path, ofSource("mail")), path).toBe(true);
      expect(await may(path, ofSource(`fax-${MARK}`)), path).toBe(false);
      expect(await may(path, ofSource("mail"), ["mail"]), `${path} by a machine's role`).toBe(
        false,
      );
    }
    const { id: selectionId, hash } = (await call(MAIL, "replayJobs.preview", {
      machine: "mail",
    })) as { id: string; hash: string };
    const job = (await call(MAIL, "replayJobs.rehearse", { selectionId, hash })) as { id: string };
    const items = { id: job.id, which: "all" };
    expect(await outcomeOf(MAIL, "replayJobs.items", items)).toContain("imported-mail");
    expect(await outcomeOf(CLERK, "replayJobs.get", job)).toMatch(/^NOT_FOUND: /);
  });

  it("has no access to a machine with the same name as the source", async () => {
    const namesake = { ...MAIL, machines: ["source:parcel"] };
    expect(await outcomeOf(namesake, "deadLetters.list", { filter: {} })).not.toContain(
      "letter-open",
    );
    const preview = await outcomeOf(namesake, "replayJobs.preview", { machine: "parcel" });
    expect(preview).toMatch(/^FORBIDDEN: /);
  });
});
