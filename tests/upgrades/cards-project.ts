// Sagas that use what 0.8.0 lacks. That release loads the closest `sagaBuilder` sagas, with the same names and steps.
import * as sagascope from "@sagascope/core";
import { undoable } from "./shop-project.ts";

type Order = { readonly order: string };

const { defineProject, RetryPolicy, sagaBuilder } = sagascope;
const sagaOptions = {
  unrecognizedErrors: "unknown",
  pauseOn: "programming-error",
  defaults: {
    retry: new RetryPolicy({ maxAttempts: 5, baseMs: 500 }),
    compensateRetry: new RetryPolicy({ maxAttempts: 10, baseMs: 1_000 }),
  },
} as const;
const { defineSaga } = sagascope as Partial<typeof sagascope>;
const declare = (name: string) =>
  defineSaga?.<Order>(name) ?? sagaBuilder<Order>(name, sagaOptions);
const ifKnown = (options: object): object => (defineSaga === undefined ? {} : options);
const step = (name: string) => ({ ...undoable(name), pauseOn: "retryable-error" }) as const;

const between = { notify: undoable("notify").invoke, event: "GO" };
const cards = sagaBuilder<Order>("cards", sagaOptions)
  .step("charge", { ...step("charge"), ...ifKnown({ rounds: 3, between }) })
  .step("ship", step("ship"))
  .machine();

const coupon = sagaBuilder<Order>("coupon", sagaOptions)
  .step("coupon", { ...step("coupon"), ...ifKnown({ continueOn: "refusal" }) })
  .step("charge", step("charge"))
  .waitFor("approval", { event: "GO" })
  .step("ship", step("ship"))
  .machine();

const plain = declare("plain")
  .step("charge", step("charge"))
  .waitFor("approval", { event: "GO" })
  .machine();

export default defineProject({ name: "shop", machines: [cards, coupon, plain] });
