import { describe, expect, it } from "vitest";
import { CommitConflictError, SHARD_LEASE } from "../../../packages/core/src/ports/errors.ts";
import { ifUnchanged } from "../../../packages/core/src/ports/family-members.ts";
import type {
  MemberKey,
  Settlement,
  StepCommit,
} from "../../../packages/core/src/ports/step-commit.ts";
import {
  commitOf,
  effectWrite,
  instanceWrite,
  letterOf,
  timerWrite,
} from "../../../packages/core/src/testing/fixtures/stores/commit-makers.ts";
import {
  CONTRACT_LEASE_MS,
  contractBench,
  type EngineContractOptions,
  joinAs,
} from "../../../packages/core/src/testing/fixtures/stores/contract-stores.ts";

const keyOf = (subject: string, callKey?: string): MemberKey => ({
  machineId: "order",
  subject,
  callKey,
});
const OWN = keyOf("o-1");
const UNKNOWN = { source: "effect", reason: "unknown_outcome" } as const;

/** The contract of `LaneStore.findMembers` and of a commit's conditions. */
export function familyMembersContract(options: EngineContractOptions): void {
  describe("a commit that depends on the members of a family", () => {
    const bench = contractBench(options);
    const commit = (...commits: StepCommit[]) => bench().stores.lanes.commit(commits);
    const read = async (...keys: MemberKey[]) => await bench().stores.lanes.findMembers(keys);
    const step = (subject: string, revision: number, extra: Partial<StepCommit> = {}) =>
      commitOf(subject, [], { instance: instanceWrite(bench().chartId, revision), ...extra });
    const start = async (subject: string) => {
      const effects = [effectWrite("a"), effectWrite("b")];
      const [a, b] = (await commit(step(subject, 1, { effects }))).effects;
      if (a === undefined || b === undefined) throw new Error("the calls were not created");
      return { a, b };
    };
    const settle = (settlement: Settlement) => commit(commitOf("o-1", [settlement]));
    const expectConflict = (...commits: StepCommit[]) =>
      expect(commit(...commits)).rejects.toBeInstanceOf(CommitConflictError);

    it("reads each member as the other reads do, and for an ancestor only its calls with one key", async () => {
      const { stores } = bench();
      const { a } = await start("o-1");
      const context = { note: "a\0b" };
      const effects = [
        effectWrite("c", { revision: 2, call: { ...a.call, context } }),
        effectWrite("mail", { revision: 2, kind: "action" }),
      ];
      const deadLetters = [letterOf("l-1", { ...UNKNOWN, effectId: a.id })];
      await commit(step("o-1", 2, { effects, deadLetters, timers: [timerWrite("t")] }));

      const [missing, own, above] = await read(keyOf("o-2"), OWN, keyOf("o-1", a.idempotencyKey));

      expect(missing).toMatchObject({ subject: "o-2", instance: undefined, version: "" });
      expect(own?.instance).toEqual((await stores.lanes.load([OWN], [])).instance(OWN));
      expect(own?.work).toEqual(await stores.commands.findWork(OWN));
      expect(own?.work.calls[2]?.call.context).toEqual(context);
      expect(own?.work.letters).toEqual([await stores.commands.findLetter("l-1")]);
      expect(own?.past?.calls.map(({ ref }) => ref)).toEqual(["a", "b", "c"]);
      expect(own?.actions.map(({ ref }) => ref)).toEqual(["mail"]);
      expect(own?.past?.letters).toEqual(await stores.lanes.findPastLetters(OWN));
      expect(above?.work).toEqual({ calls: own?.work.calls.slice(0, 1), timers: [], letters: [] });
    });

    it("fails after each late result, finding, dead letter and answer, although the revision is the same", async () => {
      const { effects } = bench().stores;
      const { a, b } = await start("o-1");
      const deadLetters = [letterOf("l-1", UNKNOWN)];
      const changes = [
        () => effects.recordLateAnswer(a.id, { output: 1 }),
        () => effects.recordLateAnswer(a.id, { output: 1 }),
        () => effects.recordLookup(a.id, "nothing"),
        () => effects.recordLookup(a.id, "applied"),
        () => settle({ kind: "effect-dead", effectId: b.id, token: b.token, errors: [] }),
        () => settle({ kind: "effect-cut", effectId: b.id, status: "dead" }),
        () => commit(commitOf("o-1", [], { deadLetters })),
        () => settle({ kind: "letter-sent", letterId: "l-1", occurrence: 1 }),
        () => settle({ kind: "letter-resolved", letterId: "l-1", resolution: "resolved" }),
        () => commit(commitOf("o-1", [], { deadLetters })),
      ];
      for (const change of changes) {
        const planned = ifUnchanged(commitOf("o-1"), await read(OWN));
        await commit(planned);
        await change();
        await expectConflict(planned);
      }
    });

    it("does not notice a call's ordinary progress, or the dead letter of an event", async () => {
      const { a, b } = await start("o-1");
      const planned = ifUnchanged(step("o-1", 2), await read(OWN));
      await bench().stores.effects.rescheduleEffect(a, 0, []);
      await settle({ kind: "effect-done", effectId: b.id, token: b.token, output: 1 });
      await commit(commitOf("o-1", [], { deadLetters: [letterOf("l-1")] }));
      await commit(planned);
      expect(await read(OWN)).toMatchObject([{ instance: { revision: 2 } }]);
    });

    it("fails after a step of its instance, an ancestor or a troubled descendant, but not of a running one", async () => {
      for (const subject of ["root", "o-1", "troubled", "running"]) await start(subject);
      const deadLetters = [letterOf("l-1", { ...UNKNOWN, subject: "troubled" })];
      await commit(commitOf("troubled", [], { deadLetters }));
      const family = [keyOf("root", "key"), OWN, keyOf("troubled"), keyOf("running")];
      for (const { subject } of family) {
        const planned = ifUnchanged(commitOf("o-1"), await read(...family));
        await commit(step(subject, 2));
        await (subject === "running" ? commit(planned) : expectConflict(planned));
      }
    });

    it("fails if the dead letter that its command names has changed", async () => {
      const deadLetters = [letterOf("l-1")];
      await commit(commitOf("o-1", [], { deadLetters }));
      const changes = [
        () => commit(commitOf("o-1", [], { deadLetters })),
        () => settle({ kind: "letter-resolved", letterId: "l-1", resolution: "resolved" }),
      ];
      for (const change of changes) {
        const letter = await bench().stores.commands.findLetter("l-1");
        const planned = ifUnchanged(commitOf("o-1"), [], { letter });
        await commit(planned);
        await change();
        await expectConflict(planned);
      }
    });

    it("is written for only one of a parent's and a child's repairs, whether they share a transaction or race", async () => {
      const { a } = await start("root");
      await start("o-1");
      const repair = async (subject: string, ...family: MemberKey[]) => {
        const deadLetters = [letterOf(`l-${subject}`, { ...UNKNOWN, subject })];
        return ifUnchanged(commitOf(subject, [], { deadLetters }), await read(...family));
      };
      for (let round = 0; round < 10; round += 1) {
        const ofParent = await repair("root", keyOf("root"), OWN);
        const ofChild = await repair("o-1", keyOf("root", a.idempotencyKey), OWN);
        await expectConflict(ofParent, ofChild);
        const outcomes = await Promise.allSettled([commit(ofParent), commit(ofChild)]);
        expect(outcomes.filter(({ status }) => status === "fulfilled")).toHaveLength(1);
      }
    });

    it("shares a transaction with the repair of a sibling", async () => {
      const repairs: StepCommit[] = [];
      await start("root");
      for (const subject of ["o-1", "o-2"]) {
        await start(subject);
        const line = await read(keyOf("root", subject), keyOf(subject));
        repairs.push(ifUnchanged(step(subject, 2), line));
      }
      await commit(...repairs);
      expect((await read(OWN, keyOf("o-2"))).map((one) => one.instance?.revision)).toEqual([2, 2]);
    });

    it("fails once its command's shard has moved, and the new owner can then claim the command", async () => {
      const { stores, under, shards } = bench();
      const target = { machineId: "order", subject: "o-1" };
      const action = { kind: "cancel" } as const;
      const request = { project: "contract", kind: "instance", target, action } as const;
      const id = await under.requestCommand({ ...request, dryRun: false, reason: "r", actor: "a" });
      const claimAndCommit = async ({ commands, lanes } = stores) => {
        const [command] = await commands.claimCommands(shards, 1);
        expect(command?.id).toBe(id);
        return () => lanes.commit([ifUnchanged(commitOf("o-1"), [], { fence: command?.fence })]);
      };
      const ofFirst = await claimAndCommit();
      await ofFirst();
      await under.passTime(CONTRACT_LEASE_MS + 1);
      const second = await joinAs(under, "second");

      await expect(ofFirst()).rejects.toMatchObject({ what: SHARD_LEASE });
      await stores.commands.releaseCommand(id);
      // The first worker has not noticed yet that the shard has moved.
      await expect((await claimAndCommit())()).rejects.toMatchObject({ what: SHARD_LEASE });
      await stores.commands.releaseCommand(id);
      await (await claimAndCommit(second.stores))();
    });
  });
}
