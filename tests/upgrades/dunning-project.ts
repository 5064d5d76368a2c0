// Sagas whose timer starts a round. 0.9.0 refuses that, and loads the closest sagas, with the same names and steps.
import { defineProject, defineSaga } from "@sagascope/core";
import { undoable } from "./shop-project.ts";

const timeoutMs = 3_600_000;
const FORMS = {
  pause: { timeoutMs },
  dunning: { event: "GO", timeoutMs, onTimeout: "continue" },
} as const;

const sagaOf = (name: string, between: object) =>
  defineSaga<{ readonly order: string }>(name)
    .step("charge", { ...undoable("charge"), rounds: 3, between })
    .step("ship", undoable("ship"))
    .machine();

const machines = Object.entries(FORMS).map(([name, between]) => {
  try {
    return sagaOf(name, between);
  } catch {
    return sagaOf(name, { event: "GO", timeoutMs });
  }
});

export default defineProject({ name: "shop", machines });
