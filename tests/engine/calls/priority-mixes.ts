// Generates backlogs of calls with priorities, frees a worker's slots one at a time, and judges the order of service by counting.

import { expect } from "vitest";
import type { ServiceCall } from "../../../packages/core/src/charts/logic.ts";
import { createEnvelope } from "../../../packages/core/src/envelope/create-envelope.ts";
import { silentLogger } from "../../../packages/core/src/kernel/logger.ts";
import { createEngine } from "../../../packages/core/src/runtime/engine.ts";
import { seededRandom } from "../../../packages/core/src/testing/fixtures/inputs/error-texts.ts";
import type { EngineContractOptions } from "../../../packages/core/src/testing/fixtures/stores/contract-stores.ts";
import { HOUR_MS, machineOf, projectOf } from "./slot-mixes.ts";

const PRIORITIES = ["low", undefined, "high"] as const;
const CALL_COUNT = 45;

/** Where the calls wait. A group is a machine, or a key of one machine's limit. */
const SHAPES = [
  { name: "a saga", groups: ["order"] },
  { name: "two sagas", groups: ["order", "report"] },
  { name: "two machines whose calls wait in memory", groups: ["mail", "audit"] },
  // The machine's calls can use two turns: one to move from the store into memory, and one to start.
  { name: "a saga and a machine", groups: ["order", "mail"], gapMin: 5 },
  { name: "a limit", groups: ["payout"] },
  { name: "two keys of a limit", groups: ["a", "b"], machine: "payout" },
] as const;

export const SHAPE_COUNT: number = SHAPES.length;

interface Call {
  readonly group: string;
  readonly subject: string;
  /** An index of `PRIORITIES`. */
  readonly level: number;
}

/** The first calls are low, and most of the others are high, so that the oldest would starve without their share. */
function drawCalls(random: () => number, groups: readonly string[]): readonly Call[] {
  return Array.from({ length: CALL_COUNT }, (_, index) => {
    const group = groups[Math.floor(random() * groups.length)] ?? "";
    const level = index < 3 ? 0 : Math.min(2, Math.floor(random() * 7));
    return { group, level, subject: `${group}-${index}` };
  });
}

/** Run the mix of a seed on one worker. @returns the first violation of the order of service, if any */
export async function findMisorderedCall(
  { makeStores }: EngineContractOptions,
  seed: number,
): Promise<string | undefined> {
  const random = seededRandom(Math.imul(seed, 0x9e3779b1));
  const shape = SHAPES[seed % SHAPE_COUNT] ?? SHAPES[0];
  const slots = 1 + Math.floor(random() * 3);
  const calls = drawCalls(random, shape.groups);
  const served: string[] = [];
  const running: (() => void)[] = [];
  const call = ({ subject }: ServiceCall): Promise<null> =>
    new Promise((resolve) => {
      served.push(subject);
      running.push(() => resolve(null));
    });
  const perKey = { key: ({ subject }: { readonly subject: string }) => subject.charAt(0) };
  const machines =
    "machine" in shape
      ? {
          payout: {
            ...machineOf("payout", call),
            services: { call: { perKey, timeoutMs: HOUR_MS } },
          },
        }
      : Object.fromEntries(shape.groups.map((name) => [name, machineOf(name, call)]));
  const marker = { chart: { id: "marker", initial: "open", states: { open: {} } }, logic: {} };
  const project = projectOf({ ...machines, marker });
  const under = await makeStores({ project, leaseMs: HOUR_MS, effectLeaseMs: HOUR_MS });
  const stores = under.storesOf("worker");
  const engine = createEngine({
    ...{ project, charts: under.charts, stores, keys: undefined, logger: silentLogger },
    ...{ host: "h", pid: 1, version: "1", effectConcurrency: slots },
  });
  const until = (isMet: () => unknown) =>
    expect.poll(isMet, { interval: 1, timeout: 30_000 }).toBeTruthy();
  const start = async (machineId: string, subject: string, level = 1): Promise<void> => {
    const extensions = { sagascopepriority: PRIORITIES[level] };
    await under.publish("in", [createEnvelope({ type: machineId, subject, extensions })]);
    const key = { machineId, subject };
    await until(async () => (await stores.lanes.load([key], [])).instance(key));
  };
  const machineIdOf = (group: string): string => ("machine" in shape ? shape.machine : group);
  await engine.start();
  try {
    for (let slot = 0; slot < slots; slot += 1)
      await start(machineIdOf(shape.groups[0]), `slot-${slot}`);
    await until(() => running.length === slots);
    served.length = 0;
    for (const { group, subject, level } of calls) await start(machineIdOf(group), subject, level);
    await start("marker", "all-calls-wait");
    for (let count = 1; count <= calls.length; count += 1) {
      running.shift()?.();
      await until(() => served.length === count);
    }
  } finally {
    for (const end of running) end();
    await engine.stop(0);
    await under.close();
  }
  const problem = judge(calls, served, shape.groups.length, "gapMin" in shape ? shape.gapMin : 10);
  const history = served.map(
    (one) => `${one}:${calls.find(({ subject }) => subject === one)?.level}`,
  );
  return problem && `${shape.name}: ${problem}, in ${history.join(" ")}`;
}

/** @param gapMin - the fewest turns between two calls that pass over a higher priority */
function judge(
  calls: readonly Call[],
  served: readonly string[],
  groupCount: number,
  gapMin: number,
): string | undefined {
  const waiting = [...calls];
  /** For each group, the turn in which its oldest call was last served. */
  const oldestServedAt = new Map<string, number>();
  let passedOverAt = Number.NEGATIVE_INFINITY;
  for (const [turn, subject] of served.entries()) {
    const call = waiting.find((one) => one.subject === subject);
    if (call === undefined) return `${subject} was served twice`;
    const own = waiting.filter(({ group }) => group === call.group);
    if (own.find(({ level }) => level === call.level) !== call)
      return `${subject} overtook an older call of its priority`;
    if (waiting.some(({ level }) => level > call.level)) {
      if (own[0] !== call) return `${subject} overtook a higher priority, and is not the oldest`;
      if (turn - passedOverAt < gapMin)
        return `higher priorities were passed over twice in ${gapMin} turns, for ${subject}`;
      passedOverAt = turn;
    }
    if (own[0] === call) oldestServedAt.set(call.group, turn);
    waiting.splice(waiting.indexOf(call), 1);
    const starved = waiting.find(
      ({ group }) => turn - (oldestServedAt.get(group) ?? -1) >= 10 * groupCount,
    );
    if (starved) return `${starved.subject} got none of ${10 * groupCount} turns`;
  }
  return undefined;
}
