import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import {
  assign,
  type Client,
  createClient,
  defineProject,
  defineSaga,
  type Engine,
  sagaBuilder,
} from "@sagascope/core";
import {
  createTestDatabase,
  eventually,
  publish,
  startTestEngine,
  type TestDatabase,
} from "@sagascope/core/internal/testing";
import { fromPgPool, registerProject } from "@sagascope/core/postgres";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { main } from "./main.ts";
import { runCli } from "./testing/run-cli.ts";
import { runHere } from "./testing/run-here.ts";

/** Switches the fake bank's outage on and off. */
const bank = { isDown: false };

const CHART = {
  id: "parcel",
  version: "1.0",
  initial: "new",
  context: { paid: null, token: "hunter2" },
  states: {
    new: { on: { GO: "paying" } },
    paying: {
      invoke: { id: "charge", src: "charge", onDone: { target: "packed", actions: ["keep"] } },
    },
    packed: { on: { SEND: "sent" }, after: { 3600000: "lost" } },
    lost: { tags: ["dead-letter"] },
    sent: { type: "final" },
  },
};

const machine = (chart: object) => ({
  chart,
  services: { charge: { attemptsMax: 1 } },
  logic: {
    actions: { keep: assign({ paid: ({ event }) => event.output }) },
    services: {
      charge: async () => {
        if (bank.isDown) throw new Error("bank down");
        return "tx-1";
      },
    },
  },
});

/** The calls made to the services of the saga `trip`. */
const ledger: string[] = [];
const logged = (name: string) => async () => void ledger.push(name);

const trip = sagaBuilder<{ readonly fault?: string }, { type: "PAID" }>("trip", {
  unrecognizedErrors: "assume-no-effect",
})
  .step("book", {
    invoke: async ({ context: { input } }) => {
      if (input.fault === "reset")
        throw Object.assign(new Error("hang up"), { code: "ECONNRESET" });
      return input.fault === "map" ? new Map() : "b-1";
    },
    compensate: async () => {
      if (bank.isDown) throw new Error("bank down");
      ledger.push("unbook");
    },
  })
  .step("mail", { invoke: logged("mail") })
  .waitFor("payment", { event: "PAID" })
  .machine();

const booking = defineSaga("booking")
  .request("book", {
    service: "hotel",
    command: "book",
    success: "booked",
    timeoutMs: 500,
    pivot: true,
  })
  .machine();

const project = defineProject({
  name: "post",
  topics: ["commands", { name: "events", onUnknown: "ignore" }],
  routes: [
    { topic: "commands", type: "parcel.go", machine: "parcel", event: "GO" },
    { topic: "commands", type: "parcel.go", machine: "twin", event: "GO" },
  ],
  machines: [
    { ...machine(CHART), compatibleWith: ["2.0"] },
    trip,
    booking,
    { chart: { id: "twin", initial: "a", states: { a: { on: { GO: "a" } } } }, logic: {} },
  ],
});

const REAL = ["--no-dry-run", "--yes", "--reason", "a customer called"];

let database: TestDatabase;
let engine: Engine;
let client: Client;
let dir: string;

beforeAll(async () => {
  database = await createTestDatabase();
  engine = await startTestEngine(database, project);
  client = createClient({ databaseUrl: database.url });
  dir = mkdtempSync(path.join(os.tmpdir(), "sagascope-cli-"));
});
afterAll(async () => {
  await client.close();
  await engine.stop();
  await database.drop();
  rmSync(dir, { recursive: true });
});

const run = (...argv: string[]) => cli("instances", ...argv);

async function cli(...argv: string[]) {
  const stdout: string[] = [];
  const stderr: string[] = [];
  const code = await main({
    argv,
    variables: { DATABASE_URL: database.url },
    cwd: dir,
    signal: new AbortController().signal,
    print: (line) => stdout.push(line),
    warn: (line) => stderr.push(line),
  });
  return { code, stdout: stdout.join("\n"), stderr: stderr.join("\n") };
}

const json = (text: string) => JSON.parse(text) as Record<string, unknown>;

const stateOf = async (subject: string) => {
  const { rows } = await database.pool.query(
    "SELECT states, status FROM sagascope.instance WHERE machine_id = 'parcel' AND subject = $1",
    [subject],
  );
  return rows[0] as { states: string[]; status: string } | undefined;
};

const parcelIn = async (subject: string, state: string) => {
  await publish(database.pool, "commands", "parcel.go", subject);
  await eventually(`${subject} in ${state}`, async () => {
    return (await stateOf(subject))?.states.join() === state;
  });
};

