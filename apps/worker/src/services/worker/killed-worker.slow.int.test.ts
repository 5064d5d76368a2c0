import { EventEmitter, once } from "node:events";
import { storyOf } from "@sagascope/core/internal/testing";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { type CrashScene, openCrashScene } from "./testing/crash-scene.ts";

const SAGAS_PER_TEST = 6;
const HAPPY_CALLS = ["reserve", "charge", "ship"];
const COMPENSATED_CALLS = [...HAPPY_CALLS, "refund", "release"];

let scene: CrashScene;
let completedRecords: object;
let compensatedRecords: object;

beforeAll(async () => {
  scene = await openCrashScene();
  const worker = await scene.startWorker();
  await scene.send("xsm.fulfil.START", "quiet-shippable");
  await scene.send("xsm.fulfil.START", "quiet-unshippable");
  await scene.drained();
  completedRecords = await storyOf(scene.database.pool, "fulfil", "quiet-shippable");
  compensatedRecords = await storyOf(scene.database.pool, "fulfil", "quiet-unshippable");
  await worker.kill();
});
afterAll(() => scene.end());

/** Every second saga of a test fails at its last step and is compensated. */
const subjectsOf = (test: string) =>
  Array.from(
    { length: SAGAS_PER_TEST },
    (_saga, at) => `${test}-${at}-${at % 2 === 0 ? "shippable" : "unshippable"}`,
  );

/** When to kill the worker: when `service` is called, or immediately if no service is given. */
interface Moment {
  readonly service?: string;
  /** Whether the service responds before the worker dies. */
  readonly answered?: boolean;
}

/** Start sagas, kill the worker at the given moment, and continue with another worker. */
async function runKilled(test: string, { service, answered }: Moment): Promise<string[]> {
  const { services } = scene;
  const subjects = subjectsOf(test);
  const line = new EventEmitter();
  const cut = once(line, "cut");
  const reached = service === undefined ? undefined : once(line, "reached");
  services.onCall = async (call) => {
    if (call.service !== service || !subjects.includes(call.subject)) return;
    line.emit("reached");
    if (answered !== true) await cut;
  };
  const killed = await scene.startWorker();
  for (const subject of subjects) await scene.send("xsm.fulfil.START", subject);
  await reached;
  await killed.kill();
  line.emit("cut");
  services.onCall = () => undefined;
  const heir = await scene.startWorker();
  await scene.drained();
  await heir.kill();
  return subjects;
}

async function expectUndisturbed(subjects: readonly string[]) {
  for (const subject of subjects) {
    const isCompensated = subject.endsWith("unshippable");
    const story = await storyOf(scene.database.pool, "fulfil", subject);
    // If the kill interrupted `ship`, the failure of its repeat does not show that nothing was shipped.
    const interrupted = await scene.rows(
      "SELECT id FROM sagascope.effect WHERE subject = $1 AND deaths > 0 AND status = 'failed'",
      [subject],
    );
    expect(story, subject).toEqual({
      ...(isCompensated ? compensatedRecords : completedRecords),
      letters: interrupted.map(() => expect.objectContaining({ reason: "unknown_outcome" })),
    });
    const calls = scene.services.callsOf(subject);
    const expected = isCompensated ? COMPENSATED_CALLS : HAPPY_CALLS;
    // Each saga had at most one call in flight at the kill, so only that call may be repeated, directly after its first
    // attempt.
    const once = calls.filter((service, at) => service !== calls[at - 1]);
    expect(once, subject).toEqual(expected);
    expect(calls.length, `${subject}: ${calls}`).toBeLessThanOrEqual(expected.length + 1);
  }
}

/** Repeats of a call must share an idempotency key, so that the service can deduplicate them. */
function expectKeysToAgree(subjects: readonly string[]) {
  const calls = scene.services.calls.filter(({ subject }) => subjects.includes(subject));
  const keys = new Set(calls.map(({ idempotencyKey }) => idempotencyKey));
  const steps = new Set(calls.map(({ service, subject }) => `${service} ${subject}`));
  expect(keys.size).toBe(steps.size);
}

describe("a worker killed in mid-saga", () => {
  it.each([
    ["before any call", "before", {}],
    ["during the first call", "first", { service: "reserve" }],
    ["during a later call", "later", { service: "charge" }],
    ["just after a call was answered", "answered", { service: "charge", answered: true }],
    ["during a call without a compensation", "last", { service: "ship" }],
    ["while it compensates a saga", "undoing", { service: "refund" }],
    ["just after a compensation was answered", "undone", { service: "release", answered: true }],
  ] as const)(
    "loses and duplicates no step when killed %s, and only the in-flight call may be repeated [SAG-25] [TRB-26] [SAG-30]",
    async (_when, test, moment) => {
      const subjects = await runKilled(test, moment);
      await expectUndisturbed(subjects);
      expectKeysToAgree(subjects);
    },
  );
});
