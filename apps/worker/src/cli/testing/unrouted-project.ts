import { defineProject, defineSaga } from "@sagascope/core";

const order = defineSaga("order").waitFor("delivery", { event: "DELIVERED" }).machine();

export default defineProject({ name: "unrouted", machines: [order], routes: [] });
