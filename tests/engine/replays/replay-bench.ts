import type { TestContext } from "vitest";
import type { ReplayReport } from "../../../packages/core/src/operations/letters/replay-report.ts";
import type { JobSettings } from "../../../packages/core/src/ports/replay-jobs.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { awaitCommand } from "../../../packages/core/src/stores/postgres/operations/find-command.ts";
import { requestCommand } from "../../../packages/core/src/stores/postgres/operations/request-command.ts";
import { changeReplayJob } from "../../../packages/core/src/stores/postgres/replay-jobs/change-job.ts";
import { freezeSelection } from "../../../packages/core/src/stores/postgres/replay-jobs/freeze-selection.ts";
import { startReplayJob } from "../../../packages/core/src/stores/postgres/replay-jobs/start-job.ts";
import {
  closing,
  opsProject,
} from "../../../packages/core/src/testing/fixtures/failing-services/ops-project.ts";
import type {
  LiveService,
  Surroundings,
} from "../../../packages/core/src/testing/fixtures/live-services/live-service.ts";
import { replayJobEnd } from "../../../packages/core/src/testing/fixtures/operations/replay-job-end.ts";
import type { TestDatabase } from "../../../packages/core/src/testing/fixtures/postgres/test-database.ts";
import {
  eventually,
  startTestEngine,
  type TestEngineOptions,
} from "../../../packages/core/src/testing/fixtures/postgres/test-engine.ts";

export const CANARY = 2;
const CANARY_WAIT_MS = 1_000;

export type StartService = (around: Surroundings) => Promise<LiveService>;
export type ReplayBench = Awaited<ReturnType<typeof openBench>>;

/** A message with a value that dead letters mask. */
export const payout = (n: number) => ({ id: `payout-${n}`, cents: 500_000, password: "hunter22" });

/**
 * A service whose consumer `payer` is down, and a project for its dead letters. Both end with the test.
 *
 * @param force - for every replay but `actUnforced`
 */
export async function openBench(
  database: TestDatabase,
  context: TestContext,
  start: StartService,
  force: boolean,
) {
  const { act: actUnforced, ...rest } = opsProject(database, context);
  const act: typeof actUnforced = (id, dryRun, kind, edit) =>
    actUnforced(id, dryRun, kind, edit, force);
  const ops = { ...rest, act, actUnforced };
  const { project, sql } = ops;
  const consumers = recordingConsumers();
  const service = await closing(context, start({ database, ...consumers }));
  context.onTestFinished(consumers.release);
  const definition = defineProject({ name: project, ...service.declared });

  const startEngine = async (options?: TestEngineOptions) => {
    const engine = await startTestEngine(database, definition, { leaseMs: 30_000, ...options });
    context.onTestFinished(() => engine.stop(0));
  };
  /** Publish a message, and wait until it has reached these consumers, and so has everything before it. */
  const signal = async (body: { readonly id: string }, names = service.consumers) => {
    await service.publish(body);
    await eventually(body.id, async () => names.every((name) => consumers.hasSeen(name, body.id)));
  };
  let signals = 0;
  const flush = () => signal({ id: `signal-${++signals}` });
  const ids = async (count: number) =>
    (await ops.letters(count)).map(({ id }) => id) as [string, ...string[]];
  /** Forget what the other consumers got of the original publications. */
  const settle = async (count: number) => {
    const found = await ids(count);
    await flush();
    consumers.forget();
    return found;
  };

  return {
    expect: context.expect,
    ops,
    service,
    recover: consumers.recover,
    /** Let `payer` receive messages, but finish none until `release`. */
    hang: consumers.hang,
    release: consumers.release,
    handledSoFar: consumers.handled,
    async deadLetters(count: number) {
      await startEngine();
      for (let n = 0; n < count; n += 1) await service.publish(payout(n));
      return settle(count);
    },
    async lostDeadLetter() {
      await service.lose({
        startEngine,
        fail: () => service.publish(payout(0)).then(flush),
        awaitDeadLetter: async () => void (await ids(1)),
      });
      return (await settle(1))[0];
    },
    /** Keep `payer` busy with one message until `release`. */
    occupy: () => signal({ id: "signal-hold" }, ["payer"]),
    /** What each consumer has handled since the dead letters were created, once `payer` has handled `count` messages. */
    async handled(count = 0) {
      await eventually("the replay", async () => (consumers.handled().payer?.length ?? 0) >= count);
      await flush();
      return consumers.handled();
    },
    replayEdited(id: string, cents: number) {
      const root = service.declared.deadLetterSources ? "/body" : "/data";
      return ops.act(id, false, "replay", [{ op: "replace", path: `${root}/cents`, value: cents }]);
    },
    async dryRunOriginal(letterId: string) {
      const request = {
        project,
        kind: "replay",
        target: { letterId },
        original: true,
        force,
      } as const;
      const id = await requestCommand(sql, { ...request, dryRun: true, actor: "test" });
      return (await awaitCommand(sql, id, { timeoutMs: 20_000 }))?.result as ReplayReport;
    },
    async replayOriginal(letterId: string) {
      const request = {
        project,
        kind: "replay",
        target: { letterId },
        original: true,
        force,
      } as const;
      await requestCommand(sql, { ...request, dryRun: false, actor: "test", reason: "fixed" });
    },
    async replayAll(settings: Partial<JobSettings> = {}) {
      const { id, hash } = await freezeSelection(sql, { project, filter: {}, actor: "test" });
      const pace = { canary: CANARY, canaryWaitMs: CANARY_WAIT_MS, ...settings };
      const request = { selectionId: id, hash, dryRun: false, actor: "test", reason: "fixed" };
      return replayJobEnd(sql, await startReplayJob(sql, { ...request, ...pace, force }));
    },
    resume: (id: string) =>
      changeReplayJob(sql, { id, change: "resume", actor: "test", reason: "it has caught up" }),
  };
}

/** Consumers that record what they handle. Messages whose id starts with `signal` only synchronise the test. */
function recordingConsumers() {
  let isDown = true;
  let isHung = false;
  let handled: Record<string, unknown[]> = {};
  const seen = new Set<string>();
  let release = (): void => undefined;
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  const idOf = (body: unknown) => String((body as { readonly id?: unknown } | null)?.id);
  const fails = (name: string, body: unknown) =>
    isDown && name === "payer" && !idOf(body).startsWith("signal");
  return {
    fails,
    async handle(name: string, body: unknown) {
      const id = idOf(body);
      seen.add(`${name} ${id}`);
      if ((isHung || id === "signal-hold") && name === "payer") await released;
      if (fails(name, body)) return false;
      if (!id.startsWith("signal")) handled[name] = [...(handled[name] ?? []), body];
      return true;
    },
    hasSeen: (name: string, id: string) => seen.has(`${name} ${id}`),
    handled: () => handled,
    forget() {
      handled = {};
    },
    hang() {
      isHung = true;
    },
    recover() {
      isDown = false;
    },
    release,
  };
}
