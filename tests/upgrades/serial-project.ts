// Two sagas whose numbers can collide.
import { defineProject, sagaBuilder } from "@sagascope/core";

export default defineProject({
  name: "shop",
  machines: ["order", "payment"].map((id) => ({
    ...sagaBuilder(id)
      .step("run", { invoke: async () => null })
      .machine(),
    searchable: ["input.customer", "input.email"],
  })),
});
