import { describe, expect, it } from "vitest";
import { silentLogger } from "../kernel/logger.ts";
import { defineProject } from "../projects/define-project.ts";
import { defineSaga } from "../sagas/define-saga.ts";
import { createMemoryDatabase } from "../stores/memory/memory-database.ts";
import { createMemoryEngine } from "../testing/kit/memory-engine.ts";
import { simulatedClock } from "../testing/kit/simulated-clock.ts";
import { planDueRuns } from "./plan-runs.ts";

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;

/**
 * A test deployment with one schedule. `billed` records the externally visible effects. With `isLong`, each run waits
 * for the event DONE.
 */
function deployment(start: string, isLong = false) {
  const clock = simulatedClock();
  clock.advance(Date.parse(start) - clock.now().getTime());
  const database = createMemoryDatabase({ clock });
  const billed: string[] = [];
  const saga = defineSaga<{ scheduledFor: string }>("billing").step("bill", {
    invoke: async ({ context }) => billed.push(context.input.scheduledFor),
  });
  const machines = [(isLong ? saga.waitFor("end", { event: "DONE" }) : saga).machine()];
  const logged: unknown[] = [];
  const log = (_message: string, fields?: object) => void logged.push(fields);
  const logger = { ...silentLogger, info: log, warn: log };
  const deploy = (options?: object) => {
    const schedule = { name: "run", cron: "0 * * * *", machine: "billing", ...options };
    const project = defineProject({ name: "shop", machines, schedules: options ? [schedule] : [] });
    return createMemoryEngine(project, { clock, database, logger });
  };
  const state = () => database.schedules.rows()[0];
  return {
    clock,
    billed,
    logged,
    deploy,
    state,
    letters: () => database.letters.rows().map(({ reason }) => reason),
    hours: () => billed.map((at) => at.slice(11, 13)).sort(),
  };
}

