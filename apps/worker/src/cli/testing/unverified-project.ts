import { defineProject, defineSaga } from "@sagascope/core";

const invoke = async () => null;
const undoable = { invoke, compensate: invoke };

export default defineProject({
  name: "unverified",
  machines: [
    defineSaga("careful").step("charge", undoable).machine(),
    defineSaga("careless").step("charge", { invoke }).step("ship", undoable).machine(),
    {
      chart: {
        id: "stopping",
        initial: "open",
        states: {
          open: { on: { CLOSE: "done" }, after: { 1000: "expired" } },
          expired: {},
          done: { type: "final" },
        },
      },
      logic: {},
      verify: { once: [], externalEvents: ["CLOSE"] },
    },
  ],
});
