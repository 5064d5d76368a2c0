// A chart with overdue states, from the manual of 0.9 and 0.10, judged on generated traffic.
import { readFileSync } from "node:fs";
import { createEnvelope, defineProject } from "@sagascope/core";
import { eventually, publish, sized, startTestEngine } from "@sagascope/core/internal/testing";
import { fromPgPool, publishEvents } from "@sagascope/core/postgres";
import { transformSync } from "esbuild";
import fc from "fast-check";
import { expect, it, onTestFinished } from "vitest";
import { createSignalReader } from "../../../../../../packages/core/src/stores/postgres/alerts/read-signals.ts";
import { countStatuses } from "../../../../../../packages/core/src/stores/postgres/instances/count-statuses.ts";
import { openTestDatabase } from "../../testing/open-test-database.ts";
import { createCallerFactory } from "../../trpc/init.ts";
import { appRouter } from "../../trpc/router.ts";
import { actorAs, callerAs, contextAs } from "../../trpc/testing/caller-as.ts";

const CHART = new URL("../../../../../../tests/compatibility/overdue-chart.txt", import.meta.url);
const OVERDUE = "sagascope.overdue";
const ROUNDS = 3;

/** What really happens to an order, in order. */
const STORIES = [
  ["order.placed", "payment.captured", "stock.picked"],
  ["order.placed", "payment.declined"],
];
/** Where an order waits, by the furthest event that has been seen. */
const WAITS_AFTER: Readonly<Record<string, string>> = {
  "order.placed": "paying.late",
  "payment.captured": "picking.late",
};

/** In each round, any events of one story arrive: none, some or all, in any order, and any number of times. */
const order = fc.constantFrom(...STORIES).chain((story) =>
  fc.record({
    story: fc.constant(story),
    rounds: fc.array(fc.array(fc.constantFrom(...story, ...story.slice(0, -1)), { maxLength: 3 }), {
      minLength: ROUNDS,
      maxLength: ROUNDS,
    }),
  }),
);

function watchOf(tag: string): Pick<Parameters<typeof defineProject>[0], "machines" | "routes"> {
  // The changelog's upgrade step for a chart that only follows a process. Without it, late events become dead letters.
  const ignored = JSON.stringify(Object.fromEntries(STORIES.flat().map((type) => [type, {}])));
  const source = readFileSync(CHART, "utf8")
    .replace(OVERDUE, tag)
    .replace('id: "order",', `$& on: ${ignored},`);
  const module = { exports: { watch: {} } };
  new Function("module", transformSync(source, { loader: "ts", format: "cjs" }).code)(module);
  return module.exports.watch;
}