describe("a recurring schedule", () => {
  it("starts its machine once per occurrence, with the local time as input", async () => {
    const { deploy, billed } = deployment("2027-01-15T00:00Z");
    const engine = deploy({ cron: "0 0 1 * *", timeZone: "Europe/Berlin" });
    await engine.advance(80 * DAY_MS);
    expect(billed).toEqual([
      "2027-02-01T00:00:00+01:00",
      "2027-03-01T00:00:00+01:00",
      "2027-04-01T00:00:00+02:00",
    ]);
    expect(await engine.client.get("billing", `run-${billed[0]}`)).toMatchObject({
      status: "done",
    });
  });

  it.each([
    ["2027-03-13T12:00Z", "30 2 * * *", ["03-14T03:00:00-04:00", "03-15T02:30:00-04:00"]],
    ["2027-11-06T12:00Z", "30 1 * * *", ["11-07T01:30:00-04:00", "11-08T01:30:00-05:00"]],
    ["2027-11-06T12:00Z", "30 1,4 7 * *", ["11-07T01:30:00-04:00", "11-07T04:30:00-05:00"]],
  ])(
    "runs each occurrence once across a daylight saving change (start %s, cron '%s')",
    async (start, cron, times) => {
      const { deploy, billed } = deployment(start);
      await deploy({ cron, timeZone: "America/New_York" }).advance(2 * DAY_MS);
      expect(billed.map((at) => at.slice(5))).toEqual(times);
    },
  );

  it.each([
    ["latest", 3.5, ["03"]],
    ["latest", 3, ["03"]],
    ["all", 3.5, ["01", "02", "03"]],
    ["skip", 3.5, []],
    ["skip", 3, ["03"]],
  ])(
    "applies the missed-run policy '%s' after %d hours of downtime, and runs the occurrences at hours %j",
    async (missed, down, run) => {
      const { deploy, clock, hours, state } = deployment("2027-01-01T00:00Z");
      deploy({ missed });
      clock.advance(down * HOUR_MS);
      await deploy({ missed }).runUntilQuiet();
      expect(hours()).toEqual(run);
      expect(state()?.nextAtMs).toBe(Date.parse("2027-01-01T04:00Z"));
      if (missed === "all") return;
      const until = `2027-01-01T0${3 - run.length}:00:00Z`;
      const skipped = { reason: "missed", scheduledFor: "2027-01-01T01:00:00Z", until };
      expect(state()?.runs.at(-1)).toMatchObject(skipped);
    },
  );

  it.each([
    [15, []],
    [16, ["missed_runs"]],
  ])(
    "skips the runs of a minutely schedule that %i minutes of downtime miss, with the dead letters %j",
    async (minutes, reasons) => {
      const { deploy, clock, state, letters } = deployment("2027-01-01T00:00Z");
      const engine = deploy({ cron: "* * * * *" });
      clock.advance(minutes * 60_000);
      await engine.runUntilQuiet();
      expect([state()?.skipped, letters()]).toEqual([{ missed: minutes - 2 }, reasons]);
    },
  );

  it("can skip a year of missed occurrences without enumerating them, or catch up on more than one batch of them", async () => {
    const year = deployment("2027-01-01T00:00Z");
    const engine = year.deploy({ cron: "* * * * * *", missedAfterMs: 1_000 });
    year.clock.advance(365 * DAY_MS);
    await engine.runUntilQuiet();
    expect(year.billed.sort()).toEqual(["2027-12-31T23:59:59Z", "2028-01-01T00:00:00Z"]);

    const all = deployment("2027-01-01T00:00Z");
    const catchingUp = all.deploy({ missed: "all" });
    all.clock.advance(120 * HOUR_MS);
    await catchingUp.runUntilQuiet();
    expect([all.billed.length, new Set(all.billed).size]).toEqual([120, 120]);
  });

  it.each([
    [{ overlap: "allow" }, ["01", "02", "03"], ["01", "02", "03"]],
    [{ overlap: "skip" }, ["01"], ["01"]],
    [{ overlap: "wait" }, ["01"], ["01", "03"]],
    [{ overlap: "wait", missed: "all" }, ["01"], ["01", "02"]],
  ])(
    "applies the overlap options %j: hours %j have started while the first run is active, and %j after it ends",
    async (options, during, after) => {
      const { deploy, hours } = deployment("2027-01-01T00:00Z", true);
      const engine = deploy(options);
      await engine.advance(3.5 * HOUR_MS);
      expect(hours()).toEqual(during);
      await engine.client.send("billing", "run-2027-01-01T01:00:00Z", { type: "DONE" });
      await engine.advance(1_000);
      expect(hours()).toEqual(after);
    },
  );

  it("does not run a monthly occurrence twice, or drop one that is due, when a deploy changes the hour", async () => {
    const { deploy, clock, billed } = deployment("2027-01-31T00:00Z");
    await deploy({ cron: "0 3 1 * *" }).advance(15 * DAY_MS);
    await deploy({ cron: "0 4 1 * *" }).advance(DAY_MS);
    clock.advance(15 * DAY_MS);
    await deploy({ cron: "0 5 1 * *" }).advance(31 * DAY_MS);
    expect(billed.map((at) => at.slice(5, 13))).toEqual(["02-01T03", "03-01T04", "04-01T05"]);
  });

  it("runs what was due before each deploy that changed it, in the time zone that it was due in", async () => {
    const { deploy, clock, billed } = deployment("2027-01-15T00:00Z");
    deploy({ cron: "0 0 1 * *", timeZone: "Europe/Berlin", missed: "all" });
    clock.advance(50 * DAY_MS);
    deploy({ cron: "0 0 10 * *", missed: "all" });
    clock.advance(10 * DAY_MS);
    await deploy({ cron: "0 0 12 * *", missed: "all" }).runUntilQuiet();
    expect(billed.sort()).toEqual([
      "2027-02-01T00:00:00+01:00",
      "2027-03-01T00:00:00+01:00",
      "2027-03-10T00:00:00Z",
    ]);
  });

  it("waits for an earlier run that an operator has rewound", async () => {
    const { deploy, hours } = deployment("2027-01-01T00:00Z", true);
    const engine = deploy({ overlap: "wait" });
    const [first, second] = ["run-2027-01-01T01:00:00Z", "run-2027-01-01T02:00:00Z"];
    await engine.advance(1.5 * HOUR_MS);
    await engine.client.send("billing", first, { type: "DONE" });
    await engine.advance(HOUR_MS);
    await engine.client.send("billing", second, { type: "DONE" });
    const action = { kind: "rewind", revision: 1 } as const;
    engine.request({
      machineId: "billing",
      subject: first,
      action,
      dryRun: false,
      reason: "fixed",
    });
    await engine.advance(HOUR_MS);
    expect(hours()).toEqual(["01", "01", "02"]);
    await engine.client.send("billing", first, { type: "DONE" });
    await engine.advance(1_000);
    await engine.runUntilQuiet();
    expect(hours()).toEqual(["01", "01", "02", "03"]);
  });

  it("counts every skipped occurrence by its reason, across deploys", async () => {
    const { deploy, clock, state } = deployment("2027-01-01T00:00Z", true);
    await deploy({ overlap: "skip" }).advance(3.5 * HOUR_MS);
    expect(state()?.skipped).toEqual({ overlap: 2 });
    clock.advance(10 * HOUR_MS);
    await deploy({ overlap: "skip" }).advance(1_000);
    expect(state()?.skipped).toEqual({ overlap: 3, missed: 9 });
  });

  it.each(["0 12 * * ? *", "0 12 ? * * *"])("refuses '%s', which is written for AWS", (cron) => {
    const { deploy } = deployment("2027-01-01T00:00Z");
    expect(() => deploy({ cron })).toThrow(/minute 12 of every hour.*AWS/);
  });

  it.each(["0 12 * * * ?", "0 12 * ? * *", "12 * * * ?"])(
    "logs the next runs of '%s'",
    async (cron) => {
      const { deploy, logged } = deployment("2027-01-01T00:00Z");
      await deploy({ cron, timeZone: "Europe/Berlin" }).advance(1_000);
      const next = [1, 2, 3].map((hour) => `2027-01-01T0${hour}:12:00+01:00`);
      expect(logged).toEqual([{ schedule: "run", cron, next }]);
    },
  );

  it("stops when it is no longer declared, and does not catch up when it is declared again", async () => {
    const { deploy, hours } = deployment("2027-01-01T00:00Z");
    await deploy({ missed: "all" }).advance(1.5 * HOUR_MS);
    await deploy().advance(2 * HOUR_MS);
    await deploy({ missed: "all" }).advance(HOUR_MS);
    expect(hours()).toEqual(["01", "04"]);
  });

  it("does not repeat an occurrence when the clock is set back", async () => {
    const { deploy, state } = deployment("2027-01-01T00:00Z");
    await deploy({}).advance(2.5 * HOUR_MS);
    const facts = { project: "shop", nowMs: Date.parse("2027-01-01T02:00Z"), activeRun: undefined };
    expect(planDueRuns(state() as never, facts).events).toEqual([]);
  });

  it("passes a large number in its input (1e16) to the machine unchanged", async () => {
    const engine = deployment("2027-01-01T00:00Z").deploy({ input: { limit: 1e16 } });
    await engine.advance(HOUR_MS);
    const run = await engine.findInstance("billing", "run-2027-01-01T01:00:00Z");
    expect(run?.context.input).toMatchObject({ limit: 1e16 });
  });

  it("publishes an event with its input to a topic", async () => {
    const seen: unknown[] = [];
    const engine = createMemoryEngine(
      defineProject({
        name: "shop",
        topics: ["ticks"],
        relays: [
          {
            name: "out",
            topic: "ticks",
            publish: async ({ envelope }) => void seen.push(JSON.parse(envelope)),
          },
        ],
        schedules: [{ name: "t", cron: "@daily", topic: "ticks", type: "tick", input: { n: 1 } }],
      }),
    );
    await engine.advance(DAY_MS);
    expect(seen).toMatchObject([
      { type: "tick", data: { n: 1, scheduledFor: expect.any(String) } },
    ]);
  });

  it.each([
    [{ cron: "0 3 * *" }, "cron '0 3 * *' is invalid"],
    [{ cron: "0 9 ? * MON-FRI *" }, "looks like an AWS expression"],
    [{ cron: "0 0 30 2 *" }, "never occurs"],
    [{ cron: "2027-01-01T00:00" }, "must be a cron expression"],
    [{ timeZone: "Berlin" }, "IANA name"],
    [{ timezone: "Europe/Berlin" }, "timezone is not an option; did you mean 'timeZone'?"],
    [{ machine: "biling" }, "one of the machines"],
    [{ overlap: "queue" }, "allow, skip, wait"],
    [{ missed: "once" }, "latest, all, skip"],
    [{ input: { limits: new Map() } }, "input.limits"],
  ])("rejects the invalid options %j", (options, problem) => {
    const words = new RegExp(problem.replaceAll("*", "\\*").replace(/^(\w+) /, "$1.{1,3}"));
    expect(() => deployment("2027-01-01T00:00Z").deploy(options)).toThrow(words);
  });
});
