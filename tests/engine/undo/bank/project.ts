// Builds the scenario's sagas. Version 1 puts a fee first, which an order of version 0 has not paid.
import type { ServiceCall } from "../../../../packages/core/src/charts/logic.ts";
import { defineProject, defineSaga, RetryPolicy } from "../../../../packages/core/src/index.ts";
import type { Project } from "../../../../packages/core/src/projects/define-project.ts";
import type { MachineDefinition } from "../../../../packages/core/src/projects/project.ts";
import { PROJECT } from "../../simulation/project.ts";
import { times } from "../../simulation/scenario.ts";
import type { Request } from "./books.ts";
import type { Network } from "./network.ts";
import { DECLARED_WINDOW_MS, type Saga, type Stage, TURN_MS } from "./scenario.ts";

const TWO_ATTEMPTS = new RetryPolicy({ maxAttempts: 2, baseMs: TURN_MS / 2, jitter: "none" });
const ITEMS = [1, 2, 3];

/** A child receives the place and rank of its parent's step. */
interface Input
  extends Pick<Request, "order" | "cents">,
    Partial<Pick<Request, "place" | "rank">> {}
type Call = ServiceCall & { item?: number; round?: number; result?: { id: string } };
type Builder = ReturnType<typeof defineSaga<Input>>;

export function projectOf(sagas: readonly Saga[], network: Network, version: number): Project {
  const machines = sagas.flatMap((saga) => {
    const child = buildChild(saga, network);
    const build = (at: number) => buildSaga(saga, child, network, at);
    return [{ ...build(version), previous: times(version, build) }, child];
  });
  return defineProject({ name: PROJECT, machines });
}

function buildSaga(saga: Saga, child: MachineDefinition, network: Network, version: number) {
  const { charge, refund, both, requestOf } = servicesOf(saga, network);
  const builder = defineSaga<Input>(saga.name, {
    version: `${version}.0.0`,
    defaults: defaultsOf(saga),
    ...(saga.declaresWindow && { undoWithinMs: DECLARED_WINDOW_MS }),
  });
  if (version > 0) builder.step("fee", both("fee", -1));
  for (const [rank, stage] of saga.stages.entries()) {
    const name = `s${rank}`;
    const step = (options: object) => builder.step(name, options as never);
    const forEach = (options: object) =>
      builder.forEach(name, { items: () => ITEMS, concurrency: 2, ...options } as never);
    const runsChild = { invoke: child, input: (call: Call) => requestOf(call, name, rank) };
    const add: Record<Stage, () => unknown> = {
      step: () => step(both(name, rank)),
      parallel: () =>
        builder.parallel(name, {
          [`${name}a`]: both(`${name}a`, rank),
          [`${name}b`]: both(`${name}b`, rank),
        }),
      forEach: () => forEach(both(name, rank)),
      rounds: () =>
        step({
          ...(both(name, rank) as object),
          rounds: 2,
          between: { notify() {}, timeoutMs: TURN_MS / 2 },
        }),
      payment: () =>
        builder.waitFor(name, {
          event: `PAID_${rank}`,
          compensate: refund(name, rank, false),
        } as never),
      skipped: () => step({ when: () => false, invoke: charge(name, rank, "undeclared") }),
      readOnly: () => step({ invoke: async () => 1, readOnly: true }),
      email: () => step({ invoke: charge(name, rank, "mayRemain"), compensate: false }),
      sleep: () => builder.sleep(name, { durationMs: 1.5 * TURN_MS }),
      child: () => step(runsChild),
      children: () => forEach({ ...runsChild, items: () => ITEMS.slice(1) }),
      undeclared: () => step({ invoke: charge(name, rank, "undeclared") }),
      pivot: () =>
        step({ invoke: charge(name, rank, "pivot"), pivot: true, keyLifetimeMs: Infinity }),
    };
    add[stage]();
  }
  const notify = (call: Call) =>
    network.send({ ...requestOf(call, "onFailure", 0), kind: "notice", key: call.idempotencyKey });
  return builder.onFailure(notify as never).machine();
}

function buildChild(saga: Saga, network: Network): MachineDefinition {
  const { both } = servicesOf(saga, network);
  const builder: Builder = defineSaga<Input>(`${saga.name}Child`, { defaults: defaultsOf(saga) });
  return builder.step("first", both("first", 0)).step("second", both("second", 0)).machine();
}

function defaultsOf({ hasDefaultRetries }: Saga) {
  return hasDefaultRetries ? {} : { retry: TWO_ATTEMPTS, compensateRetry: TWO_ATTEMPTS };
}

function servicesOf({ declaresWindow }: Saga, { send }: Network) {
  const requestOf = ({ context, item }: Call, name: string, ownRank: number) => {
    const { order, cents, place, rank = ownRank } = context.input as unknown as Input;
    const path = [place, name, item].filter((part) => part !== undefined);
    return { order, rank, place: path.join("/"), cents: cents + (item ?? 0) };
  };
  const charge = (name: string, rank: number, finality?: Request["finality"]) => (call: Call) =>
    send(
      { ...requestOf(call, name, rank), kind: "charge", key: call.idempotencyKey, finality },
      call.round,
    );
  const refund = (name: string, rank: number, findsByKey: boolean) => (call: Call) =>
    send({
      ...requestOf(call, name, rank),
      kind: "refund",
      key: call.idempotencyKey,
      of: { key: call.stepIdempotencyKey, id: call.result?.id, findsByKey },
    });
  const both = (name: string, rank: number): never =>
    ({ invoke: charge(name, rank), compensate: refund(name, rank, !declaresWindow) }) as never;
  return { requestOf, charge, refund, both };
}
