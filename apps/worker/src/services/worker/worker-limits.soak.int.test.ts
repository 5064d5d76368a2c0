import { eventually } from "@sagascope/core/internal/testing";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { type CrashScene, openCrashScene } from "./testing/crash-scene.ts";

const SUBJECTS = 12;

let scene: CrashScene;
beforeEach(async () => {
  scene = await openCrashScene();
});
afterEach(() => scene.end());

const count = async (of: string) => {
  const [row] = await scene.rows<{ n: number }>(`SELECT count(*)::int AS n FROM ${of}`);
  return row?.n;
};

const sendToAll = (type: string) =>
  Promise.all(
    Array.from({ length: SUBJECTS }, (_subject, at) => scene.send(type, `s-${at}`, { n: at })),
  );

describe("a worker with concurrency limits", () => {
  it("has no more service calls in flight than SAGASCOPE_CALLS_MAX [DSP-07] [DSP-28] [SEC-07]", async () => {
    let inFlight = 0;
    let peak = 0;
    let release: () => void = () => undefined;
    const held = new Promise<void>((resolve) => {
      release = resolve;
    });
    scene.services.onCall = async () => {
      inFlight += 1;
      peak = Math.max(peak, inFlight);
      await held;
      inFlight -= 1;
    };
    await sendToAll("xsm.fulfil.START");
    await scene.startWorker({ SAGASCOPE_CALLS_MAX: "2" });
    await eventually(
      "all sagas to wait for a call",
      async () => (await count("sagascope.effect")) === SUBJECTS && inFlight === 2,
    );
    release();
    await scene.drained();
    expect(peak).toBe(2);
    expect(scene.services.calls).toHaveLength(3 * SUBJECTS);
  });

  it.each([
    ["1", SUBJECTS],
    ["200", 1],
  ])(
    "commits no more steps per transaction than SAGASCOPE_BATCH_MAX=%s",
    async (max, transactions) => {
      await sendToAll("entry");
      await scene.startWorker({ SAGASCOPE_BATCH_MAX: max, SAGASCOPE_BATCHES_MAX: "1" });
      await scene.drained();
      expect(await count("sagascope.history")).toBe(SUBJECTS);
      expect(await count("(SELECT DISTINCT xmin::text FROM sagascope.history) h")).toBe(
        transactions,
      );
    },
  );
});

describe("a stopping worker", () => {
  it.each([
    ["0", "releases a call immediately", "pending"],
    ["60000", "waits for a call and keeps its result", "done"],
  ])("with SAGASCOPE_STOP_MS=%s %s", async (stopMs, _what, status) => {
    let answer: () => void = () => undefined;
    const answered = new Promise<void>((resolve) => {
      answer = resolve;
    });
    scene.services.onCall = () => answered;
    const worker = await scene.startWorker({ SAGASCOPE_STOP_MS: stopMs });
    await scene.send("xsm.fulfil.START", "order-1");
    await eventually("the call", async () => scene.services.calls.length === 1);
    worker.terminate();
    const held = "sagascope.lane_shard WHERE owner IS NOT NULL";
    await eventually("the worker to leave", async () => (await count(held)) === 0);
    if (status === "done") answer(); // a worker that releases the call exits without waiting for the response
    expect(await worker.ended).toBe(0);
    answer();
    const [call] = await scene.rows<{ status: string }>(
      "SELECT status FROM sagascope.effect ORDER BY id LIMIT 1",
    );
    expect(call?.status).toBe(status);
  });
});

describe("a worker with a short SAGASCOPE_LEASE_MS", () => {
  it("loses its work to another worker when it freezes and its leases expire", async () => {
    const settings = { SAGASCOPE_LEASE_MS: "2000" };
    scene.services.onCall = () => new Promise(() => undefined);
    const frozen = await scene.startWorker(settings);
    await scene.send("xsm.fulfil.START", "order-1-shippable");
    await eventually("the call", async () => scene.services.calls.length > 0);
    process.kill(frozen.pid, "SIGSTOP");
    const leasedBeyond = (table: string, seconds: number) =>
      count(`sagascope.${table} WHERE leased_until > clock_timestamp() + interval '${seconds} s'`);
    expect([await leasedBeyond("lane_shard", 2), await leasedBeyond("effect", 3)]).toEqual([0, 0]);

    scene.services.onCall = () => undefined;
    await scene.startWorker(settings);
    await scene.drained();
    expect(await count("sagascope.instance WHERE phase = 'completed'")).toBe(1);
  });
});
