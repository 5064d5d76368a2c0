import { describe, expect, it } from "vitest";
import { assign, createMachine, fromPromise } from "xstate";
import { choreographyOfProject } from "../choreography/choreography-of-project.ts";
import { createLetterCapture } from "../dead-letters/redacting-capture.ts";
import { createEnvelope } from "../envelope/create-envelope.ts";
import type { JsonObject } from "../kernel/json.ts";
import { defineSaga } from "../sagas/define-saga.ts";
import { deploy, sent, started } from "../testing/fixtures/sagas/deploy-machine.ts";
import { createMemoryEngine } from "../testing/kit/memory-engine.ts";
import { defineProject } from "./define-project.ts";
import { fromXState } from "./from-xstate.ts";
import type { MachineDefinition, ServicePolicy } from "./project.ts";
import { systemDocumentOf } from "./project-documents.ts";
import { projectWarningsOf } from "./project-warnings.ts";

const projectOf = (machine: MachineDefinition) => defineProject({ name: "p", machines: [machine] });
const envelope = (id: string, subject: string, data: JsonObject) =>
  createEnvelope({ id, subject, data, type: "xsm.m.ADD", source: "test" });

function counter(version: string, event = "ADD", meta: object = {}): MachineDefinition {
  return {
    chart: { id: "m", version, meta, context: { count: 0 }, on: { [event]: { actions: "add" } } },
    logic: { actions: { add: assign({ count: ({ context }) => context.count + 1 }) } },
  };
}

describe("a version under 'previous'", () => {
  it("keeps its routes, and the versions that it lists itself", async () => {
    const second = { ...counter("2", "BUMP"), previous: [counter("1")] };
    const engine = deploy(
      { ...counter("3", "TICK"), previous: [second] },
      await started(counter("1")),
    );
    await engine.handle(envelope("e-1", "s", {}));

    expect((await engine.findInstance("m", "s"))?.context).toEqual({ count: 1 });
    expect(choreographyOfProject(engine.project).unhandled.map(({ event }) => event)).not.toContain(
      "ADD",
    );
    expect(Object.keys(Object(systemDocumentOf(engine.project).components).messages)).toEqual(
      expect.arrayContaining(["xsm.m.ADD", "xsm.m.BUMP", "xsm.m.TICK"]),
    );
  });

  it("keeps its dedupKey", async () => {
    const first: MachineDefinition = { ...counter("1"), dedupKey: ({ data }) => Object(data).ref };
    const before = await started(first);
    await before.handle(envelope("e-1", "s", { ref: "a" }));
    const engine = deploy({ ...counter("2"), previous: [first] }, before);
    await engine.client.start("m", "new");
    const outcomes = [];
    for (const [at, subject] of ["s", "new", "new"].entries())
      outcomes.push(await engine.handle(envelope(`again-${at}`, subject, { ref: "a" })));

    expect(outcomes).toEqual(["duplicate", "processed", "processed"]);
  });

  it("validates its instances' events against its own schemas", async () => {
    const needing = (version: string, field: string) =>
      counter(version, "ADD", { schemas: { ADD: { required: [field] } } });
    const { database, clock } = await started(needing("1", "euros"));
    const project = defineProject({
      name: "p",
      machines: [{ ...needing("2", "cents"), previous: [needing("1", "euros")] }],
      routes: [{ topic: "in", type: "xsm.m.ADD", machine: "m", validate: true }],
    });
    const engine = createMemoryEngine(project, { database, clock });

    expect(await engine.handle(envelope("e-1", "s", { euros: 1 }))).toBe("processed");
    expect(await engine.handle(envelope("e-2", "s", { cents: 1 }))).toBe("dead_lettered:corrupt");
    expect(await engine.handle(envelope("e-3", "new", { euros: 1 }))).toBe("dead_lettered:corrupt");
  });

  it("keeps its classes and its topic, also for the events that its actors emit", async () => {
    class Price {
      cents = 5;
    }
    const machine = createMachine({
      id: "m",
      version: "1",
      context: { price: new Price() },
      initial: "open",
      states: {
        open: {
          on: { GO: { guard: ({ context }) => context.price instanceof Price, target: "paying" } },
        },
        paying: { invoke: { src: fromPromise(async ({ emit }) => emit({ type: "paid" })) } },
      },
    });
    const first = fromXState(machine, { classes: [Price], topic: "payments" });
    const engine = deploy({ ...counter("2"), previous: [first] }, await started(first));
    await sent(engine, "GO");

    expect(await engine.inspect.events()).toContainEqual(
      expect.objectContaining({ type: "paid", topic: "payments" }),
    );
    expect(engine.project.topics.map(({ name }) => name)).toContain("payments");
  });

  it("keeps its data masked, omitted and searchable", () => {
    const first = {
      ...counter("1"),
      redactKeys: ["diagnosis"],
      redaction: { extraKeys: ["salary"], emails: true },
      includeSnapshot: false,
      searchable: ["customer"],
    };
    const redaction = { keys: ["grade"], allowedKeys: ["salary"] };
    const project = projectOf({
      ...counter("2"),
      redaction,
      searchable: ["buyer"],
      previous: [first],
    });
    const capture = createLetterCapture(project, undefined);
    const secrets = {
      diagnosis: "flu",
      salary: "high",
      grade: "B",
      password: "x",
      to: "a@example.com",
    };

    expect(capture.redact({ ...secrets, buyer: "Mara" }, "m").paths).toEqual(
      Object.keys(secrets).map((key) => expect.stringContaining(key)),
    );
    expect(capture.omitsSnapshot?.("m")).toBe(true);
    expect(project.machines[0]?.searchable).toEqual(["buyer", "customer"]);
  });
});

describe("the limits of a version under 'previous'", () => {
  const ONE = { concurrency: 1 };
  const perField = (field: string): ServicePolicy => ({
    perKey: { key: ({ context }) => context.input[field].id, ...ONE },
  });

  it.each([
    ["the step was renamed", ONE, "transfer", ONE, 1, 1],
    ["the step was replaced by one without a limit", ONE, "transfer", {}, 1, 0],
    ["the new version has no limit", ONE, "pay", {}, 1, 0],
    ["the key is in another field", perField("tenant"), "pay", perField("account"), 2, 0],
    ["the new version has another limit", ONE, "pay", { concurrency: 3 }, 3, 1],
    ["its instances lack the new version's key", {}, "pay", perField("account"), 1, 0],
  ])("bound its calls when %s", async (_when, policy, step, newPolicy, peak, warnings) => {
    const inFlight: number[] = [];
    let ended = 0;
    const invoke = async (): Promise<void> => {
      inFlight.push(inFlight.length + 1 - ended);
      await before.clock.sleep(100);
      ended += 1;
    };
    const saga = (version: string, name: string, limits: ServicePolicy) => ({
      ...defineSaga("m", { version })
        .waitFor("go", { event: "GO" })
        .step(name, { invoke })
        .machine(),
      services: { [name]: limits },
    });
    const before = deploy(saga("1", "pay", policy));
    const subjects = [..."abcdef"];
    for (const [at, subject] of subjects.entries())
      await before.client.start("m", subject, { tenant: { id: at % 2 } });
    await before.runUntilQuiet();
    const engine = deploy(
      { ...saga("2", step, newPolicy), previous: [saga("1", "pay", policy)] },
      before,
    );
    for (const subject of subjects) await engine.client.send("m", subject, { type: "GO" });
    await engine.advance(10_000);

    expect([Math.max(...inFlight), ended]).toEqual([peak, subjects.length]);
    expect(projectWarningsOf(engine.project)).toHaveLength(warnings);
  });
});
