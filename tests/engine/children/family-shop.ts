import { NonRetryableError } from "../../../packages/core/src/kernel/retry-errors.ts";
import type { InstanceAction } from "../../../packages/core/src/operations/instances/instance-action.ts";
import type { Answer } from "../../../packages/core/src/ports/ledger-entry.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import type { MachineDefinition } from "../../../packages/core/src/projects/project.ts";
import { createMemoryEngine } from "../../../packages/core/src/testing/kit/memory-engine.ts";
import type { SimulatedClock } from "../../../packages/core/src/testing/kit/simulated-clock.ts";
import { HOUR_MS } from "../sagas/forward-shop.ts";

type Call = { readonly idempotencyKey: string; readonly stepIdempotencyKey?: string };

/**
 * How the bank answers a step, or `undo <step>`. `lost`, `resent` and `hidden` fail after taking effect. `unconfirmed` is
 * `lost` for a key's first attempt and `refused` for its retry, which fails a `defineSaga` with an unknown outcome.
 */
const FAULTS = {
  refused: () => Object.assign(new NonRetryableError("declined"), { code: "DECLINED" }),
  dropped: () => Object.assign(new Error("socket hang up"), { code: "ECONNRESET" }),
  lost: () => Object.assign(new Error("socket hang up"), { code: "ECONNRESET" }),
  unconfirmed: () => Object.assign(new Error("socket hang up"), { code: "ECONNRESET" }),
  resent: () => Object.assign(new Error("too many requests"), { status: 429 }),
  hidden: () => new Error("bad gateway"),
};

export type Faults = Readonly<Record<string, keyof typeof FAULTS>>;

/** A bank that applies each key once, and answers a key that it has reversed with the old result, as real ones do. */
export function createBank(initial: Faults = {}) {
  const entries = new Map<string, { readonly name: string; isReversed: boolean }>();
  const faults = new Map(Object.entries(initial));
  const perform = async (name: string, { idempotencyKey }: Call): Promise<{ id: string }> => {
    const fault = faults.get(name);
    if (fault === "unconfirmed" && entries.has(idempotencyKey)) throw FAULTS.refused();
    if (fault !== "refused" && fault !== "dropped" && !entries.has(idempotencyKey))
      entries.set(idempotencyKey, { name, isReversed: false });
    if (fault !== undefined) throw FAULTS[fault]();
    return { id: name };
  };
  const reverse = (isMeant: (key: string, name: string) => boolean): void => {
    for (const [key, entry] of entries) entry.isReversed ||= isMeant(key, entry.name);
  };
  const undo = async (name: string, { stepIdempotencyKey }: Call): Promise<void> => {
    const fault = faults.get(`undo ${name}`);
    if (fault !== undefined) throw FAULTS[fault]();
    reverse((key) => key === stepIdempotencyKey);
  };
  return {
    faults,
    perform,
    step: (name: string) => ({
      invoke: (call: Call) => perform(name, call),
      compensate: (call: Call) => undo(name, call),
    }),
    reverseByHand: (step: string) => reverse((_key, name) => name === step),
    books: () =>
      [...entries.values()].flatMap(({ name, isReversed }) => (isReversed ? [] : name)).sort(),
  };
}

/** Start `order/o-1`, and act on its family as an operator. Each action waits until the engine is quiet. */
export async function startFamily(
  machines: readonly MachineDefinition[],
  input: object = {},
  clock?: SimulatedClock,
) {
  let engine = createMemoryEngine(defineProject({ name: "shop", machines }), { clock });
  await engine.client.start("order", "o-1", input);
  await engine.advance(HOUR_MS);
  const finish = async (id: string) => {
    await engine.advance(HOUR_MS);
    return Object((await engine.inspect.findCommand(id))?.result);
  };
  const reason = "checked with the bank";
  return {
    engine,
    /** Let the actions run on another release. */
    deploy(next: readonly MachineDefinition[]): void {
      const shared = { clock: engine.clock, database: engine.database };
      engine = createMemoryEngine(defineProject({ name: "shop", machines: next }), shared);
    },
    /** Each instance as `machine: state`, and each open dead letter as `machine: reason`. */
    async summary() {
      const instances = await engine.inspect.instances();
      return {
        states: instances.map(({ machineId, states }) => `${machineId}: ${states}`).sort(),
        letters: (await engine.openLetters()).map((one) => `${one.consumer}: ${one.reason}`).sort(),
      };
    },
    ledger: async () => (await engine.client.get("order", "o-1"))?.ledger ?? [],
    async act(action: InstanceAction, machineId = "order", dryRun = false) {
      const { subject = "" } =
        (await engine.inspect.instances()).findLast((one) => one.machineId === machineId) ?? {};
      return finish(engine.request({ machineId, subject, action, reason, dryRun }));
    },
    /** Act on the machine's first open dead letter, or else on its latest. */
    async settle(kind: "replay" | "resolve", consumer: string, answer?: Answer) {
      const own = engine.database.letters.rows().filter((one) => one.consumer === consumer);
      const letterId = (own.find((one) => one.resolvedAtMs === undefined) ?? own.at(-1))?.id ?? "";
      return finish(engine.request({ kind, letterId, answer, reason, dryRun: false }));
    },
  };
}
