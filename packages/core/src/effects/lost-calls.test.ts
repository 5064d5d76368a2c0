import { describe, expect, it } from "vitest";
import { StoreUnavailableError } from "../kernel/errors.ts";
import type { EffectStore } from "../ports/engine-store.ts";
import type { EngineStores } from "../ports/engine-stores.ts";
import { CommitConflictError } from "../ports/errors.ts";
import type { EffectRecord } from "../ports/records.ts";
import type { StepCommit } from "../ports/step-commit.ts";
import { commitOf, effectWrite } from "../testing/fixtures/stores/commit-makers.ts";
import { createLostCalls } from "./lost-calls.ts";

const down = new StoreUnavailableError("commit steps");
const calling = (subject: string) => commitOf(subject, [], { effects: [effectWrite("charge")] });
const callOf = (id: string) => ({ id }) as EffectRecord;
const runner = () => {
  const started: string[] = [];
  return { started, start: (effects: readonly EffectRecord[]) => started.push(...idsOf(effects)) };
};
const idsOf = (effects: readonly { readonly id: string }[]) => effects.map(({ id }) => id);

/** Create stores with scripted responses, and record each search for lost calls. */
function setUp() {
  const searches: { readonly lanes: string; readonly exceptIds: readonly string[] }[] = [];
  let doubts = 0;
  const answers = {
    commit: async (_commits: readonly StepCommit[]): Promise<readonly EffectRecord[]> => [],
    claim: async (): Promise<readonly EffectRecord[]> => [],
    reclaim: async (): Promise<readonly EffectRecord[]> => [],
  };
  const stores = {
    lanes: {
      commit: async (commits: readonly StepCommit[]) => ({
        effects: await answers.commit(commits),
        hasDeliveries: false,
      }),
    },
    effects: {
      claimEffects: () => answers.claim(),
      reclaimEffects: ({ lanes, exceptIds }: Parameters<EffectStore["reclaimEffects"]>[0]) => {
        const subjects = lanes.names.map(({ subject }) => subject);
        searches.push({ lanes: [lanes.kind, ...subjects].join(" "), exceptIds });
        return answers.reclaim();
      },
    },
  } as unknown as EngineStores;
  const lost = createLostCalls(stores, () => {
    doubts += 1;
  });
  return { lost, answers, searches, doubts: () => doubts };
}

async function loseResponse({ lost, answers }: ReturnType<typeof setUp>, ...commits: StepCommit[]) {
  const { commit } = answers;
  answers.commit = () => Promise.reject(down);
  await expect(lost.stores.lanes.commit(commits)).rejects.toBe(down);
  answers.commit = commit;
}

describe("the search for lost service calls (leased by a write whose response never arrived)", () => {
  it("runs once after a commit's response is lost, and covers only the lanes that created calls", async () => {
    const set = setUp();
    await loseResponse(set, calling("o-1"), commitOf("o-2"), calling("o-3"));
    expect(set.doubts()).toBe(1);
    set.answers.reclaim = async () => [callOf("7")];

    expect(idsOf(await set.lost.find(["1"]))).toEqual(["7"]);
    expect(set.searches).toEqual([{ lanes: "only o-1 o-3", exceptIds: ["1"] }]);
    expect(await set.lost.find([])).toEqual([]);
    expect(set.searches).toHaveLength(1);
  });

  it("does not run if the commit created no calls or was rejected", async () => {
    const set = setUp();
    await loseResponse(set, commitOf("o-1"));
    set.answers.commit = () => Promise.reject(new CommitConflictError("instance", 1, 0));
    await expect(set.lost.stores.lanes.commit([calling("o-2")])).rejects.toThrow(
      "conflicts with the stored state",
    );
    expect(await set.lost.find([])).toEqual([]);
    expect([set.searches, set.doubts()]).toEqual([[], 0]);
  });

  it("runs again if the store was unavailable the first time", async () => {
    const set = setUp();
    await loseResponse(set, calling("o-1"));
    set.answers.reclaim = () => Promise.reject(down);
    await expect(set.lost.find([])).rejects.toBe(down);
    set.answers.reclaim = async () => [callOf("7")];
    expect(idsOf(await set.lost.find([]))).toEqual(["7"]);
  });

  it("skips calls that a successful commit returned but that have not started yet", async () => {
    const set = setUp();
    set.answers.commit = async () => [callOf("5")];
    const created = await set.lost.stores.lanes.commit([calling("o-1")]);
    await loseResponse(set, calling("o-1"));
    await set.lost.find([]);
    const runs = runner();
    set.lost.startThrough(runs).start(created.effects);
    await loseResponse(set, calling("o-1"));
    await set.lost.find(["5"]);
    expect(set.searches.map(({ exceptIds }) => exceptIds)).toEqual([["5"], ["5"]]);
    expect(runs.started).toEqual(["5"]);
  });

  it("skips a lane until its in-flight commit has finished", async () => {
    const set = setUp();
    await loseResponse(set, calling("o-1"));
    let answer: (effects: readonly EffectRecord[]) => void = () => undefined;
    set.answers.commit = () =>
      new Promise((resolve) => {
        answer = resolve;
      });
    const committing = set.lost.stores.lanes.commit([calling("o-1")]);
    expect(await set.lost.find([])).toEqual([]);
    answer([callOf("5")]);
    await committing;
    await set.lost.find([]);
    expect(set.searches).toEqual([{ lanes: "only o-1", exceptIds: ["5"] }]);
  });

  it("covers all lanes when the response to claimEffects is lost, postponing lanes with an in-flight commit", async () => {
    const set = setUp();
    set.answers.claim = () => Promise.reject(down);
    await expect(set.lost.stores.effects.claimEffects([1], 10)).rejects.toBe(down);
    expect(set.doubts()).toBe(1);
    let answer: (effects: readonly EffectRecord[]) => void = () => undefined;
    set.answers.commit = () =>
      new Promise((resolve) => {
        answer = resolve;
      });
    const committing = set.lost.stores.lanes.commit([commitOf("o-1")]);
    set.answers.reclaim = async () => [callOf("7")];
    expect(idsOf(await set.lost.find(["1"]))).toEqual(["7"]);
    answer([]);
    await committing;
    await set.lost.find(["1"]);
    await set.lost.find(["1"]);
    expect(set.searches).toEqual([
      { lanes: "except o-1", exceptIds: ["1"] },
      { lanes: "only o-1", exceptIds: ["7", "1"] },
    ]);
  });

  it("skips calls that a successful claimEffects has just returned", async () => {
    const set = setUp();
    set.answers.claim = async () => [callOf("5")];
    await set.lost.stores.effects.claimEffects([1], 10);
    await loseResponse(set, calling("o-1"));
    await set.lost.find([]);
    expect(set.searches).toEqual([{ lanes: "only o-1", exceptIds: ["5"] }]);
  });

  it("blocks commits only in the lanes being searched, until the search ends", async () => {
    const set = setUp();
    await loseResponse(set, calling("o-1"));
    const committed: string[] = [];
    set.answers.commit = async (commits) => {
      committed.push(...commits.map(({ subject }) => subject));
      return [];
    };
    let answer: (effects: readonly EffectRecord[]) => void = () => undefined;
    set.answers.reclaim = () =>
      new Promise((resolve) => {
        answer = resolve;
      });
    const search = set.lost.find([]);
    const held = set.lost.stores.lanes.commit([calling("o-1")]);
    await set.lost.stores.lanes.commit([calling("o-2")]);
    expect(committed).toEqual(["o-2"]);
    answer([]);
    await Promise.all([search, held]);
    expect(committed).toEqual(["o-2", "o-1"]);
  });
});
