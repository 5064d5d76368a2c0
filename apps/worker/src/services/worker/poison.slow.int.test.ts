import { eventually } from "@sagascope/core/internal/testing";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { type CrashScene, openCrashScene } from "./testing/crash-scene.ts";

const NEIGHBOURS = 20;
/** The exit code with which the test project crashes on an event that has `armed: true`. */
const CRASH_EXIT_CODE = 70;

let scene: CrashScene;
beforeAll(async () => {
  scene = await openCrashScene();
});
afterAll(() => scene.end());

/** Replace each crashed worker until no work is left. Returns the number of crashes. */
async function runUntilDrained(): Promise<number> {
  for (let deaths = 0; ; deaths += 1) {
    const worker = await scene.startWorker();
    const outcome = await Promise.race([scene.drained(), worker.ended]);
    if (outcome === undefined) {
      await worker.kill();
      return deaths;
    }
    expect(outcome).toBe(CRASH_EXIT_CODE);
  }
}

describe("a message that crashes its worker", () => {
  it("is dead-lettered once its attempts are used up, without affecting other messages [DSP-11] [LEA-11]", async () => {
    const neighbours = Array.from({ length: NEIGHBOURS }, (_neighbour, at) => `neighbour-${at}`);
    for (const subject of neighbours.slice(0, NEIGHBOURS / 2)) await scene.send("touch", subject);
    await scene.send("touch", "deadly", { armed: true });
    await scene.send("touch", "deadly");
    for (const subject of neighbours.slice(NEIGHBOURS / 2)) await scene.send("touch", subject);

    // Three crashes: one in a batch, where no single message can be blamed, then one in isolation for each of the
    // message's two attempts.
    expect(await runUntilDrained()).toBe(3);

    const letters = await scene.rows(
      "SELECT subject, reason, attempts, errors FROM sagascope.dead_letter",
    );
    expect(letters).toMatchObject([
      {
        subject: "deadly",
        reason: "max_attempts",
        attempts: 2,
        errors: [
          { name: "WorkerDied", attempt: 1 },
          { name: "WorkerDied", attempt: 2 },
        ],
      },
    ]);
    const touched = await scene.rows<{ subject: string; revision: number }>(
      "SELECT subject, revision FROM sagascope.instance WHERE machine_id = 'bomb'",
    );
    const all = [...neighbours, "deadly"].map((subject) => ({ subject, revision: 1 }));
    expect(touched).toHaveLength(all.length);
    expect(touched).toEqual(expect.arrayContaining(all));
  });
});

describe("a service call that crashes its worker", () => {
  it("is dead-lettered once its attempts are used up, without using up the attempts of a slow call on the same worker [LEA-11]", async () => {
    const { services } = scene;
    const countOf = (service: string) =>
      services.calls.filter((call) => call.service === service).length;
    const untilCalled = (service: string, times: number) =>
      eventually(`${service} to be called`, async () => countOf(service) >= times);
    services.onCall = async ({ service, subject }) => {
      if (service === "kill") return untilCalled("slow", Math.min(2, countOf("kill")));
      if (subject !== "slow-call") return undefined;
      // The slow call is in flight during two crashes. In isolation, it fails once and then succeeds.
      if (countOf("slow") <= 2) return new Promise(() => undefined);
      return countOf("slow") === 3 ? "fails" : undefined;
    };
    await scene.send("call", "deadly-call", { armed: true });
    await scene.send("call", "slow-call");

    // Two crashes alongside other calls, then five in isolation, even though `attemptsMax` is 2.
    expect(await runUntilDrained()).toBe(7);

    const letters = await scene.rows(
      "SELECT subject, source, reason, attempts, errors FROM sagascope.dead_letter WHERE machine_id = 'caller'",
    );
    expect(letters).toMatchObject([
      {
        subject: "deadly-call",
        source: "effect",
        reason: "max_attempts",
        attempts: 5,
        errors: [
          ...[1, 2, 3, 4, 5].map((attempt) => ({ name: "WorkerDied", attempt })),
          { name: "CallKillsWorkerError" },
        ],
      },
    ]);
    const calls = await scene.rows(
      "SELECT subject, status, attempts, deaths FROM sagascope.effect WHERE machine_id = 'caller' ORDER BY subject",
    );
    expect(calls).toEqual([
      { subject: "deadly-call", status: "dead", attempts: 6, deaths: 7 },
      { subject: "slow-call", status: "done", attempts: 2, deaths: 2 },
    ]);
  });
});

describe("a timer that crashes its worker", () => {
  it("is dead-lettered once its attempts are used up, and the other timers still fire", async () => {
    const neighbours = Array.from({ length: NEIGHBOURS }, (_neighbour, at) => `beside-${at}`);
    await scene.send("plant", "deadly-timer", { armed: true });
    for (const subject of neighbours) await scene.send("plant", subject);

    // Three crashes: one alongside other timers, then one in isolation for each of the timer's two attempts.
    expect(await runUntilDrained()).toBe(3);

    const letters = await scene.rows(
      "SELECT source, reason, attempts, states, errors FROM sagascope.dead_letter WHERE subject = 'deadly-timer'",
    );
    expect(letters).toMatchObject([
      {
        source: "state",
        reason: "max_attempts",
        attempts: 2,
        states: ["ticking"],
        errors: [{ name: "WorkerDied", source: "after.300", attempt: 2 }],
      },
    ]);
    const over = await scene.rows<{ subject: string; states: string[] }>(
      "SELECT subject, states FROM sagascope.instance WHERE machine_id = 'mine' ORDER BY subject",
    );
    const expected = [
      ...neighbours.map((subject) => ({ subject, states: ["over"] })),
      { subject: "deadly-timer", states: ["ticking"] },
    ];
    expect(over).toHaveLength(expected.length);
    expect(over).toEqual(expect.arrayContaining(expected));
  });
});
