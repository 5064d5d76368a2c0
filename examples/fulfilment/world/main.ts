import { parseArgs } from "node:util";
import { whenAskedToStop } from "../when-asked-to-stop.ts";
import { scheduleMaintenance } from "./maintenance.ts";
import { serveWorld } from "./serve-world.ts";
import { sendTracking } from "./tracking.ts";
import { createWebhook } from "./webhook.ts";
import { createWorld } from "./world.ts";

const HELP = `Simulates the shop's external services in one process: card company, warehouse, carrier and mail.

  --seed <n>   random seed (default 1)
  --port <n>   port on 127.0.0.1 (default: WORLD_PORT, or 4290)
  --calm       disable random failures, outages and declines; no customer confirms a payment`;

/** How long a customer takes to pass 3-D Secure. */
const CONFIRM_MS = 60_000;

const { values } = parseArgs({
  options: {
    seed: { type: "string", default: "1" },
    port: { type: "string", default: process.env.WORLD_PORT ?? "4290" },
    calm: { type: "boolean", default: false },
    help: { type: "boolean", default: false },
  },
});

const seed = Number(values.seed);
const port = Number(values.port);
if (values.help) {
  console.log(HELP);
} else if (!Number.isInteger(seed) || !Number.isInteger(port) || port < 0 || port > 65_535) {
  console.error("world: --seed must be an integer, and --port an integer from 0 to 65535");
  process.exitCode = 1;
} else {
  start(seed, port, values.calm);
}

function start(seed: number, port: number, calm: boolean): void {
  const webhook = createWebhook(process.env.DATABASE_URL);
  const world = createWorld(seed, calm, () => performance.now(), {
    onPending(order) {
      if (!calm)
        setTimeout(() => world.call("card/confirmations", "", { order }), CONFIRM_MS).unref();
    },
    onConfirmed: (order, key) => void webhook.deliver(order, key),
    onPickupBooked(shipmentId) {
      const { SAGASCOPE_URL: url, SAGASCOPE_INGEST_TOKEN: token } = process.env;
      if (url && token) void sendTracking({ url, token }, shipmentId);
    },
  });
  // The local stack sets this variable if it runs the shop with its traffic.
  const { SAGASCOPE_EXAMPLE: isDemo, DATABASE_URL: databaseUrl } = process.env;
  if (isDemo && databaseUrl && !calm) scheduleMaintenance(databaseUrl);
  const server = serveWorld(world);
  server.once("error", (error) => {
    console.error(`world: cannot listen on port ${port}: ${error.message}`);
    process.exitCode = 1;
  });
  server.listen(port, "127.0.0.1", () => {
    console.log(`world: http://127.0.0.1:${port}, seed ${seed}${calm ? ", calm" : ""}`);
  });
  whenAskedToStop(() => {
    server.close();
    server.closeAllConnections();
    void webhook.close();
  });
}
