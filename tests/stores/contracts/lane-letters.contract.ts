import { describe, expect, it } from "vitest";
import {
  commitOf,
  effectWrite,
  letterOf,
} from "../../../packages/core/src/testing/fixtures/stores/commit-makers.ts";
import {
  contractBench,
  type EngineContractOptions,
} from "../../../packages/core/src/testing/fixtures/stores/contract-stores.ts";

const error = (message: string, attempt = 1) => ({
  name: "Error",
  message,
  at: "2026-01-01T00:00:00.000Z",
  attempt,
});

/** The contract for dead letters: one per work item, which counts its occurrences. */
export function laneLettersContract(options: EngineContractOptions): void {
  describe("dead letters", () => {
    const bench = contractBench(options);
    const write = (...letters: readonly ReturnType<typeof letterOf>[]) =>
      bench().stores.lanes.commit([commitOf("o-1", [], { deadLetters: letters })]);
    const letters = () => bench().under.inspect.letters();

    it("are reopened with a higher occurrence count when the same work is dead-lettered again", async () => {
      await write(letterOf("l-1"));
      await bench().stores.lanes.commit([
        commitOf("o-1", [{ kind: "letter-resolved", letterId: "l-1", resolution: "replayed" }]),
      ]);
      expect(await letters()).toMatchObject([{ resolution: "replayed" }]);
      await write(letterOf("l-2", { workKey: "envelope:l-1", reason: "corrupt", attempts: 1 }));

      const [letter, ...others] = await letters();

      expect(others).toEqual([]);
      expect(letter).toMatchObject({ id: "l-1", reason: "corrupt", attempts: 1, occurrences: 2 });
      expect(letter?.resolution).toBeUndefined();
    });

    it("stay separate for subjects that share an event id, and each counts its own occurrences", async () => {
      const of = (id: string, subject: string) =>
        letterOf(id, { workKey: "envelope:pay", subject });
      await write(of("l-1", "o-1"), of("l-2", "o-2"));
      await write(of("l-3", "o-3"), of("l-4", "o-2"), of("l-5", "o-2"), of("l-6", "o-1"));

      const found = (await letters()).map(({ id, subject, occurrences }) => [
        id,
        subject,
        occurrences,
      ]);

      expect(found.toSorted()).toEqual([
        ["l-1", "o-1", 2],
        ["l-2", "o-2", 3],
        ["l-3", "o-3", 1],
      ]);
    });

    it("do not count a redelivered imported message twice, and stay open if they recur during a replay", async () => {
      const deliver = (id: string, isFirst = false) =>
        write(letterOf("l-1", { source: "external", delivery: { id, isFirst } }));
      const resolve = (occurrences: number) =>
        bench().stores.lanes.commit([
          commitOf("o-1", [
            { kind: "letter-resolved", letterId: "l-1", resolution: "replayed", occurrences },
          ]),
        ]);
      for (const id of ["a", "a", "b", "a"]) await deliver(id);
      await resolve(1);
      expect((await letters())[0]?.resolution).toBeUndefined();
      await resolve(2);
      await deliver("b");
      expect(await letters()).toMatchObject([{ occurrences: 2, resolution: "replayed" }]);
      await deliver("b", true);
      expect(await letters()).toMatchObject([{ occurrences: 3 }]);
    });

    it("keep their first resolution, unless a forced replay compensates one that an operator resolved", async () => {
      await write(letterOf("l-1"));
      const resolutions: unknown[] = [];
      for (const resolution of ["resolved", "replayed", "compensated", "resolved"]) {
        await bench().stores.lanes.commit([
          commitOf("o-1", [{ kind: "letter-resolved", letterId: "l-1", resolution }]),
        ]);
        resolutions.push((await letters())[0]?.resolution);
      }
      expect(resolutions).toEqual(["resolved", "resolved", "compensated", "compensated"]);
    });

    it("are purged after their retention period with an audit entry, but open ones only if that is configured", async () => {
      const { stores, under } = bench();
      await write(letterOf("l-1"), letterOf("l-2"), letterOf("l-3", { project: "another" }));
      await stores.lanes.commit([
        commitOf("o-1", [{ kind: "letter-resolved", letterId: "l-1", resolution: "replayed" }]),
      ]);
      const ids = async () => (await letters()).map(({ id }) => id).sort();
      expect(await stores.upkeep.purgeLetters({ resolvedMs: 60_000 })).toBe(0);
      await under.passTime(61_000);
      expect(await stores.upkeep.purgeLetters({ resolvedMs: 60_000 })).toBe(1);
      expect(await ids()).toEqual(["l-2", "l-3"]);
      expect(await stores.upkeep.purgeLetters({ unresolvedMs: 60_000 })).toBe(1);
      expect(await ids()).toEqual(["l-3"]);
      const purged = {
        actor: "sagascope",
        action: "purge",
        target: "dead letters",
        outcome: "purged",
      };
      expect(await under.inspect.audit()).toMatchObject([purged, purged]);
    });

    it("are separate per project, consumer and work key", async () => {
      await write(
        letterOf("l-1"),
        letterOf("l-2"),
        letterOf("l-3", { workKey: "envelope:l-1", consumer: "audit" }),
        letterOf("l-4", { workKey: "envelope:l-1", project: "another" }),
      );
      expect((await letters()).map(({ id }) => id).sort()).toEqual(["l-1", "l-2", "l-3", "l-4"]);
    });

    it("can be looked up only within their project, and include the encrypted original payload", async () => {
      await write(letterOf("l-1"), letterOf("l-2", { project: "another" }));
      const { commands } = bench().stores;

      const found = await commands.findLetter("l-1");

      expect(found).toMatchObject({
        id: "l-1",
        consumer: "order",
        workKey: "envelope:l-1",
        reason: "max_attempts",
        redactedPaths: ["/data/card"],
        redactedEnvelope: { id: "l-1" },
        occurrences: 1,
      });
      expect([...(found?.sealed ?? [])]).toEqual([1, 2, 3]);
      expect(found?.resolvedAt).toBeUndefined();
      expect(await commands.findLetter("l-2")).toBeUndefined();
      expect(await commands.findLetter("none")).toBeUndefined();
    });

    it.each([
      ["error.platform.undo", []],
      ["after.500", ["the last one"]],
    ])(
      "from a dead-letter state entered on %s list the failed calls' errors, oldest first, then their own errors %j [SAG-24]",
      async (eventType, own) => {
        const {
          effects: [first, second],
        } = await bench().stores.lanes.commit([
          commitOf("o-1", [], { effects: [effectWrite("charge"), effectWrite("undo")] }),
          commitOf("o-2", [], { effects: [effectWrite("charge")] }),
        ]);
        const fail = (effect: typeof first, message: string) => ({
          kind: "effect-failed" as const,
          effectId: effect?.id ?? "",
          token: effect?.token ?? "",
          errors: [error(message)],
        });
        await bench().stores.lanes.commit([commitOf("o-1", [fail(first, "card declined")])]);
        const state = letterOf("l-1", {
          source: "state",
          eventType,
          errors: [error("the last one")],
        });
        await bench().stores.lanes.commit([
          commitOf("o-1", [fail(second, "warehouse down")], { deadLetters: [state] }),
        ]);

        const [letter] = await letters();

        expect(letter?.errors.map(({ message }) => message)).toEqual([
          "card declined",
          "warehouse down",
          ...own,
        ]);
      },
    );

    it("from a dead-letter state list only their own errors when the instance has no failed calls", async () => {
      await write(letterOf("l-1", { source: "state", errors: [error("own")] }));
      expect((await letters())[0]?.errors).toMatchObject([{ message: "own" }]);
    });

    it("of a service call can be resolved by the call's id, with the given resolution", async () => {
      await write(letterOf("l-1", { workKey: "effect:7", source: "effect" }), letterOf("l-2"));
      await bench().stores.lanes.commit([
        commitOf("o-1", [
          { kind: "letters-of-effect-resolved", effectId: "7", resolution: "skipped" },
        ]),
      ]);
      const resolutions = (await letters()).map(({ id, resolution }) => [id, resolution]);
      expect(resolutions.sort()).toEqual([
        ["l-1", "skipped"],
        ["l-2", undefined],
      ]);
    });
  });
}
