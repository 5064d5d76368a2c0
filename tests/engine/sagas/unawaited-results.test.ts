import { expect, expectTypeOf, it } from "vitest";
import type { JsonValue } from "../../../packages/core/src/kernel/json.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";

const saga = () => defineSaga<{ cards: string[] }>("order");
const charge = async (card: string) => ({ id: card });
const invoke = () => charge("a");
const eachCard = async () => ["a", "b"].map(charge);
const items = () => [1];

it("makes a promise in a result a type error", () => {
  const declarations = [
    // @ts-expect-error in a list
    () => saga().step("a", { invoke: async ({ context }) => context.input.cards.map(charge) }),
    // @ts-expect-error from a named function
    () => saga().step("a", { invoke: eachCard }),
    // @ts-expect-error in a field
    () => saga().step("a", { invoke: async () => ({ count: 1, charge: charge("a") }) }),
    // @ts-expect-error nested
    () => saga().step("a", { invoke: async () => ({ all: [{ charge: charge("a") }] }) }),
    // @ts-expect-error of an untyped value
    () => saga().step("a", { invoke: async () => ["1"].map(async (text) => JSON.parse(text)) }),
    // @ts-expect-error in a compensation
    () => saga().step("a", { invoke, compensate: async ({ result }) => [charge(`${result}`)] }),
    // @ts-expect-error in a notify
    () => saga().step("a", { invoke, rounds: 2, between: { notify: () => ["a"].map(charge) } }),
    // @ts-expect-error in an item
    () => saga().forEach("a", { items, invoke: async ({ item }) => [charge(`${item}`)] }),
    // @ts-expect-error in a parallel step
    () => saga().parallel("all", { a: { invoke }, b: { invoke: eachCard } }),
    // @ts-expect-error in an inline parallel step
    () => saga().parallel("all", { a: { invoke: async ({ subject }) => [charge(subject)] } }),
    // @ts-expect-error in the compensation of a wait
    () => saga().waitFor("a", { event: "PAID", compensate: eachCard }),
    // @ts-expect-error in an onFailure function
    () => saga().onFailure(({ context }) => context.input.cards.map(charge)),
  ];
  for (const declare of declarations) expect(declare).not.toThrow();
});

it("accepts awaited, untyped, recursive and generic results", () => {
  const generic = <Result>(code: () => Promise<Result>) =>
    saga()
      .step("one", { invoke: code, compensate: code })
      .step("many", { invoke: async () => ({ all: [await code()] }) });
  const order = generic(invoke)
    .step("awaited", { invoke: ({ context }) => Promise.all(context.input.cards.map(charge)) })
    .step("untyped", {
      invoke: async () => JSON.parse("1"),
      compensate: async () => [JSON.parse("1")],
    })
    .step("json", { invoke: async (): Promise<JsonValue> => 1 })
    // biome-ignore lint/suspicious/noThenProperty: data may have such a field
    .step("rule", { invoke: async () => [{ if: "late", then: "refund" }] })
    .onFailure("alert", invoke, ({ context }) => {
      expectTypeOf(context.results.awaited?.[0]?.id).toEqualTypeOf<string | undefined>();
    });
  expect(order.steps).toHaveLength(6);
});
