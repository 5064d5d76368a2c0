// A chart that follows other services, with the options of 0.9. It needs no new export, so earlier releases can load it too.
import { defineProject } from "@sagascope/core";

const waits = (tag: string) => ({
  on: { picked: "picked" },
  initial: "onTime",
  states: { onTime: { after: { 1: "late" } }, late: { tags: [tag] } },
});
const states = {
  new: { on: { paid: "picking", returned: "restocking" } },
  picking: waits("sagascope.overdue"),
  restocking: waits("dead-letter"),
  picked: { type: "final" },
};

export default defineProject({
  name: "shop",
  machines: [{ chart: { id: "order", initial: "new", states }, afterEnd: "ignore" }],
  routes: ["paid", "returned", "picked"].map((type) => ({ topic: "bus", type, machine: "order" })),
});