describe("sagascope instances send", () => {
  it("is a dry run by default, and sends with --no-dry-run, --yes and --reason [CLI-05]", async () => {
    await parcelIn("p-1", "packed");

    const dry = await runCli(database.url, ["instances", "send", "parcel/p-1", "SEND", "--json"]);
    expect(dry.code).toBe(0);
    expect(json(dry.stdout)).toMatchObject({
      kind: "send",
      dryRun: true,
      outcome: "processed",
      after: { states: ["sent"] },
    });
    expect(dry.stdout).not.toContain("hunter2");
    expect(await stateOf("p-1")).toMatchObject({ states: ["packed"] });

    const real = await runCli(database.url, ["instances", "send", "parcel/p-1", "SEND", ...REAL]);
    expect(real.code).toBe(0);
    expect(real.stdout).toContain("packed → sent");
    expect(real.stdout).toContain("ends timer");
    expect(await stateOf("p-1")).toMatchObject({ states: ["sent"], status: "done" });
  });

  it("reads the payload from a file", async () => {
    await parcelIn("p-2", "packed");
    writeFileSync(path.join(dir, "payload.json"), '{"by":"van"}');
    const file = ["--payload-file", "payload.json"];
    expect(await run("send", "parcel/p-2", "SEND", ...file)).toMatchObject({ code: 0 });
    expect(await run("send", "parcel/p-2", "SEND", "--payload", "{", "--json")).toMatchObject({
      code: 2,
      stderr: expect.stringContaining("--payload is not JSON"),
    });
    expect(await run("send", "parcel/p-2", "SEND", "--payload", "1", ...file)).toMatchObject({
      code: 2,
    });
  });

  it("exits with 2 and a one-line error if refused, and with 1 if the event causes no transition", async () => {
    await parcelIn("p-3", "packed");
    expect(await run("send", "parcel/p-3", "done.invoke.charge", ...REAL)).toMatchObject({
      code: 2,
      stderr: "sagascope: refused: 'done.invoke.charge' is a reserved event and cannot be sent",
    });
    expect(await run("send", "parcel/p-3", "SEND", "--if-revision", "1")).toMatchObject({
      code: 2,
      stderr:
        "sagascope: refused: the instance is now at revision 2, not 1: check its state and try again",
    });
    expect(await run("send", "parcel/p-3", "GO", ...REAL)).toMatchObject({
      code: 1,
      stderr: "sagascope: the send ended as ignored",
    });
    expect(await run("send", "parcel/p-3", "SEND", "--no-dry-run", "--yes")).toMatchObject({
      code: 2,
      stderr: "sagascope: --reason is required for the audit log",
    });
  });
});

describe("sagascope instances skip and resume", () => {
  it("skip supplies the result of a dead-lettered call, and resume retries the call", async () => {
    bank.isDown = true;
    await parcelIn("q-1", "paying");
    await parcelIn("q-2", "paying");
    await eventually("both letters", async () => {
      const { rows } = await database.pool.query(
        "SELECT 1 FROM sagascope.dead_letter WHERE subject IN ('q-1', 'q-2')",
      );
      return rows.length === 2;
    });
    const failed = await run("resume", "parcel/q-1", "--call", "charge", ...REAL, "--json");
    expect(failed).toMatchObject({
      code: 1,
      stderr: expect.stringContaining("the resume ended as dead_lettered"),
    });
    bank.isDown = false;
    expect(await run("resume", "parcel/q-1", ...REAL)).toMatchObject({
      code: 0,
      stdout: expect.not.stringContaining("does not wait"),
    });
    expect(await stateOf("q-1")).toMatchObject({ states: ["packed"] });

    const skipped = await run("skip", "parcel/q-2", "--output", '"by hand"', ...REAL, "--json");
    expect(json(skipped.stdout)).toMatchObject({
      outcome: "processed",
      resolves: [expect.any(String)],
    });
    expect(json((await run("show", "parcel/q-2", "--json")).stdout)).toMatchObject({
      state: "packed",
      context: { paid: "by hand", token: "***" },
    });
  });
});

