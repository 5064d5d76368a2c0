// An order whose sleep gets no date until `TEST_FIXED` is set. Earlier releases can load it too.
import { env } from "node:process";
import { defineProject, RetryPolicy, sagaBuilder } from "@sagascope/core";
import { undoable } from "./shop-project.ts";

const order = sagaBuilder<{ readonly order: string }>("order", {
  unrecognizedErrors: "unknown",
  pauseOn: "programming-error",
  defaults: {
    retry: new RetryPolicy({ maxAttempts: 5, baseMs: 500 }),
    compensateRetry: new RetryPolicy({ maxAttempts: 10, baseMs: 1_000 }),
  },
})
  .step("reserve", undoable("reserve"))
  .step("charge", undoable("charge"))
  .sleep("cool", { until: () => (env.TEST_FIXED ? 0 : (undefined as never)) })
  .step("ship", undoable("ship"))
  .machine();

export default defineProject({ name: "shop", machines: [order] });
