import { describe, expect, it } from "vitest";
import { createEnvelope } from "../../../packages/core/src/envelope/create-envelope.ts";
import { StoreUnavailableError } from "../../../packages/core/src/kernel/errors.ts";
import type { ReplayReport } from "../../../packages/core/src/operations/letters/replay-report.ts";
import { defineProject, type Project } from "../../../packages/core/src/projects/define-project.ts";
import {
  createMemoryEngine,
  type MemoryEngine,
} from "../../../packages/core/src/testing/kit/memory-engine.ts";

/** A fake destination that throws `problem` if it is set, and otherwise records what it receives. */
interface FakeDestination {
  problem: Error | undefined;
  readonly taken: string[];
}

const take = (destination: FakeDestination, ids: readonly string[]) => {
  if (destination.problem !== undefined) throw destination.problem;
  destination.taken.push(...ids);
};

function relayProject(destination: FakeDestination): Project {
  return defineProject({
    name: "app",
    topics: [{ name: "events", onUnknown: "ignore" }],
    machines: [],
    routes: [],
    relays: [
      {
        name: "to-broker",
        topic: "events",
        attemptsMax: 1,
        publish: async ({ envelope }) => take(destination, [JSON.parse(envelope).id]),
      },
    ],
  });
}

function feedProject(destination: FakeDestination): Project {
  return defineProject({
    name: "app",
    topics: [{ name: "events", onUnknown: "ignore" }],
    machines: [],
    routes: [],
    feeds: [
      {
        name: "far",
        topic: "events",
        onPoison: { kind: "dead_letter", afterFailures: 1 },
        sink: async (batch) =>
          take(
            destination,
            batch.map(({ id, position }) => `${id}@${position}`),
          ),
      },
    ],
  });
}

interface Case {
  readonly engine: MemoryEngine;
  readonly far: FakeDestination;
  readonly letterId: string;
  ask(request: { dryRun: boolean; reason?: string; force?: boolean }): Promise<ReplayReport>;
}

/** Set up one dead-lettered event whose destination has since recovered. */
async function deadLettered(makeProject: (destination: FakeDestination) => Project): Promise<Case> {
  const far: FakeDestination = { problem: new Error("schema 17 is not known here"), taken: [] };
  const engine = createMemoryEngine(makeProject(far));
  const envelope = createEnvelope({ type: "t", source: "/app", id: "e-1", subject: "s" });
  await engine.publish("events", envelope);
  await engine.runUntilQuiet();
  await engine.runFeeds();
  const [letter] = await engine.openLetters();
  if (letter === undefined) throw new Error("it was not dead-lettered");
  far.problem = undefined;
  return {
    engine,
    far,
    letterId: letter.id,
    async ask(request) {
      const id = engine.request({ kind: "replay", letterId: letter.id, ...request });
      await engine.runUntilQuiet();
      return (await engine.inspect.findCommand(id))?.result as unknown as ReplayReport;
    },
  };
}

const REAL = { dryRun: false, reason: "the schema is there now" };

describe.each([
  ["a relay", relayProject, "e-1", "relay 'to-broker'"],
  ["a feed", feedProject, "e-1@1", "feed 'far'"],
])("the dead letter of %s", (_name, makeProject, sentId, name) => {
  it("is not sent to the destination in a dry run [RPL-01]", async () => {
    const { ask, far, engine } = await deadLettered(makeProject);
    const report = await ask({ dryRun: true });

    expect(report).toMatchObject({ dryRun: true, outcome: "processed", refusals: [] });
    expect(report.checks).toMatchObject([{ code: "destination", name: "Destination", ok: true }]);
    expect(report.checks[0]?.detail).toContain(name);
    expect(far.taken).toEqual([]);
    expect(await engine.openLetters()).toHaveLength(1);
    expect(await engine.inspect.audit()).toEqual([]);
  });

  it("is resent exactly once by a replay, which is audited", async () => {
    const { ask, far, engine, letterId } = await deadLettered(makeProject);

    expect(await ask(REAL)).toMatchObject({ dryRun: false, outcome: "processed" });

    expect(far.taken).toEqual([sentId]);
    expect(await engine.openLetters()).toEqual([]);
    expect((await engine.inspect.audit()).at(-1)).toMatchObject({
      action: "replay",
      target: `dead letter ${letterId}`,
      outcome: "processed",
      reason: REAL.reason,
    });

    const again = await ask(REAL);
    expect(again).toMatchObject({ outcome: "refused" });
    expect(again.refusals[0]).toContain("the dead letter is resolved");
    expect(far.taken).toEqual([sentId]);
    expect(await ask({ ...REAL, force: true })).toMatchObject({ outcome: "processed" });
    expect(far.taken).toEqual([sentId, sentId]);
  });

  it("gains an occurrence and stays open when the destination rejects it again", async () => {
    const { ask, far, engine, letterId } = await deadLettered(makeProject);
    far.problem = new Error("schema 18 is not known here");

    expect(await ask(REAL)).toMatchObject({
      outcome: "dead_lettered",
      error: { name: "Error", message: "schema 18 is not known here" },
    });

    expect(await engine.openLetters()).toMatchObject([{ id: letterId, occurrences: 2 }]);
    expect((await engine.inspect.audit()).at(-1)).toMatchObject({ outcome: "dead_lettered" });
    far.problem = undefined;
    expect(await ask(REAL)).toMatchObject({ outcome: "processed" });
  });

  it("keeps its occurrence count unchanged when a replay finds the destination unreachable", async () => {
    const { ask, far, engine } = await deadLettered(makeProject);
    const cause = Object.assign(new Error("connect ECONNREFUSED"), { code: "ECONNREFUSED" });
    far.problem = new StoreUnavailableError("publish", { cause });

    const report = await ask(REAL);
    expect(report).toMatchObject({ outcome: "refused" });
    expect(report.refusals[0]).toContain(`${name} cannot be reached`);
    expect(await engine.openLetters()).toMatchObject([{ occurrences: 1 }]);
    expect((await engine.inspect.audit()).at(-1)).toMatchObject({ outcome: "refused" });
  });

  it("stays open with an unknown outcome if a replay's error does not prove that nothing was sent", async () => {
    const { ask, far, engine } = await deadLettered(makeProject);
    far.problem = new StoreUnavailableError("publish");

    expect(await ask(REAL)).toMatchObject({ outcome: "unknown" });
    expect(await engine.openLetters()).toMatchObject([{ occurrences: 1 }]);
  });

  it("cannot be replayed once the project no longer declares the destination", async () => {
    const { engine, letterId } = await deadLettered(makeProject);
    const bare = defineProject({
      name: "app",
      topics: [{ name: "events", onUnknown: "ignore" }],
      machines: [],
      routes: [],
    });
    const { database, clock } = engine;
    const next = createMemoryEngine(bare, { database, clock, workerId: "next" });
    clock.advance(60_000); // so that the first worker's leases expire
    const id = next.request({ kind: "replay", letterId, dryRun: true });
    await next.runUntilQuiet();
    const report = (await next.inspect.findCommand(id))?.result;
    expect(report).toMatchObject({
      outcome: "refused",
      refusals: [expect.stringMatching(/is no longer declared/)],
    });
  });
});
