// An order whose step `charge` has stopped, in each shape of saga.
import { setImmediate } from "node:timers/promises";
import { NonRetryableError } from "../../../packages/core/src/kernel/retry-errors.ts";
import type { MachineDefinition } from "../../../packages/core/src/projects/project.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import { openShop } from "../pending/shop.ts";
import type { Backend } from "../simulation/worker.ts";
import { type Attempt, createScriptedBank } from "./scripted-bank.ts";

export const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;

export type Shape =
  | "call"
  | "branch"
  | "item"
  | "child"
  | "round"
  | "older chart"
  | "bug after it"
  | "bug after its refusal"
  | "branch whose sibling fails"
  | "item whose sibling fails"
  | "pivot"
  | "last step"
  | "sagaBuilder";

export interface Plot {
  readonly shape: Shape;
  readonly attempts: readonly Attempt[];
  readonly hasLookup?: boolean;
  readonly compensateOnFailure?: boolean;
  readonly isLimited?: boolean;
  /** Another worker commits a cancellation after the pause has been planned, and before it is committed. */
  readonly crossesPause?: boolean;
}

/** Start the order, and run it until `charge` has used its attempts. */
export async function openPausedOrder(backend: Backend, plot: Plot) {
  const { shape, attempts } = plot;
  const bank = createScriptedBank(attempts, () => backend.clock.advance(MINUTE_MS));
  const sibling = { hasFailed: false };
  const machinesOf = (declare: typeof defineSaga) => declareOrder(declare, plot, bank, sibling);
  const isOlder = shape === "older chart" || shape === "sagaBuilder";
  const machines = machinesOf(isOlder ? sagaBuilder : defineSaga);
  const other = plot.crossesPause && (await openShop(backend, ...machines));
  const shop = await openShop(
    other ? beforeFirstPause(backend, other.cancel) : backend,
    ...machines,
  );
  await shop.start();
  for (let turn = 0; turn <= attempts.length; turn++) await shop.pass(MINUTE_MS);
  bank.respondLate();
  await setImmediate();
  await shop.pass();
  if (shape === "older chart") await shop.deploy(...machinesOf(defineSaga));
  return {
    ...shop,
    bank,
    useDefineSaga: () => shop.deploy(...machinesOf(defineSaga)),
    /** Let the sibling's next attempt be refused. */
    failSibling(): Promise<void> {
      sibling.hasFailed = true;
      return shop.pass(HOUR_MS);
    },
  };
}

function beforeFirstPause(backend: Backend, interfere: () => Promise<void>): Backend {
  let interference: Promise<void> | undefined;
  return {
    ...backend,
    storesOf(worker) {
      const stores = backend.storesOf(worker);
      const commit: typeof stores.lanes.commit = async (commits) => {
        if (commits.some(({ deadLetters }) => deadLetters.length > 0)) {
          interference ??= interfere();
          await interference;
        }
        return stores.lanes.commit(commits);
      };
      return { ...stores, lanes: { ...stores.lanes, commit } };
    },
  };
}

/** An order that does not start `charge`, because the bank has refused a deposit whose result an operator had supplied. */
export async function openContradictedOrder(backend: Backend, hasItems: boolean) {
  const deposits = createScriptedBank(["accepted"], () => {});
  const bank = createScriptedBank([], () => {});
  const { request, refund, lookup } = deposits;
  const waiting = defineSaga("order")
    .step("deposit", { invoke: request, compensate: refund, lookup, pendingMs: HOUR_MS } as never)
    .sleep("cool", { durationMs: HOUR_MS });
  const charge = { invoke: bank.request, compensate: bank.refund };
  const order = hasItems
    ? waiting.forEach("charge", { ...charge, items: () => [0] } as never)
    : waiting.step("charge", charge as never);
  const shop = await openShop(backend, order.machine());
  await shop.start();
  await shop.operate({ kind: "skip", output: {} });
  await deposits.abort({ idempotencyKey: deposits.requests[0] ?? "" });
  await shop.pass(MINUTE_MS);
  await shop.pass(HOUR_MS);
  return { ...shop, bank };
}

function declareOrder(
  declare: typeof defineSaga,
  { shape, attempts, hasLookup, compensateOnFailure, isLimited }: Plot,
  bank: ReturnType<typeof createScriptedBank>,
  sibling: { readonly hasFailed: boolean },
): readonly MachineDefinition[] {
  const plain = { invoke: bank.succeed, compensate: bank.refund };
  const retry = (maxAttempts: number) => new RetryPolicy({ maxAttempts, baseMs: 10, maxMs: 10 });
  const stopping = {
    invoke: bank.request,
    retry: retry(attempts.length),
    timeoutMs: 10_000,
    pauseOn: "any-error",
    ...(hasLookup && { lookup: bank.lookup }),
    ...(attempts.includes("accepted") && { pendingMs: MINUTE_MS / 2, abort: bank.abort }),
    ...(isLimited && { limit: { concurrency: 3 } }),
  };
  const charge = { ...stopping, compensate: bank.refund, compensateOnFailure };
  const failing = async () => {
    if (sibling.hasFailed) throw new NonRetryableError("out of stock");
    throw Object.assign(new Error("busy"), { status: 429, retryAfterMs: HOUR_MS });
  };
  const items = (others: (call: never) => Promise<unknown>) => ({
    ...charge,
    items: () => [0, 1, 2],
    concurrency: 3,
    invoke: (call: { item: number }) => (call.item === 1 ? bank.request : others)(call as never),
  });
  const first = (name: string) => declare(name).step("reserve", plain);
  const ending = (builder: unknown) =>
    (builder as ReturnType<typeof first>).step("ship", plain).machine();
  const order = first("order");
  switch (shape) {
    case "branch":
      return [ending(order.parallel("both", { insure: plain, charge } as never))];
    case "branch whose sibling fails":
      return [
        ending(
          order.parallel("both", { charge, pack: { invoke: failing, retry: retry(2) } } as never),
        ),
      ];
    case "item":
      return [ending(order.forEach("charge", items(bank.succeed) as never))];
    case "item whose sibling fails": {
      const pauseOn = (error: unknown) => Object(error).message !== "out of stock";
      return [ending(order.forEach("charge", { ...items(failing), pauseOn } as never))];
    }
    case "child": {
      const payment = ending(first("payment").step("charge", charge as never));
      return [ending(order.step("pay", { invoke: payment, input: () => ({}) } as never)), payment];
    }
    case "round": {
      const invoke = (call: { round: number }) =>
        call.round === 1
          ? Promise.reject(new NonRetryableError("declined"))
          : bank.request(call as never);
      return [ending(order.step("charge", { ...charge, invoke, rounds: 2 } as never))];
    }
    case "bug after it": {
      const when = () => Object(undefined).missing.field;
      return [ending(order.step("charge", charge as never).step("wrap", { ...plain, when }))];
    }
    case "bug after its refusal": {
      const between = { event: "NEW_CARD", timeoutMs: () => Object(undefined).missing.field };
      return [ending(order.step("charge", { ...charge, rounds: 2, between } as never))];
    }
    case "pivot":
      return [order.step("charge", { ...stopping, pivot: true } as never).machine()];
    case "last step":
      return [order.step("charge", stopping as never).machine()];
    default:
      return [ending(order.step("charge", charge as never))];
  }
}
