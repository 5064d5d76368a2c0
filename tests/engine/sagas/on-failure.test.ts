import { expect, it } from "vitest";
import { NonRetryableError } from "../../../packages/core/src/kernel/retry-errors.ts";
import type { SagaBuilder } from "../../../packages/core/src/sagas/builder-types.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import type { SagaCall } from "../../../packages/core/src/sagas/saga-types.ts";
import { sagaBench } from "../../../packages/core/src/testing/fixtures/sagas/saga-bench.ts";

const nothing = async () => {};
const refuse = async () => {
  throw new NonRetryableError("no such city");
};
const bug = async () => {
  throw new TypeError("x is undefined");
};
const REQUEST = { service: "carrier", command: "ship", success: "shipped", timeoutMs: 1_000 };
const HOUR_MS = 3_600_000;

type Builder = Pick<SagaBuilder, "step" | "parallel" | "forEach" | "waitFor" | "request" | "sleep">;
type Ending = (saga: Builder) => unknown;

/** How a saga ends, and the reason that it records. An operator cancels it if that is `cancelled`. */
const ENDINGS: readonly (readonly [name: string, reason: string, Ending])[] = [
  ["a refused call", "error", (saga) => saga.step("ship", { invoke: refuse })],
  ["its last round", "error", (saga) => saga.step("ship", { invoke: refuse, rounds: 2 })],
  [
    "a refused parallel step",
    "error",
    (saga) => saga.parallel("all", { pack: { invoke: nothing }, ship: { invoke: refuse } }),
  ],
  ["a refused item", "error", (saga) => saga.forEach("ship", { items: () => [1], invoke: refuse })],
  ["a wait's timeout", "timeout", (saga) => saga.waitFor("ship", { event: "go", timeoutMs: 1 })],
  ["a request's timeout", "timeout", (saga) => saga.request("ship", REQUEST)],
  ["the cancellation of a wait", "cancelled", (saga) => saga.waitFor("ship", { event: "go" })],
  [
    "the cancellation of a sleep",
    "cancelled",
    (saga) => saga.sleep("ship", { durationMs: 9 * HOUR_MS }),
  ],
  ["the cancellation of a paused call", "cancelled", (saga) => saga.step("ship", { invoke: bug })],
];

it.each(
  ENDINGS.flatMap(([name, ...rest]) =>
    [true, false].map((undoes) => [name, undoes, ...rest] as const),
  ),
)(
  "onFailure receives the error after %s (with a compensation: %s)",
  async (_name, undoes, reason, addEnding) => {
    const errors: unknown[] = [];
    const saga = defineSaga("order");
    saga.step("charge", { invoke: nothing, compensate: undoes ? nothing : null });
    addEnding(saga);
    saga.onFailure(
      ({ context }) => errors.push([context.error.step, context.error.reason]),
      // As a function for 0.9.0 is written.
      ({ context }: SagaCall<unknown, unknown>) =>
        errors.push([context.error?.step, context.error?.reason]),
    );
    const bench = sagaBench(() => saga.machine());
    await bench.client.start("order", "o-1", {});
    await bench.advance(HOUR_MS);
    if (reason === "cancelled") await bench.client.cancel("order", "o-1");
    await bench.advance(HOUR_MS);

    expect(errors).toEqual([
      ["ship", reason],
      ["ship", reason],
    ]);
  },
);
