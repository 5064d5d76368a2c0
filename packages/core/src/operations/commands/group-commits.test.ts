import { describe, expect, it } from "vitest";
import { StoreUnavailableError } from "../../kernel/errors.ts";
import type { CommittedSteps, LaneStore } from "../../ports/engine-store.ts";
import { CommitConflictError } from "../../ports/errors.ts";
import type { EffectRecord } from "../../ports/records.ts";
import type { StepCommit } from "../../ports/step-commit.ts";
import { commitOf } from "../../testing/fixtures/stores/commit-makers.ts";
import { groupCommits } from "./group-commits.ts";

/** A store that records which commits are grouped, and keeps each transaction pending until `answer` is called. */
function slowStore() {
  const groups: (readonly string[])[] = [];
  const answers: ((error?: Error) => void)[] = [];
  const commit = (commits: readonly StepCommit[]) =>
    new Promise<CommittedSteps>((resolve, reject) => {
      groups.push(commits.map(({ subject }) => subject));
      answers.push((error) => {
        const effects = commits.map(({ machineId, subject }) => ({
          machineId,
          subject,
          id: `of ${subject}`,
        }));
        if (error === undefined)
          resolve({ effects: effects as EffectRecord[], hasDeliveries: false });
        else reject(error);
      });
    });
  const answer = async (error?: Error) => {
    await new Promise(setImmediate);
    answers.shift()?.(error);
    await new Promise(setImmediate);
  };
  return { store: { commit } as unknown as LaneStore, groups, answer };
}

const settled = (promises: readonly Promise<CommittedSteps>[]) =>
  Promise.all(
    promises.map((promise) =>
      promise.then(
        ({ effects }) => effects.map(({ id }) => id),
        (error: Error) => error.name,
      ),
    ),
  );

/** Commit each subject. The first commit is in flight before the others are submitted. */
async function commitAll(store: LaneStore, subjects: readonly string[]) {
  const grouped = groupCommits(store);
  const all: Promise<CommittedSteps>[] = [];
  for (const subject of subjects) {
    all.push(grouped.commit([commitOf(subject)]));
    if (all.length === 1) await new Promise(setImmediate);
  }
  return { ends: settled(all) }; // Attach handlers immediately, to avoid unhandled rejections.
}

describe("groupCommits", () => {
  it("groups the commits that arrive while another is in flight, and returns each caller's own effects", async () => {
    const { store, groups, answer } = slowStore();
    const { ends } = await commitAll(store, ["a", "b", "c"]);
    await answer();
    await answer();
    expect(groups).toEqual([["a"], ["b", "c"]]);
    expect(await ends).toEqual([["of a"], ["of b"], ["of c"]]);
  });

  it("never puts two commits of one lane into a transaction, and keeps each lane's commits in order", async () => {
    const { store, groups, answer } = slowStore();
    const { ends } = await commitAll(store, ["x", "a", "a", "b"]);
    for (let turn = 0; turn < 3; turn += 1) await answer();
    expect(groups).toEqual([["x"], ["a", "b"], ["a"]]);
    expect(await ends).toHaveLength(4);
  });

  it("groups commits that have no subject into one transaction", async () => {
    const { store, groups, answer } = slowStore();
    const { ends } = await commitAll(store, ["x", "", ""]);
    for (let turn = 0; turn < 2; turn += 1) await answer();
    expect(groups).toEqual([["x"], ["", ""]]);
    await ends;
  });

  it("starts a second transaction while one is in flight once a full group is waiting", async () => {
    const { store, groups, answer } = slowStore();
    const subjects = Array.from({ length: 203 }, (_subject, at) => `s${at}`);
    const { ends } = await commitAll(store, subjects);
    await new Promise(setImmediate);
    expect(groups.map(({ length }) => length)).toEqual([1, 200]);
    for (let turn = 0; turn < 3; turn += 1) await answer();
    expect(groups.map(({ length }) => length)).toEqual([1, 200, 2]);
    await ends;
  });

  it("retries each commit separately after a conflict", async () => {
    const { store, groups, answer } = slowStore();
    const { ends } = await commitAll(store, ["x", "a", "b", "c"]);
    const conflict = new CommitConflictError("row", 1, 0);
    for (const error of [undefined, conflict, undefined, conflict, undefined]) await answer(error);
    expect(groups).toEqual([["x"], ["a", "b", "c"], ["a"], ["b"], ["c"]]);
    expect(await ends).toEqual([["of x"], ["of a"], "CommitConflictError", ["of c"]]);
  });

  it("rejects every commit of the group during an outage", async () => {
    const { store, answer } = slowStore();
    const { ends } = await commitAll(store, ["x", "a", "b"]);
    await answer();
    await answer(new StoreUnavailableError("commit steps"));
    expect(await ends).toEqual([["of x"], "StoreUnavailableError", "StoreUnavailableError"]);
  });
});
