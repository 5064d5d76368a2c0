import fc from "fast-check";
import { expect, it } from "vitest";
import { createMachine } from "xstate";
import { silentLogger } from "../../../packages/core/src/kernel/logger.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { fromXState } from "../../../packages/core/src/projects/from-xstate.ts";
import type { MachineDefinition } from "../../../packages/core/src/projects/project.ts";
import { runRound } from "../../../packages/core/src/runtime/single-runs/round.ts";
import { createRoundContext } from "../../../packages/core/src/runtime/single-runs/run-once.ts";
import { createTally } from "../../../packages/core/src/runtime/single-runs/run-result.ts";
import { createMortality, type Death } from "../delivery/mortal-engine.ts";
import { openShop } from "../pending/shop.ts";
import type { Backend } from "../simulation/worker.ts";

type OpenBackend = () => Promise<Backend & { readonly close?: () => Promise<void> }>;
/** An attempt of the action `name`, which the event with the number `n` caused. */
type Attempt = (name: string, subject: string, n: number) => unknown;

const ACTIONS = ["save", "mail"] as const;
const SUBJECTS = ["o-1", "o-2"] as const;
const ATTEMPTS_MAX = 3;
const LEASE_MS = 3_000;
const SMALL_BUDGET = 16_000;
const BY = { project: "shop", actor: "operator", reason: "checked", dryRun: false };

/** An order that runs both actions for each `EDIT`, and once more for the `END` that finishes it. */
function orderOf(kind: "JSON" | "XState", attempt: Attempt, limited = ""): MachineDefinition {
  const on = { EDIT: { actions: ACTIONS }, END: { target: "ended", actions: ACTIONS } };
  const chart = {
    id: "order",
    initial: "open",
    states: { open: { on }, ended: { type: "final" } },
  };
  const byName = <Value>(of: (name: string) => Value) =>
    Object.fromEntries(ACTIONS.map((name) => [name, of(name)]));
  const services = byName((name) => ({
    attemptsMax: ATTEMPTS_MAX,
    ...(name === limited && { concurrency: 1 }),
  }));
  const actions = byName((name) => async ({ event }: { event: object }) => {
    const { subject, n } = Object(kind === "JSON" ? Object(event).payload : event);
    await attempt(name, subject, n);
  });
  return kind === "JSON"
    ? { chart, logic: { actions }, services }
    : fromXState(createMachine(chart as never, { actions }), { services });
}

const oneOfTwo = fc.constantFrom(0, 1);
const history = fc.record({
  kind: fc.constantFrom("JSON", "XState"),
  limited: fc.constantFrom("", "", ...ACTIONS),
  /** The smaller budget has room for few waiting actions. */
  inFlightBytesMax: fc.constantFrom(undefined, SMALL_BUDGET),
  /** How often each action of an instance fails. The list repeats. */
  failures: fc.array(fc.constantFrom(0, 0, 0, 1, 2, Infinity), { minLength: 1, maxLength: 7 }),
  moves: fc.array(
    fc.record({
      edited: fc.subarray([...SUBJECTS]),
      worker: oneOfTwo,
      death: fc.option(
        fc.record({ atCall: fc.integer({ min: 1, max: 40 }), isCarriedOut: fc.boolean() }),
        { nil: undefined, freq: 2 },
      ),
      waitMs: fc.constantFrom(0, 0, 600, 2_500),
    }),
    { minLength: 3, maxLength: 8 },
  ),
});

