import { afterAll, beforeAll, describe, expect, it } from "vitest";
import {
  NEVER_FAILED,
  writesOfEngineStores,
} from "../../testing/fixtures/faults/fault-coverage.ts";
import { type FaultPoint, faultPointChooser } from "../../testing/fixtures/faults/fault-points.ts";
import {
  type FaultScene,
  type FaultStoryResult,
  openFaultScene,
} from "../../testing/fixtures/faults/fault-scene.ts";
import { FAULT_STORIES } from "../../testing/fixtures/faults/fault-stories.ts";
import type { SubjectStory } from "../../testing/fixtures/operations/subject-story.ts";
import type { FaultTarget } from "../../testing/fixtures/postgres/faulty-pool.ts";
import { IS_SOAK } from "../../testing/fixtures/soak.ts";

/**
 * Timeout per fault story. A story is about 200 runs of a few hundred statements each, which takes minutes only on a
 * very busy machine.
 */
const STORY_TIMEOUT_MS = 600_000;

const WRITES = writesOfEngineStores();
const failedWrites = new Set<string>();
const pointsOf = faultPointChooser();
/**
 * The faults already injected. A quick run fails each statement only in the first story that sends it. A soak run fails
 * it in every kind of transaction that contains it.
 */
const tried = new Set<string>();
const isNew = ({ fault, text }: FaultPoint) => !tried.has(fault + text) && tried.add(fault + text);
const isMissed = ({ operation }: { readonly operation: string }) =>
  WRITES.includes(operation) && !failedWrites.has(operation);
let scene: FaultScene;
beforeAll(async () => {
  scene = await openFaultScene();
});
afterAll(() => scene.close());

/**
 * Remove repeated received events from a story. A producer that gets no acknowledgement sends its event again, so the
 * event is stored twice but handled once.
 */
const withoutSecondArrivals = ({ events, ...story }: SubjectStory) => {
  const texts = events.map((event) => JSON.stringify(event));
  const isFirst = (event: SubjectStory["events"][number], at: number) =>
    event.direction !== "received" || texts.indexOf(JSON.stringify(event)) === at;
  return { ...story, events: events.filter(isFirst) };
};

const withoutOffers = ({ calls }: FaultStoryResult) => calls.filter((call) => call !== "copy");
const offersOf = ({ calls }: FaultStoryResult) => calls.filter((call) => call === "copy").length;

describe.each(Object.entries(FAULT_STORIES))(
  "SQL fault injection in the scenario '%s'",
  (name, story) => {
    it(
      "does not change the outcome or the service calls, whichever statement fails [DSP-09] [OBX-13]",
      async () => {
        const subjectPrefix = name.replaceAll(/[^a-z]+/g, "-");
        const undisturbed = await scene.tell(subjectPrefix, story);
        expect(undisturbed.stored.deliveries).toEqual([]);
        const points = pointsOf(undisturbed.sent);
        expect(points).not.toEqual([]);
        const sample = new Set([...points.filter(isNew), ...points.slice(-1)]);
        let runs = 0;
        const inject = async (target: FaultTarget) => {
          const what = JSON.stringify(target);
          runs += 1;
          const told = await scene.tell(`${subjectPrefix}.${runs}`, story, target);
          expect(told.failed, what).toBeDefined();
          failedWrites.add(told.failed?.operation ?? "");
          expect(withoutSecondArrivals(told.stored), what).toEqual(
            withoutSecondArrivals(undisturbed.stored),
          );
          expect(withoutOffers(told), what).toEqual(withoutOffers(undisturbed));
          // A relay guarantees only at-least-once delivery, so it may send an event again.
          expect(offersOf(told), what).toBeGreaterThanOrEqual(offersOf(undisturbed));
        };
        for (const point of new Set([...sample, ...(IS_SOAK ? points : [])])) await inject(point);
        // The n-th statement is not the same in every run, so a write can be missed. Aim at it by its name.
        for (const { operation } of undisturbed.sent)
          if (isMissed({ operation })) await inject({ operation, fault: "refused" });
      },
      STORY_TIMEOUT_MS,
    );
  },
);

it("the fault-injection scenarios cover every write of the engine's stores, except the documented exemptions [DSP-09] [OBX-13]", () => {
  const unfailed = WRITES.filter((name) => !failedWrites.has(name));
  expect(unfailed).toEqual(Object.keys(NEVER_FAILED).sort());
});
