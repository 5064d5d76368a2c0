// A machine per customer, which serves one order at a time. Earlier releases can load it too.
import { env } from "node:process";
import { defineProject, type ServiceCall } from "@sagascope/core";

const DAY_MS = 86_400_000;

const chart = {
  id: "loyalty",
  initial: "idle",
  meta: { defer: ["PAID"] },
  states: {
    idle: { on: { PAID: "crediting" } },
    crediting: { invoke: { src: "credit", onDone: "holding" } },
    holding: { after: { [DAY_MS]: { target: "idle", meta: { publish: "points.released" } } } },
  },
};

/** Never returns for the subject `TEST_HANGS`. */
const credit = async ({ subject }: ServiceCall): Promise<null> =>
  subject === env.TEST_HANGS ? new Promise<never>(() => {}) : null;

export default defineProject({
  name: "shop",
  machines: [{ chart, logic: { services: { credit } } }],
});
