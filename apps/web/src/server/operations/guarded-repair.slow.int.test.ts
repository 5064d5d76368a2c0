import {
  type Client,
  createClient,
  defineProject,
  defineSaga,
  type Engine,
  NonRetryableError,
  sagaBuilder,
} from "@sagascope/core";
import { eventually, startTestEngine } from "@sagascope/core/internal/testing";
import { afterAll, beforeAll, expect, it } from "vitest";
import { openTestDatabase, type WebTestDatabase } from "../testing/open-test-database.ts";
import { actorAs, callerAs } from "../trpc/testing/caller-as.ts";

const REAL = { dryRun: false, reason: "checked with the bank" };
const succeed = async (): Promise<void> => {};
async function refuse(): Promise<void> {
  throw new NonRetryableError("refused by the depot");
}

const parcel = defineSaga<string>("parcel")
  .step("pack", { invoke: succeed, compensate: refuse })
  .step("label", { invoke: succeed, compensate: refuse })
  .machine();

let isPaying = false;
let finishPayment: () => void;
const paid = new Promise<void>((resolve) => {
  finishPayment = resolve;
});

/** Each instance's input is its subject, which selects the fault. */
const order = sagaBuilder<string>("order")
  .step("pay", {
    async invoke({ context }) {
      if (context.input === "slow") {
        isPaying = true;
        await paid;
      }
      if (context.input === "lost")
        throw Object.assign(new Error("hang up"), { code: "ECONNRESET" });
    },
    compensate: refuse,
  })
  .step("ship", {
    invoke: parcel,
    input: () => "parcel",
    when: ({ context }) => context.input !== "own",
  })
  .step("mail", { invoke: refuse })
  .machine();

let database: WebTestDatabase;
let engine: Engine;
let client: Client;
const api = () => callerAs("responder", database);
const limited = () =>
  callerAs("responder", { ...database, actor: { ...actorAs("responder"), machines: ["order"] } });
const keyOf = (subject: string) => ({ machineId: "order", subject });

function causeAt(subject: string, step: string) {
  return eventually(`the problem at ${step}`, async () => {
    const { diagnosis } = await api().subjects.diagnosis({ subject });
    const cause = diagnosis?.causes[0];
    return diagnosis?.status === "blocked" && cause?.problem.step === step ? cause : undefined;
  });
}

beforeAll(async () => {
  database = await openTestDatabase();
  engine = await startTestEngine(
    database,
    defineProject({ name: "shop", machines: [order, parcel] }),
  );
  client = createClient({ databaseUrl: database.url });
  for (const subject of ["twice", "hidden", "own", "lost"])
    await client.start("order", subject, subject);
  for (const subject of ["twice", "hidden", "own", "lost"])
    await client.result("order", subject).catch(() => undefined);
}, 120_000);
afterAll(async () => {
  await client.close();
  await engine.stop();
  await database.drop();
});

it("a skip that is passed on to a child applies only to the step that its dry run saw", async () => {
  await causeAt("twice", "label");
  const skip = { ...keyOf("twice"), answer: "undone" } as const;
  const seen = (await api().operations.skip(skip)).report?.seen;
  expect((await api().operations.skip({ ...skip, ...REAL, seen })).report?.outcome).toBe(
    "processed",
  );
  await causeAt("twice", "pack");
  for (const how of [{}, REAL]) {
    const { report } = await api().operations.skip({ ...skip, ...how, seen });
    expect(report?.checks).toContainEqual(
      expect.objectContaining({
        code: "target",
        ok: false,
        detail: expect.stringContaining("ada@example.com"),
      }),
    );
    expect(report?.outcome).toBe("refused");
  }
});

it("every command on a dead letter is refused for facts that no longer hold", async () => {
  const { letterId: id = "", actions } = await causeAt("lost", "pay");
  const { deadLetters } = api();
  const seen = actions[0]?.request.target.seen;
  const input = { id, seen, reason: REAL.reason };
  expect((await deadLetters.replay(input)).report?.refusals).toEqual([]);
  const answers = [
    await deadLetters.dryRun(input),
    await deadLetters.replay(input),
    await deadLetters.dryRunResolve({ ...input, answer: "no-effect" }),
    await deadLetters.resolve({ ...input, answer: "no-effect" }),
  ];
  for (const { report } of answers) {
    expect(report?.outcome).toBe("refused");
    expect(report?.checks).toContainEqual(expect.objectContaining({ code: "target", ok: false }));
  }
});

it("a limited role cannot reach a hidden child, whatever machines it names itself", async () => {
  await causeAt("hidden", "label");
  const { diagnosis } = await limited().subjects.diagnosis({ subject: "hidden" });
  expect(diagnosis).toMatchObject({ hiddenMachines: ["parcel"], causes: [{ actions: [] }] });
  const input = { ...keyOf("hidden"), ...REAL, machines: ["order", "parcel"] };
  const { operations } = limited();
  for (const answer of [
    await operations.resume(input),
    await operations.skip({ ...input, answer: "kept" }),
  ]) {
    expect(answer.report?.checks).toContainEqual(
      expect.objectContaining({ code: "role", ok: false }),
    );
    expect(answer.report?.outcome).toBe("refused");
    expect(JSON.stringify(answer)).not.toContain("label");
  }
});

it("a limited role is not told of a hidden child that its saga has not reached", async () => {
  await client.start("order", "slow", "slow");
  await eventually("the slow payment", async () => isPaying);
  for (const subject of ["slow", "lost", "own"]) {
    const { diagnosis } = await limited().subjects.diagnosis({ subject });
    expect(diagnosis?.summary, subject).toMatch(/pay/);
    expect(diagnosis?.summary, subject).not.toMatch(/parcel/);
  }
  const healthy = await limited().subjects.diagnosis({ subject: "slow" });
  expect(healthy.diagnosis?.hiddenMachines).toEqual(["parcel"]);
  finishPayment();
});

it("a limited role's bulk resume is refused only if it could reach a hidden child", async () => {
  const { instanceJobs } = limited();
  const select = async (subject: string) => {
    const { id, hash } = await instanceJobs.preview({
      machine: "order",
      subjects: [subject],
      action: { kind: "resume" },
    });
    return { selectionId: id, hash, reason: REAL.reason };
  };
  const hidden = await select("hidden");
  await expect(instanceJobs.dryRun(hidden)).rejects.toThrow("includes the machine 'parcel'");
  await expect(instanceJobs.start(hidden)).rejects.toThrow("includes the machine 'parcel'");
  await expect(api().instanceJobs.dryRun(hidden)).resolves.toMatchObject({ dryRun: true });
  await expect(instanceJobs.dryRun(await select("own"))).resolves.toMatchObject({ dryRun: true });
});

it("a limited role's repair of its own step is reported as a success", async () => {
  const { operations } = limited();
  const { commandId: id } = await operations.skip({ ...keyOf("own"), ...REAL, answer: "kept" });
  const status = await eventually("the repair's end", async () => {
    const { repair } = await operations.command({ id });
    return repair?.status === "running" ? undefined : repair?.status;
  });
  expect(status).toBe("succeeded");
});