it.each([OVERDUE, "dead-letter"])(
  "with the tag %s, incidents name exactly the quiet orders and their states, and no other order has an open dead letter",
  { timeout: 300_000 },
  async (tag) => {
    const database = await openTestDatabase();
    const { pool } = database;
    const sql = fromPgPool(pool);
    const observers = [{ name: "shop", topic: "bus" }];
    const engine = await startTestEngine(
      database,
      defineProject({ name: "shop", observers, ...watchOf(tag) }),
    );
    onTestFinished(() => engine.stop(0).then(() => database.drop()));
    const { seed = Date.now() } = fc.readConfigureGlobal();
    const orders = fc
      .sample(order, { numRuns: sized(150, 600), seed })
      .map((one, no) => ({ ...one, subject: `order-${no}`, furthest: -1, isQuiet: false }));

    const settle = () =>
      eventually("an idle engine", async () => {
        const { rowCount } = await pool.query(
          "SELECT FROM sagascope.delivery UNION ALL SELECT FROM sagascope.timer WHERE due_at < now()",
        );
        return rowCount === 0;
      });
    const sizes = new Set<number>();

    async function judge(): Promise<void> {
      const quiet = new Map<string, string[]>();
      for (const { subject, story, furthest } of orders.filter(({ isQuiet }) => isQuiet)) {
        const state = WAITS_AFTER[story[furthest] ?? ""] ?? "";
        quiet.set(state, [...(quiet.get(state) ?? []), subject].sort());
      }
      const count = [...quiet.values()].flat().length;
      sizes.add(count);
      const api = callerAs("admin", database);
      const { incidents, problems } = await api.incidents.list({});
      const listed = new Map<string, string[]>();
      for (const problem of problems) {
        if (problem.kind !== "overdue-state") throw new Error(`unexpected: ${problem.detail}`);
        const filter = Object.fromEntries(new URLSearchParams(problem.link.path.split("?")[1]));
        const subjects: string[] = [];
        let cursor: Awaited<ReturnType<typeof api.instances.list>>["nextCursor"];
        do {
          const page = await api.instances.list({ filter, limit: 100, cursor });
          expect(page.rows.every(({ attention }) => attention?.kind === "overdue")).toBe(true);
          subjects.push(...page.rows.map(({ subject }) => subject));
          cursor = page.nextCursor;
        } while (cursor !== undefined);
        expect(problem.count).toBe(subjects.length);
        expect(subjects).toEqual(expect.arrayContaining([...problem.subjects]));
        expect(problem.subjects).toHaveLength(Math.min(3, subjects.length));
        listed.set(problem.state, subjects.sort());
      }
      for (const { name, error, parts } of incidents) {
        expect(error).toBe(`entered the dead-letter state ${name}`);
        const causes = parts.map((part) => (part.kind === "letters" ? part.filter.cause : ""));
        const { rows } = await pool.query(
          "SELECT subject FROM sagascope.dead_letter WHERE resolved_at IS NULL AND fingerprint = ANY ($1)",
          [causes],
        );
        listed.set(name, rows.map(({ subject }) => subject).sort());
      }
      expect(listed, `seed ${seed}`).toEqual(quiet);
      expect(incidents.length + problems.length).toBe(quiet.size);
      for (const machine of ["order", "another"]) {
        const shown = await createCallerFactory(appRouter)({
          ...contextAs(undefined, database),
          actor: { ...actorAs("admin"), machines: [machine] },
        }).incidents.list({});
        const rows = shown.incidents.length + shown.problems.length;
        expect(rows, `limited to ${machine}`).toBe(machine === "order" ? quiet.size : 0);
      }

      const letters = await database.prisma.deadLetter.count({
        where: tag === OVERDUE ? {} : { resolvedAt: null },
      });
      expect(letters).toBe(tag === OVERDUE ? 0 : count);
      const status = tag === OVERDUE ? "overdue" : "failed";
      const troubled = (await countStatuses(sql)).filter((one) => one.status !== "active");
      expect(troubled).toMatchObject(count > 0 ? [{ status, count }] : []);
      const signal = (await createSignalReader(sql)()).find((one) => one.signal === "overdue");
      expect(signal?.value ?? 0).toBe(tag === OVERDUE ? count : 0);
    }

    const send = async (sentOf: (one: (typeof orders)[number]) => readonly string[]) => {
      const envelopes = orders.flatMap((one) =>
        sentOf(one).map((type) => {
          const step = one.story.indexOf(type);
          if (step > one.furthest) Object.assign(one, { furthest: step, isQuiet: false });
          return createEnvelope({ type, source: "/external", subject: one.subject });
        }),
      );
      await publishEvents(sql, { topic: "bus", envelopes, direction: "received" });
      await settle();
      await judge();
    };

    for (let round = 0; round < ROUNDS; round += 1) {
      await send(({ rounds }) => rounds[round] ?? []);
      await pool.query("UPDATE sagascope.timer SET due_at = now()"); // an hour passes
      for (const one of orders)
        one.isQuiet = one.furthest >= 0 && one.furthest < one.story.length - 1;
      await settle();
      await judge();
    }
    await send(({ story }) => story.toReversed());
    expect(sizes.size, "the traffic makes orders quiet, and moves them on").toBeGreaterThan(2);
  },
);

it("lists each of many dead-letter states with the same deadline under its own name", async () => {
  const database = await openTestDatabase();
  const names = ["a", "b", "c", "d", "e", "f"];
  const late = { onTime: { after: { 1: "late" } }, late: { tags: ["dead-letter"] } };
  const states = {
    new: { on: Object.fromEntries(names.map((name) => [name, name])) },
    ...Object.fromEntries(names.map((name) => [name, { initial: "onTime", states: late }])),
  };
  const project = defineProject({
    name: "shop",
    machines: [{ chart: { id: "order", initial: "new", states } }],
    routes: names.map((type) => ({ topic: "bus", type, machine: "order" })),
  });
  const engine = await startTestEngine(database, project);
  onTestFinished(() => engine.stop(0).then(() => database.drop()));
  for (const name of names) await publish(database.pool, "bus", name, `order-${name}`);
  const listed = async () =>
    (await callerAs("admin", database).incidents.list({})).incidents.map(({ name }) => name).sort();
  await expect.poll(listed, { timeout: 30_000 }).toEqual(names.map((name) => `${name}.late`));
});
