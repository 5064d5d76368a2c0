import { describe, expect, it } from "vitest";
import { decodeEnvelope } from "../../envelope/decode-envelope.ts";
import { parseTagged, stringifyTagged } from "../../kernel/json-text.ts";
import type { EditStep } from "../../operations/letters/letter-edit.ts";
import { defineProject } from "../../projects/define-project.ts";
import type { ProjectDefinition } from "../../projects/project.ts";
import { revisionHashOf } from "../../projects/revision-hash.ts";
import { eventWithData } from "../../testing/fixtures/inputs/json-samples.ts";
import { tillProject } from "../../testing/fixtures/sagas/till-project.ts";
import { createMemoryEngine, type MemoryEngine } from "../../testing/kit/memory-engine.ts";

const ID = "1234567890123456789";
const ROUTE = { topic: "commands", type: "pay", machine: "till", event: "PAY" };
const KEYED = { routes: [{ ...ROUTE, keyFrom: "/data/n" }] };
const projectWith = (changes: Partial<ProjectDefinition> = {}) =>
  defineProject({ ...tillProject({ isBroken: false }), ...changes });

async function replay(engine: MemoryEngine, edit: readonly EditStep[]) {
  const [letter] = await engine.openLetters();
  const request = {
    kind: "replay" as const,
    letterId: letter?.id ?? "",
    edit,
    dryRun: false,
    reason: "fixed",
  };
  const id = engine.request(request);
  await engine.runUntilQuiet();
  return (await engine.inspect.findCommand(id))?.result;
}

describe("an event whose data contains a 64-bit id", () => {
  it("passes an integer schema and reaches the chart without losing precision", async () => {
    const schemas = { pay: { type: "object", properties: { n: { type: "integer" } } } };
    const engine = createMemoryEngine(
      projectWith({ schemas, routes: [{ ...ROUTE, validate: true }] }),
    );
    expect(await engine.handle(eventWithData(`{"n":${ID}}`))).toBe("processed");
    expect((await engine.findInstance("till", "s"))?.context).toEqual({ coins: [ID] });
    expect(await engine.handle(eventWithData(`{"n":${ID}}`))).toBe("duplicate");
    expect(await engine.handle(eventWithData('{"n":1234567890123456788}'))).toBe(
      "dead_lettered:idempotency_mismatch",
    );
  });

  it("is recognized as a duplicate of an earlier copy in which the id was rounded", async () => {
    const sent = eventWithData(`{"n":${ID}}`);
    // The exponent form is read as a double, so its fingerprint is the one that earlier versions stored.
    for (const rounded of [
      eventWithData(`{"n":${Number(ID).toExponential()}}`),
      decodeEnvelope(sent),
    ]) {
      const engine = createMemoryEngine(projectWith());
      await engine.handle(rounded);
      expect(await engine.handle(sent)).toBe("duplicate");
    }
  });

  it("keeps the id as an exact number when it is dead-lettered, edited and replayed", async () => {
    const engine = createMemoryEngine(projectWith());
    await engine.handle(eventWithData(`{"n":${ID},"password":${ID},"counterfeit":true}`));
    expect(stringifyTagged((await engine.openLetters())[0]?.envelope)).toContain(
      `"n":${ID},"password":"***"`,
    );
    const report = await replay(engine, [
      { op: "replace", path: "/data/counterfeit", value: parseTagged(`-${ID}`) },
    ]);
    expect(stringifyTagged(report)).toContain(`"after":-${ID}`);
    expect((await engine.findInstance("till", "s"))?.context).toEqual({ coins: [ID] });
  });
});

describe("a route's keyFrom option", () => {
  it("selects the instance by a field of the event, and is named in the error when that field is missing", async () => {
    const engine = createMemoryEngine(projectWith(KEYED));
    await engine.handle(eventWithData(`{"n":${ID}}`, { subject: undefined }));
    expect((await engine.findInstance("till", ID))?.revision).toBe(1);
    expect(await engine.handle(eventWithData("{}"))).toBe("dead_lettered:corrupt");
    expect((await engine.openLetters())[0]?.errors[0]?.message).toContain("keyFrom");
  });

  it("causes a replay to be refused if an edit changes the instance key", async () => {
    const engine = createMemoryEngine(projectWith(KEYED));
    await engine.handle(eventWithData('{"n":1,"counterfeit":true}'));
    expect(await replay(engine, [{ op: "replace", path: "/data", value: { n: 2 } }])).toMatchObject(
      { refusals: [expect.stringContaining("keyFrom")] },
    );
    expect(await replay(engine, [{ op: "replace", path: "/data", value: { n: 1 } }])).toMatchObject(
      { outcome: "processed" },
    );
  });

  it("is rejected if its path is invalid, and changes the project's revision hash when set", () => {
    expect(() => projectWith({ routes: [{ ...ROUTE, keyFrom: "/n" }] })).toThrow(
      "routes[0].keyFrom",
    );
    const topics = projectWith().topics.map((topic) => ({ ...topic, keyFrom: "partitionkey" }));
    expect(new Set([{}, KEYED, { topics }].map(projectWith).map(revisionHashOf)).size).toBe(3);
  });
});

it("services get an idempotency key that is valid in an HTTP header, whatever characters the subject contains", async () => {
  const keys: unknown[] = [];
  const chart = {
    id: "till",
    initial: "open",
    states: {
      open: { on: { PAY: "busy" } },
      busy: { invoke: { id: "charge", src: "charge", onDone: "open" } },
    },
  };
  const charge = async (call: { idempotencyKey: string }) =>
    keys.push(new Headers({ key: call.idempotencyKey }).get("key"));
  const engine = createMemoryEngine(
    projectWith({ machines: [{ chart, logic: { services: { charge } } }] }),
  );
  for (const subject of ["order 8%", "заказ-8", "заказ-9"])
    await engine.handle(eventWithData("{}", { subject }));
  await engine.runUntilQuiet();
  expect(new Set(keys).size).toBe(3);
  expect(keys).toContain("till/order 8%/charge/1");
});