/** Two workers that take turns. One that crashes is replaced. */
async function startWorkers(
  backend: Backend,
  machine: MachineDefinition,
  inFlightBytesMax?: number,
) {
  const project = defineProject({ name: "shop", machines: [machine] });
  const charts = await backend.register(project);
  let serial = 0;
  const start = async () => {
    const leases = { leaseMs: LEASE_MS, effectLeaseMs: LEASE_MS };
    const own = backend.storesOf({ project: "shop", workerId: `w-${++serial}`, ...leases });
    await own.workers.register({ host: "test", pid: 0, version: "0", machines: [] });
    const life = createMortality();
    const { clock } = backend;
    const limits = inFlightBytesMax === undefined ? {} : { inFlightBytesMax };
    const options = { project, charts, limits, clock, timers: clock, logger: silentLogger };
    const stores = life.wrapStores(own);
    return { life, context: createRoundContext({ ...options, stores, keys: undefined }, () => {}) };
  };
  const workers = [await start(), await start()] as const as Awaited<ReturnType<typeof start>>[];
  return async (index: number, death?: Death): Promise<void> => {
    const { life, context } = workers[index] ?? (await start());
    if (death !== undefined) life.dieAt(death);
    await life.live(runRound(context, createTally()));
    if (death !== undefined) life.die();
    await life.idle();
    if (death !== undefined) workers[index] = await start();
  };
}

