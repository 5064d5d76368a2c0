import { setTimeout as sleep } from "node:timers/promises";
import { parseChart } from "../../charts/parse-chart.ts";
import type { Client } from "../../client/client.ts";
import {
  type ClientStore,
  type InstanceReading,
  isSettled,
  type LetterSummary,
  type ProgressReading,
  type ProgressRequest,
  type Settling,
} from "../../client/client-store.ts";
import { UnknownMachineError } from "../../client/errors.ts";
import { createStoreClient } from "../../client/store-client.ts";
import { defaultEventName, isCancelOrUndo, START_EVENT } from "../../envelope/event-names.ts";
import { createIdMinter } from "../../kernel/ids.ts";
import { isLimitQueue, isWithdrawn } from "../../ports/call-limits.ts";
import { awaitedChildOf } from "../../ports/child-calls.ts";
import type { InstanceKey } from "../../ports/engine-store.ts";
import { directTopicOf } from "../../projects/names.ts";
import { hintCall } from "../../stores/memory/effects/pending-calls.ts";
import { PAUSED_DUE_AT_MS } from "../../stores/memory/effects/put-effect.ts";
import { readLedger } from "../../stores/memory/lanes/read-ledger.ts";
import { descendantsOf, readOpenCalls, readState } from "../../stores/memory/lanes/read-state.ts";
import { insertEvents } from "../../stores/memory/outbox/publish-events.ts";
import type { LetterRow } from "../../stores/memory/rows.ts";
import { keyOf } from "../../stores/memory/table.ts";
import { drivenChanges } from "./driven-changes.ts";
import type { DrivenEngine } from "./driven-engine.ts";
import { drivenAnswers, memoryAnswerStore } from "./memory-answers.ts";
import { memoryStartStore } from "./memory-start-store.ts";

/** Real-time polling interval for an instance that a callback actor may advance. */
const CALLBACK_POLL_MS = 5;

/** The client of an in-memory engine. Only a call that waits runs the engine, and a timeout is simulated time. */
export function createMemoryClient(engine: DrivenEngine): Client {
  const { clock } = engine;
  const store = memoryClientStore(engine);
  return createStoreClient(store, drivingSettling(engine, store), {
    clock,
    mintId: createIdMinter({ clock }),
  });
}

function drivingSettling(engine: DrivenEngine, store: ClientStore): Settling {
  return {
    async wait(key, timeoutMs, signal, isEnough) {
      const read = async () => (await store.read([key]))[0] as InstanceReading;
      const isOver = async () => {
        const reading = await read();
        return signal?.aborted === true || (await isEnough?.(reading)) || isSettled(reading);
      };
      const endsAtMs = performance.now() + timeoutMs;
      await engine.advance(timeoutMs, isOver);
      // Callback actors run on real timers, so keep polling in real time while any is active.
      while (engine.hasCallbacks() && performance.now() < endsAtMs && !(await isOver())) {
        await sleep(CALLBACK_POLL_MS);
        await engine.advance(timeoutMs, isOver);
      }
      signal?.throwIfAborted();
      const last = await read();
      await isEnough?.(last);
      return last;
    },
    ...drivenChanges(engine, store),
    waitForAnswer: drivenAnswers(engine, store),
  };
}

