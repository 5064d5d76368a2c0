import fc from "fast-check";
import { expect, it } from "vitest";
import { insertEvents } from "../../../packages/core/src/stores/memory/outbox/publish-events.ts";
import { readScheduleFacts } from "../../../packages/core/src/stores/memory/projects/schedules.ts";
import { keyOf } from "../../../packages/core/src/stores/memory/table.ts";
import { planScheduleAction } from "../../../packages/core/src/stores/postgres/schedules/act-on-schedule.ts";
import { sized } from "../../../packages/core/src/testing/fixtures/soak.ts";
import { openMemoryBackend } from "../simulation/memory-backend.ts";
import { PROJECT } from "../simulation/project.ts";
import { judgeSchedule, SCHEDULE, type ScheduleBackend } from "./judge.ts";

/** The in-memory store has no operator actions on a schedule, so this applies their plans. */
async function openBackend(): Promise<ScheduleBackend> {
  const { database, ...backend } = await openMemoryBackend();
  const key = keyOf(PROJECT, SCHEDULE);
  return {
    ...backend,
    readListing: async () => database.schedules.get(key),
    act: async (action) =>
      database.transaction(() => {
        const stored = database.schedules.get(key);
        if (stored === undefined) throw new Error("the schedule is not registered");
        const plan = planScheduleAction(
          stored,
          action,
          readScheduleFacts(database, PROJECT, stored),
        );
        database.schedules.put(key, { ...plan.state, project: PROJECT });
        insertEvents(database, plan.events, "received");
      }),
  };
}

it.each(fc.sample(fc.noBias(fc.nat()), sized(10, 1_000)))(
  "every occurrence runs or is listed as skipped, a replay starts those that were missed, and only `allow` starts a run beside another (history %i)",
  async (seed) => {
    expect((await judgeSchedule(seed, await openBackend())).join("\n")).toBe("");
  },
);
