import { defineProject, sagaBuilder } from "@sagascope/core";

const order = sagaBuilder("order").waitFor("delivery", { event: "DELIVERED" }).machine();

export default defineProject({ name: "unrouted", machines: [order], routes: [] });