/** The order of an instance's side-effect actions. */
export function actionOrderContract(open: OpenBackend, numRuns: number): void {
  it("no action is attempted before the earlier ones have ended, under failures, limits and crashes", async () => {
    await fc.assert(
      fc.asyncProperty(history, async ({ kind, limited, inFlightBytesMax, failures, moves }) => {
        const failuresOf = (place: number) => failures[place % failures.length] ?? 0;
        const attempts = new Map(SUBJECTS.map((subject) => [subject as string, [] as number[]]));
        const succeeded = new Set<string>();
        const order = orderOf(
          kind,
          (name, subject, n) => {
            const place = 2 * n + Number(name === "mail");
            const own = attempts.get(subject) ?? [];
            own.push(place);
            if (own.filter((one) => one === place).length <= failuresOf(place))
              throw new Error("deadlock detected");
            succeeded.add(`${subject} ${place}`);
          },
          limited,
        );
        const backend = await open();
        try {
          const run = await startWorkers(backend, order, inFlightBytesMax);
          const sent = new Map<string, number>();
          const send = async (type: string, subject: string) => {
            const n = sent.get(subject) ?? 0;
            sent.set(subject, n + 1);
            await backend.client.send("order", subject, { type, subject, n });
          };
          for (const subject of SUBJECTS) await backend.client.start("order", subject);
          for (const { edited, worker, death, waitMs } of moves) {
            for (const subject of edited) await send("EDIT", subject);
            await run(worker, death);
            await backend.advance(waitMs);
          }
          for (const subject of SUBJECTS) await send("END", subject);
          const placesOf = (subject: string) =>
            Array.from({ length: 2 * (sent.get(subject) ?? 0) }, (_, place) => place);
          const listUnsuccessful = () =>
            SUBJECTS.flatMap((subject) =>
              placesOf(subject).filter((place) => !succeeded.has(`${subject} ${place}`)),
            );
          const isOver = async () =>
            (await backend.openLetters()).length === listUnsuccessful().length;
          for (let turn = 0; turn < 400 && !(await isOver()); turn += 1) {
            await run(turn % 2);
            await backend.advance(1_000);
          }
          for (const [subject, places] of attempts) {
            expect(places).toEqual(places.toSorted((one, other) => one - other));
            expect([...new Set(places)]).toEqual(placesOf(subject));
          }
          expect(listUnsuccessful().filter((place) => failuresOf(place) < ATTEMPTS_MAX)).toEqual(
            [],
          );
          expect(await isOver()).toBe(true);
        } finally {
          await backend.close?.();
        }
      }),
      { numRuns, endOnFailure: true },
    );
  });

  it("a worker holds only as many actions behind a slow one as its memory allows, and runs all in order", async () => {
    const edits = Array.from({ length: 30 }, (_, n) => n);
    let finish = (): void => undefined;
    const slow = new Promise<void>((resolve) => (finish = resolve));
    const attempts: string[] = [];
    const order = orderOf("JSON", (name, _subject, n) => attempts.push(`${name} ${n}`) && slow);
    const backend = await open();
    try {
      const project = defineProject({ name: "shop", machines: [order] });
      const charts = await backend.register(project);
      const leases = { leaseMs: LEASE_MS, effectLeaseMs: LEASE_MS };
      const life = createMortality();
      const stores = life.wrapStores(
        backend.storesOf({ project: "shop", workerId: "w", ...leases }),
      );
      await stores.workers.register({ host: "test", pid: 0, version: "0", machines: [] });
      const { clock } = backend;
      const options = { project, charts, stores, clock, timers: clock, logger: silentLogger };
      const limits = { inFlightBytesMax: 800_000 };
      const context = createRoundContext({ ...options, limits, keys: undefined }, () => {});
      const run = async (awaitsCalls: boolean): Promise<void> => {
        await runRound(context, createTally(), awaitsCalls);
        await context.claimCalls(context.keeper.held());
        await life.idle();
      };
      await backend.client.start("order", "o-1");
      const note = "x".repeat(10_000);
      for (const n of edits) await backend.client.send("order", "o-1", { type: "EDIT", n, note });
      await backend.client.send("order", "o-1", { type: "END", n: edits.length });
      for (let turn = 0; turn < 5; turn += 1) await run(false);
      expect((await backend.client.get("order", "o-1"))?.value).toBe("ended");
      // A quarter of the budget holds at most 20 such events, and one action is running.
      expect(context.effects.heldIds().length).toBeLessThanOrEqual(21);
      finish();
      const all = [...edits, edits.length].flatMap((n) => ACTIONS.map((name) => `${name} ${n}`));
      for (let turn = 0; turn < 200 && attempts.length < all.length; turn += 1) {
        await run(true);
        await backend.advance(250);
      }
      expect(attempts).toEqual(all);
    } finally {
      await backend.close?.();
    }
  });

  /** Run one `EDIT` while these actions fail, until each of them has become a dead letter. */
  async function withOutage(
    down: readonly string[],
    test: (order: Awaited<ReturnType<typeof openOrder>>) => Promise<void>,
  ): Promise<void> {
    const backend = await open();
    await openOrder(backend, down).then(test).finally(backend.close);
  }

  async function openOrder(backend: Backend, down: readonly string[]) {
    const writes: string[] = [];
    const failing = new Set(down);
    const shop = await openShop(
      backend,
      orderOf("XState", (name) => {
        if (failing.has(name)) throw new Error("connection refused");
        writes.push(name);
      }),
    );
    await shop.start();
    await shop.client.send("order", "o-1", { type: "EDIT" });
    for (let turn = 0; turn <= 2 * ATTEMPTS_MAX; turn += 1) await shop.pass(60_000);
    failing.clear();
    return {
      ...shop,
      writes,
      async advice(): Promise<readonly string[]> {
        const causes = (await backend.diagnose("o-1")).diagnosis?.causes ?? [];
        return causes.flatMap(({ actions }) => actions.map(({ kind }) => kind));
      },
      async replay(name: string, force = false): Promise<Record<string, unknown>> {
        const letter = (await backend.openLetters()).find(({ callRef }) =>
          callRef?.startsWith(name),
        );
        const target = { letterId: letter?.id ?? "" };
        const id = await backend.request({ ...BY, kind: "replay", target, force });
        await shop.pass();
        return Object((await backend.findCommand(id))?.result);
      },
    };
  }

  it("an action that has become a dead letter blocks no later one, and is then repeated only with force", () =>
    withOutage(["save"], async ({ writes, letters, advice, replay, operate }) => {
      expect([writes, await letters()]).toEqual([["mail"], ["max_attempts"]]);
      expect(await advice()).toEqual(["resolve"]);
      const refusals = [expect.stringContaining("the later action 'mail' has run")];
      expect(await replay("save")).toMatchObject({ refusals });
      expect(await operate({ kind: "resume" })).toMatchObject({ refusals });
      expect(writes).toEqual(["mail"]);
      await replay("save", true);
      expect([writes, await letters()]).toEqual([["mail", "save"], []]);
    }));

  it("the dead letters of an outage can be replayed in order without force", () =>
    withOutage(ACTIONS, async ({ writes, letters, replay }) => {
      await replay("save");
      await replay("mail");
      expect([writes, await letters()]).toEqual([["save", "mail"], []]);
    }));
}