describe("operating on a saga from the CLI", () => {
  const show = async (subject: string) =>
    json((await run("show", "trip", subject, "--json")).stdout || "{}");
  const start = async (subject: string, fault?: string) => {
    ledger.length = 0;
    await client.start("trip", subject, { fault });
  };
  const waiting = async (subject: string) => {
    await start(subject);
    await eventually("the wait", async () => (await show(subject)).state === "steps.payment");
  };
  const cancelled = (subject: string) =>
    eventually("the end", async () => (await show(subject)).status === "cancelled");
  const letterOf = (subject: string) =>
    eventually("the dead letter", async () => {
      const { rows } = await database.pool.query(
        "SELECT id FROM sagascope.dead_letter WHERE subject = $1",
        [subject],
      );
      return rows[0]?.id as string | undefined;
    });

  it("'instances compensate' cancels the saga and compensates its steps, and its dry run warns of steps without compensation", async () => {
    await waiting("t-1");
    const { stdout } = await run("compensate", "t-1");
    expect(stdout).toMatch(/compensation +compensates 'book'/);
    expect(stdout).toMatch(/warning +step 'mail' has no compensation/);

    expect(await run("compensate", "t-1", ...REAL)).toMatchObject({ code: 0 });
    await cancelled("t-1");
    expect(ledger).toEqual(["mail", "unbook"]);
  });

  it("a bulk job cancels the saga and compensates its steps", async () => {
    await waiting("t-2");
    const selected = await run(
      "select",
      "compensate",
      "--machine",
      "trip",
      "--subjects",
      "t-2",
      "--json",
    );
    const { id, hash } = json(selected.stdout);
    const job = ["replay-job", "start", `${id}`, "--hash", `${hash}`, "--wait", "1m", "--json"];
    const dryRun = json((await cli(...job)).stdout);
    expect((await cli("replay-job", "show", `${dryRun.id}`, "--all")).stdout).toContain(
      "1 of these: compensates 'book'; step 'mail' has no compensation, so its effect stays",
    );
    expect(ledger).toEqual(["mail"]);

    expect(await cli(...job, ...REAL)).toMatchObject({ code: 0 });
    await cancelled("t-2");
    expect(ledger).toEqual(["mail", "unbook"]);
  });

  it("'instances terminate' ends the saga, and says that its steps are not compensated", async () => {
    const command = "terminate";
    await waiting(command);
    expect((await run(command, command)).stdout).toMatch(/^terminate \(dry run\) /m);
    expect((await run(command, command, ...REAL)).stdout).toContain(
      "without compensation; to compensate, use 'sagascope instances compensate'",
    );
    expect([(await show(command)).status, ledger]).toEqual(["cancelled", ["mail"]]);
  });

  it("'dlq show' prints the command for supplying a step's result when that result could not be stored", async () => {
    await start("Ann's trip", "map");
    const id = await letterOf("Ann's trip");
    expect((await cli("dlq", "show", id)).stdout).toContain(
      String.raw`sagascope instances skip 'trip/Ann'\''s trip' --call book --output JSON`,
    );
    for (const again of [await cli("dlq", "replay", id), await run("resume", "Ann's trip")])
      expect(again.stdout).toMatch(/warning +'book' has already succeeded/);
  });

  it("'dlq show' prints the command that finishes a failed compensation", async () => {
    await waiting("t-4");
    bank.isDown = true;
    await run("compensate", "t-4", ...REAL);
    const id = await letterOf("t-4");
    bank.isDown = false;
    const [, command = ""] =
      /^next +sagascope (.*)$/m.exec((await cli("dlq", "show", id)).stdout) ?? [];
    expect(command).toMatch(
      new RegExp(
        `^instances resume trip/t-4 --letter ${id} --if-entry trip/t-4/book/1 --if-state applied[.]\\w+$`,
      ),
    );

    expect(await cli(...command.split(" "), ...REAL)).toMatchObject({
      code: 0,
      stdout: expect.not.stringContaining("does not wait"),
    });
    expect((await show("t-4")).status).toBe("cancelled");
    expect(ledger).toEqual(["mail", "unbook"]);
  });

  it("the dead letter for a step with an unknown outcome notes that a replay runs the step's compensation", async () => {
    await start("t-3", "reset");
    const id = await letterOf("t-3");
    for (const argv of [
      ["dlq", "show", id],
      ["replay-job", "preview", "--id", id],
    ])
      expect((await cli(...argv)).stdout).toContain("runs the step's compensation");
    expect((await cli("dlq", "replay", id)).stdout).toContain("would undo the step");
  });

  it("'dlq show' does not present a failed replay's error as the outcome of the step", async () => {
    await start("t-5", "reset");
    const id = await letterOf("t-5");
    expect((await cli("dlq", "show", id)).stdout).not.toContain("those of the compensation");
    bank.isDown = true;
    const replayed = await cli("dlq", "replay", id, ...REAL);
    bank.isDown = false;
    expect(replayed.code).toBe(1);
    expect(replayed.stdout).not.toContain("check first");
    const { stdout } = await cli("dlq", "show", id);
    expect(stdout).toContain("bank down (in undo book)");
    expect(stdout).toContain("compensation 'undo book'. The step may still have taken effect");
    expect(stdout).toMatch(/^step +book\nidempotency key +trip\/t-5\/book\/1$/m);
    expect(stdout).toMatch(
      new RegExp(
        `^next +sagascope dlq replay ${id} --if-entry trip/t-5/book/1 --if-state unknown[.]\\w+$`,
        "m",
      ),
    );
    expect(replayed.stderr).toContain("bank down");
    expect((await cli("dlq", "list")).stdout).not.toContain("invoke.");
  });

  it("resolving an unknown outcome warns that nothing is compensated, and the diagnosis says who closed it", async () => {
    await start("t-6", "reset");
    const id = await letterOf("t-6");
    expect((await cli("dlq", "replay", id)).stdout).toContain("idempotency key 'trip/t-6/book/1'");
    expect((await cli("diagnose", "t-6")).stdout).toContain("May have taken effect");
    expect((await cli("dlq", "resolve", id)).stdout).toMatch(
      /warning +this does not run the step's compensation/,
    );

    await cli("dlq", "resolve", id, ...REAL);
    const { stdout } = await cli("diagnose", "t-6");
    expect(stdout).toContain("resolved by an operator, without running the compensation: book.");
    expect(stdout).not.toContain("May have taken effect");
    expect((await run("restart", "t-6")).stderr).toContain("or force a replay of it");
    expect(ledger).toEqual([]);
  });
});

