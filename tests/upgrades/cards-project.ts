// Sagas that use what 0.8.0 lacks. That release loads the closest `sagaBuilder` sagas, with the same names and steps.
import * as sagascope from "@sagascope/core";
import { undoable } from "./shop-project.ts";

type Order = { readonly order: string };

const { defineProject, recommendedOptions, sagaBuilder } = sagascope;
const { defineSaga } = sagascope as Partial<typeof sagascope>;
const declare = (name: string) =>
  defineSaga?.<Order>(name) ?? sagaBuilder<Order>(name, recommendedOptions);
const ifKnown = (options: object): object => (defineSaga === undefined ? {} : options);
const step = (name: string) => ({ ...undoable(name), pauseOn: "retryable-error" }) as const;

const between = { notify: undoable("notify").invoke, event: "GO" };
const cards = sagaBuilder<Order>("cards", recommendedOptions)
  .step("charge", { ...step("charge"), ...ifKnown({ rounds: 3, between }) })
  .step("ship", step("ship"))
  .machine();

const coupon = sagaBuilder<Order>("coupon", recommendedOptions)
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
