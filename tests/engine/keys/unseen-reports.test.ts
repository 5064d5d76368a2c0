import { describe, expect, it } from "vitest";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import { freezeSelection } from "../../../packages/core/src/stores/memory/replay-jobs/freeze-selection.ts";
import { startReplayJob } from "../../../packages/core/src/stores/memory/replay-jobs/start-job.ts";
import { simulatedClock } from "../../../packages/core/src/testing/kit/simulated-clock.ts";
import { startFamily } from "../children/family-shop.ts";
import { HOUR_MS } from "../sagas/forward-shop.ts";
import { openMemoryBackend } from "../simulation/memory-backend.ts";
import { unseenReportsContract } from "./unseen-reports.contract.ts";

describe("a late report and an unbound resolution, in memory", () =>
  unseenReportsContract(openMemoryBackend));

it("a bulk resolution skips a report that follows its selection, and closes one that precedes it", async () => {
  const clock = simulatedClock();
  const invoke = () => clock.sleep(2 * HOUR_MS).then(() => ({}));
  const order = sagaBuilder("order")
    .step("charge", { invoke, compensate: async () => undefined, timeoutMs: 1_000 })
    .machine();
  const { engine } = await startFamily([order], {}, clock);
  const { database } = engine;
  const select = () =>
    freezeSelection(database, { project: "shop", filter: {}, purpose: "resolve" });
  const resolveAll = async ({ id: selectionId, hash }: ReturnType<typeof select>) => {
    const by = { actor: "operator", reason: "checked", dryRun: false };
    const id = startReplayJob(database, { ...by, selectionId, hash });
    await engine.advance(HOUR_MS);
    return [database.jobs.get(id)?.outcomes, (await engine.openLetters()).length];
  };
  const before = select();
  await engine.advance(2 * HOUR_MS);
  expect(await resolveAll(before)).toEqual([{ evidence_changed: 1 }, 1]);
  expect(await resolveAll(select())).toEqual([{ processed: 1 }, 0]);
});
