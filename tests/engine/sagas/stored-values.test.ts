import { describe, expect, expectTypeOf, it } from "vitest";
import { z } from "zod";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import { createMemoryEngine } from "../../../packages/core/src/testing/kit/memory-engine.ts";
import { changingOrder } from "./changed-copies.ts";
import { startOrder } from "./forward-shop.ts";

describe("the declared type of an input", () => {
  it("gives a Date as a string, also in an event", async () => {
    const due = new Date(0).toISOString();
    const saga = defineSaga<{ due: Date }, { type: "PAID"; at: Date }>("order")
      .waitFor("paid", { event: "PAID" })
      .step("check", {
        invoke: async ({ context: { input, results } }) => {
          expectTypeOf([input.due, results.paid.at]).toEqualTypeOf<string[]>();
          return new Date(input.due) < new Date(results.paid.at);
        },
      });
    const { engine, after } = await startOrder([saga.machine()], { due });
    await engine.client.send("order", "o-1", { type: "PAID", at: new Date(1).toISOString() });
    expect(await after()).toMatchObject({ results: { check: true } });
  });

  it("stays as it is if it is JSON, unknown or generic", () => {
    interface Order {
      skus: string[];
      note?: unknown;
    }
    const generic = <Input>(handle: (input: Input) => Promise<void>) => [
      defineSaga<Input>("a").step("a", { invoke: ({ context }) => handle(context.input) }),
      sagaBuilder<{ data: Input }>("a").step("a", {
        invoke: ({ context }) => handle(context.input.data),
      }),
    ];
    defineSaga<Order>("a").onFailure(({ context }) => {
      expectTypeOf(context.input).toEqualTypeOf<Order>();
    });
    defineSaga("a").onFailure(({ context }) => {
      expectTypeOf(context.input).toEqualTypeOf<unknown>();
    });
    expect(generic(async () => {})).toHaveLength(2);
  });
});

describe("an invalid Date is refused, because a step would read null as a string", () => {
  const invoke = async (): Promise<null> => null;
  const input = z.object({ due: z.string().transform((text) => new Date(text)) });
  const parse = (text: string) => ({ due: new Date(text) });

  it.each([
    {
      place: "a result",
      saga: defineSaga("order").step("a", { invoke: async () => parse("soon") }),
      message: "result.due: an invalid Date cannot be written as JSON",
    },
    {
      place: "an item",
      saga: defineSaga("order").forEach("a", { items: () => [parse("soon")], invoke }),
      message: "an invalid Date cannot be written as JSON",
    },
    {
      place: "the output of the input's schema",
      saga: defineSaga("order", { input }).step("a", { invoke }),
      message: "an invalid Date cannot be written as JSON",
    },
  ])("in $place", async ({ saga, message }) => {
    const { engine, after } = await startOrder([saga.machine()], { due: "soon" });
    await after();
    const messages = (await engine.openLetters()).map(({ errors }) => errors.at(-1)?.message);
    expect(messages).toEqual([expect.stringContaining(message)]);
  });
});

it.each([3, 70])("gives each function its own copy of a stored list of %i", async (length) => {
  const { project, expectUnchanged } = changingOrder(length);
  await expectUnchanged(createMemoryEngine(project).client);
});
