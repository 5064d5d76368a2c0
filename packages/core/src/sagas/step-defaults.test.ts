import { describe, expect, expectTypeOf, it } from "vitest";
import { z } from "zod";
import { defineProject } from "../projects/define-project.ts";
import { serviceLimitsOf } from "../projects/service-limits.ts";
import { defineSaga } from "./define-saga.ts";

const invoke = async (): Promise<void> => undefined;

describe("a limit in a saga's defaults", () => {
  it("applies to each step that has none, and not to compensations or child sagas", () => {
    const child = defineSaga("child").step("own", { invoke }).machine();
    const saga = defineSaga("booking", { defaults: { limit: { concurrency: 3 } } })
      .step("hotel", { invoke, compensate: invoke })
      .step("card", { invoke, limit: { concurrency: 1 } })
      .parallel("both", { car: { invoke }, taxi: { invoke } })
      .forEach("seats", { items: () => [1], invoke })
      .step("nested", { invoke: child, input: () => ({}) })
      .machine();
    const { machines } = defineProject({ name: "travel", machines: [saga, child] });
    const limits = serviceLimitsOf(machines).map(({ src, concurrency }) => [src, concurrency]);
    expect(Object.fromEntries(limits)).toEqual({ hotel: 3, card: 1, car: 3, taxi: 3, seats: 3 });
  });

  it("types the input of its key function", () => {
    defineSaga<{ tenant: string }>("declared", {
      defaults: { limit: { perKey: { key: ({ context }) => context.input.tenant } } },
    });
    defineSaga("parsed", {
      input: z.object({ tenant: z.string() }),
      defaults: {
        limit: {
          perKey: {
            key({ context }) {
              expectTypeOf(context.input.tenant).toEqualTypeOf<string>();
              return context.input.tenant;
            },
          },
        },
      },
    });
  });

  it("must be an object", () => {
    expect(() => defineSaga("booking", { defaults: { limit: 5 as never } })).toThrow(
      "defaults.limit must be an object",
    );
  });
});
