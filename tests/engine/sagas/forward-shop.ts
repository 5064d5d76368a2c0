import { NonRetryableError } from "../../../packages/core/src/kernel/retry-errors.ts";
import type { InstanceAction } from "../../../packages/core/src/operations/instances/instance-action.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import type {
  MachineDefinition,
  RelayDefinition,
} from "../../../packages/core/src/projects/project.ts";
import type { SagaBuilder, SagaOptions } from "../../../packages/core/src/sagas/builder-types.ts";
import { createMemoryEngine } from "../../../packages/core/src/testing/kit/memory-engine.ts";

export const HOUR_MS = 3_600_000;
export const refusal = new NonRetryableError("declined");
export const lostAnswer = Object.assign(new Error("socket hang up"), { code: "ECONNRESET" });
export const outage = Object.assign(new Error("no connection"), {
  code: "ECONNREFUSED",
  isAxiosError: true,
});

/** `defineSaga`, or `sagaBuilder` for a test in which a call that runs out of attempts must fail the saga. */
export type DeclareSaga = (
  name: string,
  options?: Pick<SagaOptions, "version" | "defaults">,
) => SagaBuilder;

type Call = { readonly idempotencyKey: string; readonly stepIdempotencyKey?: string };

/** Providers that share one set of books, by idempotency key. `lostAnswer` is thrown after the effect. */
export function createProviders() {
  const books = new Map<string, string>();
  const errors = new Map<string, Error>();
  const calls: string[] = [];
  const perform = async (name: string, { idempotencyKey }: Call): Promise<{ id: string }> => {
    calls.push(name);
    const error = errors.get(name);
    if (error === undefined || error === lostAnswer) books.set(idempotencyKey, name);
    if (error !== undefined) throw error;
    return { id: name };
  };
  const compensate = async ({ stepIdempotencyKey = "" }: Call): Promise<boolean> =>
    books.delete(stepIdempotencyKey);
  const final = (name: string) => ({ invoke: (call: Call) => perform(name, call) });
  const undoable = (name: string) => ({ ...final(name), compensate });
  return {
    errors,
    calls,
    perform,
    compensate,
    final,
    undoable,
    books: () => [...books.values()].sort(),
  };
}

/** Start the instance `o-1` of the machine `order`. */
export async function startOrder(
  machines: readonly MachineDefinition[],
  input?: object,
  relays: readonly RelayDefinition[] = [],
) {
  const engine = createMemoryEngine(defineProject({ name: "shop", machines, relays }));
  await engine.client.start("order", "o-1", input);
  const finish = async (id: string) => {
    await engine.advance(0);
    return engine.inspect.findCommand(id);
  };
  return {
    engine,
    /** The order's state, context and open dead letters after some time. */
    async after(ms = HOUR_MS) {
      await engine.advance(ms);
      const instance = await engine.findInstance("order", "o-1");
      const letters = (await engine.openLetters()).map(({ reason }) => reason).sort();
      return { ...instance?.context, state: instance?.states.join(), letters };
    },
    operate: (action: InstanceAction, machineId = "order", subject = "o-1") =>
      finish(engine.request({ machineId, subject, action, reason: "test", dryRun: false })),
    async replay(consumer = "order") {
      const letter = (await engine.openLetters()).find((one) => one.consumer === consumer);
      return finish(
        engine.request({
          kind: "replay",
          letterId: letter?.id ?? "",
          reason: "test",
          dryRun: false,
        }),
      );
    },
  };
}