describe("sagascope instances terminate, rewind and migrate", () => {
  it("cancel ends an instance, and rewind undoes the cancellation", async () => {
    await parcelIn("r-1", "packed");
    expect(await run("terminate", "parcel/r-1", ...REAL)).toMatchObject({ code: 0 });
    expect(await stateOf("r-1")).toMatchObject({ status: "cancelled" });
    const rewound = await run("rewind", "parcel/r-1", "2", ...REAL);
    expect(rewound).toMatchObject({ code: 0, stdout: expect.stringContaining("revision 2") });
    expect(await stateOf("r-1")).toMatchObject({ status: "active", states: ["packed"] });
    expect(await run("rewind", "parcel/r-1", "zero")).toMatchObject({
      code: 2,
      stderr: "sagascope: REVISION must be a whole number >= 1, got 'zero'",
    });
  });

  it("migrates an instance to another version, with a state mapping if needed", async () => {
    await parcelIn("m-1", "packed");
    const { packed, ...states } = CHART.states;
    const chart = {
      ...CHART,
      version: "2.0",
      states: {
        ...states,
        boxed: packed,
        paying: { invoke: { ...states.paying.invoke, onDone: "boxed" } },
      },
    };
    await registerProject(
      fromPgPool(database.pool),
      defineProject({ ...project, machines: [machine(chart), ...project.machines.slice(1)] }),
    );
    expect(await run("migrate", "parcel/m-1", "--to", "2.0")).toMatchObject({
      code: 2,
      stderr: expect.stringContaining("state 'packed' does not exist in the target version"),
    });
    const moved = await run(
      "migrate",
      "parcel/m-1",
      "--to",
      "2.0",
      "--states",
      "packed=boxed",
      ...REAL,
    );
    expect(moved).toMatchObject({ code: 0, stdout: expect.stringMatching(/1\.0 → 2\.0/) });
    expect(await stateOf("m-1")).toMatchObject({ states: ["boxed"] });
    expect(await run("migrate", "parcel/m-1", "--states", "packed")).toMatchObject({
      code: 2,
      stderr: "sagascope: --states must be OLD=NEW, comma-separated, got 'packed'",
    });
  });
});

