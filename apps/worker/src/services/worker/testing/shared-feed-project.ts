// The project for tests of a feed shared by several processes. It has four partitions, and a poison event kills the
// process that delivers it.
import { env, kill, pid } from "node:process";
import { defineProject } from "@sagascope/core";

export default defineProject({
  name: "abroad",
  topics: [{ name: "events", onUnknown: "ignore" }],
  machines: [],
  routes: [],
  feeds: [
    {
      name: "shared",
      topic: "events",
      partitions: 4,
      batchSize: 5,
      leaseMs: 2_000,
      pollMs: 100,
      onPoison: { kind: "dead_letter", afterFailures: 3 },
      sink: async (batch, { signal }) => {
        if (batch.some(({ type }) => type === "deadly")) kill(pid, "SIGKILL");
        const ids = batch.map(({ id }) => id).join("+");
        const response = await fetch(
          `${env.TEST_SERVICES_URL}/far-${pid}/${encodeURIComponent(ids)}`,
          { method: "POST", signal },
        );
        if (!response.ok) throw new Error(`the destination responded with ${response.status}`);
      },
    },
  ],
});