function memoryClientStore(engine: DrivenEngine): ClientStore {
  const { database: db, lanes } = engine;
  const isOf =
    (key: InstanceKey) => (row: { readonly machineId?: string; readonly subject: string }) =>
      row.machineId === key.machineId && row.subject === key.subject;
  const deliveriesOf = ({ machineId, subject }: InstanceKey) =>
    db.deliveries.rows().filter((row) => row.sink === machineId && row.subject === subject);
  const pendingEvents = (key: InstanceKey): number => deliveriesOf(key).length;
  const awaitsCancellation = (key: InstanceKey): boolean =>
    deliveriesOf(key).some(({ type }) => isCancelOrUndo(defaultEventName(type)));
  const openLetters = (key: InstanceKey) =>
    db.letters.rows().filter((row) => isOf(key)(row) && row.resolvedAtMs === undefined);
  const instanceOf = async (key: InstanceKey) => (await lanes.load([key], [])).instance(key);

  const readOne = async (key: InstanceKey): Promise<InstanceReading> => {
    const instance = await instanceOf(key);
    const blocks = ({ source, reason, eventType, effectId = "", revision }: LetterRow): boolean => {
      if (instance === undefined) {
        const isRouted = db.machines.get(key.machineId)?.startTypes?.includes(eventType) === true;
        const isStart = eventType === START_EVENT || (isRouted && reason !== "no_instance");
        return isStart && pendingEvents(key) === 0;
      }
      if (reason === "unknown_outcome")
        return ["compensated", "cancelled"].includes(instance.phase);
      if (reason === "paused" && effectId === "") return instance.status === "active";
      if (source !== "effect") return source === "state" && revision === instance.revision;
      const effect = db.effects.get(effectId);
      return effect?.kind === "invoke" && effect.status === "dead";
    };
    if (instance?.status === "active" && awaitsCancellation(key))
      return { instance, blocker: undefined };
    const hasFailed = instance && instance.status !== "active" && instance.phase !== "completed";
    const own = openLetters(key).findLast(blocks);
    return { instance, blocker: summaryOf(own ?? (hasFailed ? blockerBelow(key) : undefined)) };
  };

  const readChange = async ({
    key,
    seen,
  }: ProgressRequest): Promise<ProgressReading | undefined> => {
    const { blocker } = await readOne(key);
    const row = db.instances.get(keyOf(key.machineId, key.subject));
    const {
      instance,
      shownStatus,
      saga,
      ledger,
      waits = [],
    } = readState(db, key, engine.heldBecause) ?? {};
    if (!row || !instance || !shownStatus)
      return (seen ?? blocker) && { kind: "missing", deadLetterId: blocker?.id };
    const calls = readOpenCalls(db, key, saga?.steps ?? []);
    // This store deletes no instance, so each key has one life.
    const mark = {
      life: "only",
      digest: JSON.stringify([row.revision, shownStatus, calls, waits]),
    };
    if (mark.digest === seen?.digest) return undefined;
    return { kind: "found", mark, instance, shownStatus, saga, ledger, calls, waits };
  };

  const blockerBelow = (key: InstanceKey): LetterRow | undefined => {
    const letters = descendantsOf(db, key).flatMap(openLetters);
    return (
      letters.findLast(({ reason }) => reason === "dead_letter_state") ??
      letters.findLast(({ reason }) => reason === "unknown_outcome")
    );
  };

  const openCallsOfFamily = (key: InstanceKey) =>
    [key, ...descendantsOf(db, key)].flatMap((member) =>
      db.openEffects.rows().filter((row) => isOf(member)(row) && row.status === "pending"),
    );

  const store: ClientStore = {
    findAccepted: async (key) =>
      openCallsOfFamily(key)
        .filter(({ accepted }) => accepted !== undefined)
        .map(({ idempotencyKey, progress, leasedBy, queue, isWoken = false, ...row }) => ({
          owner: { machineId: row.machineId, subject: row.subject },
          key: idempotencyKey,
          data: progress === undefined ? undefined : JSON.parse(progress),
          isAsking: isWoken || leasedBy !== undefined,
          isWithdrawn: isWithdrawn({ queue }),
        })),
    hint: async (key, isMeant) =>
      db.transaction(() => {
        for (const row of openCallsOfFamily(key))
          if (isMeant(row.idempotencyKey)) hintCall(db, row);
      }),
    listCharts: async (machineId) =>
      db.charts.rows().flatMap((row) => (row.machineId === machineId ? parseChart(row.chart) : [])),
    async requireMachine(machineId) {
      if (db.machines.get(machineId) === undefined) throw new UnknownMachineError(machineId);
      return undefined;
    },
    ...memoryStartStore(engine),
    ...memoryAnswerStore(engine),
    publish: async (machineId, envelope) =>
      void insertEvents(db, [{ topic: directTopicOf(machineId), envelope }], "received"),
    read: (keys) => Promise.all(keys.map(readOne)),
    readProgress: (requests) => Promise.all(requests.map(readChange)),
    readLedger: async (key) => readLedger(db, key),
    readState: async (key) => readState(db, key, engine.heldBecause),
    async findPending(key) {
      const instance = await instanceOf(key);
      return {
        events: pendingEvents(key),
        calls: db.openEffects
          .rows()
          .filter((row) => isOf(key)(row) && row.kind === "invoke")
          .map(
            ({
              src,
              status,
              errors,
              items,
              progress = "null",
              queue,
              dueAtMs,
              leasedUntilMs = 0,
              accepted,
            }) => ({
              src,
              error: errors.at(-1)?.message,
              items,
              child: awaitedChildOf(JSON.parse(progress)),
              isDead: status === "dead",
              isAccepted: accepted !== undefined,
              waitsForLimit: isLimitQueue(queue) && Math.max(dueAtMs, leasedUntilMs) <= db.nowMs(),
            }),
          ),
        timers: db.timers
          .rows()
          .filter((row) => isOf(key)(row) && row.dueAtMs < PAUSED_DUE_AT_MS)
          .map(({ label }) => label),
        letter: summaryOf(openLetters(key).at(-1)),
        hasWorker: true,
        heldBecause: instance && engine.heldBecause(instance.chartId),
      };
    },
  };
  return store;
}

function summaryOf(letter: LetterRow | undefined): LetterSummary | undefined {
  return (
    letter && {
      id: letter.id,
      eventType: letter.eventType,
      errorName: letter.errors.at(-1)?.name,
      message: letter.errors.at(-1)?.message ?? "",
    }
  );
}