describe("the chart version of an instance", () => {
  it("is shown by 'instances show' and 'instances list' even if another version is current", async () => {
    const { rows } = await database.pool.query<{ version: string; chartId: number }>(
      `SELECT version, id AS "chartId" FROM sagascope.machine_version WHERE machine_id = 'parcel' ORDER BY id`,
    );
    const [first, second] = rows;
    expect(rows.map(({ version }) => version)).toEqual(["1.0", "2.0"]);
    expect(json((await run("show", "parcel/r-1", "--json")).stdout)).toMatchObject({ ...first });
    expect((await run("show", "parcel/m-1")).stdout).toMatch(
      new RegExp(`^version +2\\.0 \\(chart ${second?.chartId}\\)$`, "m"),
    );
    expect(json((await run("list", "--json")).stdout).instances).toEqual(
      expect.arrayContaining([
        expect.objectContaining({ subject: "r-1", ...first }),
        expect.objectContaining({ subject: "m-1", ...second }),
      ]),
    );
    const { stdout } = await run("list", "--machine", "parcel");
    expect(stdout).toMatch(/^MACHINE +SUBJECT +STATE +STATUS +REVISION +STARTED +VERSION$/m);
    expect(stdout).toMatch(/^parcel +r-1 .* 1\.0$/m);
    expect(stdout).toMatch(/^parcel +m-1 .* 2\.0$/m);
  });

  it.each([
    [["migrate", "parcel/r-1", "--to", "3.0", ...REAL]],
    [["select", "migrate", "--machine", "parcel", "--to", "3.0"]],
    [["select", "terminate", "--machine", "parcel", "--chart-version", "3.0"]],
  ])(
    "must be a registered version, or the command %j is refused and stores nothing",
    async (argv) => {
      const written = `SELECT (SELECT count(*) FROM sagascope.operator_command) AS commands,
                            (SELECT count(*) FROM sagascope.letter_selection) AS selections`;
      const before = await database.pool.query(written);
      expect(await run(...argv)).toEqual({
        code: 2,
        stdout: "",
        stderr: "sagascope: machine 'parcel' has no version '3.0'; known versions: 2.0, 1.0",
      });
      expect((await database.pool.query(written)).rows).toEqual(before.rows);
    },
  );

  it("can be given to 'instances select migrate' as --chart-version and --to once it is registered", async () => {
    const versions = ["--chart-version", "2.0", "--to", "1.0"];
    const { stdout } = await run("select", "migrate", "--machine", "parcel", ...versions, "--json");
    expect(json(stdout)).toMatchObject({ sample: ["m-1"], action: { version: "1.0" } });
  });

  it("is changed by force only if the selection says so", async () => {
    const select = (...argv: string[]) => run("select", ...argv, "--machine", "parcel", "--json");
    expect(json((await select("migrate")).stdout).action).not.toHaveProperty("force");
    expect(json((await select("migrate", "--force")).stdout).action).toMatchObject({ force: true });
    expect((await select("terminate", "--force")).code).toBe(2);
  });
});

describe("the MACHINE/SUBJECT argument of 'sagascope instances'", () => {
  it("can be just the subject if only one machine has an instance with that subject", async () => {
    await parcelIn("k-1", "packed");
    await eventually("the twin", async () => {
      const { rows } = await database.pool.query(
        "SELECT 1 FROM sagascope.instance WHERE subject = 'k-1'",
      );
      return rows.length === 2;
    });
    expect(await run("terminate", "k-1")).toMatchObject({
      code: 2,
      stderr:
        "sagascope: several machines have an instance 'k-1': give one of parcel/k-1, twin/k-1",
    });
    await database.pool.query(
      "DELETE FROM sagascope.instance WHERE machine_id = 'twin' AND subject = 'k-1'",
    );
    expect(await run("terminate", "k-1")).toMatchObject({ code: 0 });
    expect(await run("terminate", "nobody")).toMatchObject({
      code: 1,
      stderr: "sagascope: no instance 'nobody': give MACHINE/SUBJECT, or the subject alone",
    });
    expect(json((await run("show", "k-1", "--json")).stdout)).toMatchObject({ subject: "k-1" });
  });
});

it("resuming an unanswered pivot exits with 1, and abandoning it with 0", async () => {
  const act = (...words: string[]) =>
    runHere({ DATABASE_URL: database.url }, ["instances", ...words, ...REAL]);
  await client.start(booking, "room-1");
  await expect(client.result(booking, "room-1")).rejects.toMatchObject({ reason: "stuck" });
  expect(await act("resume", "room-1")).toMatchObject({
    code: 1,
    stderr: expect.stringContaining("paused the saga"),
  });
  expect(await act("compensate", "room-1", "--abandon-pivot")).toMatchObject({ code: 0 });
  expect(await client.get(booking, "room-1")).toMatchObject({ status: "cancelled" });
});
