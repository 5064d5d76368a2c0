// A saga that is searchable by its input. Earlier releases can load it too.
import { env } from "node:process";
import { defineProject, sagaBuilder } from "@sagascope/core";

const order = sagaBuilder("order").waitFor("approval", { event: "APPROVE" }).machine();

export default defineProject({
  name: "shop",
  machines: [{ ...order, searchable: (env.TEST_FIELDS ?? "customer,contact").split(",") }],
});
