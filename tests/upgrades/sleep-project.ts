// An order whose sleep gets no date until `TEST_FIXED` is set. Earlier releases can load it too.
import { env } from "node:process";
import { defineProject, recommendedOptions, sagaBuilder } from "@sagascope/core";
import { undoable } from "./shop-project.ts";

const order = sagaBuilder<{ readonly order: string }>("order", recommendedOptions)
  .step("reserve", undoable("reserve"))
  .step("charge", undoable("charge"))
  .sleep("cool", { until: () => (env.TEST_FIXED ? 0 : (undefined as never)) })
  .step("ship", undoable("ship"))
  .machine();

export default defineProject({ name: "shop", machines: [order] });
